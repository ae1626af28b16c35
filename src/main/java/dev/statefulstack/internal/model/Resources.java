package dev.statefulstack.internal.model;

import dev.statefulstack.internal.text.values.Quantities;
import org.jspecify.annotations.Nullable;

/**
 * The resource requests and limits of a container.
 *
 * @param cpuLimit null for none: a limit throttles the process even if the node has spare CPU
 * @param memory the limit, from which servers derive their heap and buffers
 */
public record Resources(String cpu, @Nullable String cpuLimit, String memoryRequest, String memory) {
    /** Requests all of the memory, so that the pod is not the first to be evicted under memory pressure. */
    public Resources(String cpu, @Nullable String cpuLimit, String memory) {
        this(cpu, cpuLimit, memory, memory);
    }

    /** Returns the CPU limit, or else the default, which is raised to the request. */
    public @Nullable String cpuLimitOr(@Nullable String defaultLimit) {
        return cpuLimit != null || defaultLimit == null ? cpuLimit : Quantities.larger(cpu, defaultLimit);
    }
}
