package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.DnsRecord;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** The outputs of any stack. A stack describes one deployment of a system, such as a Kafka cluster, and generates its manifests. */
public interface AnyStack {
    /** Returns the stack's name, which is also the name of its output file. */
    String name();

    /** Returns the namespace of the stack's objects. */
    String namespace();

    /**
     * Returns all manifests as one YAML string, ready for {@code kubectl apply -f -}.
     *
     * @throws InvalidStackException if the stack has an error finding
     */
    default String yaml() {
        return manifests().yaml();
    }

    /**
     * Returns the validated manifests, which you can write as one file per object.
     *
     * @throws InvalidStackException if the stack has an error finding
     */
    Manifests manifests();

    /**
     * Returns the manifests as fabric8 model objects. Each call creates new objects.
     *
     * @throws InvalidStackException if the stack has an error finding
     */
    List<HasMetadata> resources();

    /** Returns all findings: errors, warnings and infos about the stack. Invalid options are reported here, and do not throw. */
    List<Finding> findings();

    /**
     * Returns the DNS records that exist in the Kubernetes cluster while the stack runs.
     *
     * @throws InvalidStackException if the stack has an error finding
     */
    List<DnsRecord> dns();

    /**
     * Returns the prerequisites that must exist before the first apply. See {@link Manifests#requirements()}.
     *
     * @throws InvalidStackException if the stack has an error finding
     */
    default List<Requirement> requirements() {
        return manifests().requirements();
    }

    /**
     * Returns a Mermaid diagram of the stack's Services, workloads and pods, and of the clients that can connect to them.
     *
     * @throws InvalidStackException if the stack has an error finding
     */
    default String diagram() {
        return manifests().diagram();
    }

    /**
     * Returns the connection details for clients in the Kubernetes cluster: address, protocol, CA certificate and credentials.
     *
     * @throws InvalidStackException if the stack has an error finding, or no client port
     */
    ClientView clientView();
}
