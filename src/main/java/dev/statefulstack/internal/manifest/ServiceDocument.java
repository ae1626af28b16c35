package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A Service manifest, with the accessors that checks need. */
public record ServiceDocument(Document document) {
    static List<ServiceDocument> in(List<Document> documents) {
        List<ServiceDocument> services = new ArrayList<>();
        for (Document document : documents) {
            if (document.kind().equals("Service")) {
                services.add(new ServiceDocument(document));
            }
        }
        return services;
    }

    public String name() {
        return document.name();
    }

    public boolean isHeadless() {
        return text("clusterIP").equals("None");
    }

    /** Whether it has a cluster IP, for which kubelets inject service link variables. */
    public boolean hasClusterIp() {
        return !isHeadless() && !isExternalName();
    }

    /** Whether its type is ExternalName. */
    public boolean isExternalName() {
        return text("type").equals("ExternalName");
    }

    public boolean publishesNotReady() {
        return text("publishNotReadyAddresses").equals("true");
    }

    public String text(String field) {
        return Nodes.text(document.root(), "spec", field);
    }

    public Map<String, String> selector() {
        return Nodes.strings(document.root(), "spec", "selector");
    }

    public List<MapNode> ports() {
        return Nodes.maps(document.root(), "spec", "ports");
    }

    /** Adds a finding about a field of the object. */
    public void report(Rule rule, String path, String what, String fix) {
        document.report(rule, path, what, fix);
    }

    /** Whether one of its ports is declared as gRPC. */
    public boolean isGrpc() {
        for (MapNode port : ports()) {
            if (isGrpc(port)) {
                return true;
            }
        }
        return false;
    }

    public static boolean isGrpc(MapNode port) {
        String name = Nodes.text(port, "name");
        String protocol = Nodes.text(port, "appProtocol");
        return name.equals("grpc")
                || name.startsWith("grpc-")
                || protocol.equals("grpc")
                || protocol.equals("kubernetes.io/h2c");
    }

    /** Returns the number of the container port that a Service port leads to; its name if no container declares it. */
    public static String target(MapNode port, List<MapNode> containers) {
        String target = Nodes.text(port, port.get("targetPort") == null ? "port" : "targetPort");
        for (MapNode container : containers) {
            MapNode named = Nodes.named(Nodes.maps(container, "ports"), target);
            if (named != null) {
                return Nodes.text(named, "containerPort");
            }
        }
        return target;
    }
}
