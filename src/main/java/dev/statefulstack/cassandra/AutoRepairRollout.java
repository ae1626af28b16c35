package dev.statefulstack.cassandra;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.ImageChangeRules;
import dev.statefulstack.change.ProcedureKind;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.Spot;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.change.Verdicts;
import dev.statefulstack.change.Versions;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.action.Substitution;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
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

    static boolean isOn(Node node) {
        return Nodes.contains(node.container(), OFF.word());
    }

    static void check(Versions versions, Verdicts verdicts) {
        Set<String> seen = new HashSet<>();
        for (StatefulSetPair set : versions.sets()) {
            Node before = CassandraChange.node(set.before().document());
            Node after = CassandraChange.node(set.after().document());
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
    private static boolean canRollBack(Node node) {
        Version version = Cassandra.SPEC.exactVersion(node);
        return !isOn(node)
                && (Nodes.contains(node.container(), OFF.replacement())
                        || (version != null && !version.isAtLeast(CassandraDistribution.FIRST_WITH_AUTO_REPAIR)));
    }

    private static void check(Spot spot, Node before, Node after, Versions versions, Verdicts verdicts) {
        // The rollback has ended, and a rack that has the property does not start without it.
        if (Node.in(versions.before().ofStack(before.document().stackId())).stream()
                .anyMatch(AutoRepairRollout::isOn)) {
            return;
        }
        List<Workload> racks = Node.in(versions.after().ofStack(after.document().stackId())).stream()
                .map(Node::set)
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
                Remedy.steps()
                        .partOf(ProcedureKind.UPGRADE)
                        .secondRollout(
                                "enable-auto-repair",
                                rack -> "When every node runs the new version, restart " + rack.document()
                                        + " with the tables for automated repair. You cannot roll back afterwards.",
                                OFF,
                                racks));
    }
}
