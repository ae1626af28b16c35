package dev.statefulstack.internal.ops.engine;

import java.util.List;

/** The person or CI job that runs the command. */
public interface CommandUser {
    /** Whether the plan that was printed may run; false also if nobody can be asked. */
    boolean approves();

    /** Prints {@code doctor}'s report on a namespace; an empty string is that of the context. */
    void diagnose(String namespace);

    /** The same for some of its stacks; for all if the list is empty. */
    default void diagnose(String namespace, List<String> stacks) {
        diagnose(namespace);
    }
}
