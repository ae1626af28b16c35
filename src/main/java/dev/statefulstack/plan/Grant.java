package dev.statefulstack.plan;

import dev.statefulstack.internal.model.GrantKind;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Access to shared data, in addition to the data that a login owns. The name is that of a Kafka topic, or of what another login owns: its
 * database, keyspace, virtual host, indices or key prefix.
 *
 * <pre>
 * {@code StatefulStack.kafka("kafka").secure().login("mailer", Grant.read("orders"))
 * }</pre>
 */
public sealed class Grant permits OwnedTopic {
    final GrantKind kind;
    final @Nullable String argument;

    Grant(GrantKind kind, @Nullable String argument) {
        this.kind = kind;
        this.argument = argument;
    }

    /** Allows reading or consuming the data with this name. */
    public static Grant read(String name) {
        return new Grant(GrantKind.READ, name);
    }

    /** Allows producing to Kafka or publishing to RabbitMQ. In the other systems, it allows reading and changing the data. */
    public static Grant write(String name) {
        return new Grant(GrantKind.WRITE, name);
    }

    /** Allows consuming all Kafka topics whose names start with this prefix, such as {@code "orders."}. */
    public static Grant readPrefix(String prefix) {
        return new Grant(GrantKind.READ_PREFIX, prefix);
    }

    /** Allows producing to all Kafka topics whose names start with this prefix. */
    public static Grant writePrefix(String prefix) {
        return new Grant(GrantKind.WRITE_PREFIX, prefix);
    }

    /** Allows joining this Kafka consumer group, and committing its offsets. */
    public static Grant group(String name) {
        return new Grant(GrantKind.GROUP, name);
    }

    /** Like {@link #group}, for all groups whose names start with this prefix. */
    public static Grant groupPrefix(String prefix) {
        return new Grant(GrantKind.GROUP_PREFIX, prefix);
    }

    /** Allows Kafka transactions with this {@code transactional.id}. */
    public static Grant transactionalId(String name) {
        return new Grant(GrantKind.TRANSACTIONAL_ID, name);
    }

    /** Like {@link #transactionalId}, for all IDs that start with this prefix. */
    public static Grant transactionalIdPrefix(String prefix) {
        return new Grant(GrantKind.TRANSACTIONAL_ID_PREFIX, prefix);
    }

    /** Allows everything on the Kafka topics, groups and transactional IDs that start with this prefix, such as a Streams ID. */
    public static Grant ownPrefix(String prefix) {
        return new Grant(GrantKind.OWN_PREFIX, prefix);
    }

    /**
     * Declares a Kafka topic that the login owns, and allows producing to it and consuming it. The server creates it like a topic of
     * {@code KafkaStack.topic}, and never deletes it. A second owner of the name is an error.
     */
    public static OwnedTopic ownTopic(String name, int partitions) {
        return new OwnedTopic(name, partitions, null, new TreeMap<>());
    }

    /**
     * Allows creating, producing and consuming the retry and dead-letter topics that Spring derives from this Kafka topic, and joining
     * their consumer groups. It does not include the topic itself.
     */
    public static Grant retryTopics(String topic) {
        return new Grant(GrantKind.RETRY_TOPICS, topic);
    }

    /** Allows describing a Kafka cluster with all topics, groups, offsets, settings and ACLs. It allows no change, and reads no record. */
    public static Grant observer() {
        return new Grant(GrantKind.OBSERVER, "");
    }

    /** Allows all keys and channels of Valkey or Redis, including those of other logins, but no administrative command. */
    public static Grant allKeys() {
        return new Grant(GrantKind.ALL_KEYS, "");
    }

    /**
     * Allows listing the names of all keys and channels of Valkey or Redis, including those of other logins: {@code KEYS}, {@code SCAN},
     * {@code RANDOMKEY}, {@code PUBSUB CHANNELS} and {@code CLIENT TRACKING}. A server's only login needs no grant for that.
     */
    public static Grant listKeys() {
        return new Grant(GrantKind.LIST_KEYS, "");
    }

    /**
     * Adds a permission in the server's own form. Removing the grant revokes it.
     *
     * <ul>
     *   <li>Kafka: the flags of {@code kafka-acls.sh}, as in {@code --operation Create --topic _schemas}
     *   <li>Valkey and Redis: ACL rules, as in {@code ~celery* +client|list}
     *   <li>RabbitMQ: {@code vhost=orders configure=^events$}, also with {@code write} and {@code read}; or {@code tags=management}
     *   <li>Elasticsearch: a role's JSON, as in <code>{"cluster": ["manage_index_templates"]}</code>
     * </ul>
     */
    public static Grant permission(String permission) {
        return new Grant(GrantKind.PERMISSION, permission);
    }

    /** Returns the name of the method that created it, such as {@code read} or {@code ownPrefix}. */
    public String kind() {
        return kind.method;
    }

    /** Returns whether the name is a prefix. */
    public boolean isPrefix() {
        return kind.method.endsWith("Prefix");
    }

    /** Returns whether this is a grant for consumer groups. */
    public boolean isOfGroup() {
        return kind == GrantKind.GROUP || kind == GrantKind.GROUP_PREFIX;
    }

    /** Returns whether this is a grant for transactional IDs. */
    public boolean isOfTransactions() {
        return kind == GrantKind.TRANSACTIONAL_ID || kind == GrantKind.TRANSACTIONAL_ID_PREFIX;
    }

    /** Returns whether it allows writing. A {@link #permission} counts as writing, because it may. */
    public boolean writes() {
        return kind != GrantKind.READ
                && kind != GrantKind.READ_PREFIX
                && kind != GrantKind.OBSERVER
                && kind != GrantKind.LIST_KEYS
                && !isOfGroup();
    }

    /** Returns the name of the data; empty if the grant names none. */
    public String name() {
        return argument == null || !kind.hasName() ? "" : argument;
    }

    @Override
    public final boolean equals(@Nullable Object other) {
        return other instanceof Grant grant
                && kind == grant.kind
                && Objects.equals(argument, grant.argument)
                && (kind != GrantKind.OWN_TOPIC || toString().equals(grant.toString()));
    }

    @Override
    public final int hashCode() {
        return Objects.hash(kind.method, argument);
    }

    /** Returns the Java expression that creates this value. */
    @Override
    public String toString() {
        return "Grant." + kind.method + "(" + (kind.hasName() || kind == GrantKind.PERMISSION ? literal(argument) : "")
                + ")";
    }

    static String literal(@Nullable String text) {
        return text == null
                ? "null"
                : '"' + text.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}
