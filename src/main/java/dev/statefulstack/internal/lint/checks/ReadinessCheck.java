package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.MemberAddress;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerFacts;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Names;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks probes, and the pod management that depends on them. */
final class ReadinessCheck implements ManifestCheck {
    private static final Rule ORDERED = Rule.error(
            "ordered-ready-mutual-readiness",
            "the first pod waits for members that are created only when it is ready, so none ever becomes ready",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_control.go processReplica");
    private static final Rule PORT = Rule.error(
            "probe-port-unresolved",
            "the port is looked up by name in the same container; with an unknown name the probe always fails",
            "kubernetes/kubernetes pkg/probe/util.go ResolveContainerPort");
    private static final Rule UNDECLARED = Rule.warning(
            "probe-port-undeclared",
            "the probe fails unless the process listens there anyway, but most often the number is mistyped",
            "Kubernetes API: containerPort");
    private static final Rule THRESHOLD = Rule.error(
            "probe-threshold-illegal",
            "the API server rejects the probe; before Kubernetes 1.34 it accepts the StatefulSet and rejects the pods",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go validateLivenessProbe, validateReadinessProbe");
    private static final Rule MISSING = Rule.warning(
            "readiness-probe-missing",
            "a rolling restart treats a member as ready as soon as its process runs, and restarts the next one",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_control.go");
    private static final Rule GRACE = Rule.warning(
            "grace-period-zero",
            "the pod is deleted before its process has ended, so two pods may run with the same name and the same"
                    + " volume",
            "Kubernetes documentation: Force Delete StatefulSet Pods");
    private static final Rule FQDN = Rule.error(
            "fqdn-hostname-too-long",
            "a host name has at most 64 characters, and a pod with a longer one never starts",
            "kubernetes/kubernetes pkg/kubelet/util/util.go GetNodenameForKernel");

    private static final int KERNEL_HOST_NAME = 64;

    private static final List<String> PROBES = List.of("startupProbe", "readinessProbe", "livenessProbe");

    @Override
    public void check(Inventory all) {
        for (Workload workload : all.workloads()) {
            for (MapNode container : workload.allContainers()) {
                for (String probe : PROBES) {
                    if (container.get(probe) instanceof MapNode map) {
                        probe(workload, container, probe, map, all);
                    }
                }
            }
            if (workload.isStatefulSet()) {
                set(workload, all);
            }
        }
    }

    private static void probe(Workload workload, MapNode container, String probe, MapNode map, Inventory all) {
        String path = Workload.containerName(container) + " " + probe;
        for (String action : List.of("tcpSocket", "httpGet")) {
            Node port = Nodes.find(map, action, "port");
            if (port instanceof ScalarNode scalar
                    && scalar.kind() == ScalarNode.Kind.STRING
                    && Nodes.named(Nodes.maps(container, "ports"), scalar.text()) == null
                    && Names.isPortName(scalar.text())) {
                workload.report(
                        PORT,
                        port,
                        path,
                        "the container has no port '" + scalar.text() + "'",
                        "use the name of one of its ports, or a number");
            }
        }
        undeclared(workload, container, map, path, all);
        Node threshold = map.get("successThreshold");
        if (!probe.equals("readinessProbe")
                && threshold != null
                && !Nodes.text(threshold).equals("1")) {
            workload.report(
                    THRESHOLD,
                    threshold,
                    path,
                    "successThreshold is " + Nodes.text(threshold),
                    "remove the field: it must be 1");
        }
        Node grace = map.get("terminationGracePeriodSeconds");
        if (probe.equals("readinessProbe") && grace != null) {
            workload.report(
                    THRESHOLD,
                    grace,
                    path,
                    "a readiness probe cannot have terminationGracePeriodSeconds",
                    "remove the field");
        }
    }

    /** Skips a container that declares no ports. */
    private static void undeclared(Workload workload, MapNode container, MapNode probe, String path, Inventory all) {
        if (Nodes.maps(container, "ports").isEmpty()) {
            return;
        }
        for (String action : List.of("tcpSocket", "httpGet", "grpc")) {
            Node port = Nodes.find(probe, action, "port");
            if (port instanceof ScalarNode scalar
                    && scalar.kind() == ScalarNode.Kind.INTEGER
                    && Nodes.text(probe, action, "host").isEmpty()
                    && !declares(workload, scalar.text())
                    && !isKnown(container, scalar.text(), all)) {
                workload.report(
                        // A typo occurs only once.
                        occurrences(scalar.text(), workload, all) > 1 ? UNDECLARED.as(Severity.INFO) : UNDECLARED,
                        port,
                        path,
                        "no container of " + workload.name() + " declares the port " + scalar.text(),
                        "use a port that the container declares, or declare this one");
            }
        }
    }

    /** Counts only in the workload's own file: another file may be a copy for another environment. */
    private static int occurrences(String number, Workload workload, Inventory all) {
        Pattern alone = Pattern.compile("(?<!\\d)" + number + "(?!\\d)");
        String file = workload.document().root().position().file();
        int occurrences = 0;
        for (Document document : all.documents()) {
            if (document.root().position().file().equals(file)) {
                occurrences += Nodes.count(document.root(), alone);
            }
        }
        return occurrences;
    }

    /** Whether the server listens on the port by default, as ZooKeeper's AdminServer does. */
    private static boolean isKnown(MapNode container, String number, Inventory all) {
        for (ServerFacts system : all.facts()) {
            for (int port : system.ports()) {
                if (String.valueOf(port).equals(number) && system.runs(container)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static boolean declares(Workload workload, String number) {
        for (MapNode container : workload.allContainers()) {
            for (MapNode port : Nodes.maps(container, "ports")) {
                if (Nodes.text(port, "containerPort").equals(number)) {
                    return true;
                }
            }
        }
        return false;
    }

    private static void set(Workload set, Inventory all) {
        Node grace = set.pod("terminationGracePeriodSeconds");
        if (Nodes.text(grace).equals("0") && grace != null) {
            set.report(
                    GRACE,
                    grace,
                    "spec.template.spec.terminationGracePeriodSeconds",
                    "terminationGracePeriodSeconds is 0",
                    "give the process time to shut down");
        }
        hostName(set);
        if (set.replicas() < 2) {
            return;
        }
        boolean probed = false;
        for (MapNode container : set.containers()) {
            probed |= container.get("readinessProbe") != null;
        }
        if (!probed && !set.containers().isEmpty()) {
            set.report(
                    MISSING,
                    "spec.template.spec.containers",
                    "no container of " + set.name() + " has a readinessProbe",
                    "add one to the container that runs the server");
        }
        if (!set.isParallel()) {
            mutual(set, all);
        }
    }

    /** A single voter is a majority by itself, so only lists of several count. */
    private static void mutual(Workload set, Inventory all) {
        Quorum.Voters voters = Quorum.votersOf(set, all);
        boolean several = voters != null && voters.listed() > 1;
        for (MapNode container : set.containers()) {
            String question = clusterWideProbe(container, voters, all);
            if (question != null && (several || namesSeveral(set, all))) {
                set.report(
                        ORDERED,
                        "spec.podManagementPolicy",
                        "pods start one at a time, but the readiness probe of " + set.firstPod()
                                + " depends on the whole cluster: " + question,
                        "set podManagementPolicy: Parallel; the field is immutable, so an existing StatefulSet must be"
                                + " recreated");
                return;
            }
        }
    }

    private static boolean namesSeveral(Workload set, Inventory all) {
        for (MemberAddress one : all.addresses().between(set)) {
            if (one.ordinal() != set.firstOrdinal()) {
                return true;
            }
        }
        return false;
    }

    private static @Nullable String clusterWideProbe(MapNode container, Quorum.@Nullable Voters voters, Inventory all) {
        String path = Nodes.text(container, "readinessProbe", "httpGet", "path");
        for (ServerFacts system : all.facts()) {
            boolean isIts =
                    system.runs(container) || (voters != null && voters.system().equals(system));
            if (isIts && !path.isEmpty() && path.equals(system.readiness().path())) {
                return path;
            }
        }
        StringBuilder probe = new StringBuilder(path);
        for (Node word : Nodes.items(container, "readinessProbe", "exec", "command")) {
            probe.append(' ').append(Nodes.text(word));
        }
        for (ServerFacts system : all.facts()) {
            for (String part : system.readiness().probeSubstrings()) {
                if (probe.indexOf(part) >= 0 && probe.indexOf("local=true") < 0) {
                    return part;
                }
            }
        }
        return null;
    }

    private static void hostName(Workload set) {
        if (Nodes.text(set.pod("setHostnameAsFQDN")).equals("true")
                && !set.namespace().isEmpty()) {
            String name = set.name() + "-" + (set.firstOrdinal() + Math.max(0, set.replicas() - 1)) + "."
                    + set.serviceName() + "." + set.namespace() + ".svc.cluster.local";
            if (name.length() > KERNEL_HOST_NAME) {
                set.report(
                        FQDN,
                        "spec.template.spec.setHostnameAsFQDN",
                        name + " has " + name.length() + " characters",
                        "use shorter names, or remove setHostnameAsFQDN");
            }
        }
    }
}
