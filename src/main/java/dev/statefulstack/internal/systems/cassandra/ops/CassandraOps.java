package dev.statefulstack.internal.systems.cassandra.ops;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;

/** How to check, diagnose and administer Cassandra. */
public record CassandraOps(SystemSpec spec) implements SystemOps {
    @Override
    public List<FatalMessage> fatalMessages() {
        return List.of(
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
                        "status"));
    }

    @Override
    public List<HealthCheck> healthChecks(Workload set, String pod) {
        return List.of(CassandraDiagnosis.health(set));
    }

    @Override
    public Administration administration() {
        return new CassandraAdministration();
    }

    @Override
    public List<LogMessage> logMessages() {
        return List.of(CassandraDiagnosis.logMessages());
    }

    @Override
    public Recovery recovery() {
        return CassandraDiagnosis::recovery;
    }
}
