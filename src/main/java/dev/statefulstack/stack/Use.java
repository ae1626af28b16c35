package dev.statefulstack.stack;

import dev.statefulstack.plan.Grant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An application's reference to a server. It holds no stack, because the environment has its own copy of the server.
 *
 * @param system the class of the server's stack
 * @param namespace null if the server had none yet, which means the application's
 */
record Use(Class<?> system, @Nullable String namespace, String name, List<Grant> grants) {

    /** Returns whether both can mean one server. A missing namespace matches any. */
    boolean isOfSameServer(Use other) {
        return system.equals(other.system)
                && name.equals(other.name)
                && (namespace == null || other.namespace == null || namespace.equals(other.namespace));
    }
}
