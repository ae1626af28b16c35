package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ControlPlane;
import dev.statefulstack.nodes.SequenceStack.Question;
import dev.statefulstack.sequence.Command;
import dev.statefulstack.sequence.Declaration;
import dev.statefulstack.sequence.Event;
import dev.statefulstack.sequence.Installation;
import dev.statefulstack.sequence.Interruption;
import dev.statefulstack.sequence.Invariant;
import dev.statefulstack.sweep.Interrupter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** Lets sequences run on real nodes, with the packed command. The commands' output is in the scenario's {@code apply.log}. */
final class NodesInstallation implements Installation {
    private static final String KINDS =
            "statefulsets,deployments,cronjobs,jobs,pods,services,configmaps,secrets,pvc,pv";
    private static final Duration SETTLING = Duration.ofMinutes(5);

    /** A command waits until its timeout for these to end. */
    private static final Set<Interruption.Kind> WAITED_OUT =
            Set.of(Interruption.Kind.SLOW_FROM, Interruption.Kind.DISCONNECTED_AT, Interruption.Kind.REJECTED_AT);

    private final Scenario scenario;
    private final SequenceStack stack;
    private final List<String> images;
    private final PackedCommand packed = PackedCommand.current();
    private final Map<Declaration, String> manifests = new HashMap<>();

    /** What the servers have answered since the last write or incident. */
    private final Map<Question, List<String>> answers = new HashMap<>();

    private List<JsonNode> objects = List.of();

    NodesInstallation(Scenario scenario, SequenceStack stack) {
        this.scenario = scenario;
        this.stack = stack;
        images = stack.scripts().stream()
                .map(script -> RealNodes.get().images(script).getFirst())
                .toList();
    }

    /** Generates and applies the first manifests with an older commit, whose {@code apply} needs the cluster's administrator. */
    void installWith(PackedCommand older) {
        scenario.type("kubectl apply -f - <<<'{apiVersion: storage.k8s.io/v1, kind: StorageClass, metadata: {name: "
                + SequenceStack.OTHER_CLASS + "}, provisioner: statefulstack.dev/folder, allowVolumeExpansion: true}'");
        scenario.type(NamespaceAdmin.allowMovingData(Namespace.NAME));
        scenario.file(
                "older.yaml", scenario.type(older.java(SequenceStack.class) + stack.name() + " " + images.getFirst()));
        if (stack.protocol().equals(Protocol.ELASTICSEARCH)) {
            scenario.type(older.words() + "secrets --create older.yaml");
            new SharedDirectory(scenario).claim();
        }
        scenario.type(older.words() + "apply --yes older.yaml 2>&1 | tee -a apply.log");
        look();
    }

    @Override
    public String manifests(Declaration declared) {
        return manifests.computeIfAbsent(
                declared, each -> stack.yaml(each, images.get(SequenceStack.isDefault(each, "version") ? 0 : 1), true));
    }

    @Override
    public Result run(Command command, List<Declaration> script, Interruption interruption) {
        String input = scenario.file("manifests.yaml", manifests(script.getFirst()));
        String line = command
                + switch (command.verb()) {
                    // The test's image of Elasticsearch is not the latest patch release.
                    case "apply" -> " --yes --prune --accept-risk es-release-order " + input;
                    case "secrets" -> " --yes " + input;
                    case "status" -> " --timeout 2m -n " + Namespace.NAME;
                    default -> " --yes -n " + Namespace.NAME;
                }
                + (WAITED_OUT.contains(interruption.kind()) ? " --timeout 2m" : "");
        Map<String, String> before = lasting();
        Interrupter interrupter = new Interrupter(interruption, !command.verb().equals("switchover"));
        ControlPlane.Result result = Applies.withManualSteps(scenario, done -> logged(line + done, interrupter));
        look();
        if (!interrupter.writes().isEmpty()) {
            answers.clear();
            scenario.say("  " + new Event.Run(command, interruption.anchored(interrupter.writes())) + ": exit code "
                    + result.exitCode());
        }
        if (result.exitCode() == 0) {
            awaitNone(object -> object.path("metadata").has("deletionTimestamp"));
        }
        before.keySet().removeAll(lasting().keySet());
        return new Result(
                result.exitCode(),
                result.out(),
                result.err(),
                interrupter.writes(),
                before.values().stream().collect(Collectors.toSet()));
    }

    private ControlPlane.Result logged(String line, Interrupter interrupter) {
        ControlPlane.Result result =
                InterruptedRun.of(scenario, packed.words() + line + " > >(tee running.log)", interrupter);
        scenario.type("cat >>apply.log <"
                + scenario.file(
                        "last.log",
                        "%n$ statefulstack %s%n%s%s(exit code %d after %s)%n"
                                .formatted(line, result.out(), result.err(), result.exitCode(), interrupter.writes())));
        return result;
    }

