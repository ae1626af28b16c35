package dev.statefulstack.plan;

import java.util.List;

/**
 * A DNS record that exists in the Kubernetes cluster while all pods of a stack run.
 *
 * @param name the DNS name
 * @param type the record type
 * @param scope where the name resolves
 * @param answers for {@link Type#A}, the pods or the Service whose addresses are returned; for {@link Type#SRV}, the priority, weight,
 *     port and target. DNS does not guarantee their order
 */
public record DnsRecord(String name, Type type, Scope scope, List<String> answers) {
    /** The DNS record type. */
    public enum Type {
        A,
        SRV
    }

    /** Where a name resolves. */
    public enum Scope {
        /** In all namespaces. */
        CLUSTER,
        /** Only in the stack's namespace, through the pod's DNS search list. */
        NAMESPACE
    }

    public DnsRecord {
        answers = List.copyOf(answers);
    }

    /** {@code kafka-headless.production.svc.cluster.local A kafka-0 kafka-1 kafka-2}. */
    @Override
    public String toString() {
        return name + " " + type + " " + String.join(type == Type.A ? " " : ", ", answers);
    }
}
