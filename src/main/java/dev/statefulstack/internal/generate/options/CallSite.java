package dev.statefulstack.internal.generate.options;

import dev.statefulstack.internal.generate.ScriptLines;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackBase;
import java.lang.StackWalker.StackFrame;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The source location of a user's call. It appears in findings, never in manifests.
 *
 * <p>Only the stack frame is stored; its file and line are resolved when a finding needs them.
 */
public final class CallSite {
    /** Hiding reflection frames makes the JDK check every frame's class name. Showing them is faster, because few frames are walked. */
    private static final StackWalker WALKER = StackWalker.getInstance(
            EnumSet.of(StackWalker.Option.RETAIN_CLASS_REFERENCE, StackWalker.Option.SHOW_REFLECT_FRAMES));

    /** An anonymous class and a loop, because linking lambdas and streams would slow down every start. */
    private static final Function<Stream<StackFrame>, @Nullable StackFrame> USER = new Function<>() {
        @Override
        public @Nullable StackFrame apply(Stream<StackFrame> frames) {
            Iterator<StackFrame> all = frames.iterator();
            while (all.hasNext()) {
                StackFrame frame = all.next();
                if (!isOurs(frame)) {
                    return frame;
                }
            }
            return null;
        }
    };

    /** A name instead of a class literal, because this package must not depend on the root package. */
    private static final String FACTORY = "dev.statefulstack.StatefulStack";

    /** The package of the classes that jshell generates. */
    private static final String JSHELL = "REPL.";

    private final @Nullable StackFrame frame;

    private CallSite(@Nullable StackFrame frame) {
        this.frame = frame;
    }

    /** The nearest caller that is neither a stack, nor an environment, nor the factory of stacks. */
    public static CallSite ofUser() {
        return new CallSite(WALKER.walk(USER));
    }

    private static boolean isOurs(StackFrame frame) {
        Class<?> type = frame.getDeclaringClass();
        if (StackBase.class.isAssignableFrom(type)
                || type == CallSite.class
                || type == Options.class
                || type == Environment.class) {
            return true;
        }
        String name = type.getName();
        return name.equals(FACTORY)
                || name.startsWith("java.lang.reflect.")
                || name.startsWith("jdk.internal.reflect.");
    }

    /** Returns whether the call is in a Java source file, as opposed to a script. */
    public boolean isInJavaFile() {
        return frame != null && !frame.getClassName().startsWith(JSHELL);
    }

    /** {@code PlatformStacks.java:42}; empty where it is not known. */
    @Override
    public String toString() {
        if (frame != null && frame.getDeclaringClass().getClassLoader() instanceof ScriptLines script) {
            return script.locate(frame.getClassName(), frame.getLineNumber());
        }
        return frame == null || !isInJavaFile() ? "" : frame.getFileName() + ":" + frame.getLineNumber();
    }
}
