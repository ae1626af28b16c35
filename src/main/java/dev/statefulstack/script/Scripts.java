package dev.statefulstack.script;

import dev.statefulstack.internal.cli.script.Receiver;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.Manifests;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.Objects;
import java.util.function.Supplier;

/**
 * The {@code emit} methods, which scripts import statically.
 *
 * <pre>
 * {@code emit(
 *     StatefulStack.kafka("kafka")
 *         .namespace("production")
 *         .replicas(3)
 * );
 * }</pre>
 *
 * <p>Under {@code dev.statefulstack.Main run}, the stacks of all calls are wired, checked together and written after the script
 * succeeds. In plain {@code jshell} and in a single-file program, each call checks its own stacks and writes them to
 * standard output immediately, always as UTF-8. Warnings and infos are written to standard error.
 */
public final class Scripts {

    private Scripts() {}

    /** See {@link #emit(Collection)}. */
    public static void emit(AnyStack... stacks) {
        emit(Arrays.asList(stacks));
    }

    /**
     * Emits an environment's stacks and custom objects. Its name is recorded on the objects, but selects no directory. A
     * {@linkplain Environment#partOf(String, Collection) part} goes to its environment, wherever the script is. See {@link #emit(Collection)}.
     */
    public static void emit(Environment environment) {
        Objects.requireNonNull(Receiver.CURRENT.get()).take(environment, true);
    }

    /** Emits the stack from a supplier, which is called immediately. See {@link #emit(Collection)}. */
    public static void emit(Supplier<? extends AnyStack> stack) {
        emit(Collections.singletonList(stack.get()));
    }

    /**
     * Emits stacks that are checked together.
     *
     * @throws InvalidStackException if a stack has errors, or the stacks conflict; this call then writes nothing. Under
     *     {@code run} the script continues, and the errors are reported at its end
     * @throws NullPointerException if a stack is null
     * @see Manifests#of(Collection)
     */
    public static void emit(Collection<? extends AnyStack> stacks) {
        for (AnyStack stack : stacks) {
            if (stack == null) {
                throw new NullPointerException("emit was given null instead of a stack");
            }
        }
        Objects.requireNonNull(Receiver.CURRENT.get()).take(Environment.only(stacks), false);
    }
}
