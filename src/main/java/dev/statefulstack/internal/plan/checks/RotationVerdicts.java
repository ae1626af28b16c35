package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.ConfigReader;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.manifest.credential.ValueSource;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Rotation;
import dev.statefulstack.internal.plan.Rotations;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Derives verdicts and steps from changed credentials, for all systems. */
public final class RotationVerdicts {
    /** Systems also use it for settings that are not credentials. */
    public static final Rule TOGETHER = Rule.warning(
            "members-restart-together",
            "members with the old settings reject those with the new ones, so a rolling restart would split the cluster",
            "the system's documentation");

    private static final Rule BOOTSTRAP = Rule.error(
            "config-only-at-founding",
            "the server reads this only at bootstrap, so it keeps the old value, and rejects clients that have the new one",
            "docker-library/postgres docker-entrypoint.sh; RabbitMQ and Elastic documentation: passwords of users");
    private static final Rule STORED_IN_SERVER = Rule.warning(
            "credential-stored-in-server",
            "the server stores its users itself, so a new value in a Secret does not rotate the stored password",
            "the system's documentation");
    private static final Rule CA = Rule.warning(
            "members-ca-changed",
            "members reject certificates of a CA that they do not trust, so old and new members need a CA in common",
            "the system's documentation");
    private static final Rule RERUN = Rule.warning(
            "credential-job-not-rerun",
            "a Job writes the password into the server, and a completed Job does not run again when its Secret changes",
            "Kubernetes documentation: Jobs");
    private static final Rule ROTATED = Rule.info(
            "credential-rotated",
            "the server accepts one password for each user: from the moment it has the new one, clients with the old one cannot"
                    + " authenticate",
            "the system's documentation");

    private static final String CA_STEP =
            "Continue only if the old and the new members trust each other's CA. Otherwise rotate the CA in three changes: add"
                    + " the new CA to the trusted ones, replace the certificate and its key, remove the old CA. Clients need the"
                    + " new CA before the second change.";

    /** One verdict, with a line for each credential. */
    private record Draft(Effect effect, Rule rule, Spot spot, Set<String> lines, Fix fix) {}

    private final Versions versions;
    private final Rotations rotations;

    /** By object, then by rule and path. */
    private final Map<String, Map<String, Draft>> drafts = new LinkedHashMap<>();

    /** For each StatefulSet that stops, the fix that it shares with the rest of its cluster. */
    private final Map<String, Fix> stops = new HashMap<>();

    private final Map<NamespacedSource, List<Document>> clients = new HashMap<>();

    private record NamespacedSource(String namespace, ValueSource source) {}

    public RotationVerdicts(Versions versions, Rotations rotations) {
        this.versions = versions;
        this.rotations = rotations;
        Map<String, List<Rotation>> clusters = new LinkedHashMap<>();
        for (Rotation rotation : rotations.all()) {
            if (rotation.splitsMembers()) {
                clusters.computeIfAbsent(cluster(rotation), name -> new ArrayList<>())
                        .add(rotation);
            }
        }
        clusters.values().forEach(this::planFullStop);
        rotations.all().forEach(this::check);
    }

    public Rotations rotations() {
        return rotations;
    }

    /** Whether all its pods stop before the apply, so that it has no rolling restart. */
    public boolean stops(Document workload) {
        return stops.containsKey(workload.key());
    }

    /** Whether there is a verdict about the object. */
    boolean concerns(Pair object) {
        return drafts.containsKey(object.document().key());
    }

    /** The fix of a failing verdict about the object, to which more steps can be added; null where there is none. */
    @Nullable
    Fix failing(Pair object) {
        for (Draft draft : drafts.getOrDefault(object.document().key(), Collections.emptyMap())
                .values()) {
            if (Effect.FAILING.contains(draft.effect())) {
                return draft.fix();
            }
        }
        return null;
    }

    public void addTo(Verdicts verdicts) {
        for (Map<String, Draft> ofObject : drafts.values()) {
            for (Draft draft : ofObject.values()) {
                verdicts.add(draft.effect(), draft.rule(), draft.spot(), String.join("\n", draft.lines()), draft.fix());
            }
        }
    }

    /** StatefulSets that get a shared value from the same place are taken for one cluster. */
    private static String cluster(Rotation rotation) {
        ValueSource source = rotation.now();
        return String.join("/", rotation.pair().namespace(), source.kind(), source.name(), source.literal());
    }

