package dev.statefulstack.plan;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.model.ClientNeeds;
import dev.statefulstack.internal.model.Dns;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.Member;
import dev.statefulstack.internal.model.ServiceModel;
import dev.statefulstack.internal.model.SqlAddresses;
import dev.statefulstack.internal.model.StackModel;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The connection details of a stack: its address, protocol, CA certificate and credentials. Pass it to another stack's {@code env} to set
 * a variable to the address.
 *
 * <pre>
 * {@code var kafka = StatefulStack.kafka("kafka").namespace("production").tls("kafka-tls").clientView();
 * StatefulStack.of("orders")
 *         .env("BOOTSTRAP_SERVERS", kafka)
 *         .env("SECURITY_PROTOCOL", kafka.protocol())
 *         .secretFile("/etc/kafka/ca.crt", kafka.ca());
 * }</pre>
 */
@CheckReturnValue
public final class ClientView implements Env.Source {
    private final String host;
    private final List<String> hosts;
    private final List<Port> ports;
    private final Port port;
    private final String namespace;
    private final boolean isSecure;
    private final Function<Port, ClientNeeds> allNeeds;
    private final ClientNeeds needs;

    private ClientView(
            String host,
            List<String> hosts,
            List<Port> ports,
            Port port,
            String namespace,
            boolean isSecure,
            Function<Port, ClientNeeds> allNeeds) {
        this.host = host;
        this.hosts = hosts;
        this.ports = ports;
        this.port = port;
        this.namespace = namespace;
        this.isSecure = isSecure;
        this.allNeeds = allNeeds;
        this.needs = allNeeds.apply(port);
    }

    /**
     * Returns the view of the first port of the first client Service, or null if the model has none.
     *
     * @param needs returns the connection details of a port
     */
    public static @Nullable ClientView of(StackModel model, Function<Port, ClientNeeds> needs) {
        ServiceModel access = clientService(model);
        if (access == null) {
            return null;
        }
        Dns dns = new Dns(model.target());
        List<String> hosts = new ArrayList<>();
        for (Group group : model.groups()) {
            if (group.kind() == Group.Kind.STATEFUL
                    && access.role().covers(group.identity().role())) {
                for (Member member : group.identity().members(dns)) {
                    hosts.add(member.host());
                }
            }
        }
        return new ClientView(
                dns.service(access.name()),
                hosts,
                access.ports(),
                access.ports().getFirst(),
                model.target().namespace(),
                model.labels().annotations().containsKey(Labels.SECURE),
                needs);
    }

    private static @Nullable ServiceModel clientService(StackModel model) {
        for (ServiceModel.Kind kind : List.of(ServiceModel.Kind.CLIENTS, ServiceModel.Kind.BACKENDS)) {
            for (ServiceModel access : model.parts().services()) {
                if (access.kind() == kind && !access.ports().isEmpty()) {
                    return access;
                }
            }
        }
        return null;
    }

    /**
     * Returns the connection details of another client port of the same stack.
     *
     * @throws IllegalArgumentException if the stack has no client port with this name
     */
    public ClientView at(String portName) {
        StringJoiner names = new StringJoiner(", ");
        for (Port other : ports) {
            if (other.name().equals(portName)) {
                return new ClientView(host, hosts, ports, other, namespace, isSecure, allNeeds);
            }
            names.add(other.name());
        }
        throw new IllegalArgumentException(
                host + " has no client port '" + portName + "'; its client ports are " + names);
    }

    /** Returns the host and port that clients connect to, such as {@code kafka.production.svc.cluster.local:9092}. */
    public String address() {
        return needs.sql() == null ? host + ":" + port.number() : needs.sql().hosts();
    }

    /**
     * Returns the JDBC URL of a PostgreSQL database, without credentials. Append further parameters with an ampersand.
     *
     * @throws IllegalStateException if the stack is not PostgreSQL
     */
    public String jdbcUrl(String database) {
        return "jdbc:" + url(database, sql().jdbc());
    }

    /**
     * Returns the connection URI of a PostgreSQL database for {@code psql} and libpq-based drivers, without credentials.
     *
     * @throws IllegalStateException if the stack is not PostgreSQL
     */
    public String libpqUrl(String database) {
        return url(database, sql().libpq());
    }

    /**
     * Returns the connection details of PostgreSQL's read replicas, for read-only clients that tolerate replication lag.
     *
     * @throws IllegalStateException if the stack is not PostgreSQL
     */
    public ClientView forReads() {
        SqlAddresses reads = sql().reads();
        return reads == null
                ? this
                : new ClientView(host, hosts, ports, port, namespace, isSecure, any -> needs.with(reads));
    }

    /**
     * Returns the connection details of PostgreSQL's pooler.
     *
     * @throws IllegalStateException unless this is the primary of a PostgreSQL stack that calls {@code pooler()}
     */
    public ClientView pooled() {
        SqlAddresses pooled = sql().pooled();
        if (pooled == null) {
            throw new IllegalStateException(
                    this + " has no pooler; call .pooler() on the stack, which pools connections to the primary");
        }
        return new ClientView(host, hosts, ports, port, namespace, isSecure, any -> needs.with(pooled));
    }

