package dev.statefulstack.internal.cli.script;

import org.jspecify.annotations.Nullable;

/** Executes nothing, so that a script can be compiled without its side effects. */
class DryExecution extends ScriptExecution {
    @Override
    @Nullable
    String refused() {
        return null;
    }

    @Override
    public void load(ClassBytecodes[] made) {}

    @Override
    public String invoke(String className, String method) throws RunException {
        return "";
    }
}
