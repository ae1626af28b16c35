package dev.statefulstack.plan;

import java.util.List;

/**
 * A server that an application or Kafka Connect uses.
 *
 * @param type the class of the server's stack, such as {@code KafkaStack.class}
 * @param login the client's login, with only the grants of this client
 * @param environment that of a mirror's source in another environment; empty for the client's own
 */
public record UsedServer(Class<?> type, String namespace, String name, DeclaredLogin login, String environment) {
    /** Returns the grants of the {@link #login()}. */
    public List<Grant> grants() {
        return login.grants();
    }
}