    private String url(String database, String parameters) {
        if (database == null || database.isEmpty()) {
            throw new IllegalArgumentException("a URL for " + this + " needs a database name");
        }
        StringBuilder path = new StringBuilder();
        for (byte each : database.getBytes(StandardCharsets.UTF_8)) {
            boolean isPlain = each > 0 && (Character.isLetterOrDigit(each) || "-_.".indexOf(each) >= 0);
            path.append(
                    isPlain
                            ? Character.toString(each)
                            : "%" + HexFormat.of().withUpperCase().toHexDigits(each));
        }
        return protocol() + "://" + address() + "/" + path + "?" + parameters;
    }

    private SqlAddresses sql() {
        if (needs.sql() == null) {
            throw new IllegalStateException(this + " is not an SQL server; call .address() or .members()");
        }
        return needs.sql();
    }

    /**
     * Returns the address of each pod, such as {@code kafka-0.kafka-headless.production.svc.cluster.local:9092}, for clients that take a
     * list of servers. The list is empty for a Deployment.
     */
    public List<String> members() {
        List<String> addresses = new ArrayList<>(hosts.size());
        for (String member : hosts) {
            addresses.add(member + ":" + port.number());
        }
        return List.copyOf(addresses);
    }

    /**
     * Returns the protocol name for client configuration: {@code PLAINTEXT}, {@code SSL}, {@code SASL_PLAINTEXT} or {@code SASL_SSL} for
     * Kafka, or a URL scheme such as {@code https} for Elasticsearch and {@code amqps} for RabbitMQ.
     *
     * @throws IllegalStateException if the system's clients have no protocol setting, or the protocol is unknown
     */
    public String protocol() {
        if (needs.protocol() == null) {
            throw new IllegalStateException("clients of " + this + " have no protocol setting; remove the call");
        }
        return needs.protocol();
    }

    /**
     * Returns the CA certificate that clients verify the server with, for {@code env} or {@code secretFile}: the key {@code ca.crt} of the
     * server's TLS Secret. With a public CA, the Secret has no such key and clients do not need it.
     *
     * @throws IllegalStateException if the stack has no CA Secret, for example because the port does not use TLS
     */
    public Env.SecretKey ca() {
        if (needs.ca() == null) {
            throw new IllegalStateException(
                    this + " has no CA" + (needs.encrypted() ? "" : ", because it is not encrypted") + options());
        }
        return withNamespace(needs.ca());
    }

    /**
     * Returns a reference to the Secret key with a user's password, for {@code env} or {@code secretFile}.
     *
     * @param user the user name, such as {@code elastic} for Elasticsearch or {@code default} for Valkey
     * @throws IllegalArgumentException if the stack has no such user
     */
    public Env.SecretKey password(String user) {
        if (find(user).isCertificate()) {
            throw new IllegalArgumentException("users of " + this + " have no password; call .certificate(user)");
        }
        return withNamespace(find(user).password());
    }

    /**
     * Returns a reference to the Secret key with a ZooKeeper or Kafka user's private key and certificate in PEM, for {@code secretFile}.
     *
     * @throws IllegalArgumentException if the stack has no such user, or its users have passwords
     */
    public Env.SecretKey certificate(String user) {
        if (!find(user).isCertificate()) {
            throw new IllegalArgumentException("users of " + this + " have no certificate; call .password(user)");
        }
        return withNamespace(find(user).password());
    }

    /**
     * Returns the name with which a user authenticates, for {@code env}. For a login, it is a reference to the login's Secret.
     *
     * @throws IllegalArgumentException if the stack has no such user
     */
    public Env.Source username(String user) {
        Env.SecretKey key = find(user).username();
        return key == null ? new Env.Text(user) : withNamespace(key);
    }

    /**
     * Returns a Kafka user's SASL mechanism: {@code SCRAM-SHA-512} or {@code PLAIN}.
     *
     * @throws IllegalArgumentException if the stack has no such user, or the system's clients have no mechanism setting
     */
    public String mechanism(String user) {
        String mechanism = find(user).mechanism();
        if (mechanism == null) {
            throw new IllegalArgumentException("clients of " + this + " have no mechanism setting; remove the call");
        }
        return mechanism;
    }

    private ClientNeeds.User find(String user) {
        Map<String, ClientNeeds.User> users = needs.users();
        ClientNeeds.User found = users == null || user == null ? null : users.get(user);
        if (found == null) {
            String known = users == null
                    ? "it has no authentication"
                    : users.isEmpty()
                            ? "the stack references no passwords"
                            : "it has " + String.join(", ", users.keySet());
            throw new IllegalArgumentException(this + " has no user '" + user + "'; " + known
                    + (users == null || users.isEmpty()
                            ? options()
                            : ". Use an existing user, or add this user to that stack"));
        }
        return found;
    }

    private String options() {
        return needs.options() == null
                ? ". That stack has no option for it: reference your own Secret with .envFromSecret(name, secret, key)"
                : ". On that stack, " + needs.options();
    }

    /** Records the Secret's namespace, so that a use from another namespace can be reported. */
    private Env.SecretKey withNamespace(Env.SecretKey key) {
        return key.in(namespace);
    }

    /** Returns the connection details besides the address. */
    public ClientNeeds needs() {
        return needs;
    }

    /** Returns the DNS domain of the stack's Kubernetes cluster, such as {@code cluster.local}. */
    public String clusterDomain() {
        String service = ".svc.";
        return host.substring(host.indexOf(service) + service.length());
    }

    /** Returns the namespace of the stack and its Secrets. */
    public String namespace() {
        return namespace;
    }

    /** Returns whether the stack was secure when this view was taken. */
    public boolean isSecure() {
        return isSecure;
    }

    /** Returns {@link #address()}. */
    @Override
    public String toString() {
        return address();
    }
}
