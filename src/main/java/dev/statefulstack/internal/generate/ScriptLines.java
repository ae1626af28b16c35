package dev.statefulstack.internal.generate;

/** The class loader of a script. It knows where the script has the code that jshell has wrapped in classes. */
public interface ScriptLines {
    /** Returns the location of a compiled line, such as {@code shop.jsh:3}; empty if it is unknown. */
    String locate(String className, int line);
}
