package dev.statefulstack.plan;

import dev.statefulstack.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The resource requests and limits of a container.
 *
 * @param cpuLimit null for none: a limit throttles the process even if the node has spare CPU
 * @param memory both request and limit, so that the pod is not the first to be evicted under memory pressure
 */
@Internal
public record Resources(String cpu, @Nullable String cpuLimit, String memory) {}
