package dev.statefulstack.internal.systems.spec;

import dev.statefulstack.internal.manifest.Workload;

/** Identifies the servers of a system that has its own stack. */
public interface StackSpec extends SystemSpec {
    /** Whether the pods are members, as opposed to exporters, or to those of a custom stack that has the system's name. */
    boolean isMember(Workload set);

    @Override
    default boolean isStackMember(Workload set) {
        return set.isStatefulSet() && !set.containers().isEmpty() && isOfStack(set) && isMember(set);
    }
}
