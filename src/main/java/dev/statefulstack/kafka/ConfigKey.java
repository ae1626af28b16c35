package dev.statefulstack.kafka;

/**
 * A {@code server.properties} key that is computed or checked here, with its environment variable. The variable name
 * is cached, because deriving it on each lookup took a tenth of the run time.
 */
record ConfigKey(String name, String variable, String bitnamiVariable) {
    static final ConfigKey NODE_ID = of("node.id");
    static final ConfigKey ROLES = of("process.roles");
    static final ConfigKey RACK = of("broker.rack");
    static final ConfigKey BROKER_ID = of("broker.id");
    static final ConfigKey ZOOKEEPER = of("zookeeper.connect");
    static final ConfigKey VOTERS = of("controller.quorum.voters");

    static final ConfigKey LISTENERS = of("listeners");
    static final ConfigKey ADVERTISED = of("advertised.listeners");
    static final ConfigKey PROTOCOLS = of("listener.security.protocol.map");
    static final ConfigKey CONTROLLER_LISTENERS = of("controller.listener.names");
    static final ConfigKey INTER_BROKER_LISTENER = of("inter.broker.listener.name");

    static final ConfigKey INTER_BROKER_PROTOCOL = of("security.inter.broker.protocol");
    static final ConfigKey LOG_DIRS = of("log.dirs");

    static final ConfigKey PARTITIONS = of("num.partitions");
    static final ConfigKey FACTOR = of("default.replication.factor");
    static final ConfigKey MIN_IN_SYNC = of("min.insync.replicas");
    static final ConfigKey OFFSETS_FACTOR = of("offsets.topic.replication.factor");
    static final ConfigKey TRANSACTIONS_FACTOR = of("transaction.state.log.replication.factor");
    static final ConfigKey OFFSETS_PARTITIONS = of("offsets.topic.num.partitions");
    static final ConfigKey TRANSACTIONS_PARTITIONS = of("transaction.state.log.num.partitions");
    static final ConfigKey TRANSACTIONS_MIN_IN_SYNC = of("transaction.state.log.min.isr");
    static final ConfigKey SHARES_FACTOR = of("share.coordinator.state.topic.replication.factor");
    static final ConfigKey SHARES_MIN_IN_SYNC = of("share.coordinator.state.topic.min.isr");
    static final ConfigKey AUTO_CREATE = of("auto.create.topics.enable");
    static final ConfigKey AUTHORIZER = of("authorizer.class.name");
    static final ConfigKey SUPER_USERS = of("super.users");
    static final ConfigKey REPLICA_SELECTOR = of("replica.selector.class");

    static ConfigKey of(String name) {
        String variable = KafkaConfig.variable(name);
        return new ConfigKey(name, variable, "KAFKA_CFG_" + variable.substring(KafkaConfig.PREFIX.length()));
    }

    @Override
    public String toString() {
        return name;
    }
}