    private void planFullStop(List<Rotation> cluster) {
        cluster.sort(Comparator.comparing(rotation -> rotation.credential().isStoppedLast()));
        Map<String, StatefulSetPair> sets = new LinkedHashMap<>();
        Set<String> moved = new HashSet<>();
        for (Rotation rotation : cluster) {
            Pair pair = rotation.pair();
            String key = pair.document().key();
            sets.putIfAbsent(
                    key,
                    new StatefulSetPair(
                            pair, new Workload(Objects.requireNonNull(pair.before())), rotation.workload()));
            if (rotation.isMoved()) {
                moved.add(key);
            }
        }
        if (sets.values().stream().mapToLong(set -> set.before().replicas()).sum() < 2) {
            return;
        }
        Fix fix = Fix.steps();
        sets.forEach((key, set) -> {
            fix.stopFirst(set);
            // The apply restores the replicas only if it includes the StatefulSet, and that has the field.
            if (!moved.contains(key) || Nodes.find(set.after().document().root(), "spec", "replicas") == null) {
                fix.startAgain(set.after());
            }
            stops.putIfAbsent(key, fix);
        });
    }

    private void check(Rotation rotation) {
        Credential credential = rotation.credential();
        Fix stop = stops.get(rotation.pair().document().key());
        if (rotation.splitsMembers() && stop != null) {
            draft(Effect.AT_RISK, TOGETHER, rotation, stop);
            return;
        }
        if (rotation.conflicts() && credential.agreement() == Credential.Agreement.CA) {
            draft(Effect.AT_RISK, CA, rotation, Fix.steps()).before("trust-both-cas", CA_STEP, List.of());
            return;
        }
        switch (credential.read()) {
            case BOOTSTRAP -> bootstrap(rotation);
            case STORED_IN_SERVER ->
                changeInServer(rotation, draft(Effect.AT_RISK, STORED_IN_SERVER, rotation, Fix.steps()));
            case JOB -> job(rotation);
            case RELOAD, START -> serverFirst(rotation);
        }
    }

    private void bootstrap(Rotation rotation) {
        Credential credential = rotation.credential();
        if (credential.command().isEmpty() && !rotation.isMoved()) {
            draft(Effect.AT_RISK, BOOTSTRAP, rotation, Fix.of(credential.instructions()));
        } else if (credential.isOfClients() || !rotation.isLiteral()) {
            // Where two literals show that a cluster id has changed, the system has a rule of its own.
            changeInServer(rotation, draft(Effect.AT_RISK, BOOTSTRAP, rotation, Fix.steps()));
        }
    }

    private static void changeInServer(Rotation rotation, Fix fix) {
        Credential credential = rotation.credential();
        Workload workload = rotation.workload();
        Document server = workload.document();
        if (credential.command().isEmpty()) {
            fix.before(
                    "change-credential:" + credential.name(),
                    "If the " + credential.name() + " has a new value: " + credential.instructions() + ".",
                    List.of());
            return;
        }
        String pod = workload.isStatefulSet()
                ? workload.firstPod()
                : server.kind().toLowerCase(Locale.ROOT) + "/" + server.name();
        ActionKind.Exec exec =
                new ActionKind.Exec(pod, Nodes.text(rotation.container(), "name"), credential.command(), List.of());
        fix.before(
                "change-credential:" + server.name() + ":" + credential.name(),
                "Change the " + credential.name() + " in " + server + " first. " + credential.instructions(),
                List.of(Actions.of(workload, new ActionKind.ExecInTerminal(exec))
                        .manual()));
    }

    private void job(Rotation rotation) {
        Document job = rotation.pair().document();
        if (job.kind().equals("CronJob")) {
            // Its next run reads the new value, and there is no Job of its name to wait for.
            return;
        }
        boolean hasRun = rotation.pair().isKept();
        if (!hasRun
                && rotations.predecessor(rotation.pair()) == null
                && clients(rotation).isEmpty()) {
            return;
        }
        Fix fix = hasRun && !rotation.isMoved()
                ? draft(Effect.IGNORED, RERUN, rotation, Fix.steps()).rerun(job)
                : draft(
                        Effect.IN_PLACE,
                        rotation.old() == null ? CommonRules.IN_PLACE : ROTATED,
                        rotation,
                        Fix.steps());
        clientsLast(rotation, fix.awaitUsers(job));
    }

