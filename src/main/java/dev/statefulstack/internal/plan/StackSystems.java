package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.StackOps;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Tells {@code plan} which system a generated StatefulSet runs. Without it, no step uses {@code replace} or {@code rebalance}, as in the
 * procedures of commit 9945a91a, whose journals must still continue.
 *
 * @param byLabel the systems by their name in the labels
 */
public record StackSystems(Map<String, StackOps> byLabel) implements SystemComparison {
    /** Returns the system of a stack's members; null for any other StatefulSet. */
    public static @Nullable StackOps of(Workload set, List<SystemComparison> systems) {
        StackOps system =
                set.document().isGenerated() ? among(systems).get(set.document().system()) : null;
        return system != null && system.isMember(set) ? system : null;
    }

    /** Returns the systems by their name in the labels; empty if the list has none. */
    public static Map<String, StackOps> among(List<SystemComparison> systems) {
        for (SystemComparison each : systems) {
            if (each instanceof StackSystems stacks) {
                return stacks.byLabel;
            }
        }
        return Collections.emptyMap();
    }

    /** Returns whether the pods are known to store data. */
    public static boolean storesData(Workload set, List<SystemComparison> systems) {
        StackOps stack = of(set, systems);
        return (stack == null || stack.storesData()) && systems.stream().anyMatch(system -> system.owns(set));
    }

    @Override
    public boolean owns(Workload set) {
        return false;
    }

    @Override
    public void check(Versions versions, Verdicts verdicts) {}
}
