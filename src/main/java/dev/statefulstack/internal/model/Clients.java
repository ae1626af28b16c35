package dev.statefulstack.internal.model;

import java.util.List;

/**
 * Who may connect to a stack's client ports, besides its own pods.
 *
 * @param pods the admitted pods, unless the scope is {@link Scope#ANYWHERE}
 * @param isSecure whether clients may not read the metrics
 * @param isOfApplication whether the metrics are open to all pods until the stack is monitored or secure
 */
public record Clients(Scope scope, List<Client> pods, boolean isSecure, boolean isOfApplication) {
    public enum Scope {
        /** The default: the stack's namespace, and the applications that use the stack. */
        NAMESPACE,

        /** Only the clients that the user has named, and the applications that use the stack. */
        DECLARED,

        ANYWHERE
    }

    public Clients {
        pods = List.copyOf(pods);
    }

    public boolean areAnywhere() {
        return scope == Scope.ANYWHERE;
    }

    /** Returns whether all pods may read metrics for which no scraper is declared. */
    public boolean opensMetrics() {
        return areAnywhere() || isOfApplication;
    }
}
