package dev.statefulstack.etcd;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Relocation;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.RunningNotes;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Actions;
import dev.statefulstack.internal.model.action.Console;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.action.Preconditions;
import dev.statefulstack.internal.model.health.FatalMessage;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.ServerFacts;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.model.stack.Advisory;
import dev.statefulstack.internal.model.stack.Releases;
import dev.statefulstack.internal.systems.system.SystemRule;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/** The system description of etcd, for the official image. */
@Internal
public final class Etcd {
    /** Source of the upgrade paths: etcd-io/website upgrades/upgrade_3_5, upgrade_3_6 and upgrade_3_7. */
    private static final Releases RELEASES = Releases.of("quay.io/coreos/etcd:v%s", "etcd", "3.6")
            .series("3.6.17", "")
            .upgradePath("3.4", "3.5")
            .upgradePath("3.5.32", "3.6")
            .upgradePath("3.6.11", "3.7")
            // etcd's changelog.
            .advisory(Advisory.of("GHSA-xg4h-6gfc-h4m8", "a user can watch keys without permission")
                    .since("3.6")
                    .fixedIn("3.6.14"))
            .advisory(Advisory.of("GHSA-6vch-q96h-7gc3", "a client can exhaust a member's resources")
                    .since("3.6")
                    .fixedIn("3.6.14"));

    /** The image has neither a shell nor tar, so a snapshot file could not be copied out of the pod. */
    private static final String SNAPSHOT =
            "Back up the cluster: run etcdctl snapshot save on your machine, through kubectl port-forward."
                    + " You need the snapshot to roll back if the change fails.";

    /**
     * The messages of a member that lost its data. With {@code --initial-cluster-state=new}, each start can leave files behind
     * (etcd-io/etcd server/etcdserver/bootstrap.go). With {@code existing}, it logs the second message (etcd-io/raft log.go).
     */
    private static final String DATA_GONE = EtcdHealth.BOOTSTRAPPED + "|raft log corrupted, truncated, or lost";

    /** Source: etcd-io/etcd server/etcdserver/bootstrap.go recoverSnapshot, openWALFromSnapshot. */
    private static final String DAMAGED =
            "failed to recover v3 backend from snapshot|failed to read WAL, cannot be repaired";

    /** etcd rejects membership changes until all members have been connected for five seconds. */
    private static final String TOO_EARLY = "unhealthy cluster";

    /** The endpoint and the id in a row of the status table. The version and the storage version follow. */
    private static final String STATUS_ROW = "(?m)^\\| *http[^|]*\\|[^|]*\\|";

    public static final SystemSpec SPEC = SystemSpec.of("etcd")
            .titles("etcd")
            // etcd-io/website op-guide/runtime-configuration, downgrades/downgrade_3_6.
            .scaleUp(Etcd::grow)
            .scaleDown(Etcd::shrink)
            .relocation(set -> Relocation.withNewVolumes(
                    Relocation.restore(set, "restore a fresh snapshot on each member with etcdutl snapshot restore"),
                    "they store the old peer URLs, so the members would not find each other"))
            .upgrading(set -> Remedy.steps().before(Remedy.MANUAL_BACKUP, SNAPSHOT, List.of()))
            .downgrading(Etcd::downgrade)
            .health(EtcdHealth::serves)
            .administration(new EtcdAdministration())
            .credentials(EtcdSecurity::credentials)
            .comparing(EtcdTlsChange::compare, List.of(EtcdTlsChange.RULE))
            .releases(RELEASES)
            // The other members keep the initial peer URL, even if the flag changes later.
            .identities("--initial-advertise-peer-urls", "ETCD_INITIAL_ADVERTISE_PEER_URLS")
            .ports(2381)
            .clientService()
            .voters(new ServerFacts.Voters(
                    List.of(
                            ServerFacts.ListedIn.of("ETCD_INITIAL_CLUSTER"),
                            ServerFacts.ListedIn.of("--initial-cluster")),
                    List.of("etcd"),
                    false))
            .readiness(new ServerFacts.Readiness(List.of("etcdctl endpoint health"), "/health"))
            // etcdctl member remove times out without a quorum.
            .fatalMessages(
                    new FatalMessage(
                                    DATA_GONE,
                                    "this member has lost its data, but is still in the cluster's member list",
                                    "etcdctl",
                                    "member",
                                    "list")
                            .destructive("{copy} has the data: remove {pod} with etcdctl member remove, apply"
                                    + " --initial-cluster-state=existing (a stack does so by itself), add it with"
                                    + " etcdctl member add, and delete the pod and its PVC")
                            .when(RunningNotes::isRunning),
                    // etcd-io/etcd server/etcdserver/api/membership/cluster.go ValidateClusterAndAssignIDs.
                    new FatalMessage(
                            "member count is unequal",
                            "--initial-cluster must list exactly the cluster's members. Add this one"
                                    + " with etcdctl member add <pod> --peer-urls=<its address>, one member at a"
                                    + " time, and list the same members with --initial-cluster-state=existing",
                            "etcdctl",
                            "member",
                            "list"),
                    new FatalMessage(DAMAGED, "this member's data files are corrupt", "etcdctl", "member", "list")
                            .destructive("{copy} has the data: use etcdctl member remove and member add for {pod}, set"
                                    + " --initial-cluster-state=existing, and delete the pod and its PVC")
                            .when(RunningNotes::isRunning))
            .healthChecks(EtcdHealth::questions)
            .logMessages(EtcdHealth.logMessages())
            .recovery(EtcdRecovery::commands)
            .onceRunning(EtcdRecovery::note)
            .replicated(set -> true)
            .otherImages("etcd-(amd|arm)64")
            .check(new EtcdCheck())
            .rules(new SystemRule(
                    Rule.error(
                            "etcd-flag-and-variable",
                            "the server does not start: 'conflicting environment variable is shadowed'",
                            "etcd-io/etcd pkg/flags/flag.go; tested"),
                    server -> server.placeOfAny(name -> isShadowed(server, name)),
                    "a variable and a flag set the same option",
                    "keep one of the two"));

