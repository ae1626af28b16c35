package dev.statefulstack.etcd;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Relocation;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.change.Verdicts;
import dev.statefulstack.change.Versions;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Actions;
import dev.statefulstack.internal.model.action.Console;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.action.Preconditions;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.systems.system.SharedVerdicts;
import dev.statefulstack.internal.systems.system.SystemPlan;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** What a change means for the members of etcd. */
@Internal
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
    public Remedy scaleUp(StatefulSetPair set) {
        Server now = spec.servers(set.after()).getFirst();
        if (set.addedPods().size() > 1) {
            return Remedy.of("add one member at a time: apply " + (set.before().replicas() + 1)
                    + " replicas, and the next one when all members are healthy");
        }
        if (!EtcdGate.joins(now)) {
            return Remedy.of(
                    "set --initial-cluster-state=existing, so that the new member joins the cluster instead of"
                            + " bootstrapping a new one");
        }
        String added = set.addedPods().getFirst();
        return Remedy.steps()
                .before(
                        "add-member",
                        "Add " + added + " to the cluster with etcdctl member add.",
                        addition(set.before(), now, set.before().firstPod(), added));
    }

    @Override
    public Remedy scaleDown(StatefulSetPair set) {
        if (set.removedPods().size() > 1) {
            return Remedy.of("remove one member at a time: apply "
                    + (set.before().replicas() - 1) + " replicas, and the next number when all members are healthy");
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
        return Remedy.steps()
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
    public Remedy upgrade(StatefulSetPair set) {
        return Remedy.steps().before(Remedy.MANUAL_BACKUP, SNAPSHOT, List.of());
    }

    /** While one member still runs the older version, the cluster keeps that version's format, and rejects a downgrade as needless. */
    @Override
    public Remedy downgrade(StatefulSetPair set) {
        Version was = Objects.requireNonNull(spec.version(set.before()));
        Version is = Objects.requireNonNull(spec.version(set.after()));
        if (!was.isAtLeast(Version.of(3, 6, 0)) || was.major() != is.major() || was.minor() > is.minor() + 1) {
            return Remedy.of("keep the version, or restore a snapshot of " + series(is)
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
        return Remedy.steps()
                .before(Remedy.MANUAL_BACKUP, SNAPSHOT, List.of())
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
    static List<Action> addition(Workload set, Server server, String peer, String added) {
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
                Operation remove = new Operation.ExecWithId(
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
    static Action removal(Workload set, Server server, String peer, String removed) {
        Operation remove = new Operation.ExecWithId(
                etcdctl(peer, server, "member", "remove"),
                etcdctl(peer, server, "member", "list"),
                ", " + removed + ",");
        return Actions.of(set, remove).disrupting().pointOfNoReturn().repeatedWhile(TOO_EARLY);
    }

    private static String series(Version version) {
        return version.major() + "." + version.minor();
    }

    private static Operation.Exec etcdctl(String pod, Server server, String... words) {
        List<String> all = new ArrayList<>(List.of("etcdctl"));
        all.addAll(List.of(words));
        return new Operation.Exec(pod, server.text("name"), all, List.of());
    }
}
