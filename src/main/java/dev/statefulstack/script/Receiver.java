package dev.statefulstack.script;

import dev.statefulstack.stack.AnyStack;
import java.util.List;

/** Receives emitted stacks. */
interface Receiver {
    void take(List<AnyStack> stacks);
}
