package dev.statefulstack.internal.cli.script;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import jdk.jshell.spi.ExecutionControl;
import jdk.jshell.spi.ExecutionControlProvider;
import jdk.jshell.spi.ExecutionEnv;
import jdk.jshell.spi.SPIResolutionException;
import org.jspecify.annotations.Nullable;

/**
 * Loads and invokes the classes that jshell compiles. It runs in this JVM, because a separate JVM would have different
 * copies of the library's classes.
 *
 * <p>jshell's local execution control starts a thread per statement and replaces the JVM's uncaught exception handler. Since
 * JDK 22 it also instruments every class so that an interactive user can stop it.
 */
abstract class ScriptExecution implements ExecutionControl, ExecutionControlProvider {
    /** Returns the lines of the classes that were compiled since it was last asked. */
    Supplier<List<Recording.Line>> newLines = List::of;

    /** The forbidden call, such as {@code System.exit}, that prevented a class from loading; or null. */
    abstract @Nullable String refused();

    /** Wraps a statement's exception for jshell. */
    static RunException thrown(Throwable thrown) {
        if (thrown instanceof SPIResolutionException unresolved) {
            return new ResolutionException(unresolved.id(), unresolved.getStackTrace());
        }
        UserException wrapped =
                new UserException(thrown.getMessage(), thrown.getClass().getName(), thrown.getStackTrace());
        Throwable cause = thrown.getCause();
        wrapped.initCause(cause == null ? null : thrown(cause));
        return wrapped;
    }

    @Override
    public final String name() {
        return "statefulstack";
    }

    @Override
    public final ExecutionControl generate(ExecutionEnv env, Map<String, String> parameters) {
        return this;
    }

    /** jshell falls back to a class with a new name. */
    @Override
    public final void redefine(ClassBytecodes[] classes) throws NotImplementedException {
        throw new NotImplementedException("redefine");
    }

    /** The parent class loader already has the whole class path. */
    @Override
    public final void addToClasspath(String path) {}

    @Override
    public final String varValue(String className, String variable) throws NotImplementedException {
        throw new NotImplementedException("varValue");
    }

    @Override
    public final Object extensionCommand(String command, Object argument) throws NotImplementedException {
        throw new NotImplementedException(command);
    }

    @Override
    public final void stop() {}

    @Override
    public final void close() {}
}
