package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Golden;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.checks.DescriptionChange;
import dev.statefulstack.kube.ApiServer;
import dev.statefulstack.kube.Mutations;
import dev.statefulstack.kube.Mutations.Mutation;
import dev.statefulstack.kube.NeedsApiServer;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.plan.Toleration;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.StackBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.ObjectMapper;
import tools.jackson.databind.node.ObjectNode;

/** What {@code plan} says of a change is what Kubernetes' own code does with it. */
class ApiServerTest {
    /** Verdicts on a template that the object's controller compares. */
    private static final Set<String> TEMPLATE = Set.of("sts-rolls", "sts-on-delete", "workload-rolls");

    /** Findings that stand for all other risks of their stack. */
    private static final Set<String> REPLACEMENTS = Set.of("kafka-voters-changed", "cassandra-nodes-replaced");

    /** Verdicts on what the server leaves out, or puts back. */
    private static final Set<String> NOT_STORED = Set.of(
            "change-kept",
            "default-kept",
            "secret-string-data-kept",
            "service-account-kept",
            "service-headless-kept",
            "sts-max-unavailable-dropped");

    /** What manifests don't tell, or a server does that has more parts than the code which is asked here. */
    private static final Map<String, String> UNKNOWN = Map.of(
            "(?:imagePullSecrets|secrets)\\[0\\].name is gone",
                    "kubectl refuses to merge lists with an empty item, {}, which the server accepts and nobody writes",
            "(?:batch.kubernetes.io/)?job-name has its default",
                    "a label that the server made is in manifests that were read back, and then nobody applied it",
            "PersistentVolumeClaim .* spec.volumeName has its default", "the binder chose the volume",
            "PersistentVolumeClaim .* spec.storageClassName is gone",
                    "an admission plugin has filled in the default class, which is immutable then",
            "helm-budget-taken-over: plan says REJECTED",
                    "old manifests are applied here, which leaves the record that Helm does not; TakeOverClusterTest has Helm");

    private static final Set<Effect> BESIDES_NOTHING = EnumSet.complementOf(EnumSet.of(Effect.NOTHING));

    private static final ObjectMapper JSON = new ObjectMapper();

    private static final List<Function<StackBase<?>, AnyStack>> OPTIONS = List.of(
            stack -> stack.env("TZ", "UTC"),
            stack -> stack.replicas(5),
            stack -> stack.storage("200Gi"),
            stack -> stack.cpu("3"),
            stack -> stack.memory("8589934592"),
            stack -> stack.label("team", "data"),
            stack -> stack.podAnnotation("example.com/note", "x"),
            stack -> stack.serviceAccount("app"),
            stack -> stack.nodeSelector("disk", "ssd"),
            stack -> stack.toleration("dedicated", Toleration.Effect.NO_SCHEDULE),
            stack -> stack.requireZoneSpread(),
            stack -> stack.pullSecret("registry"),
            stack -> stack.priorityClass("high"),
            stack -> stack.withoutNetworkPolicy(),
            stack -> stack.withoutDisruptionBudget(),
            stack -> stack.kubernetesVersion("1.35"),
            stack -> stack.firstOrdinal(1));

    @Test
    @NeedsApiServer
    void everySingleChangeOfEveryField() throws IOException {
        List<String> differences = new ArrayList<>();
        String manifests = Files.readString(Path.of("src/test/resources/kube/every-field.yaml"));
        for (String manifest : Mutations.documents(manifests)) {
            for (Mutation mutation : Mutations.of(ApiServer.NEWEST, manifest)) {
                if (mutation.refusal().isEmpty()) {
                    differences.addAll(
                            differences(mutation.what(), mutation.before(), mutation.after(), ApiServer.NEWEST));
                }
            }
        }
        assertThat(differences).isEmpty();
    }

    @Test
    @NeedsApiServer
    void everyRowOfTheCatalogue() throws IOException {
        checkCatalogue(ApiServer.NEWEST);
    }

    @Test
    @Tag("extended")
    void theOldestVersionAgreesOnTheCatalogue() throws IOException {
        checkCatalogue(ApiServer.OLDEST);
    }

    private static void checkCatalogue(ApiServer server) throws IOException {
        List<String> differences = new ArrayList<>();
        for (CatalogueTest.Row row : CatalogueTest.rows()) {
            if (List.of("namespace-removed", "edited-in-cluster", "rollout-stuck", "orphans-adopted")
                    .contains(row.name())) {
                // Whether it is another object depends on kubectl's context, and what a cluster has is no manifest.
                continue;
            }
            if (List.of("kafka-user-removed", "certificate-names").contains(row.name())) {
                // The verdict is about what Kafka or a Secret stores, at a StatefulSet that stays the same.
                continue;
            }
            Path folder = CatalogueFiles.folder(row.name());
            differences.addAll(differences(
                    row.name(),
                    Files.readString(folder.resolve("old.yaml")),
                    Files.readString(folder.resolve("new.yaml")),
                    server));
        }
        assertThat(differences).isEmpty();
    }

    @Test
    @NeedsApiServer
    void serverDefaultsAreNotDrift() throws IOException {
        List<String> differences = new ArrayList<>();
        for (String manifest :
                Mutations.documents(Files.readString(Path.of("src/test/resources/kube/every-field.yaml")))) {
            String stored = ApiServer.NEWEST.stored(manifest);
            assertThat(plan(stored, manifest).has(BESIDES_NOTHING)).as(manifest).isFalse();
            ObjectNode applied = (ObjectNode) JSON.readTree(stored);
            applied.withObject("/metadata/annotations")
                    .put("kubectl.kubernetes.io/last-applied-configuration", manifest);
            differences.add(plan(applied.toString(), manifest).text());
        }
        assertThat(differences).containsOnly("nothing changes\n");
    }

