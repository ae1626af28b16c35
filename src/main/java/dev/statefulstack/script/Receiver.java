package dev.statefulstack.script;
import java.util.concurrent.atomic.AtomicReference;

import dev.statefulstack.stack.AnyStack;
import java.util.List;

/** Receives emitted stacks. */
interface Receiver {
    /** Gets the stacks of {@code emit}. */
    AtomicReference<Receiver> CURRENT = new AtomicReference<>(new StandardOutput());

    void take(List<AnyStack> stacks);
}
