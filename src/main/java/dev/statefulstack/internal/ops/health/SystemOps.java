package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** How {@code doctor} and the health gate check a system. One that has its own stack implements {@link StackOps}. */
public interface SystemOps {
    SystemSpec spec();

    /** Returns the main health check of a running member; null if there is none. */
    default @Nullable HealthCheck health(Server server) {
        return null;
    }

    /** Returns further health checks of a pod: alarms, free connections, write errors, whether it has data. */
    default List<HealthCheck> healthChecks(Workload set, String pod) {
        return List.of();
    }

    /** Returns the fatal log messages that have a single known cause. */
    default List<FatalMessage> fatalMessages() {
        return List.of();
    }

    /** Returns the log messages that prove a problem, a full volume, or whether a member has data. They need no {@code --ask-servers}. */
    default List<LogMessage> logMessages() {
        return List.of();
    }

    /** Whether each ready member of the StatefulSet has all data. Otherwise, only {@link Fact#hasData} proves a copy. */
    default boolean isReplicated(Workload set) {
        return false;
    }

    /** Returns how to rebuild a cluster from its survivor when most members are empty; null if that is unknown. */
    default @Nullable Recovery recovery() {
        return null;
    }

    /**
     * Returns the client Services that the stack generates for a StatefulSet, so that {@code doctor} notices a missing one.
     *
     * @param group the name of the headless Service, without {@code -headless}
     */
    default List<String> clientServices(Workload set, String group) {
        return List.of();
    }

    /** Returns how to ask the pods of any StatefulSet how full they are; empty unless they are members of a stack. */
    default List<UsageCheck> usageOf(Workload set) {
        return List.of();
    }

    /** Whether {@code replace} works on the StatefulSet. */
    default boolean isReplaceable(Workload set) {
        return spec().isStackMember(set) && !set.claimTemplates().isEmpty();
    }

    /**
     * Returns the {@link #clientServices} of any StatefulSet. Third-party manifests, custom stacks and overlays that add a name suffix
     * have other names, or no such Service.
     */
    default List<String> clientServicesOf(Workload set) {
        String group = set.serviceName().replaceFirst("-headless$", "");
        return spec().isOfStack(set) && !group.equals(set.serviceName()) ? clientServices(set, group) : List.of();
    }

    /** Returns the main health check of a pod, and then the further ones. */
    default List<HealthCheck> allHealthChecks(Workload set, String pod) {
        List<Server> servers = spec().servers(set);
        HealthCheck first = servers.isEmpty() ? null : health(servers.getFirst());
        List<HealthCheck> all = new ArrayList<>(first == null ? List.of() : List.of(first));
        all.addAll(healthChecks(set, pod));
        // Third-party manifests may configure the server in ways that no check knows.
        boolean isGenerated = set.document().isGenerated();
        all.replaceAll(check -> (isGenerated ? check : check.unlessToolFails()).unlessToolIsMissing());
        return all;
    }
}