    private static Change plan(String stored, String manifest) {
        return Changes.between(Snapshot.ofCluster(List.of(stored)), Snapshot.ofText("manifest", manifest));
    }

    /** The options repeat after four cases, so every fifth case still has them all. */
    @Test
    @NeedsApiServer
    void changesOfEveryFifthStack() {
        checkStacks(5);
    }

    @Test
    @Tag("extended")
    void changesOfStacks() {
        checkStacks(1);
    }

    /** Each case with some more options, and with the next case of its system. */
    private static void checkStacks(int step) {
        List<String> differences = new ArrayList<>();
        int turn = 0;
        for (Golden.Cases system : Golden.systems()) {
            AnyStack previous = null;
            for (Map.Entry<String, ? extends AnyStack> each : system.cases().entrySet()) {
                int number = turn++;
                AnyStack other = previous;
                previous = each.getValue();
                if (number % step != 0) {
                    continue;
                }
                String last = other == null ? "" : other.yaml();
                String yaml = each.getValue().yaml();
                for (int i = number % 4; i < OPTIONS.size(); i += 4) {
                    String more = with(OPTIONS.get(i), each.getValue());
                    differences.addAll(differences(each.getKey() + " with option " + i, yaml, more, ApiServer.NEWEST));
                    differences.addAll(
                            differences(each.getKey() + " without option " + i, more, yaml, ApiServer.NEWEST));
                }
                differences.addAll(differences(each.getKey() + " after another case", last, yaml, ApiServer.NEWEST));
            }
        }
        assertThat(differences).isEmpty();
    }

    /** The same text where the stack cannot have the option. */
    private static String with(Function<StackBase<?>, AnyStack> option, AnyStack stack) {
        try {
            return stack instanceof StackBase<?> base ? option.apply(base).yaml() : stack.yaml();
        } catch (InvalidStackException e) {
            return stack.yaml();
        }
    }

    /** Where the two disagree, by object. */
    static List<String> differences(String what, String before, String after, ApiServer server) {
        KubernetesVersion version = new KubernetesVersion(server == ApiServer.NEWEST ? 37 : 29);
        Map<String, ApiServer.Effect> planned = new LinkedHashMap<>();
        Set<String> atRisk = new HashSet<>();
        boolean isReplaced;
        try {
            Snapshot old = Snapshot.ofText("old", before);
            Snapshot now = Snapshot.ofText("new", after);
            Change change = Changes.between(old, now, version, version);
            isReplaced = change.verdicts().stream().map(Verdict::id).anyMatch(REPLACEMENTS::contains);
            // The description and the recorded calls repeat another change, so they get no verdict.
            for (Document was : old.documents()) {
                for (Document is : now.documents()) {
                    if (object(was).equals(object(is)) && DescriptionChange.differs(was, is)) {
                        planned.put(object(is), ApiServer.Effect.METADATA);
                    }
                }
            }
            for (Verdict verdict : change.verdicts()) {
                String object = object(verdict.spot().object().document());
                if (verdict.effect() == Effect.AT_RISK) {
                    atRisk.add(object);
                } else {
                    planned.merge(object, effect(verdict), (one, other) -> one.compareTo(other) < 0 ? one : other);
                }
            }
        } catch (UnusableInputException e) {
            return List.of(); // Nothing is in both versions.
        }
        List<String> differences = new ArrayList<>();
        for (ApiServer.Answer answer : server.apply(before, after)) {
            ApiServer.Effect plan = planned.getOrDefault(answer.object(), ApiServer.Effect.SAME);
            boolean agrees = switch (answer.effect()) {
                case UNKNOWN, INVALID -> true;
                // A risk may come from the object's own change, or from that of another.
                case CHANGED -> plan == ApiServer.Effect.CHANGED || atRisk.contains(answer.object()) || isReplaced;
                // ReplicaSets and Jobs replace no pod for another template.
                case TEMPLATE ->
                    plan
                            == (answer.object().matches("(ReplicaSet|Job) .*")
                                    ? ApiServer.Effect.CHANGED
                                    : answer.effect());
                default -> plan == answer.effect();
            };
            String difference = answer.object() + ", " + what + ": plan says " + plan + ", the server "
                    + answer.effect() + " " + answer.why();
            if (!agrees && UNKNOWN.keySet().stream().noneMatch(known -> difference.matches("(?s).*" + known + ".*"))) {
                differences.add(difference);
            }
        }
        return List.copyOf(differences);
    }

    /** As the server's answers name it. */
    private static String object(Document object) {
        return object.kind() + " " + (object.namespace().isEmpty() ? "" : object.namespace() + "/") + object.name();
    }

    private static ApiServer.Effect effect(Verdict verdict) {
        if (verdict.effect() == Effect.REJECTED) {
            return ApiServer.Effect.REJECTED;
        }
        if (verdict.effect() == Effect.CREATED || verdict.id().equals("config-renamed")) {
            return ApiServer.Effect.CREATED;
        }
        if (TEMPLATE.contains(verdict.id())) {
            return ApiServer.Effect.TEMPLATE;
        }
        if (verdict.id().equals("change-metadata")) {
            return ApiServer.Effect.METADATA;
        }
        return NOT_STORED.contains(verdict.id()) ? ApiServer.Effect.SAME : ApiServer.Effect.CHANGED;
    }
}
