package dev.statefulstack.internal.systems.etcd.plan;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Relocation;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.action.Preconditions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.system.SharedVerdicts;
import dev.statefulstack.internal.plan.system.SystemPlan;
import dev.statefulstack.internal.systems.etcd.Etcd;
import dev.statefulstack.internal.systems.etcd.EtcdGate;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** What a change means for the members of etcd. */
public record EtcdPlan(SystemSpec spec) implements SystemPlan {
    /** The image has neither a shell nor tar, so a snapshot file could not be copied out of the pod. */
    private static final String SNAPSHOT =
            "Back up the cluster: run etcdctl snapshot save on your machine, through kubectl port-forward."
                    + " You need the snapshot to roll back if the change fails.";

    /** etcd rejects membership changes until all members have been connected for five seconds. */
    private static final String TOO_EARLY = "unhealthy cluster";

    /** The endpoint and the id in a row of the status table. The version and the storage version follow. */
    private static final String STATUS_ROW = "(?m)^\\| *http[^|]*\\|[^|]*\\|";

    // etcd-io/website op-guide/runtime-configuration, downgrades/downgrade_3_6.
    /** A member must be added before it starts, and counts as failed until then, so only one is added at a time. */
    @Override
    public Fix scaleUp(StatefulSetPair set) {
        Server now = spec.servers(set.after()).getFirst();
        if (set.addedPods().size() > 1) {
            return Fix.of("add one member at a time: apply " + (set.before().replicas() + 1)
                    + " replicas, and the next one when all members are healthy");
        }
        if (!EtcdGate.joins(now)) {
            return Fix.of("set --initial-cluster-state=existing, so that the new member joins the cluster instead of"
                    + " bootstrapping a new one");
        }
        String added = set.addedPods().getFirst();
        return Fix.steps()
                .before(
                        "add-member",
                        "Add " + added + " to the cluster with etcdctl member add.",
                        addition(set.before(), now, set.before().firstPod(), added));
    }

    @Override
    public Fix scaleDown(StatefulSetPair set) {
        if (set.removedPods().size() > 1) {
            return Fix.of("remove one member at a time: apply " + (set.before().replicas() - 1)
                    + " replicas, and the next number when all members are healthy");
        }
        Server now = spec.servers(set.after()).getFirst();
        String removed = set.removedPods().getFirst();
        String peer = set.before().firstPod();
        Action removal = removal(set.before(), now, peer, removed);
        Consumer<Console> isNoMember = console -> {
            if (console.ask(etcdctl(peer, now, "member", "list"), ", started, ").contains(", " + removed + ",")) {
                console.run(removal);
            }
        };
        return Fix.steps()
                .before(
                        "remove-member",
                        "Remove " + removed + " from the cluster with etcdctl member remove.",
                        List.of(removal))
                .leavingUnready(set)
                .withoutVolumes(set)
                .applyRequires(Preconditions.beforeStop(set.before(), set.removedPods(), isNoMember))
                .deletionRequires(Preconditions.ofServers(set.before(), isNoMember));
    }

    @Override
    public Relocation relocation(Workload set) {
        return Relocation.withNewVolumes(
                Relocation.restore(set, "restore a fresh snapshot on each member with etcdutl snapshot restore"),
                "they store the old peer URLs, so the members would not find each other");
    }

    @Override
    public Fix upgrade(StatefulSetPair set) {
        return Fix.steps().before(Fix.MANUAL_BACKUP, SNAPSHOT, List.of());
    }

    /** While one member still runs the older version, the cluster keeps that version's format, and rejects a downgrade as needless. */
    @Override
    public Fix downgrade(StatefulSetPair set) {
        Version was = Objects.requireNonNull(spec.version(set.before()));
        Version is = Objects.requireNonNull(spec.version(set.after()));
        if (!was.isAtLeast(Version.of(3, 6, 0)) || was.major() != is.major() || was.minor() > is.minor() + 1) {
            return Fix.of("keep the version, or restore a snapshot of " + series(is)
                    + " into a new cluster: etcd downgrades one minor version at a time, and not below 3.5");
        }
        Server now = spec.servers(set.after()).getFirst();
        String pod = set.before().firstPod();
        // A rollout reaches this pod last, and the etcdctl of 3.5 lacks the command.
        Action enable = Actions.of(set.before(), etcdctl(pod, now, "downgrade", "enable", series(is)))
                .doneIf("downgrade job in progress|invalid downgrade target version|unknown command \"downgrade\"");
        Action await = Actions.of(
                        set.before(), etcdctl(pod, now, "endpoint", "status", "--cluster", "--write-out=table"))
                .doneIf(STATUS_ROW + " *" + Pattern.quote(series(is) + "."))
                .repeatedWhile(STATUS_ROW + "[^|]*\\| *+(?!" + Pattern.quote(series(is) + ".") + ")");
        return Fix.steps()
                .before(Fix.MANUAL_BACKUP, SNAPSHOT, List.of())
                .before(
                        "enable-downgrade",
                        "Enable the downgrade, unless a member still runs " + series(is) + ".",
                        List.of(enable))
                .before(
                        "await-storage-version",
                        "Wait until STORAGE VERSION shows the older version for all members.",
                        List.of(await));
    }

    @Override
    public List<Rule> rules() {
        return SharedVerdicts.rulesWith(EtcdTlsChange.class);
    }

    @Override
    public void compare(Versions versions, Verdicts verdicts) {
        EtcdTlsChange.compare(versions, verdicts);
    }

    /** Returns the command that adds a pod with its URL in the server's member list; none if the list lacks it. */
    public static List<Action> addition(Workload set, Server server, String peer, String added) {
        List<Action> commands = new ArrayList<>();
        for (String member : Etcd.setting(server, "--initial-cluster").split(",", -1)) {
            if (member.startsWith(added + "=")) {
                String url = member.substring(added.length() + 1);
                Action add = Actions.of(set, etcdctl(peer, server, "member", "add", added, "--peer-urls=" + url))
                        .disrupting()
                        .repeatedWhile(TOO_EARLY)
                        .confirmedBy(etcdctl(peer, server, "member", "list"), Pattern.quote(url))
                        .doneIf("Peer URLs already exists");
                // A member has no name until it has started. A single member loses its quorum until the second one
                // runs.
                ActionKind remove = new ActionKind.ExecWithId(
                        etcdctl(peer, server, "member", "remove"),
                        etcdctl(peer, server, "member", "list"),
                        ", unstarted, , " + url + ",");
                commands.add(
                        set.replicas() == 1
                                ? add.pointOfNoReturn()
                                : add.undoneBy(Actions.of(set, remove).repeatedWhile(TOO_EARLY)));
            }
        }
        return commands;
    }

    /** The command takes a member id, which must be looked up in the cluster. */
    public static Action removal(Workload set, Server server, String peer, String removed) {
        ActionKind remove = new ActionKind.ExecWithId(
                etcdctl(peer, server, "member", "remove"),
                etcdctl(peer, server, "member", "list"),
                ", " + removed + ",");
        return Actions.of(set, remove).disrupting().pointOfNoReturn().repeatedWhile(TOO_EARLY);
    }

    private static String series(Version version) {
        return version.major() + "." + version.minor();
    }

    private static ActionKind.Exec etcdctl(String pod, Server server, String... words) {
        List<String> all = new ArrayList<>(List.of("etcdctl"));
        all.addAll(List.of(words));
        return new ActionKind.Exec(pod, server.text("name"), all, List.of());
    }
}
