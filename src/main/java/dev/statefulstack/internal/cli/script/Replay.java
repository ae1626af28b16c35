package dev.statefulstack.internal.cli.script;

import java.io.PrintStream;

/** Runs a script from its cached recording, without compiling it. */
final class Replay implements Evaluation {
    private final Script script;
    private final Recording recording;
    private final PrintStream warnings;
    private final ScriptClasses classes;
    private volatile int running;

    /** @param warnings receives the recorded compiler warnings */
    Replay(Script script, Recording recording, PrintStream warnings) {
        this.script = script;
        classes = new ScriptClasses(script);
        this.recording = recording;
        this.warnings = warnings;
    }

    @Override
    public String line() {
        return script.line(running);
    }

    @Override
    public void run() throws UserError {
        int calls = 0;
        for (Recording.RecordedEvent step : recording.steps()) {
            if (step instanceof Recording.Statement statement) {
                running = statement.start();
            } else if (step instanceof Recording.Load load) {
                classes.add(load.name(), load.bytes());
            } else if (step instanceof Recording.Line line) {
                classes.add(line);
            } else if (step instanceof Recording.Warning warning) {
                warnings.println(warning.text());
            } else if (step instanceof Recording.Call call) {
                call(call, calls++);
            }
        }
    }

    private void call(Recording.Call call, int callsBefore) throws UserError {
        try {
            classes.call(call.className(), call.method());
        } catch (Throwable e) {
            throw explain(callsBefore, e);
        }
    }

    /** Builds the same error message as an uncached run. No statement runs a second time. */
    private UserError explain(int callsBefore, Throwable failure) {
        try (ScriptSession session =
                new ScriptSession(script, warning -> {}, new FailureReplay(callsBefore, failure), new Recording())) {
            session.run();
        } catch (UserError e) {
            return e;
        }
        return UserError.wrong(line() + ": " + failure);
    }
}
