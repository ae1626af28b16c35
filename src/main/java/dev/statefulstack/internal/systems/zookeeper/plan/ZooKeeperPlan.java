package dev.statefulstack.internal.systems.zookeeper.plan;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Relocation;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.system.SharedVerdicts;
import dev.statefulstack.internal.plan.system.SystemPlan;
import dev.statefulstack.internal.systems.spec.ProbeAdvice;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeper;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.regex.Pattern;

/** What a change means for the members of ZooKeeper. */
public record ZooKeeperPlan(SystemSpec spec) implements SystemPlan {
    /** Matches a probe that passes only with a quorum. */
    private static final Pattern HAS_LEADER = Pattern.compile("Mode|zkServer\\.sh status");

    // Tested on ZooKeeper 3.9.4: 1 -> 3 lost all data, 1 -> 2 -> 3 kept it.
    @Override
    public Fix scaleUp(StatefulSetPair set) {
        return scale(set);
    }

    @Override
    public Fix scaleDown(StatefulSetPair set) {
        return scale(set);
    }

    @Override
    public Relocation relocation(Workload set) {
        return Relocation.orReuseVolumes(
                Relocation.restore(set, "start its servers from a copy of the leader's snapshot and transaction logs"),
                " with the same server ids, unless a dynamicConfigFile on them lists the old addresses");
    }

    // zookeeper.apache.org, news: the end of life of 3.5, 3.6 and 3.7. A downgrade needs no steps: 3.8.4 reads
    // the
    // data of 3.9.4 (tested).
    /** Source: apache/zookeeper FileTxnSnapLog.restore, since 3.5. */
    @Override
    public Fix upgrade(StatefulSetPair set) {
        Version was = spec.version(set.before());
        Fix steps = Fix.steps()
                .before("upgrade-path", "Upgrade one minor version at a time, to its latest patch release.", List.of());
        return was == null || was.isAtLeast(Version.of(3, 5, 0))
                ? steps
                : steps.before(
                        "check-snapshots",
                        "Check that each server has a file snapshot.* in its version-2 directory: newer versions do not start without one."
                                + " If there is none, start the new version once with"
                                + " JVMFLAGS=-Dzookeeper.snapshot.trust.empty=true.",
                        List.of());
    }

    @Override
    public List<Rule> rules() {
        return SharedVerdicts.rulesWith(ZooKeeperCapacity.class);
    }

    @Override
    public void compare(Versions versions, Verdicts verdicts) {
        new ZooKeeperCapacity().compare(versions, verdicts);
    }

    /**
     * The old and the new quorum must overlap, or they can elect two leaders, one of which may lack data. They always overlap
     * if the ensemble size changes by one.
     */
    private Fix scale(StatefulSetPair set) {
        Server now = spec.servers(set.after()).getFirst();
        int was = set.before().replicas();
        int is = set.after().replicas();
        // A single server refuses reconfig.
        if (was > 1
                && (now.mayBeSetElsewhere(ZooKeeper.EXTRA)
                        || now.env(ZooKeeper.EXTRA).contains("reconfigEnabled=true"))) {
            return Fix.steps()
                    .before(
                            "reconfigure-ensemble",
                            "Change the ensemble with reconfig in zkCli.sh. The dynamicConfigFile must be on the PVC.",
                            List.of());
        }
        int next = is > was ? was + 1 : was - 1;
        if (is != next) {
            return Fix.of("scale one server at a time: apply " + next + " replicas"
                    + (set.after().document().isGenerated()
                            ? ", with .allow(\"quorum-too-small\", reason) for two"
                            : ", and as many servers in ZOO_SERVERS")
                    + "; continue when all pods are ready. Otherwise, empty servers can form a quorum, and all data is"
                    + " lost");
        }
        if (is > was
                && is % 2 == 0
                && set.after().isParallel()
                && ProbeAdvice.matches(now, ProbeAdvice.READINESS, HAS_LEADER)) {
            // Tested on ZooKeeper 3.9.7: two of three kept the old server list, and the other two never joined them.
            return Fix.steps()
                    .before(
                            "expect-downtime",
                            "Expect downtime. " + is + " servers need a larger quorum than " + was
                                    + ", so in a rolling update those with the new server list can wait forever.",
                            List.of(Actions.notice()))
                    .stopFirst(set);
        }
        // Until a server restarts, it counts only the votes of its old list. Tested on ZooKeeper 3.9.7, from four to
        // three.
        boolean keepsQuorum = Math.min(was, is) - 1 > was / 2;
        return Fix.steps().withDowntime(keepsQuorum ? "" : "no quorum while the servers restart");
    }
}
