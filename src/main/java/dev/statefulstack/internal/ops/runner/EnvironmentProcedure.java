package dev.statefulstack.internal.ops.runner;

/**
 * The procedure for one of the environments that a merge reaches.
 *
 * @param name for the output; empty if it is the only one
 * @param runner for its cluster
 * @param onTurn called before each part of its work, so that printed commands get its kubectl context
 */
public record EnvironmentProcedure(String name, ProcedureRunner runner, ClusterProcedure procedure, Runnable onTurn) {
    String prefix() {
        return name.isEmpty() ? "" : name + ": ";
    }
}
