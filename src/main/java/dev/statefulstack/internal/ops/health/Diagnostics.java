package dev.statefulstack.internal.ops.health;

import dev.statefulstack.internal.manifest.Workload;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * How {@code doctor} diagnoses one system. Its {@code SystemOps} declares the parts.
 *
 * @param owns whether a StatefulSet's pods are members of the system
 * @param healthChecks the health checks for a pod of such a StatefulSet
 * @param usage how to ask the pods of any StatefulSet how full they are; empty unless they are members of a stack
 * @param isReplicated whether each ready member of such a StatefulSet has a copy of all data
 * @param recovery null where it is not known
 * @param onceRunning what to change in such a StatefulSet after its cluster has bootstrapped; empty for nothing
 * @param clientServices the names of the client Services that a stack generates with such a StatefulSet
 * @param isReplaceable whether {@code replace} works on such a StatefulSet
 * @param replacementSteps how that command rebuilds its members; null where it never works
 * @param failedWork see {@link Administration#failedWork}; null for the StatefulSets of other systems
 */
public record Diagnostics(
        Predicate<Workload> owns,
        BiFunction<Workload, String, List<HealthCheck>> healthChecks,
        Function<Workload, List<UsageCheck>> usage,
        List<FatalMessage> fatalMessages,
        List<LogMessage> logMessages,
        Predicate<Workload> isReplicated,
        @Nullable Recovery recovery,
        Function<Workload, String> onceRunning,
        Function<Workload, List<String>> clientServices,
        Predicate<Workload> isReplaceable,
        @Nullable ReplacementSteps replacementSteps,
        Function<Workload, @Nullable HealthCheck> failedWork) {}
