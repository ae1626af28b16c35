package dev.statefulstack.internal.systems.cassandra.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;
import dev.statefulstack.internal.systems.cassandra.CassandraModeler;
import dev.statefulstack.internal.systems.cassandra.CassandraNode;
import dev.statefulstack.internal.systems.cassandra.CassandraValidator;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Checks Cassandra's Services and PodDisruptionBudgets in manifests. */
final class CassandraServiceCheck implements ManifestCheck {
    private static final Rule JMX = Rule.info(
            "cassandra-jmx-published",
            "JMX listens on localhost only, so it is unreachable through a Service",
            CassandraValidator.START_SCRIPT + ", LOCAL_JMX");
    private static final Rule INTERNODE = Rule.warning(
            "cassandra-client-exposes-internode",
            "the internode port has no authentication, and nodes cannot reach each other through a load-balanced address",
            "statefulstack");
    private static final Rule IPV6 = Rule.warning(
                    "cassandra-ipv6-auto",
                    "the image detects only IPv4 addresses, so the listen address stays localhost",
                    CassandraValidator.ENTRYPOINT)
            .fixInJava("keep the computed value: the pod's IP address");
    private static final Rule BUDGET = Rule.error(
            "cassandra-pdb-per-rack",
            "any two nodes of a datacenter can hold replicas of the same data: with a PodDisruptionBudget per rack, one"
                    + " node of each rack can be evicted at the same time, and QUORUM requests fail",
            "k8ssandra/cass-operator pkg/reconciliation: one PodDisruptionBudget per datacenter");
    /** The JMX port, which listens on loopback only. */
    private static final int JMX_PORT = 7199;

    @Override
    public void check(Inventory all) {
        List<Document> documents = all.documents();
        List<CassandraNode> nodes = CassandraNode.in(documents);
        for (Document document : documents) {
            if (document.kind().equals("Service")) {
                ports(document);
                family(document, nodes);
            } else if (document.kind().equals("PodDisruptionBudget")) {
                budget(document, nodes);
            }
        }
    }

    private static void ports(Document service) {
        boolean headless = Nodes.text(service.root(), "spec", "clusterIP").equals("None");
        for (MapNode port : Nodes.maps(service.root(), "spec", "ports")) {
            if (isPort(port, JMX_PORT, "jmx")) {
                service.report(JMX, "spec.ports", "port " + JMX_PORT + " is JMX", "remove it; run nodetool in the pod");
            } else if (!headless && isPort(port, CassandraModeler.INTRA.number(), CassandraModeler.INTRA.name())) {
                service.report(
                        INTERNODE,
                        "spec.ports",
                        service.name() + " has the port " + CassandraModeler.INTRA.number(),
                        "expose it only on the headless Service");
            }
        }
    }

    private static boolean isPort(MapNode port, int number, String name) {
        String target = Nodes.text(port, "targetPort");
        return Nodes.integer(port, -1, "port") == number
                || target.equals(Integer.toString(number))
                || target.equals(name);
    }

    private static void family(Document service, List<CassandraNode> nodes) {
        List<dev.statefulstack.internal.text.tree.Node> families = Nodes.items(service.root(), "spec", "ipFamilies");
        boolean ipv6 = !families.isEmpty()
                && families.getFirst() instanceof ScalarNode family
                && family.text().equals("IPv6");
        for (CassandraNode node : nodes) {
            String address = node.env(CassandraConfig.LISTEN_ADDRESS);
            if (ipv6
                    && node.isSelectedBy(Nodes.strings(service.root(), "spec", "selector"))
                    && (address.isEmpty() || address.equals("auto"))) {
                node.reportEnv(
                        IPV6,
                        CassandraConfig.LISTEN_ADDRESS,
                        service.name() + " uses IPv6, and the image auto-detects the listen address",
                        "set it from the field status.podIP, and add -Djava.net.preferIPv4Stack=false to JVM_EXTRA_OPTS");
            }
        }
    }

    private static void budget(Document budget, List<CassandraNode> nodes) {
        Map<String, String> selector = Nodes.strings(budget.root(), "spec", "selector", "matchLabels");
        for (CassandraNode node : nodes) {
            if (!node.isSelectedBy(selector)) {
                continue;
            }
            List<String> left = new ArrayList<>();
            for (CassandraNode other : nodes) {
                if (isSameDataCenter(node, other) && !other.isSelectedBy(selector)) {
                    left.add(other.set().name());
                }
            }
            if (!left.isEmpty()) {
                budget.report(
                        BUDGET,
                        "spec.selector",
                        "the PodDisruptionBudget selects " + node.set().name() + " but not " + String.join(", ", left)
                                + " of the same datacenter",
                        "select the pods of the whole datacenter, without the rack label");
            }
        }
    }

    private static boolean isSameDataCenter(CassandraNode a, CassandraNode b) {
        return a.isInSameNamespace(b)
                && a.env(CassandraConfig.CLUSTER_NAME).equals(b.env(CassandraConfig.CLUSTER_NAME))
                && a.env(CassandraConfig.DATA_CENTER).equals(b.env(CassandraConfig.DATA_CENTER));
    }
}
