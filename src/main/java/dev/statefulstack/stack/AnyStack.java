package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.DeclaredBackup;
import dev.statefulstack.plan.DeclaredDatabase;
import dev.statefulstack.plan.DeclaredLogin;
import dev.statefulstack.plan.DnsRecord;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.UsedServer;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The outputs of any stack. A stack describes one deployment of a system, such as a Kafka cluster, and generates its manifests.
 *
 * <p>The getters of what was declared, such as {@link #logins()}, return immutable values and validate nothing. They include what an
 * environment and its applications add only if the stack comes from {@link Environment#stacks()}.
 */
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

    // ---- what was declared

    /** Returns whether the stack keeps data on persistent volumes. */
    default boolean hasData() {
        return false;
    }

    /** Returns the backup that the stack gets. It is empty for a system without backups, such as Kafka, even if its environment has a store. */
    default Optional<DeclaredBackup> backup() {
        return Optional.empty();
    }

    /** Returns the labels of {@code .label}, sorted by key. */
    default Map<String, String> labels() {
        return Collections.emptyMap();
    }

    /** Returns a server's logins with their grants, sorted by name. They take effect only if the server authenticates its clients. */
    default List<DeclaredLogin> logins() {
        return List.of();
    }

    /** Returns PostgreSQL's databases, Cassandra's keyspaces or RabbitMQ's virtual hosts, including those of logins, sorted by name. */
    default List<DeclaredDatabase> databases() {
        return List.of();
    }

    /**
     * Returns the environment variables of {@code .uses} and {@code .env} by name. A plain value is an {@link Env.Text}, and a reference
     * to a Secret an {@link Env.SecretKey}. A literal password is masked.
     */
    default Map<String, Env.Source> variables() {
        return Collections.emptyMap();
    }

    /** Returns the servers that an application or Kafka Connect uses, with its login and grants, sorted by namespace and name. */
    default List<UsedServer> servers() {
        return List.of();
    }
}
