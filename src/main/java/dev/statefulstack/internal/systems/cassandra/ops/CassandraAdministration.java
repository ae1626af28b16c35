package dev.statefulstack.internal.systems.cassandra.ops;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.ContainerUsage;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.systems.cassandra.Cassandra;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;
import dev.statefulstack.internal.systems.cassandra.CassandraLogins;
import dev.statefulstack.internal.systems.cassandra.CassandraModeler;
import dev.statefulstack.internal.systems.cassandra.CassandraSizing;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** All nodes are equal. A stack's start script configures cqlsh for TLS and for the administrator. */
final class CassandraAdministration implements Administration {
    @Override
    public boolean isMember(Workload set) {
        return Cassandra.SPEC.isMember(set);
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
