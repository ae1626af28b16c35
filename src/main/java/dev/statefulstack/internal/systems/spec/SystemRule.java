package dev.statefulstack.internal.systems.spec;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Server;
import java.util.function.Function;

/**
 * A lint rule for a single server of one system.
 *
 * @param place the faulty part of the container, such as {@code env ZOO_SERVERS}; empty if the server passes
 * @param what the problem
 * @param fix what to write instead
 */
public record SystemRule(Rule rule, Function<Server, String> place, String what, String fix) {
    void check(Server server) {
        String part = place.apply(server);
        if (!part.isEmpty()) {
            server.report(rule, part, what, fix);
        }
    }
}
