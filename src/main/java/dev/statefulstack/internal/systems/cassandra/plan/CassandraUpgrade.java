package dev.statefulstack.internal.systems.cassandra.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.Exclusion;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.plan.system.SharedVerdicts;
import dev.statefulstack.internal.systems.cassandra.Cassandra;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;
import dev.statefulstack.internal.systems.cassandra.CassandraDistribution;
import dev.statefulstack.internal.systems.cassandra.CassandraModeler;
import dev.statefulstack.internal.systems.cassandra.CassandraNode;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;

/** The rules for another version of one rack. */
record CassandraUpgrade(StatefulSetPair set, CassandraNode before, CassandraNode after, Verdicts verdicts) {
    private static final Rule MIXED = Rule.error(
            "cassandra-scale-while-upgrading",
            "a node that joins or leaves streams data, which nodes of different major versions may not be able to do",
            "Apache Cassandra documentation: upgrading; apache/cassandra NEWS.txt, general upgrading advice");
    private static final Rule NEWER = Rule.info(
            "cassandra-format-changes",
            "the new version changes the system tables or the SSTable format, and older versions do not start with them",
            "apache/cassandra NEWS.txt, 5.0 and 5.0.8");
    private static final Rule OLDER = Rule.warning(
            "cassandra-image-older",
            "an older version may not be able to read SSTables that a newer one has written, and then its nodes do not"
                    + " start",
            "apache/cassandra NEWS.txt, general upgrading advice; utils/StorageCompatibilityMode.java");

    /** The first version with {@code storage_compatibility_mode}, whose default writes files that 4.x can read. */
    private static final Version FIRST_WITH_MODE = Version.of(5, 0, 0);

    private static final String RESTORE = "restore a backup or a snapshot from before the upgrade into a new cluster";

    void check() {
        Version was = Cassandra.SPEC.exactVersion(before);
        Version is = Cassandra.SPEC.exactVersion(after);
        if (was == null || is == null) {
            return;
        }
        Spot spot = set.image(CassandraModeler.CONTAINER, before, after);
        String what = "Cassandra " + was + " -> " + is;
        String refusal = refusal(was, is);
        if (!refusal.isEmpty()) {
            verdicts.add(Effect.AT_RISK, SharedVerdicts.VERSION_REFUSED, spot, what, refusal);
        } else if (was.isBeyond(is)) {
            verdicts.add(Effect.AT_RISK, OLDER, spot, what, downgradeFix(was, is));
        } else if (is.major() > was.major() || (hasAutoRepair(is) && !hasAutoRepair(was))) {
            verdicts.add(
                    Effect.IN_PLACE,
                    NEWER,
                    spot,
                    what + "; CREATE, ALTER and DROP can time out until every node runs the new version",
                    steps(was, is));
        }
    }

    private static boolean hasAutoRepair(Version version) {
        return version.isAtLeast(CassandraDistribution.FIRST_WITH_AUTO_REPAIR);
    }

    /** Returns the fix for a change after which the nodes cannot start; empty for any other. */
    private String refusal(Version was, Version is) {
        // A tag such as 5.0 names the latest patch release.
        boolean staysOn = AutoRepairRollout.isOn(after) && is.text().equals(was.major() + "." + was.minor());
        if (AutoRepairRollout.isOn(before) && hasAutoRepair(was) && !hasAutoRepair(is) && !staysOn) {
            return "keep " + CassandraDistribution.FIRST_WITH_AUTO_REPAIR + " or later, or " + RESTORE + ": "
                    + CassandraConfig.REPAIR_TABLES
                    + " has changed the schema tables. If an upgrade has not reached that"
                    + " rollout yet, statefulstack apply sees it, and can roll back";
        }
        if (was.major() > is.major()
                && before.env(CassandraConfig.EXTRA_OPTIONS)
                        .matches("(?s).*storage_compatibility_mode=(UPGRADING|NONE).*")) {
            return "keep the version, or " + RESTORE
                    + ": with this storage_compatibility_mode, the SSTables have the new format";
        }
        return CassandraDistribution.RELEASES.unsupportedUpgradeFix(was, is);
    }

    private Fix steps(Version was, Version is) {
        List<String> pods = set.membersBefore();
        Fix fix = Fix.steps()
                .partOf(ProcedureKind.UPGRADE)
                .excluding(
                        new Exclusion(ProcedureKind.VOLUME_MOVE, "the move would delete the snapshots for a rollback"))
                .before(
                        "snapshot",
                        "Take snapshots, in case you must return to Cassandra " + was
                                + ". They use disk space until you delete them with nodetool clearsnapshot.",
                        pods.stream()
                                .map(pod -> CassandraPlan.nodetool(set, pod, "snapshot"))
                                .toList());
        if (is.major() > was.major()) {
            String why = "Cassandra " + was + " and " + is + " would stream data to each other";
            fix.excluding(new Exclusion(ProcedureKind.SCALE_UP, MIXED, why))
                    .excluding(new Exclusion(ProcedureKind.SCALE_DOWN, MIXED, why));
        }
        // The 5.0 image keeps the SSTable format of 4.x, through storage_compatibility_mode.
        if (is.major() > was.major() && is.major() != FIRST_WITH_MODE.major()) {
            fix.after(
                    "upgrade-sstables",
                    "When every node runs Cassandra " + is + ", rewrite all SSTables in its format.",
                    pods.stream()
                            .map(pod -> Nodetool.detached(set.after(), pod, "upgradesstables")
                                    .endingRollback()
                                    .pointOfNoReturn())
                            .toList());
        }
        return fix;
    }

    private static String downgradeFix(Version was, Version is) {
        return was.major() == FIRST_WITH_MODE.major() && is.major() == FIRST_WITH_MODE.major() - 1
                ? "a downgrade works while storage_compatibility_mode in cassandra.yaml is CASSANDRA_4, the image's default, no node has run with "
                        + CassandraConfig.REPAIR_TABLES + ", and no table uses a feature of 5.0. Otherwise, " + RESTORE
                : RESTORE;
    }
}
