package dev.statefulstack.internal.ops.runner;

import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import java.util.Optional;

/** What a command that changes a cluster supplies to the {@link ProcedureRunner}. */
@FunctionalInterface
public interface ClusterProcedure {
    /** Throws if the arguments or flags do not suit the command. It runs before anything is printed. */
    default void checkArguments(ProcedureFlags options) {}

    /** Whether an id of {@code --done} can be that of one of its steps. */
    default boolean mayHaveStep(String id) {
        return false;
    }

    /** Reads the cluster, prints the preview, and returns the steps; empty if nothing is left to do. It throws to refuse. */
    Optional<PlannedSteps> plan(ProcedureRunner runner);
}
