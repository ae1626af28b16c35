package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.ServerBase;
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
 */
public record Use(
        Class<?> system,
        @Nullable String namespace,
        String name,
        List<Grant> grants,
        @Nullable ServerUse purpose,
        Options passed) {
    /** A server in a call that a finding quotes: its name without quotation marks, like a variable. */
    private record Named(String name) {
        @Override
        public String toString() {
            return name;
        }
    }

    public static Use of(ServerBase<?> server, List<Grant> grants, @Nullable ServerUse purpose) {
        boolean hasNamespace = StackValues.options(server).explicit(CommonOptions.NAMESPACE) != null;
        return new Use(
                server.getClass(),
                hasNamespace ? server.namespace() : null,
                server.name(),
                List.copyOf(grants),
                purpose,
                StackValues.options(server));
    }

    /** Returns the arguments of a call, for findings to quote. */
    public static List<@Nullable Object> arguments(@Nullable ServerBase<?> server, List<?> others) {
        List<@Nullable Object> arguments = new ArrayList<>();
        arguments.add(server == null ? null : new Named(server.name()));
        arguments.addAll(others);
        return arguments;
    }

    /** Returns whether it can mean this server. A missing namespace matches any. */
    public boolean isOf(@Nullable ServerBase<?> server) {
        Use other = server == null ? null : of(server, List.of(), null);
        return other != null
                && system.equals(other.system)
                && name.equals(other.name)
                && (namespace == null || other.namespace == null || namespace.equals(other.namespace));
    }
}
