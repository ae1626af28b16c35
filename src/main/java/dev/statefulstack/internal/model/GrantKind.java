package dev.statefulstack.internal.model;

import dev.statefulstack.plan.Grant;

/** The factory method that made a {@link Grant}. */
public enum GrantKind {
    READ("read", ""),
    WRITE("write", ""),
    READ_PREFIX("readPrefix", "Kafka"),
    WRITE_PREFIX("writePrefix", "Kafka"),
    GROUP("group", "Kafka"),
    GROUP_PREFIX("groupPrefix", "Kafka"),
    TRANSACTIONAL_ID("transactionalId", "Kafka"),
    TRANSACTIONAL_ID_PREFIX("transactionalIdPrefix", "Kafka"),
    OWN_PREFIX("ownPrefix", "Kafka"),
    OWN_TOPIC("ownTopic", "Kafka"),
    RETRY_TOPICS("retryTopics", "Kafka"),
    OBSERVER("observer", "Kafka"),
    ALL_KEYS("allKeys", "Valkey and Redis"),
    LIST_KEYS("listKeys", "Valkey and Redis"),
    PERMISSION("permission", "Kafka, Valkey, Redis, RabbitMQ and Elasticsearch");

    public final String method;
    private final String systems;

    GrantKind(String method, String systems) {
        this.method = method;
        this.systems = systems;
    }

    /** Returns the systems that have it, for a message; empty if all do. */
    public String systems() {
        return systems;
    }

    /** Returns whether its argument is the name of some data, or a prefix of names. */
    public boolean hasName() {
        return this != OBSERVER && this != ALL_KEYS && this != LIST_KEYS && this != PERMISSION;
    }
}
