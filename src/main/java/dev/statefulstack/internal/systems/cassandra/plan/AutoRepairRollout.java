package dev.statefulstack.internal.systems.cassandra.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Substitution;
import dev.statefulstack.internal.plan.checks.ImageChangeRules;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.systems.cassandra.Cassandra;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;
import dev.statefulstack.internal.systems.cassandra.CassandraDistribution;
import dev.statefulstack.internal.systems.cassandra.CassandraModeler;
import dev.statefulstack.internal.systems.cassandra.CassandraNode;
import dev.statefulstack.internal.text.values.Version;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Splits a stack's upgrade to a version with automated repair in two. The first rollout changes the image, with
 * {@link CassandraConfig#REPAIR_TABLES} off, so that it can be rolled back. The second one applies the manifests as they are.
 */
final class AutoRepairRollout {
    private static final Rule RULE = Rule.warning(
            "cassandra-auto-repair-rollout",
            "the property adds a column to the schema tables, with which versions before 5.0.8 do not start",
            "apache/cassandra AutoRepairFlagToggleTest.java");

    private static final Substitution OFF =
            new Substitution(CassandraConfig.REPAIR_TABLES, CassandraConfig.REPAIR_TABLES.replace("=true", "=false"));

    private AutoRepairRollout() {}

    static boolean isOn(CassandraNode node) {
        return Nodes.contains(node.container(), OFF.word());
    }

    static void check(Versions versions, Verdicts verdicts) {
        Set<String> seen = new HashSet<>();
        for (StatefulSetPair set : versions.sets()) {
            CassandraNode before = CassandraPlan.node(set.before().document());
            CassandraNode after = CassandraPlan.node(set.after().document());
            if (before != null
                    && after != null
                    && isOn(after)
                    && canRollBack(before)
                    && seen.add(after.document().stackId())) {
                check(
                        set.variable(CassandraModeler.CONTAINER, CassandraConfig.EXTRA_OPTIONS, before, after),
                        before,
                        after,
                        versions,
                        verdicts);
            }
        }
    }

    /** Whether the node is before the first rollout, or between the two. */
    private static boolean canRollBack(CassandraNode node) {
        Version version = Cassandra.SPEC.exactVersion(node);
        return !isOn(node)
                && (Nodes.contains(node.container(), OFF.replacement())
                        || (version != null && !version.isAtLeast(CassandraDistribution.FIRST_WITH_AUTO_REPAIR)));
    }

    private static void check(
            Spot spot, CassandraNode before, CassandraNode after, Versions versions, Verdicts verdicts) {
        // The rollback has ended, and a rack that has the property does not start without it.
        if (CassandraNode.in(versions.before().ofStack(before.document().stackId())).stream()
                .anyMatch(AutoRepairRollout::isOn)) {
            return;
        }
        List<Workload> racks = CassandraNode.in(
                        versions.after().ofStack(after.document().stackId()))
                .stream()
                .map(CassandraNode::set)
                .sorted(Comparator.comparing(Workload::name))
                .toList();
        if (!after.document().isGenerated()) {
            ImageChangeRules.reportIrreversible(spot, "an upgrade with " + OFF.word(), verdicts);
            return;
        }
        verdicts.add(
                Effect.IN_PLACE,
                RULE,
                spot,
                "the pods restart a second time, for " + OFF.word()
                        + ". That rollout is irreversible; kubectl apply alone would do both at once",
                Fix.steps()
                        .partOf(ProcedureKind.UPGRADE)
                        .secondRollout(
                                "enable-auto-repair",
                                rack -> "When every node runs the new version, restart " + rack.document()
                                        + " with the tables for automated repair. You cannot roll back afterwards.",
                                OFF,
                                racks));
    }
}
