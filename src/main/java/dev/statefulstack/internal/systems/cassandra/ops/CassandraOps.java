package dev.statefulstack.internal.systems.cassandra.ops;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.ContainerUsage;
import dev.statefulstack.internal.ops.health.FatalMessage;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;
import dev.statefulstack.internal.systems.cassandra.CassandraLogins;
import dev.statefulstack.internal.systems.cassandra.CassandraModeler;
import dev.statefulstack.internal.systems.cassandra.CassandraSizing;
import dev.statefulstack.internal.systems.spec.StackSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * How to check, diagnose and administer Cassandra.
 *
 * <p>All nodes are equal. A stack's start script configures cqlsh for TLS and for the administrator.
 */
public record CassandraOps(StackSpec spec) implements StackOps {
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
    public List<LogMessage> logMessages() {
        return List.of(CassandraDiagnosis.logMessages());
    }

    @Override
    public Recovery recovery() {
        return CassandraDiagnosis::recovery;
    }

    @Override
    public List<UsageCheck> usage(Workload set) {
        long limit =
                UsageCheck.sum(Server.of(set).env(CassandraConfig.EXTRA_OPTIONS), CassandraSizing.CONNECTIONS + "=");
        return List.of(ContainerUsage.of(set, CassandraModeler.CQL.name(), limit));
    }

    @Override
    public UserComparison users() {
        return new CassandraUserComparison();
    }

    @Override
    public Leader leader() {
        return Leader.NONE;
    }

    @Override
    public ReplacementSteps replacementSteps() {
        return new CassandraReplacementSteps();
    }

    @Override
    public ClientShell shell(Workload set, String pod) {
        return ClientShell.configured(List.of("cqlsh"), "cqlsh", "-e", "DESCRIBE KEYSPACES");
    }

    @Override
    public LoginShell shellAs(Workload set, String pod, Account account) {
        List<String> options =
                List.of("--credentials", LoginShell.FILE, "--keyspace", CassandraLogins.keyspace(account.login()));
        return LoginShell.inPod(ClientShell.withOptions("cqlsh", options, "-e", "DESCRIBE TABLES"))
                .withFile("[PlainTextAuthProvider]\nusername = " + account.user() + "\npassword = " + account.proof()
                        + "\n");
    }

    @Override
    public Forwarding forwarding(Workload set, String pod, @Nullable Account account) {
        return Forwarding.refused(
                "a Cassandra driver connects to every node, at the pod addresses that the ring reports");
    }
}
