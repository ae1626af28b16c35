package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.ApplicationBase;
import dev.statefulstack.stack.ProcessBase;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.stack.StackValues;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client's reference to a server. It only identifies the server, because the environment has its own copy.
 *
 * @param system the class of the server's stack
 * @param namespace null if the server had none yet, which means the client's
 * @param purpose null for an application
 * @param passed the options of the stack that the call passed, for {@code ServerCopies}
 * @param alias the name that the client's variables and files have instead of the server's; null for none
 */
public record Use(
        Class<?> system,
        @Nullable String namespace,
        String name,
        List<Grant> grants,
        @Nullable ServerUse purpose,
        Options passed,
        @Nullable String alias) {
    /** A server in a call that a finding quotes: its name without quotation marks, like a variable. */
    private record Named(String name) {
        @Override
        public String toString() {
            return name;
        }
    }

    public static Use of(StackBase<?> server, List<Grant> grants, @Nullable ServerUse purpose) {
        boolean hasNamespace = StackValues.options(server).explicit(CommonOptions.NAMESPACE) != null;
        return new Use(
                server.getClass(),
                hasNamespace ? server.namespace() : null,
                server.name(),
                List.copyOf(grants),
                purpose,
                StackValues.options(server),
                null);
    }

    public Use named(String alias) {
        return new Use(system, namespace, name, grants, purpose, passed, alias);
    }

    /** Returns an argument that findings quote like a variable of this name. */
    public static Object argument(String name) {
        return new Named(name);
    }

    /** Returns the arguments of a call, for findings to quote. */
    public static List<@Nullable Object> arguments(@Nullable StackBase<?> server, List<?> others) {
        List<@Nullable Object> arguments = new ArrayList<>();
        arguments.add(server == null ? null : new Named(server.name()));
        arguments.addAll(others);
        return arguments;
    }

    /** Returns whether stacks of this class can be used. An application's own wiring is not known until its servers' is. */
    public static boolean isServer(Class<?> system) {
        return ServerBase.class.isAssignableFrom(system)
                || (ProcessBase.class.isAssignableFrom(system) && !ApplicationBase.class.isAssignableFrom(system));
    }

    /** Returns whether it can mean this server. A missing namespace matches any. */
    public boolean isOf(@Nullable StackBase<?> server) {
        Use other = server == null ? null : of(server, List.of(), null);
        return other != null
                && system.equals(other.system)
                && name.equals(other.name)
                && (namespace == null || other.namespace == null || namespace.equals(other.namespace));
    }
}
