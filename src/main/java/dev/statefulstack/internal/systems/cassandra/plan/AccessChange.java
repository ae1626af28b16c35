package dev.statefulstack.internal.systems.cassandra.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;
import dev.statefulstack.internal.systems.cassandra.CassandraNode;
import dev.statefulstack.internal.systems.cassandra.CassandraSecurity;
import java.util.List;

/** Reports in {@code plan} that clients need a password or another protocol after a change. */
final class AccessChange {
    private static final Rule LOCKED_OUT = Rule.warning(
            "cassandra-clients-locked-out",
            "each restarted node rejects the clients that still connect as before",
            "Apache Cassandra documentation: security");

    private AccessChange() {}

    static void check(StatefulSetPair set, CassandraNode before, CassandraNode after, Verdicts verdicts) {
        if (set.involvesPhase()
                || before.mayBeSetElsewhere(CassandraConfig.EXTRA_OPTIONS)
                || after.mayBeSetElsewhere(CassandraConfig.EXTRA_OPTIONS)) {
            return;
        }
        if (!authenticates(before) && authenticates(after)) {
            add(
                    set,
                    verdicts,
                    "clients need a password",
                    "prepare-passwords",
                    "Give all clients the user cassandra with the password cassandra: it is the only role at first, and"
                            + " nodes without authentication ignore it. Raise the replication factor of system_auth, and"
                            + " repair it.");
        }
        if (requiresTls(before) != requiresTls(after)) {
            add(
                    set,
                    verdicts,
                    requiresTls(after) ? "clients need TLS" : "clients no longer need TLS",
                    "prepare-clients",
                    "Prepare all clients for the new protocol. A driver uses one protocol for all nodes, so it reaches"
                            + " only some of them during the rolling restart.");
        }
    }

    private static void add(StatefulSetPair set, Verdicts verdicts, String what, String key, String step) {
        verdicts.add(
                Effect.AT_RISK,
                LOCKED_OUT,
                set.pair().spot("spec", "template"),
                what,
                Fix.steps().before(key, step, List.of()));
    }

    private static boolean authenticates(CassandraNode node) {
        String name = node.setting("authenticator") + node.setting("authenticator.class_name");
        return !name.isEmpty() && !name.endsWith(CassandraConfig.ALLOW_ALL_AUTHENTICATOR);
    }

    private static boolean requiresTls(CassandraNode node) {
        return CassandraSecurity.hasTls(node.container())
                || (node.setting("client_encryption_options.enabled").equals("true")
                        && !node.setting("client_encryption_options.optional").equals("true"));
    }
}
