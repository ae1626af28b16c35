package dev.statefulstack.change;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.ShellLine;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One step of a procedure. {@code plan} prints its actions, and {@code apply} runs them. */
@CheckReturnValue
public final class Step {
    private final String key;
    private final String title;
    private final List<Action> actions;
    private final ShellLine shell;

    /** Without actions, a person does what the title says. */
    @Internal
    public Step(String key, String title, List<Action> actions) {
        this(key, title, actions.isEmpty() ? List.of(Actions.manual("")) : actions, ShellLine.PLAIN);
    }

    private Step(String key, String title, List<Action> actions, ShellLine shell) {
        this.key = key;
        this.title = Printable.line(title);
        this.actions = List.copyOf(actions);
        this.shell = shell;
    }

    @Internal
    public Step printedBy(ShellLine other) {
        return new Step(key, title, actions, other);
    }

    /**
     * Returns what tells the step from the others of its stack, such as {@code backup} or {@code move-volumes:db}. Records in clusters
     * store it, so it never changes. Only names follow the colon: no count, version or image.
     */
    public String key() {
        return key;
    }

    /** Returns a string about the step as one line, without secrets. */
    @Internal
    public String printable(String text) {
        return Printable.line(shell.redaction().apply(text));
    }

    /** A sentence that says what the step is for. */
    public String title() {
        return title;
    }

    /** Shell commands, to be pasted together; none where a person has to do it. */
    public List<String> commands() {
        return shell.of(actions);
    }

    /** Returns the step's actions; never empty. */
    public List<Action> actions() {
        return actions;
    }

    /** The shell command of one of the actions, without secrets; empty if it has none. */
    public String command(Action action) {
        return shell.of(action);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Step step
                && title.equals(step.title)
                && commands().equals(step.commands());
    }

    @Override
    public int hashCode() {
        return Objects.hash(title, commands());
    }

    @Override
    public String toString() {
        return "Step[title=" + title + ", commands=" + commands() + "]";
    }
}
