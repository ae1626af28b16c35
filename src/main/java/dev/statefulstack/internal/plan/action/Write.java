package dev.statefulstack.internal.plan.action;

import static dev.statefulstack.internal.text.values.Lists.concat;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A kubectl call that changes objects. {@code apply} trusts only the effect that it reads back, not the exit code. */
public sealed interface Write extends ActionKind.KubectlCall {
    /** The annotation of {@code kubectl rollout restart}, which Argo CD and {@code plan} ignore. */
    String RESTARTED_AT = "kubectl.kubernetes.io/restartedAt";

    /** Whether the cluster shows the effect. */
    enum State {
        PRESENT,
        /** The API server has accepted a deletion, and the object is terminating. */
        UNDER_WAY,
        MISSING
    }

    /**
     * Compares the objects with the expected effect.
     *
     * @param before the objects before the call; an {@link Update} does not need them
     */
    State state(List<Document> before, List<Document> now);

    /** A write whose effect each object shows by itself. */
    sealed interface Update extends Write {
        boolean isShownBy(Document object);

        @Override
        default State state(List<Document> before, List<Document> now) {
            return objects().allMatch(now, this::isShownBy) ? State.PRESENT : State.MISSING;
        }

        @Override
        default List<Permission> permissions(String namespace) {
            return objects().permissions(namespace, "patch");
        }
    }

    /** Deletes objects. A controller may create others with the same names at once, so their UIDs decide. */
    sealed interface Deletion extends Write {
        /** The flags of {@code kubectl delete}. */
        enum Flag {
            ORPHAN("--cascade=orphan"),
            FOREGROUND("--cascade=foreground"),
            IF_PRESENT("--ignore-not-found"),
            NO_WAIT("--wait=false");

            private final String argument;

            Flag(String argument) {
                this.argument = argument;
            }
        }

        List<Flag> flags();

        @Override
        default List<String> arguments() {
            return concat(
                    List.of("delete"),
                    objects().words(),
                    flags().stream().map(flag -> flag.argument).toList());
        }

        @Override
        default State state(List<Document> before, List<Document> now) {
            List<String> uids = before.stream().map(Document::uid).toList();
            List<Document> left =
                    now.stream().filter(object -> uids.contains(object.uid())).toList();
            if (left.stream().anyMatch(object -> Nodes.find(object.root(), "metadata", "deletionTimestamp") == null)) {
                return State.MISSING;
            }
            return left.isEmpty() || flags().contains(Flag.NO_WAIT) ? State.PRESENT : State.UNDER_WAY;
        }

        @Override
        default List<Permission> permissions(String namespace) {
            return objects().permissions(namespace, "delete");
        }
    }

    record Delete(Selection objects, List<Flag> flags) implements Deletion {
        @Override
        public Action.Impact impact() {
            return objects.types().stream().anyMatch(ResourceType::holdsData)
                    ? Action.Impact.DELETES_DATA
                    : Action.Impact.NONE;
        }
    }

    /** Restarts one member, so the others must be healthy. */
    record DeletePod(String pod) implements Deletion {
        @Override
        public Selection objects() {
            return Selection.named(ResourceType.POD, pod);
        }

        @Override
        public List<Flag> flags() {
            return List.of();
        }

        @Override
        public Action.Impact impact() {
            return Action.Impact.DISRUPTS;
        }
    }

    record Scale(Selection objects, int replicas) implements Update {
        @Override
        public List<String> arguments() {
            return concat(List.of("scale"), objects.paths(), List.of("--replicas=" + replicas));
        }

        @Override
        public boolean isShownBy(Document object) {
            return FieldValue.of(replicas, "spec", "replicas").isIn(object);
        }

        @Override
        public List<Permission> permissions(String namespace) {
            return concat(
                    objects.permissions(namespace),
                    objects.types().getFirst().subresource("scale").permissions(namespace, "patch"));
        }
    }

    /** Sets fields. Only a JSON patch reaches the items of a list by index. */
    record Patch(Selection objects, List<FieldValue> fields, boolean isJsonPatch) implements Update {
        @Override
        public List<String> arguments() {
            return concat(
                    List.of("patch"),
                    objects.words(),
                    isJsonPatch
                            ? List.of("--type=json", "-p", FieldValue.jsonPatch(fields))
                            : List.of("-p", FieldValue.mergePatch(fields)));
        }

