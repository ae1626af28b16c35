package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.plan.AppliedManifest;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A system that must be healthy before it is disrupted.
 *
 * @param sets its StatefulSets in the manifests
 * @param former its StatefulSets before the procedure, which stand in for one that is deleted while its pods run
 * @param rolling those of the sets that get a new pod template; empty if the step does more than restart pods
 * @param isIrreversible whether the step deletes data or ends rollback, after the manifests were applied
 * @param isPatient whether the procedure itself has just disrupted the system, so that it may take long to recover
 */
public record Guard(
        List<Document> sets,
        List<Document> former,
        List<Document> rolling,
        Scope scope,
        boolean isIrreversible,
        boolean isPatient) {
    /** What must be healthy. */
    public enum Scope {
        /** All pods, and the health checks in them. */
        ALL,
        /** The same without the members that leave, since a command may have removed them already. */
        STAYING,
        /** The health checks, without what they say about the whole cluster, since a member or its data is missing. */
        MEMBERS,
        /** All pods, and those health checks that the servers let in while their credentials change. */
        ROTATING,
        /** Only the pods that stay, since the procedure itself makes the health checks fail. */
        STAYING_PODS
    }

    /** Returns the guard for a restart of live StatefulSets. */
    public static Guard of(List<Document> sets) {
        return new Guard(sets, List.of(), List.of(), Scope.ALL, false, false);
    }

    /** Returns the guard for a later point in a procedure. */
    public Guard midway(Scope narrower) {
        return new Guard(sets, former, rolling, scope.compareTo(narrower) > 0 ? scope : narrower, isIrreversible, true);
    }

    /** Returns a copy with another scope. */
    Guard narrowed(Scope narrower) {
        return new Guard(sets, former, rolling, narrower, isIrreversible, isPatient);
    }

    /** Whether the object is one of the system's StatefulSets. */
    public boolean has(@Nullable Document object) {
        return object != null
                && Stream.concat(sets.stream(), former.stream()).anyMatch(set -> AppliedManifest.isSame(object, set));
    }
}
