package dev.statefulstack.etcd;

import dev.statefulstack.change.Action;
import dev.statefulstack.change.Actions;
import dev.statefulstack.change.Ending;
import dev.statefulstack.change.Health;
import dev.statefulstack.change.Operation;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.RunningNotes;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Server;
import dev.statefulstack.manifest.ServerFacts;
import dev.statefulstack.plan.ImageReference;
import dev.statefulstack.plan.Releases;
import dev.statefulstack.plan.Version;
import dev.statefulstack.system.SystemRule;
import dev.statefulstack.system.SystemSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** What is true of etcd's members, with the official image. */
public final class Etcd {
    /** Source of the ways: etcd-io/website upgrades/upgrade_3_5, upgrade_3_6 and upgrade_3_7. */
    private static final Releases RELEASES = Releases.of("quay.io/coreos/etcd:v%s", "etcd", "3.6")
            .series("3.6.17", "")
            .way("3.4", "3.5")
            .way("3.5.32", "3.6")
            .way("3.6.11", "3.7");

    /** The image has neither a shell nor tar, so a file could not leave the pod. */
    private static final String SNAPSHOT =
            "Run etcdctl snapshot save on your own machine, through kubectl port-forward:"
                    + " it is the way back if the change fails.";

    /**
     * Source: etcd-io/etcd server/etcdserver/bootstrap.go. Until the pod is told to join, each start can leave files. A member that
     * is told to join says the second: etcd-io/raft log.go.
     */
    private static final String DATA_GONE = EtcdHealth.BOOTSTRAPPED + "|raft log corrupted, truncated, or lost";

    /** Source: etcd-io/etcd server/etcdserver/bootstrap.go recoverSnapshot, openWALFromSnapshot. */
    private static final String DAMAGED =
            "failed to recover v3 backend from snapshot|failed to read WAL, cannot be repaired";

    /** etcd refuses to change its members until all have been connected for five seconds. */
    private static final String TOO_EARLY = "unhealthy cluster";

    public static final SystemSpec SPEC = SystemSpec.of("etcd")
            // etcd-io/website op-guide/runtime-configuration, downgrades/downgrade_3_6.
            .growing(Etcd::grow)
            .shrinking(Etcd::shrink)
            .upgrading(SNAPSHOT, "")
            .downgrading(Etcd::goBack)
            .health(Etcd::health)
            .releases(RELEASES)
            // The others keep this address, whatever a member says later.
            .identities("--initial-advertise-peer-urls", "ETCD_INITIAL_ADVERTISE_PEER_URLS")
            .ports(2381)
            .voters(new ServerFacts.Voters(
                    List.of(
                            ServerFacts.ListedIn.of("ETCD_INITIAL_CLUSTER"),
                            ServerFacts.ListedIn.of("--initial-cluster")),
                    List.of("etcd"),
                    false))
            .readiness(new ServerFacts.Readiness(List.of("etcdctl endpoint health"), "/health"))
            // etcdctl member remove times out without a quorum.
            .endings(
                    new Ending(
                                    DATA_GONE,
                                    "the cluster still counts this member, whose data is gone",
                                    "etcdctl",
                                    "member",
                                    "list")
                            .destructive("{copy} has the data: remove {pod} with etcdctl member remove, apply"
                                    + " --initial-cluster-state=existing (a stack does so after .bootstrapped()), add it with"
                                    + " etcdctl member add, and delete the pod and its PVC")
                            .when(RunningNotes::isRunning),
                    // etcd-io/etcd server/etcdserver/api/membership/cluster.go ValidateClusterAndAssignIDs.
                    new Ending(
                            "member count is unequal",
                            "--initial-cluster must list exactly the members that the cluster has. Announce this one"
                                    + " with etcdctl member add <pod> --peer-urls=<its address>, one member at a"
                                    + " time, and list the same members with --initial-cluster-state=existing",
                            "etcdctl",
                            "member",
                            "list"),
                    new Ending(DAMAGED, "this member's files are damaged", "etcdctl", "member", "list")
                            .destructive("{copy} has the data: use etcdctl member remove and member add for {pod}, set"
                                    + " --initial-cluster-state=existing, and delete the pod and its PVC")
                            .when(RunningNotes::isRunning))
            .questions(EtcdHealth::questions)
            .logMessages(EtcdHealth.logMessages())
            .recovery(EtcdRecovery::commands)
            .onceRunning(EtcdRecovery::note)
            .replicated(set -> true)
            .rules(new SystemRule(
                    Rule.error(
                            "etcd-flag-and-variable",
                            "the server does not start: 'conflicting environment variable is shadowed'",
                            "etcd-io/etcd pkg/flags/flag.go; tried"),
                    server -> server.placeOfAny(name -> isShadowed(server, name)),
                    "a variable and a flag set the same option",
                    "keep one of the two"));

