package dev.statefulstack.plan;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Access to shared data, in addition to the data that a login owns. The name is that of a Kafka topic, or of what another login owns: its
 * database, keyspace, virtual host, indices or key prefix.
 *
 * <pre>
 * {@code StatefulStack.kafka("kafka").secure().login("mailer", Grant.read("orders"))
 * }</pre>
 */
public final class Grant {
    /** The name of the factory method. */
    private final String kind;

    private final @Nullable String name;

    private Grant(String kind, @Nullable String name) {
        this.kind = kind;
        this.name = name;
    }

    /** Allows reading or consuming the data with this name. */
    public static Grant read(String name) {
        return new Grant("read", name);
    }

    /** Allows producing to Kafka or publishing to RabbitMQ. In the other systems, it allows reading and changing the data. */
    public static Grant write(String name) {
        return new Grant("write", name);
    }

    /** Allows consuming all Kafka topics whose names start with this prefix, such as {@code "orders."}. */
    public static Grant readPrefix(String prefix) {
        return new Grant("readPrefix", prefix);
    }

    /** Allows producing to all Kafka topics whose names start with this prefix. */
    public static Grant writePrefix(String prefix) {
        return new Grant("writePrefix", prefix);
    }

    /** Allows joining this Kafka consumer group, and committing its offsets. */
    public static Grant group(String name) {
        return new Grant("group", name);
    }

    /** Like {@link #group}, for all groups whose names start with this prefix. */
    public static Grant groupPrefix(String prefix) {
        return new Grant("groupPrefix", prefix);
    }

    /** Allows Kafka transactions with this {@code transactional.id}. */
    public static Grant transactionalId(String name) {
        return new Grant("transactionalId", name);
    }

    /** Like {@link #transactionalId}, for all IDs that start with this prefix. */
    public static Grant transactionalIdPrefix(String prefix) {
        return new Grant("transactionalIdPrefix", prefix);
    }

    /** Returns whether the name is a prefix. */
    public boolean isPrefix() {
        return kind.endsWith("Prefix");
    }

    /** Returns whether this is a grant for consumer groups. */
    public boolean isOfGroup() {
        return kind.startsWith("group");
    }

    /** Returns whether this is a grant for transactional IDs. */
    public boolean isOfTransactions() {
        return kind.startsWith("transactionalId");
    }

    /** Returns whether this is a write grant. */
    public boolean writes() {
        return kind.startsWith("write") || isOfTransactions();
    }

    /** Returns the name of the data. */
    public String name() {
        return name == null ? "" : name;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Grant grant && kind.equals(grant.kind) && Objects.equals(name, grant.name);
    }

    @Override
    public int hashCode() {
        return Objects.hash(kind, name);
    }

    /** Returns the Java expression that creates this value. */
    @Override
    public String toString() {
        return "Grant." + kind + "(" + (name == null ? "null" : '"' + name + '"') + ")";
    }
}
