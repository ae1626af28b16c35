package dev.statefulstack.internal.cli.script;

import org.jspecify.annotations.Nullable;

/** Runs what jshell compiles, and records it. */
final class LiveExecution extends ScriptExecution {
    private final ScriptClasses classes;
    private final Recording recording;
    private @Nullable String refused;

    LiveExecution(Script script, Recording recording) {
        classes = new ScriptClasses(script);
        this.recording = recording;
    }

    @Override
    @Nullable
    String refused() {
        return refused;
    }

    @Override
    public void load(ClassBytecodes[] made) throws ClassInstallException {
        for (ClassBytecodes one : made) {
            refused = refused == null ? ExitCalls.in(one.bytecodes()) : refused;
        }
        if (refused != null) {
            throw new ClassInstallException(refused, new boolean[made.length]);
        }
        for (ClassBytecodes one : made) {
            classes.add(one.name(), one.bytecodes());
            recording.add(new Recording.Load(one.name(), one.bytecodes()));
        }
    }

    /** The return value is unused. */
    @Override
    public String invoke(String className, String method) throws RunException {
        for (Recording.Line line : newLines.get()) {
            classes.add(line);
            recording.add(line);
        }
        recording.add(new Recording.Call(className, method));
        try {
            classes.call(className, method);
            return "";
        } catch (Throwable e) {
            throw thrown(e);
        }
    }
}
