package dev.statefulstack.cassandra;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.analysis.rules.ForProduct;
import dev.statefulstack.internal.model.health.FatalMessage;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.tree.MapNode;
import java.util.List;

/** The system description of Apache Cassandra, for the Docker official image. */
@Internal
public final class Cassandra {
    /** The manifest checks, for generated and third-party manifests. Loaded lazily. */
    private static final class Rules {
        static final List<ManifestCheck> ALL =
                List.of(new SeedCheck(), new NodeCheck(), new LifecycleCheck(), new ServiceCheck());

        private Rules() {}
    }

    public static final SystemSpec SPEC = SystemSpec.of("cassandra")
            .titles("Cassandra")
            .releases(CassandraImage.RELEASES)
            .data(CassandraImage.DATA, "data_file_directories", "cassandra.storagedir")
            .fatalMessages(
                    // apache/cassandra StorageService.checkForEndpointCollision; k8ssandra/cass-operator issue 130.
                    new FatalMessage(
                            "already exists, cancelling join",
                            "the ring knows this IP address as that of another node. This happens when pods restart"
                                    + " together and swap addresses. Delete only the pod, so that it gets"
                                    + " another address. Remove no node from the ring: its pod may still have the data",
                            "nodetool",
                            "status"),
                    // apache/cassandra SystemKeyspace.checkHealth.
                    new FatalMessage(
                            "Saved cluster name",
                            "the data belongs to a cluster with another name. Set CASSANDRA_CLUSTER_NAME to the"
                                    + " saved name, which is the first in the message. A cluster with data cannot be"
                                    + " renamed",
                            "nodetool",
                            "describecluster"),
                    // apache/cassandra Gossiper.doShadowRound.
                    new FatalMessage(
                            "Unable to gossip with any",
                            "no seed node responded within a minute. On the first start of all pods, this resolves"
                                    + " itself. Otherwise CASSANDRA_SEEDS must list running pods by their full DNS"
                                    + " names, and their headless Service needs publishNotReadyAddresses: true",
                            "nodetool",
                            "status"),
                    // apache/cassandra StartupChecks.checkDatacenter, checkRack.
                    new FatalMessage(
                            "Cannot start node if snitch's",
                            "the datacenter or rack name has changed. Set CASSANDRA_DC and"
                                    + " CASSANDRA_RACK to the names after \"previous\" and CASSANDRA_ENDPOINT_SNITCH"
                                    + " to its old value: SimpleSnitch always reports datacenter1 and rack1",
                            "nodetool",
                            "status"))
            .projectDefaults("", ".storage(\"200Gi\")", ".memory(\"16Gi\")")
            .check(new ForProduct(Cassandra::isNode, Cassandra::rules))
            .healthChecks((set, pod) -> List.of(CassandraDiagnosis.health(set)))
            .administration(new CassandraAdministration())
            .logMessages(CassandraDiagnosis.logMessages())
            .recovery(CassandraDiagnosis::recovery)
            .clientService()
            .changes(new CassandraChange());

    private Cassandra() {}

    static List<ManifestCheck> rules() {
        return Rules.ALL;
    }

    static boolean isNode(MapNode container) {
        ImageReference image = Workload.image(container);
        return image != null
                && CassandraImage.recognise(image) != null
                && (image.repository().equals("cassandra") || image.hasSegment("library"));
    }
}