    private Etcd() {}

    /** A member must be added before it starts, and counts as failed until then, so only one is added at a time. */
    private static Remedy grow(StatefulSetPair set) {
        Server now = SPEC.servers(set.after()).getFirst();
        if (set.addedPods().size() > 1) {
            return Remedy.fix("add one member at a time: apply " + (set.before().replicas() + 1)
                    + " replicas, and the next one when all members are healthy");
        }
        if (!EtcdGate.joins(now)) {
            return Remedy.fix(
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

    /** Returns the command that adds a pod with its URL in the server's member list; none if the list lacks it. */
    static List<Action> addition(Workload set, Server server, String peer, String added) {
        List<Action> commands = new ArrayList<>();
        for (String member : setting(server, "--initial-cluster").split(",", -1)) {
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

    private static Remedy shrink(StatefulSetPair set) {
        if (set.removedPods().size() > 1) {
            return Remedy.fix("remove one member at a time: apply "
                    + (set.before().replicas() - 1) + " replicas, and the next number when all members are healthy");
        }
        Server now = SPEC.servers(set.after()).getFirst();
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

    /** While one member still runs the older version, the cluster keeps that version's format, and rejects a downgrade as needless. */
    private static Remedy downgrade(StatefulSetPair set) {
        Version was = Objects.requireNonNull(SPEC.version(set.before()));
        Version is = Objects.requireNonNull(SPEC.version(set.after()));
        if (!was.isAtLeast(Version.of(3, 6, 0)) || was.major() != is.major() || was.minor() > is.minor() + 1) {
            return Remedy.fix("keep the version, or restore a snapshot of " + series(is)
                    + " into a new cluster: etcd downgrades one minor version at a time, and not below 3.5");
        }
        Server now = SPEC.servers(set.after()).getFirst();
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

    private static String series(Version version) {
        return version.major() + "." + version.minor();
    }

    /** Returns whether the server uses TLS, and etcdctl in its container is not known to be configured for it. */
    static boolean lacksCertificates(Server server) {
        return setting(server, "--listen-client-urls").contains("https:")
                && !EtcdSecurity.configuresEtcdctl(server.container());
    }

    /** The value of a flag, or of its environment variable. */
    static String setting(Server server, String flag) {
        String value = server.argument(flag);
        return value.isEmpty() ? server.env(variable(flag)) : value;
    }

    static String variable(String flag) {
        return "ETCD_" + flag.substring(2).toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private static Operation.Exec etcdctl(String pod, Server server, String... words) {
        List<String> all = new ArrayList<>(List.of("etcdctl"));
        all.addAll(List.of(words));
        return new Operation.Exec(pod, server.text("name"), all, List.of());
    }

    /** Whether the variable is that of a flag which is set as well. */
    private static boolean isShadowed(Server server, String name) {
        String flag =
                "--" + name.replaceFirst("^ETCD_", "").toLowerCase(Locale.ROOT).replace('_', '-');
        return name.startsWith("ETCD_") && !server.argument(flag).isEmpty();
    }
}