    /** Returns the names of the objects whose deletion a plan must list, by UID. */
    private Map<String, String> lasting() {
        return objects.stream()
                .filter(object -> text(object, "/kind").matches("StatefulSet|Service|Secret|PersistentVolumeClaim")
                        && !text(object, "/metadata/name").startsWith("statefulstack-"))
                .collect(Collectors.toMap(
                        object -> text(object, "/metadata/uid"), object -> text(object, "/metadata/name")));
    }

    @Override
    public void suffer(Event.Incident incident) {
        if (incident.kind() == Event.Incident.Kind.POD_IS_EVICTED) {
            scenario.kubectl("delete pod " + incident.target());
        } else {
            assertThat(incident.kind())
                    .as("the other incident on real nodes")
                    .isEqualTo(Event.Incident.Kind.TIME_PASSES);
        }
        scenario.type("kubectl uncordon -l kubernetes.io/os");
        look();
        if (objects.stream().anyMatch(NodesInstallation::isChanging)) {
            answers.clear();
            awaitNone(NodesInstallation::isChanging);
        }
    }

    private static boolean isChanging(JsonNode object) {
        return switch (text(object, "/kind")) {
            case "Pod" ->
                object.path("metadata").has("deletionTimestamp")
                        || (!text(object, "/status/phase").matches("Succeeded|Failed")
                                && (object.at("/metadata/labels").has("job-name")
                                        || !object.at("/status/conditions")
                                                .valueStream()
                                                .anyMatch(each -> text(each, "/type")
                                                                .equals("Ready")
                                                        && text(each, "/status").equals("True"))));
            case "StatefulSet" ->
                !object.at("/status/observedGeneration").equals(object.at("/metadata/generation"))
                        || (text(object, "/spec/updateStrategy/type").equals("RollingUpdate")
                                && object.at("/status/updatedReplicas").asInt(0)
                                        < object.at("/status/replicas").asInt(0));
            default -> false;
        };
    }

    /** Gives up without an error, because a member may wait for a command. The invariants then judge what is left. */
    private void awaitNone(Predicate<JsonNode> condition) {
        Instant end = Instant.now().plus(SETTLING);
        while (objects.stream().anyMatch(condition) && Instant.now().isBefore(end)) {
            LockSupport.parkNanos(Scenario.PAUSE.toNanos());
            look();
        }
    }

    private void look() {
        objects = new ObjectMapper()
                .readTree(scenario.kubectl("get " + KINDS + " -o json"))
                .path("items")
                .valueStream()
                .toList();
    }

    /** A Job stands for its pods. */
    @Override
    public List<JsonNode> objects(String kind) {
        return objects.stream()
                .filter(object -> text(object, "/kind").equalsIgnoreCase(kind)
                        && !text(object, "/metadata/ownerReferences/0/kind").equals("Job"))
                .toList();
    }

    @Override
    public List<String> membershipProblems(String name) {
        if (!isServing()) {
            return List.of();
        }
        int known = ask(stack.members()).size();
        long pods = objects("pod").stream()
                .filter(pod -> text(pod, "/metadata/name").matches(name + "(-broker)?-\\d+"))
                .count();
        return known == pods
                ? List.of()
                : List.of("the servers know " + known + " members, but have " + pods + " pods");
    }

    @Override
    public List<String> temporarySettings(String name) {
        return isServing()
                ? stack.temporary().stream().flatMap(each -> ask(each).stream()).toList()
                : List.of();
    }

    /** A stack that is not serving is stopped, or has a problem that its pods show. */
    private boolean isServing() {
        List<JsonNode> sets = objects("statefulset");
        return !sets.isEmpty()
                && sets.stream()
                        .allMatch(set -> set.at("/status/readyReplicas").asInt(-1)
                                == set.at("/spec/replicas").asInt());
    }

    private List<String> ask(Question question) {
        return answers.computeIfAbsent(question, each -> {
            ControlPlane.Result result = scenario.run(
                    packed.words() + "shell " + stack.name() + " -n " + Namespace.NAME + " -- " + each.command());
            scenario.file("answer.log", result.out() + result.err());
            return result.exitCode() != 0
                    ? List.of("no answer to " + each.command() + ": " + result.out() + result.err())
                    : Pattern.compile(each.item())
                            .matcher(result.out())
                            .results()
                            .map(MatchResult::group)
                            .toList();
        });
    }

    /**
     * Returns nothing, because the stage around each sequence checks the effects of these three invariants.
     *
     * <ul>
     *   <li>{@link Invariant#DISRUPTS_SAFELY}: two unavailable members of three stop writes, which counts against the stage's
     *       {@link Budget}. An overlap within that budget is not detected.
     *   <li>{@link Invariant#KEEPS_DATA}: the stage reads back every acknowledged write, and {@code doctor --ask-servers} must find no
     *       missing replica.
     *   <li>{@link Invariant#READABLE_DATA}: such a server exits, and no sequence allows a restart. Patroni outlives its server, which
     *       fails the stage only if the pod stays unready.
     * </ul>
     */
    @Override
    public Map<Invariant, String> harm() {
        return Map.of();
    }

    private static String text(JsonNode object, String pointer) {
        return object.at(pointer).asString("");
    }
}
