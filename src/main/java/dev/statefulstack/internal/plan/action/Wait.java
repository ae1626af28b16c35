package dev.statefulstack.internal.plan.action;

import static dev.statefulstack.internal.text.values.Lists.concat;

import dev.statefulstack.internal.manifest.Document;
import java.util.List;
import java.util.function.Predicate;

/** A kubectl call that blocks until a condition holds. {@code apply} then confirms the condition in the objects. */
public sealed interface Wait extends ActionKind.KubectlCall {
    /** Whether the objects that were read meet the condition. */
    boolean isMet(List<Document> now, Predicate<Document> isRolledOut);

    @Override
    default List<Permission> permissions(String namespace) {
        return objects().permissions(namespace, "list", "watch");
    }

    record RolledOut(Selection objects) implements Wait {
        @Override
        public List<String> arguments() {
            return concat(List.of("rollout", "status"), objects.paths());
        }

        @Override
        public boolean isMet(List<Document> now, Predicate<Document> isRolledOut) {
            return objects.allMatch(now, isRolledOut);
        }
    }

    record Deleted(Selection objects) implements Wait {
        @Override
        public List<String> arguments() {
            return concat(List.of("wait", "--for=delete", "--timeout=15m"), objects.paths());
        }

        @Override
        public boolean isMet(List<Document> now, Predicate<Document> isRolledOut) {
            return now.isEmpty();
        }
    }

    /** Waits for a pod that may not exist yet, which is an error for kubectl. */
    record PodReady(String pod) implements Wait {
        @Override
        public Selection objects() {
            return Selection.named(ResourceType.POD, pod);
        }

        @Override
        public List<String> arguments() {
            return List.of("wait", "pod/" + pod, "--for=condition=Ready", "--timeout=10m");
        }

        @Override
        public boolean isMet(List<Document> now, Predicate<Document> isRolledOut) {
            return objects().allMatch(now, Document::isReady);
        }
    }

    /** Waits for a Job. A long one, such as a backup, may take hours. */
    record JobComplete(String job, boolean isLong) implements Wait {
        @Override
        public Selection objects() {
            return Selection.named(ResourceType.JOB, job);
        }

        @Override
        public List<String> arguments() {
            return isLong
                    ? List.of("wait", "--for=condition=Complete", "--timeout=23h", "job/" + job)
                    : List.of("wait", "job/" + job, "--for=condition=Complete", "--timeout=15m");
        }

        @Override
        public boolean isMet(List<Document> now, Predicate<Document> isRolledOut) {
            return objects().allMatch(now, object -> object.hasCondition("Complete"));
        }
    }

    /** Waits until exactly this many pods have been ready for {@code minReadySeconds}. */
    record Available(Selection objects, int replicas, long timeoutSeconds) implements Wait {
        @Override
        public List<String> arguments() {
            return concat(
                    List.of("wait"),
                    objects.paths(),
                    List.of(
                            "--for=jsonpath={.status.availableReplicas}=" + replicas,
                            "--timeout=" + timeoutSeconds + "s"));
        }

        @Override
        public boolean isMet(List<Document> now, Predicate<Document> isRolledOut) {
            return objects.allMatch(now, FieldValue.of(replicas, "status", "availableReplicas")::isIn);
        }
    }
}
