package dev.statefulstack.internal.ops.health;

import java.util.List;
import java.util.function.Function;

/**
 * A read-only command that shows roles. It should be one of the system's health checks, because {@code status} then runs it once
 * for both purposes.
 *
 * @param roles what a valid response shows
 * @param isClusterWide whether one member answers for all. Otherwise, each member is believed only about its own role
 */
public record RoleCheck(HealthCheck command, Function<String, List<Role>> roles, boolean isClusterWide) {
    public static RoleCheck ofMember(HealthCheck command, Function<String, List<Role>> roles) {
        return new RoleCheck(command, roles, false);
    }

    public static RoleCheck ofCluster(HealthCheck command, Function<String, List<Role>> roles) {
        return new RoleCheck(command, roles, true);
    }
}
