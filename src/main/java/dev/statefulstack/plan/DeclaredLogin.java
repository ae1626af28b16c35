package dev.statefulstack.plan;

import java.util.List;

/**
 * A user of a server.
 *
 * @param grants what it may access besides the data that bears its name: those of all calls, sorted and distinct
 */
public record DeclaredLogin(String name, List<Grant> grants) {
    public DeclaredLogin {
        grants = List.copyOf(grants);
    }
}