        @Override
        public boolean isShownBy(Document object) {
            return fields.stream().allMatch(field -> field.isIn(object));
        }
    }

    record Label(Selection objects, Map<String, String> labels) implements Update {
        @Override
        public List<String> arguments() {
            return concat(List.of("label", "--overwrite"), objects.words(), pairs(labels));
        }

        @Override
        public boolean isShownBy(Document object) {
            return Nodes.strings(object.root(), "metadata", "labels").entrySet().containsAll(labels.entrySet());
        }
    }

    /** Sets annotations. On an object of the manifests, Flux keeps them only under {@link Actions#FLUX_KEEPS}. */
    record Annotate(Selection objects, Map<String, String> annotations, boolean isKeptByFlux) implements Update {
        @Override
        public List<String> arguments() {
            List<String> flags = isKeptByFlux ? List.of("--overwrite", Actions.FLUX_KEEPS) : List.of("--overwrite");
            return concat(
                    List.of("annotate"),
                    objects.names().isEmpty() ? objects.query() : objects.words(),
                    flags,
                    pairs(annotations));
        }

        @Override
        public boolean isShownBy(Document object) {
            return Nodes.strings(object.root(), "metadata", "annotations")
                    .entrySet()
                    .containsAll(annotations.entrySet());
        }
    }

    /** Begins a rolling restart. Under any other field manager, Flux would undo it with a second one. */
    record RolloutRestart(Selection objects) implements Write {
        @Override
        public List<String> arguments() {
            return concat(List.of("rollout", "restart"), objects.paths(), List.of(Actions.FLUX_KEEPS));
        }

        @Override
        public State state(List<Document> before, List<Document> now) {
            List<String> former = before.stream().map(Write::restartedAt).toList();
            return objects.allMatch(now, object -> !former.contains(restartedAt(object)))
                    ? State.PRESENT
                    : State.MISSING;
        }

        @Override
        public Action.Impact impact() {
            return Action.Impact.DISRUPTS;
        }

        @Override
        public List<Permission> permissions(String namespace) {
            return objects.permissions(namespace, "patch");
        }
    }

    /** Restarts the pods once for this time, however often it runs. Unless null, {@code replicas} also starts a stopped workload. */
    record RestartAt(
            Selection objects, String time, @Nullable Integer replicas) implements Update {
        @Override
        public List<String> arguments() {
            return concat(List.of("patch", Actions.FLUX_KEEPS, "-p", FieldValue.mergePatch(fields())), objects.paths());
        }

        @Override
        public boolean isShownBy(Document object) {
            return fields().stream().allMatch(field -> field.isIn(object));
        }

        @Override
        public Action.Impact impact() {
            return Action.Impact.DISRUPTS;
        }

        private List<FieldValue> fields() {
            FieldValue stamp = FieldValue.of(time, "spec", "template", "metadata", "annotations", RESTARTED_AT);
            return replicas == null ? List.of(stamp) : List.of(stamp, FieldValue.of(replicas, "spec", "replicas"));
        }
    }

    /** Runs a CronJob now. */
    record CreateJob(String name, String cronJob) implements Update {
        @Override
        public Selection objects() {
            return Selection.named(ResourceType.JOB, name);
        }

        @Override
        public List<String> arguments() {
            return List.of("create", "job", name, "--from=cronjob/" + cronJob);
        }

        @Override
        public boolean isShownBy(Document object) {
            return true;
        }

        @Override
        public List<Permission> permissions(String namespace) {
            return concat(
                    objects().permissions(namespace, "create"), ResourceType.CRON_JOB.permissions(namespace, "get"));
        }
    }

    record CreateNamespace(String name) implements Update {
        @Override
        public Selection objects() {
            return Selection.named(ResourceType.NAMESPACE, name);
        }

        @Override
        public List<String> arguments() {
            return List.of("create", "namespace", name);
        }

        @Override
        public boolean isShownBy(Document object) {
            return true;
        }

        @Override
        public List<Permission> permissions(String namespace) {
            return objects().permissions("", "create");
        }
    }

    /** Returns the time of a workload's last restart; empty for none. */
    static String restartedAt(Document workload) {
        return Nodes.text(workload.root(), "spec", "template", "metadata", "annotations", RESTARTED_AT);
    }

    private static List<String> pairs(Map<String, String> values) {
        return values.entrySet().stream()
                .map(entry -> entry.getKey() + "=" + entry.getValue())
                .toList();
    }
}
