package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Console;
import dev.statefulstack.internal.model.action.KubectlText;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.text.redact.Redactor;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;

/** Runs a system's own procedure in a session. */
record SessionConsole(Session session, Notes notes) implements Console {
    /** Runs a routine, and forgets its notes when it has finished. */
    static void run(Session session, Action action, Operation.Routine routine) {
        Notes notes = Notes.of(
                session.kube,
                routine.command().get(0),
                action.namespace(),
                LiveStacks.name(new Workload(Objects.requireNonNull(action.target()))));
        routine.body().accept(new SessionConsole(session, notes));
        notes.delete();
    }

    @Override
    public String ask(Operation.Exec program, String complete) {
        session.lock.check();
        Kube.Result result = session.kube.run(
                session.options.timeout(),
                String.join("\n", program.input()),
                Kube.in(notes.namespace(), program.arguments()));
        if (!result.isSuccess() || !Outcomes.matches(complete, result.out())) {
            throw new UnusableInputException("a command in " + program.pod() + " gave no complete answer:"
                    + new Outcomes(Redactor::text).quoted(result.problem() + "\n" + result.out())
                    + (result.isUnfinished() ? "\n  fix: if it needs more time, add a flag such as --timeout 6h" : ""));
        }
        return result.out();
    }

    @Override
    public void run(Action action) {
        session.run(action);
    }

    @Override
    public void await(Supplier<String> status) {
        boolean[] hasFailed = {false};
        session.waiter.until(session.options.timeout(), List.of(notes.namespace()), () -> {
            try {
                String text = status.get();
                return new Waiter.Poll(text.isEmpty(), text);
            } catch (UnusableInputException unknown) {
                if (!hasFailed[0]) {
                    String.valueOf(unknown.getMessage()).lines().forEach(this::say);
                }
                hasFailed[0] = true;
                // An error with a time in it would count as progress.
                return Waiter.Poll.pending("no answer yet");
            }
        });
    }

    @Override
    public void say(String line) {
        session.log.line(line);
    }

    @Override
    public RuntimeException failure(String reason, String fix) {
        return StoppedException.failed(reason + "\n  fix: " + KubectlText.inContext(session.cluster.context(), fix));
    }

    @Override
    public String recall(String key) {
        return notes.get(key);
    }

    @Override
    public void remember(String key, String value) {
        session.lock.check();
        notes.put(key, value);
    }

    @Override
    public long throttle() {
        return session.options.throttle();
    }
}
