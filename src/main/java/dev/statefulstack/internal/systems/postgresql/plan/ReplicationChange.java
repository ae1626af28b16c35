package dev.statefulstack.internal.systems.postgresql.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Preconditions;
import dev.statefulstack.internal.plan.checks.WriteLossChange;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.postgresql.PostgreSqlReplication;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** How a change affects synchronous replication. */
record ReplicationChange(StatefulSetPair set, Verdicts verdicts) {
    private static final Rule STRICT_ENDS = Rule.info(
            "postgres-strict-mode-ends",
            "with fewer than three members, the primary commits alone while no standby streams. Otherwise, one restart would stop the writes",
            "patroni/patroni docs/replication_modes.rst");

    /** Outlasts the kubelet's update of the list of members. After an abandoned scale-down, strict mode then returns by itself. */
    private static final int SUSPENDED_SECONDS = 300;

    /** Takes both versions of the members' configuration. */
    void check(MapNode was, MapNode is) {
        PostgreSqlReplication before = PostgreSqlReplication.in(was);
        PostgreSqlReplication after = PostgreSqlReplication.in(is);
        int members = set.after().replicas();
        // A stopped stack has no members, and may start with several.
        boolean hasStandbys = members != 1;
        if (before == PostgreSqlReplication.ASYNCHRONOUS) {
            if (after == PostgreSqlReplication.SYNCHRONOUS
                    && hasStandbys
                    && set.before().replicas() != 1) {
                WriteLossChange.reportFailoverEnds(
                        set,
                        "replication becomes synchronous. One failure still causes a failover, but "
                                + (members == 2
                                        ? "a standby that was down is not promoted"
                                        : "writes can stop while two members are down"),
                        verdicts);
            }
            return;
        }
        if (unsafeParameter(was, hasStandbys).isEmpty()) {
            String cause = after == PostgreSqlReplication.ASYNCHRONOUS && hasStandbys
                    ? "replication becomes asynchronous"
                    : unsafeParameter(is, hasStandbys);
            if (!cause.isEmpty()) {
                WriteLossChange.reportWritesAtRisk(set, cause + ", so one failure can lose commits", verdicts);
            }
        }
        if (after != PostgreSqlReplication.STRICT
                && set.before().replicas() >= PostgreSqlReplication.LEAST_FOR_STRICT
                && members < PostgreSqlReplication.LEAST_FOR_STRICT
                && set.keptPods() > 0) {
            endStrictMode();
        }
    }

    /** Describes a parameter that undoes synchronous replication; empty if there is none. */
    private static String unsafeParameter(MapNode file, boolean hasStandbys) {
        return Nodes.strings(file, "patroni", "postgresql", "parameters").entrySet().stream()
                .filter(each -> PostgreSqlReplication.isUndoneBy(each.getKey(), each.getValue(), hasStandbys))
                .map(each -> each.getKey() + " becomes " + each.getValue())
                .findFirst()
                .orElse("");
    }

    /** The primary would end it too, but only once the kubelet has updated its list of members. */
    private void endStrictMode() {
        Workload old = set.before();
        Action end = Actions.exec(
                old,
                old.pods().stream()
                        .filter(pod -> !set.removedPods().contains(pod))
                        .findFirst()
                        .orElseThrow(),
                Server.of(old).text("name"),
                "sh",
                "-c",
                "patronictl edit-config --force --quiet -s " + PostgreSqlReplication.STRICT_KEY
                        + "=false -s strict_mode_not_before=$(($(date +%s) + " + SUSPENDED_SECONDS + "))");
        verdicts.add(
                Effect.IN_PLACE,
                STRICT_ENDS,
                set.pair().spot("spec", "replicas"),
                "commits no longer wait while no standby streams",
                Fix.steps()
                        .before(
                                "end-strict-mode",
                                "End strict mode, so that commits do not wait for the removed members.",
                                List.of(end))
                        .applyRequires(Preconditions.ofServers(old, console -> console.run(end))));
    }
}
