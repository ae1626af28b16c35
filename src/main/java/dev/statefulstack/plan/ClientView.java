package dev.statefulstack.plan;

import com.google.errorprone.annotations.CheckReturnValue;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A stack as its clients see it: its address, and what they need besides. An environment variable of another stack can
 * take it: the value is then the address.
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
    private final Function<Port, ClientNeeds> allNeeds;
    private final ClientNeeds needs;

    private ClientView(
            String host,
            List<String> hosts,
            List<Port> ports,
            Port port,
            String namespace,
            Function<Port, ClientNeeds> allNeeds) {
        this.host = host;
        this.hosts = hosts;
        this.ports = ports;
        this.port = port;
        this.namespace = namespace;
        this.allNeeds = allNeeds;
        this.needs = allNeeds.apply(port);
    }

    /**
     * Through the first Service for clients, at its first port; null where clients cannot reach the plan.
     *
     * @param needs of each port
     */
    public static @Nullable ClientView of(Plan plan, Function<Port, ClientNeeds> needs) {
        ServicePlan access = access(plan);
        if (access == null) {
            return null;
        }
        Dns dns = new Dns(plan.site());
        List<String> hosts = new ArrayList<>();
        for (Group group : plan.groups()) {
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
                access.ports().get(0),
                plan.site().namespace(),
                needs);
    }

    private static @Nullable ServicePlan access(Plan plan) {
        for (ServicePlan.Kind kind : List.of(ServicePlan.Kind.CLIENTS, ServicePlan.Kind.BACKENDS)) {
            for (ServicePlan access : plan.parts().accesses()) {
                if (access.kind() == kind && !access.ports().isEmpty()) {
                    return access;
                }
            }
        }
        return null;
    }

    /**
     * The same stack at another of its ports for clients.
     *
     * @throws IllegalArgumentException if there is none of that name
     */
    public ClientView at(String portName) {
        StringJoiner names = new StringJoiner(", ");
        for (Port other : ports) {
            if (other.name().equals(portName)) {
                return new ClientView(host, hosts, ports, other, namespace, allNeeds);
            }
            names.add(other.name());
        }
        throw new IllegalArgumentException(host + " has no port '" + portName + "' for clients; there are " + names);
    }

    /** The one address that stands for all members: {@code kafka.production.svc.cluster.local:9092}. */
    public String address() {
        return needs.sql() == null ? host + ":" + port.number() : needs.sql().hosts();
    }

    /**
     * The JDBC URL of a database of PostgreSQL, without user and password. Add parameters with an ampersand.
     *
     * @throws IllegalStateException if the stack is another system
     */
    public String jdbcUrl(String database) {
        return "jdbc:" + url(database, sql().jdbc());
    }

    /**
     * The same for {@code psql} and all drivers that are built on libpq.
     *
     * @throws IllegalStateException if the stack is another system
     */
    public String libpqUrl(String database) {
        return url(database, sql().libpq());
    }

    /**
     * The same PostgreSQL for clients that only read, and can do with data that is a moment old.
     *
     * @throws IllegalStateException if the stack is another system
     */
    public ClientView forReads() {
        SqlAddresses reads = sql().reads();
        return reads == null ? this : new ClientView(host, hosts, ports, port, namespace, any -> needs.with(reads));
    }

    private String url(String database, String parameters) {
        if (database == null || database.isEmpty()) {
            throw new IllegalArgumentException("a URL of " + this + " needs the name of a database");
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
            throw new IllegalStateException(this + " is no SQL server; call .address() or .members()");
        }
        return needs.sql();
    }

    /**
     * The address of each member, for clients that want to know several of them; empty where members have no names:
     * {@code kafka-0.kafka-headless.production.svc.cluster.local:9092}.
     */
    public List<String> members() {
        List<String> addresses = new ArrayList<>(hosts.size());
        for (String member : hosts) {
            addresses.add(member + ":" + port.number());
        }
        return List.copyOf(addresses);
    }

    /**
     * The protocol, by the word that clients have for it: {@code PLAINTEXT}, {@code SSL}, {@code SASL_PLAINTEXT} or
     * {@code SASL_SSL} for Kafka, {@code https} for Elasticsearch, {@code amqps} for RabbitMQ.
     *
     * @throws IllegalStateException if clients have no word for it, or the stack does not know it
     */
    public String protocol() {
        if (needs.protocol() == null) {
            throw new IllegalStateException("clients of " + this + " are told no protocol; leave it out");
        }
        return needs.protocol();
    }

    /**
     * The certificates that clients check the server's with: the key {@code ca.crt} of the server's Secret, for a variable
     * or a file. Where the issuer is a public one, the Secret has no such key, and clients need none.
     *
     * @throws IllegalStateException if no Secret has them, because the port is not encrypted for instance
     */
    public Env.SecretKey ca() {
        if (needs.ca() == null) {
            throw new IllegalStateException(
                    this + " has no CA" + (needs.encrypted() ? "" : ", because it is not encrypted") + options());
        }
        return ofOther(needs.ca());
    }

    /**
     * The password of a user: a key of the Secret that the stack names, for a variable or a file.
     *
     * @param user such as {@code elastic} of Elasticsearch, or {@code default} of Valkey
     * @throws IllegalArgumentException if there is none of that name
     */
    public Env.SecretKey password(String user) {
        return ofOther(find(user).password());
    }

    /**
     * How a user logs in to Kafka: {@code SCRAM-SHA-512} or {@code PLAIN}.
     *
     * @throws IllegalArgumentException if there is no user of that name, or only one way
     */
    public String mechanism(String user) {
        String mechanism = find(user).mechanism();
        if (mechanism == null) {
            throw new IllegalArgumentException("clients of " + this + " are told no mechanism; leave it out");
        }
        return mechanism;
    }

    private ClientNeeds.User find(String user) {
        Map<String, ClientNeeds.User> users = needs.users();
        ClientNeeds.User found = users == null || user == null ? null : users.get(user);
        if (found == null) {
            String known = users == null
                    ? "nobody logs in there"
                    : users.isEmpty() ? "the stack knows no passwords" : "it has " + String.join(", ", users.keySet());
            throw new IllegalArgumentException(this + " has no user '" + user + "'; " + known
                    + (users == null || users.isEmpty()
                            ? options()
                            : ". Name that one, or add the user to that stack"));
        }
        return found;
    }

    private String options() {
        return needs.options() == null
                ? ". That stack has no option for it: name a Secret of your own with .envFromSecret(name, secret, key)"
                : ". On that stack, " + needs.options();
    }

    /** A pod of another namespace cannot read it, which is found where it is used. */
    private Env.SecretKey ofOther(Env.SecretKey key) {
        return key.in(namespace);
    }

    /** What clients need besides the address. */
    public ClientNeeds needs() {
        return needs;
    }

    /** What all names of the stack's cluster end in. */
    public String clusterDomain() {
        String service = ".svc.";
        return host.substring(host.indexOf(service) + service.length());
    }

    /** Where the stack and its Secrets are. */
    public String namespace() {
        return namespace;
    }

    /** The address. */
    @Override
    public String toString() {
        return address();
    }
}
