package dev.statefulstack.internal.cli.script;

import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environments;
import dev.statefulstack.stack.StackGroup;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects the stacks that a script emits. */
final class Emissions implements Receiver {
    private final StackGroup group = new StackGroup();
    private final Set<String> names = new LinkedHashSet<>();
    private final Evaluation script;
    private final String environment;

    Emissions(Evaluation script, String environment) {
        this.environment = environment;
        this.script = script;
    }

    @Override
    public void take(List<AnyStack> stacks) {
        for (AnyStack stack : stacks) {
            names.add(Environments.nameOf(stack));
            group.add(Environments.in(environment, stack), script.line());
        }
    }

    StackGroup group() {
        return group;
    }

    /** Returns the environments' names as the script wrote them, before its directory's name replaced them. */
    Set<String> names() {
        return names;
    }
}