    private Etcd() {}

    /** The cluster has to know a member before it starts, and each one that is not there yet counts as failed. */
    private static Remedy grow(StatefulSetPair set) {
        Server now = SPEC.servers(set.after()).get(0);
        if (set.addedPods().size() > 1) {
            return Remedy.fix("add one member at a time: apply " + (set.before().replicas() + 1)
                    + " replicas, and the next one when all members are healthy");
        }
        if (!setting(now, "--initial-cluster-state").equals("existing")) {
            return Remedy.fix(
                    set.after().document().isGenerated()
                            ? "call .bootstrapped(), so that the new member joins the cluster and does not found another one"
                            : "set --initial-cluster-state=existing, so that the new member joins the cluster and does not"
                                    + " found another one");
        }
        String added = set.addedPods().get(0);
        List<Action> commands = new ArrayList<>();
        for (String member : setting(now, "--initial-cluster").split(",", -1)) {
            if (member.startsWith(added + "=")) {
                String url = member.substring(added.length() + 1);
                commands.add(Actions.of(set.before(), etcdctl(set, now, "member", "add", added, "--peer-urls=" + url))
                        .disrupting()
                        .repeatedWhile(TOO_EARLY)
                        .doneIf("Peer URLs already exists"));
            }
        }
        return Remedy.steps().before("Tell the cluster about " + added + ", with etcdctl member add.", commands);
    }

    private static Remedy shrink(StatefulSetPair set) {
        if (set.removedPods().size() > 1) {
            return Remedy.fix("remove one member at a time: apply "
                    + (set.before().replicas() - 1) + " replicas, and the next number when all members are healthy");
        }
        Server now = SPEC.servers(set.after()).get(0);
        String removed = set.removedPods().get(0);
        // The command takes an id, which only the cluster knows.
        Operation remove = new Operation.ExecWithId(
                etcdctl(set, now, "member", "remove"), etcdctl(set, now, "member", "list"), ", " + removed + ",");
        return Remedy.steps()
                .before(
                        "Have the cluster forget " + removed + ".",
                        List.of(Actions.of(set.before(), remove).disrupting().repeatedWhile(TOO_EARLY)))
                .withoutVolumes(set);
    }

    private static Remedy goBack(StatefulSetPair set) {
        Server now = SPEC.servers(set.after()).get(0);
        ImageReference image = ImageReference.parse(now.text("image"));
        Version version = image == null ? null : image.version();
        return version == null
                ? Remedy.steps()
                : Remedy.steps()
                        .before(SNAPSHOT, List.of())
                        .before(
                                "Let the cluster go back. This works for one minor version, from 3.6 on.",
                                List.of(Actions.of(set.before(), etcdctl(set, now, "downgrade", "enable", series(version)))
                                        .doneIf("downgrade job in progress")))
                        .before(
                                "Go on when STORAGE VERSION is the older version for all members.",
                                List.of(Actions.of(set.before(), etcdctl(set, now, "endpoint", "status", "--cluster", "--write-out=table"))
                                        .repeatedWhile(otherStorageVersion(version))));
    }

    private static String series(Version version) {
        return version.major() + "." + version.minor();
    }

    /** A row of the status table begins with the endpoint, the id, the version and the storage version. */
    private static String otherStorageVersion(Version version) {
        return "(?m)^\\| *http[^|]*\\|[^|]*\\|[^|]*\\| *+(?!" + Pattern.quote(series(version) + ".") + ")";
    }

    /** With TLS, the client needs a certificate, and what it says without one is no answer. */
    private static Health health(Server server) {
        return new Health(
                server.text("name"),
                List.of("etcdctl", "endpoint", "health"),
                hasTls(server) ? "is healthy" : "is (un)?healthy",
                answer -> answer.contains("is unhealthy") ? answer : "");
    }

    static boolean hasTls(Server server) {
        return setting(server, "--listen-client-urls").contains("https:");
    }

    /** A flag, or the variable that stands for it. */
    static String setting(Server server, String flag) {
        String value = server.argument(flag);
        return value.isEmpty() ? server.env(variable(flag)) : value;
    }

    static String variable(String flag) {
        return "ETCD_" + flag.substring(2).toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private static Operation.Exec etcdctl(StatefulSetPair set, Server server, String... words) {
        List<String> all = new ArrayList<>(List.of("etcdctl"));
        all.addAll(List.of(words));
        return new Operation.Exec(set.before().firstPod(), server.text("name"), all, List.of());
    }

    /** Whether the variable is that of a flag which is set as well. */
    private static boolean isShadowed(Server server, String name) {
        String flag =
                "--" + name.replaceFirst("^ETCD_", "").toLowerCase(Locale.ROOT).replace('_', '-');
        return name.startsWith("ETCD_") && !server.argument(flag).isEmpty();
    }
}
