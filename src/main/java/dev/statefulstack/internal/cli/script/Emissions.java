package dev.statefulstack.internal.cli.script;

import dev.statefulstack.internal.generate.Contribution;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Environments;
import dev.statefulstack.stack.StackGroup;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Collects what a script emits. */
final class Emissions implements Receiver {
    private final List<Contribution> contributions = new ArrayList<>();
    private final Set<String> names = new LinkedHashSet<>();
    private final Evaluation script;
    private final ScriptRunner.ScriptPlace place;
    private boolean hasStacks;

    Emissions(Evaluation script, ScriptRunner.ScriptPlace place) {
        this.place = place;
        this.script = script;
    }

    @Override
    public synchronized void take(Environment environment, boolean hasSettings) {
        StackGroup built = null;
        if (Environments.declared(environment).isPart()) {
            hasStacks = true;
        } else {
            built = new StackGroup();
            for (AnyStack stack : environment.stacks()) {
                hasStacks = true;
                names.add(Environments.nameOf(stack));
                built.add(Environments.in(place.directory(), stack), script.line());
            }
        }
        contributions.add(
                new Contribution(environment, place.directory(), hasSettings, place.source(), script.line(), built));
    }

    /** Returns whether the script has emitted a stack, an object or a part. */
    synchronized boolean hasStacks() {
        return hasStacks;
    }

    synchronized ScriptRunner.Emitted emitted() {
        return new ScriptRunner.Emitted(List.copyOf(contributions), names);
    }
}
