package dev.statefulstack.internal.ops.live;

import dev.statefulstack.internal.manifest.Workload;

/**
 * Identifies a stack for its lock and its {@link OperationRecord}.
 *
 * @param namespace empty for that of the kubectl context
 */
public record StackName(String namespace, String name) implements Comparable<StackName> {
    public static StackName of(LiveStack stack) {
        return new StackName(stack.namespace(), stack.name());
    }

    public static StackName of(Workload workload) {
        return new StackName(workload.namespace(), LiveStacks.name(workload));
    }

    @Override
    public int compareTo(StackName other) {
        return toString().compareTo(other.toString());
    }

    @Override
    public String toString() {
        return namespace.isEmpty() ? name : namespace + "/" + name;
    }
}
