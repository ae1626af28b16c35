package dev.statefulstack.internal.systems.system;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.manifest.Workload;

/** Identifies the servers of a system that has its own stack. */
@Internal
public interface StackSpec extends SystemSpec {
    /** Whether the pods are members, as opposed to exporters, or to those of a custom stack that has the system's name. */
    boolean isMember(Workload set);

    @Override
    default boolean isStackMember(Workload set) {
        return set.isStatefulSet() && !set.containers().isEmpty() && isOfStack(set) && isMember(set);
    }
}