    /** A server that reads a new value by itself, or when the rollout replaces its pods. */
    private void serverFirst(Rotation rotation) {
        Credential credential = rotation.credential();
        boolean reloads = credential.read() == Credential.Read.RELOAD && !rotation.isMoved();
        if (!credential.isOfClients()) {
            if (reloads) {
                draft(Effect.IN_PLACE, CommonRules.IN_PLACE, rotation, Fix.steps());
            }
        } else if (reloads) {
            clientsLast(
                    rotation,
                    draft(Effect.IN_PLACE, ROTATED, rotation, Fix.steps())
                            .await(
                                    "await-kubelet:" + rotation.pair().name(),
                                    "Wait about two minutes, until the kubelet has updated the mounted Secret of "
                                            + rotation.pair().document() + ".",
                                    List.of(Actions.sleep(120))));
        } else if (rotation.isMoved()) {
            clientsLast(rotation, draft(Effect.IN_PLACE, ROTATED, rotation, Fix.steps()));
        }
    }

    private void clientsLast(Rotation rotation, Fix fix) {
        List<Document> servers = new ArrayList<>(List.of(rotation.pair().document()));
        Document secret = rotations.provider(rotation.pair().namespace(), rotation.now());
        if (secret != null) {
            servers.add(secret);
        }
        // A stack's Job needs its servers, even if they read the same password.
        String stack = rotation.pair().document().stackId();
        List<Document> clients = new ArrayList<>(clients(rotation));
        clients.removeIf(client -> rotation.credential().read() == Credential.Read.JOB
                && client.kind().equals("StatefulSet")
                && client.stackId().equals(stack));
        fix.clientsLast(servers, clients);
    }

    /** The other workloads that read the new value, and whose pods the apply replaces. */
    private List<Document> clients(Rotation rotation) {
        ValueSource source = rotation.now();
        return clients.computeIfAbsent(new NamespacedSource(rotation.pair().namespace(), source), in -> {
            List<Document> found = new ArrayList<>();
            Set<String> keys = source.key().isEmpty() ? Collections.emptySet() : Collections.singleton(source.key());
            for (Document document : versions.after().workloadsNaming(in.namespace(), source.name())) {
                Pair pair = versions.pairOf(document);
                for (Workload workload : Workload.in(List.of(document))) {
                    if (pair.isKept()
                            && rotations.of(document).isEmpty()
                            && new ConfigReader(workload, source.kind(), source.name(), keys).reads()
                            && ConfigUsers.rolls(pair)) {
                        found.add(document);
                    }
                }
            }
            return found;
        });
    }

    /** Adds a line to the verdict of the rule at the rotation's place, and returns its fix. */
    private Fix draft(Effect effect, Rule rule, Rotation rotation, Fix fix) {
        Spot spot = spot(rotation, rule);
        Draft draft = drafts.computeIfAbsent(spot.object().document().key(), key -> new LinkedHashMap<>())
                .computeIfAbsent(
                        rule.id() + " " + spot.path() + " " + fix.fix(),
                        key -> new Draft(effect, rule, spot, new LinkedHashSet<>(), fix));
        boolean reloads = effect == Effect.IN_PLACE
                && !rotation.isMoved()
                && !rotation.credential().instructions().isEmpty();
        draft.lines().add(rotation + (reloads ? "; " + rotation.credential().instructions() : ""));
        return draft.fix();
    }

    private static Spot spot(Rotation rotation, Rule rule) {
        Pair provider = rotation.provider();
        if (provider != null) {
            return provider.spot(provider.kind().equals(rotation.now().kind()) ? "data" : "spec");
        }
        Pair pair = rotation.pair();
        String container = Nodes.text(rotation.container(), "name");
        MapNode variable = Nodes.named(Nodes.maps(rotation.container(), "env"), rotation.variable());
        if (!rule.equals(BOOTSTRAP) || variable == null || pair.before() == null) {
            return pair.spot("spec", "template");
        }
        MapNode old = DataRisks.container(new Workload(pair.before()), container);
        return pair.partOf(
                container,
                "env[" + rotation.variable() + "]",
                Nodes.named(Nodes.maps(old, "env"), rotation.variable()),
                variable);
    }
}
