package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Environments;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.StackProvider;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finds and calls a project's {@link StackProvider} classes.
 *
 * @param err receives informational messages
 * @param stackTraces whether to print the full stack trace when a provider throws
 */
record Providers(ClassLoader loader, PrintStream err, boolean stackTraces) {
    /**
     * The public classes in these folders that are providers.
     *
     * @param problems receives possible providers that cannot be loaded; skipping them would make their manifests look obsolete
     */
    List<Class<? extends StackProvider>> find(List<Path> folders, List<UserError> problems) throws IOException {
        List<Class<? extends StackProvider>> found = new ArrayList<>();
        for (Path folder : folders) {
            for (String name : ClassNames.in(folder)) {
                try {
                    Class<?> type = Class.forName(name, false, loader);
                    if (!StackProvider.class.isAssignableFrom(type) || isAbstract(type)) {
                        continue;
                    }
                    if (isPublic(type)) {
                        found.add(type.asSubclass(StackProvider.class));
                    } else if (type.getCanonicalName() != null) {
                        err.println("info  " + name + " is ignored\n  why: the class provides stacks, but is not"
                                + " public");
                    }
                } catch (ClassNotFoundException e) {
                    // Below META-INF/versions, for example.
                } catch (LinkageError e) {
                    if (mentionsStacks(name)) {
                        problems.add(unloadable(name, e));
                        if (e instanceof UnsupportedClassVersionError) {
                            // The project's other classes have the same class file version.
                            return found;
                        }
                    }
                }
            }
        }
        return found;
    }

    /** Whether the class file refers to the package of stacks, as every provider does. */
    private boolean mentionsStacks(String name) throws IOException {
        try (InputStream bytes = loader.getResourceAsStream(name.replace('.', '/') + ".class")) {
            return bytes != null
                    && new String(bytes.readAllBytes(), StandardCharsets.ISO_8859_1)
                            .contains(StackProvider.class.getPackageName().replace('.', '/'));
        }
    }

    private static UserError unloadable(String name, LinkageError error) {
        return UserError.unreadable("the class " + name + " cannot be loaded: " + error
                + "\n  fix: "
                + (error instanceof UnsupportedClassVersionError
                        ? "run this with the JDK that compiles the project, or a newer one"
                        : "add its dependencies to the project's class path, or list the providers explicitly"));
    }

    /** @throws UserError if the class does not exist, or is not a provider */
    Class<? extends StackProvider> named(String name) throws UserError {
        Class<?> type;
        try {
            type = Class.forName(name, false, loader);
        } catch (ClassNotFoundException e) {
            throw UserError.unreadable("there is no class " + name
                    + "\n  why: it is listed as a stack provider, but is not on the project's class path"
                    + "\n  fix: compile the project first, and use the fully qualified name, with a $"
                    + " before a nested class");
        } catch (LinkageError e) {
            throw unloadable(name, e);
        }
        if (!StackProvider.class.isAssignableFrom(type) || isAbstract(type)) {
            throw UserError.unreadable("the class " + name + " does not provide stacks"
                    + "\n  fix: public final class " + type.getSimpleName() + " implements "
                    + StackProvider.class.getSimpleName());
        }
        return type.asSubclass(StackProvider.class);
    }

    /** @throws UserError if the class cannot be instantiated, or throws */
    List<Environment> environments(Class<? extends StackProvider> type) throws UserError {
        List<Environment> environments;
        try {
            environments = constructor(type).newInstance().environments();
        } catch (UserError e) {
            throw e;
        } catch (InvocationTargetException | ExceptionInInitializerError e) {
            throw thrown(type, e.getCause() == null ? e : e.getCause());
        } catch (Throwable e) {
            // Other languages throw checked exceptions from here too.
            throw thrown(type, e);
        }
        if (environments == null || Arrays.asList(environments.toArray()).contains(null)) {
            throw UserError.wrong(type.getName() + ": environments() returns "
                    + (environments == null ? "null" : "a list that contains null")
                    + "\n  fix: remove the null; return List.of() if there are no environments");
        }
        Set<String> names = new HashSet<>();
        for (Environment environment : environments) {
            if (!Environments.declared(environment).isPart() && !names.add(environment.name())) {
                throw UserError.wrong(
                        type.getName() + ": environments() returns "
                                + (environment.name().isEmpty()
                                        ? "two unnamed environments"
                                        : "the environment '" + environment.name() + "' twice")
                                + "\n  why: the files of both would be in one folder, and another environment may be missing"
                                + "\n  fix: rename one, or put all stacks into one environment, for example with Environment.partOf");
            }
        }
        return environments;
    }

    private static Constructor<? extends StackProvider> constructor(Class<? extends StackProvider> type)
            throws UserError {
        try {
            if (isPublic(type)) {
                return type.getConstructor();
            }
        } catch (NoSuchMethodException e) {
            // Reported below.
        }
        throw UserError.wrong(type.getName() + ": the provider cannot be instantiated"
                + "\n  why: it must be a public class (static if nested, and not an enum) with a public no-argument"
                + " constructor"
                + "\n  fix: public " + (type.isMemberClass() ? "static " : "") + "final class " + type.getSimpleName()
                + " { public " + type.getSimpleName()
                + "() {} }, or make the class abstract if it is a base class");
    }

    private UserError thrown(Class<?> type, Throwable thrown) {
        if (thrown instanceof InvalidStackException invalid) {
            return UserError.wrong(String.valueOf(invalid.getMessage()));
        }
        StringBuilder text = new StringBuilder(type.getName())
                .append(": the provider throws ")
                .append(thrown);
        for (StackTraceElement frame : thrown.getStackTrace()) {
            if (frame.getClassName().equals(Providers.class.getName())) {
                break;
            }
            if (isUsers(frame)) {
                text.append("\n  at ").append(frame.getFileName()).append(':').append(frame.getLineNumber());
                break;
            }
        }
        for (Throwable cause = thrown.getCause(); cause != null; cause = cause.getCause()) {
            text.append("\n  caused by ").append(cause);
        }
        if (stackTraces) {
            StringWriter trace = new StringWriter();
            thrown.printStackTrace(new PrintWriter(trace));
            text.append("\n\n").append(trace.toString().stripTrailing());
        }
        return UserError.wrong(Redactor.text(text.toString()));
    }

    /** Whether the frame is in neither the JDK nor this library. */
    private static boolean isUsers(StackTraceElement frame) {
        String type = frame.getClassName();
        return !type.startsWith("java.")
                && !type.startsWith("jdk.")
                && !type.startsWith("sun.")
                && !type.startsWith("dev.statefulstack.");
    }

    private static boolean isPublic(Class<?> type) {
        for (Class<?> outer = type; outer != null; outer = outer.getEnclosingClass()) {
            if (!Modifier.isPublic(outer.getModifiers())) {
                return false;
            }
        }
        return true;
    }

    private static boolean isAbstract(Class<?> type) {
        return type.isInterface() || Modifier.isAbstract(type.getModifiers());
    }
}
