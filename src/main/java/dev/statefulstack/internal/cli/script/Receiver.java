package dev.statefulstack.internal.cli.script;

import dev.statefulstack.stack.AnyStack;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;

/** Receives emitted stacks. */
public interface Receiver {
    /** Gets the stacks of {@code emit}. */
    AtomicReference<Receiver> CURRENT = new AtomicReference<>(new StandardOutput());

    void take(List<AnyStack> stacks);
}
