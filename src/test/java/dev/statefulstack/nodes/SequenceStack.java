package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.BackupRun.STORE;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.sequence.Declaration;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.util.List;
import java.util.function.BiFunction;

/**
 * What a sequence's declaration means on real nodes: a secure stack that fits two cores, and an {@link Application}. It uses only options
 * that the last release has.
 *
 * @param scripts those in {@code src/nodes/images} for the older and the newer version
 * @param mebibytes the memory for the default of the setting {@code memory}
 * @param members lists the members that the servers know
 * @param temporary lists the settings that only a procedure may have
 */
record SequenceStack(
        Declaration installed,
        List<String> scripts,
        Protocol protocol,
        int mebibytes,
        Question members,
        List<Question> temporary,
        BiFunction<Declaration, Boolean, ServerBase<?>> stack) {

    /** The test cluster's class {@code fast} allows no expansion. */
    static final String OTHER_CLASS = "expandable";

    /** A command for {@code statefulstack shell}, and a regular expression for each item in its output. */
    record Question(String command, String item) {}

    static final List<SequenceStack> ALL = List.of(
            new SequenceStack(
                    Declaration.parse("db"),
                    List.of("postgresql-older", "postgresql"),
                    Protocol.POSTGRESQL,
                    512,
                    // Patroni keeps the slot of the removed fourth member for 30 minutes.
                    // Source: patroni/global_config.py, member_slots_ttl.
                    new Question(
                            "psql -XAtc \"SELECT 'member ' || slot_name FROM pg_replication_slots"
                                    + " WHERE active OR slot_name <> 'db_3' UNION SELECT 'member primary'\"",
                            "member .*"),
                    List.of(),
                    (db, isRunning) -> StatefulStack.postgresql("db")
                            .synchronousReplication()
                            .replicas(db.number("replicas"))
                            .backup(store(db))),
            new SequenceStack(
                    Declaration.parse("kafka brokers=0"),
                    List.of("kafka-4.3", "kafka"),
                    Protocol.KAFKA,
                    1024,
                    new Question("kafka-cluster.sh list-endpoints --include-fenced-brokers", "(?m)^\\d+ "),
                    List.of(new Question(
                            "bash -c 'kafka-configs.sh --describe --entity-type brokers && kafka-topics.sh --describe'",
                            "(throttled|cordoned)\\S*=[^\\s,]+|Topic: orders.*min.insync.replicas=1")),
                    (kafka, isRunning) -> {
                        KafkaStack voters =
                                StatefulStack.kafka("kafka").replicas(3).topic("orders", 4);
                        return kafka.number("brokers") == 0 ? voters : voters.moreBrokers(kafka.number("brokers"));
                    }),
            new SequenceStack(
                    Declaration.parse("etcd replicas=3"),
                    List.of("etcd-older", "etcd"),
                    Protocol.ETCD,
                    512,
                    new Question("etcdctl member list", "started, "),
                    List.of(),
                    (etcd, isRunning) -> StatefulStack.etcd("etcd")
                            .replicas(etcd.number("replicas"))
                            .backup(store(etcd))),
            new SequenceStack(
                    Declaration.parse("cache"),
                    List.of("valkey-8", "valkey"),
                    Protocol.VALKEY,
                    512,
                    new Question("valkey-cli info replication", "role:master|slave\\d:"),
                    List.of(),
                    (cache, isRunning) -> StatefulStack.valkey("cache")
                            .replicas(cache.number("replicas"))
                            .backup(store(cache))),
            new SequenceStack(
                    Declaration.parse("ring replicas=3"),
                    List.of("cassandra-4.1", "cassandra"),
                    Protocol.CASSANDRA.withoutRefusal(Protocol.CASSANDRA_WITHOUT_QUORUM),
                    2048,
                    new Question("nodetool status", "(?m)^[UD][NLJM] "),
                    List.of(),
                    (ring, isRunning) -> StatefulStack.cassandra("ring")
                            .initialReplicas(3)
                            .replicas(ring.number("replicas"))
                            .backup(STORE)),
            new SequenceStack(
                    Declaration.parse("mq"),
                    List.of("rabbitmq-4.2", "rabbitmq"),
                    Protocol.RABBITMQ,
                    1024,
                    new Question("rabbitmqctl eval 'rabbit_nodes:list_members().'", "rabbit@"),
                    List.of(new Question("rabbitmqctl cluster_status", "status: under maintenance")),
                    (mq, isRunning) -> StatefulStack.rabbitmq("mq")
                            .replicas(mq.number("replicas"))
                            .definitionsBackup(STORE)),
            new SequenceStack(
                    Declaration.parse("search replicas=3"),
                    List.of("elasticsearch-8.19-secure", "elasticsearch"),
                    Protocol.ELASTICSEARCH,
                    2048,
                    new Question("es '/_cat/nodes?h=name'", "search-\\d+"),
                    List.of(new Question(
                            "bash -c 'es \"/_cluster/settings?flat_settings\" && es /_cluster/state/metadata?filter_path=**.voting_config_exclusions'",
                            "cluster\\.routing\\.allocation\\.(enable|exclude)[^,]*|node_name[^,]*")),
                    (search, isRunning) -> {
                        ElasticsearchStack stack = SharedDirectory.mountedIn(StatefulStack.elasticsearch("search")
                                .initialReplicas(3)
                                .replicas(search.number("replicas"))
                                .backup(STORE));
                        return isRunning ? stack.bootstrapped() : stack;
                    }),
            new SequenceStack(
                    Declaration.parse("zk"),
                    List.of("zookeeper-3.9.4", "zookeeper"),
                    Protocol.ZOOKEEPER,
                    1024,
                    new Question("zkCli.sh config", "server\\.\\d+="),
                    List.of(),
                    (zk, isRunning) -> StatefulStack.zookeeper("zk")
                            .replicas(zk.number("replicas"))
                            .backup(STORE)));

    static SequenceStack named(String name) {
        return ALL.stream().filter(each -> each.name().equals(name)).findFirst().orElseThrow();
    }

    String name() {
        return installed.name();
    }

    private static Backup store(Declaration declared) {
        return BackupRun.store(declared.get("bucket").equals("first") ? "eu1" : "eu2");
    }

    /** @param isRunning false for the first start */
    String yaml(Declaration declared, String image, boolean isRunning) {
        ServerBase<?> server = stack.apply(declared, isRunning)
                .namespace(Namespace.NAME)
                .cpu("100m")
                .image(image)
                .memory(mebibytes + (isDefault(declared, "memory") ? 0 : 100) + "Mi")
                .storage(declared.get("size"), isDefault(declared, "class") ? "standard" : OTHER_CLASS);
        server = declared.isStopped() ? server.stopped() : server;
        return Environment.only(server, Application.stack(Namespace.NAME, protocol, server))
                .secure()
                .yaml();
    }

    static boolean isDefault(Declaration declared, String setting) {
        return declared.get(setting).equals(declared.standard(setting));
    }

    /** Prints the first manifests of the stack with this name and image, so that an older library can generate them. */
    public static void main(String[] arguments) {
        SequenceStack first = named(arguments[0]);
        System.out.print(first.yaml(first.installed, arguments[1], false));
    }
}
