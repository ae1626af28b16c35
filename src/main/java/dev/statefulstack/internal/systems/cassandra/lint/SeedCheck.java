package dev.statefulstack.internal.systems.cassandra.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;
import dev.statefulstack.internal.systems.cassandra.CassandraNode;
import dev.statefulstack.internal.systems.cassandra.CassandraValidator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Checks the seed nodes in manifests. */
final class SeedCheck implements ManifestCheck {
    static final Rule MISSING = Rule.error(
                    "cassandra-seeds-missing",
                    "a pod that is its own only seed silently bootstraps a separate cluster, so each pod sees a"
                            + " ring of one node",
                    CassandraValidator.ENTRYPOINT)
            .fixInJava("keep the computed value, or list one or two pods");
    static final Rule UNRESOLVABLE = Rule.error(
                    "cassandra-seed-unresolvable",
                    "a node exits if none of the seed names resolves, even if it has data",
                    "apache/cassandra locator/SimpleSeedProvider.java and config/DatabaseDescriptor.java;"
                            + " kubernetes/examples issue 89")
            .replacing("headless-missing-publish-not-ready");
    static final Rule SERVICE = Rule.error(
                    "cassandra-seed-service-name",
                    "a node treats itself as a seed if a seed name resolves to its own address: a Service name"
                            + " resolves to any node or none, pod IP addresses change, and a bare host"
                            + " name resolves only in its own pod",
                    "apache/cassandra locator/SimpleSeedProvider.java; kubernetes issue 40872")
            .replacing("peer-via-client-service");
    static final Rule ALL = Rule.error(
                    "cassandra-all-seeds",
                    "a seed does not stream data when it joins, so a pod that lost its disk would come back empty",
                    "apache/cassandra service/StorageService.java; kubernetes/examples issue 175")
            .fixInJava("add pods with .replicas(3), or remove seeds from the list");
    private static final Rule DIFFER = Rule.error(
            "cassandra-seeds-differ",
            "nodes with different seeds can bootstrap a second cluster of the same name",
            "DataStax documentation: the same seeds everywhere");
    static final Rule MANY = Rule.warning(
            "cassandra-many-seeds",
            "Cassandra warns about more than 20 seeds, because they add gossip overhead",
            "apache/cassandra locator/SimpleSeedProvider.java");
    static final Rule BLOCKED = Rule.error(
                    "cassandra-external-seeds-blocked",
                    "nodes connect to each other in both directions, and the NetworkPolicy admits only the pods of"
                            + " this cluster",
                    "statefulstack")
            .fixInJava("edit the NetworkPolicy to add an ipBlock or namespaceSelector for the other nodes, or"
                    + " call .withoutNetworkPolicy()");

    @Override
    public void check(Inventory all) {
        List<Document> documents = all.documents();
        List<CassandraNode> nodes = CassandraNode.in(documents);
        Map<String, CassandraNode> first = new LinkedHashMap<>();
        for (CassandraNode node : nodes) {
            new SeedList(node, nodes, documents).check();
            CassandraNode other = first.putIfAbsent(node.env(CassandraConfig.CLUSTER_NAME), node);
            if (other != null && !seeds(other).equals(seeds(node))) {
                node.reportEnv(
                        DIFFER,
                        CassandraConfig.SEEDS,
                        other.set().name() + " has the seeds " + seeds(other) + " and "
                                + node.set().name() + " " + seeds(node),
                        "give all StatefulSets of the cluster the same list");
            }
        }
    }

    private static String seeds(CassandraNode node) {
        return node.env(CassandraConfig.SEEDS);
    }
}
