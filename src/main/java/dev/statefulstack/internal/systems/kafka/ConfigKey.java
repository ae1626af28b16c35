package dev.statefulstack.internal.systems.kafka;

/**
 * A {@code server.properties} key that is computed or checked here, with its environment variable. The variable name
 * is cached, because deriving it on each lookup took a tenth of the run time.
 */
public record ConfigKey(String name, String variable, String bitnamiVariable) {
    public static final ConfigKey NODE_ID = of("node.id");
    public static final ConfigKey ROLES = of("process.roles");
    static final ConfigKey RACK = of("broker.rack");
    static final ConfigKey BROKER_ID = of("broker.id");
    public static final ConfigKey ZOOKEEPER = of("zookeeper.connect");
    public static final ConfigKey VOTERS = of("controller.quorum.voters");

    public static final ConfigKey LISTENERS = of("listeners");
    public static final ConfigKey ADVERTISED = of("advertised.listeners");
    public static final ConfigKey PROTOCOLS = of("listener.security.protocol.map");
    public static final ConfigKey CONTROLLER_LISTENERS = of("controller.listener.names");
    public static final ConfigKey INTER_BROKER_LISTENER = of("inter.broker.listener.name");

    static final ConfigKey INTER_BROKER_PROTOCOL = of("security.inter.broker.protocol");
    public static final ConfigKey LOG_DIRS = of("log.dirs");

    static final ConfigKey PARTITIONS = of("num.partitions");
    public static final ConfigKey FACTOR = of("default.replication.factor");
    public static final ConfigKey MIN_IN_SYNC = of("min.insync.replicas");
    public static final ConfigKey OFFSETS_FACTOR = of("offsets.topic.replication.factor");
    public static final ConfigKey TRANSACTIONS_FACTOR = of("transaction.state.log.replication.factor");
    public static final ConfigKey OFFSETS_PARTITIONS = of("offsets.topic.num.partitions");
    public static final ConfigKey TRANSACTIONS_PARTITIONS = of("transaction.state.log.num.partitions");
    public static final ConfigKey TRANSACTIONS_MIN_IN_SYNC = of("transaction.state.log.min.isr");
    public static final ConfigKey SHARES_FACTOR = of("share.coordinator.state.topic.replication.factor");
    public static final ConfigKey SHARES_MIN_IN_SYNC = of("share.coordinator.state.topic.min.isr");
    static final ConfigKey AUTO_CREATE = of("auto.create.topics.enable");
    public static final ConfigKey AUTHORIZER = of("authorizer.class.name");
    public static final ConfigKey SUPER_USERS = of("super.users");
    static final ConfigKey REPLICA_SELECTOR = of("replica.selector.class");

    public static ConfigKey of(String name) {
        String variable = KafkaConfig.variable(name);
        return new ConfigKey(name, variable, "KAFKA_CFG_" + variable.substring(KafkaConfig.PREFIX.length()));
    }

    @Override
    public String toString() {
        return name;
    }
}
