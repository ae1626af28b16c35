package dev.statefulstack.internal.cli.script;

import dev.statefulstack.stack.Environment;
import java.util.concurrent.atomic.AtomicReference;

/** Receives emitted stacks. */
public interface Receiver {
    /** Gets the stacks of {@code emit}. */
    AtomicReference<Receiver> CURRENT = new AtomicReference<>(new StandardOutput());

    /**
     * Takes one call of {@code emit}.
     *
     * @param hasSettings false if the script passed only stacks
     */
    void take(Environment environment, boolean hasSettings);
}
