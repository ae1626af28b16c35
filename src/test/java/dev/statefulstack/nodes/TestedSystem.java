package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.BackupRun.STORE;
import static dev.statefulstack.nodes.LoadProfile.withFastTls;
import static dev.statefulstack.sequence.Subject.BUCKET;
import static dev.statefulstack.sequence.Subject.setting;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.nodes.LoadProfile.Data;
import dev.statefulstack.nodes.LoadProfile.Writer;
import dev.statefulstack.nodes.SequenceStack.Question;
import dev.statefulstack.sequence.Subject;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The tests' table of systems. A new system gets a constant here, and the compiler then names each column that it lacks.
 *
 * <p>{@link SequenceStack#main} loads this class beside the last release's library, so the constants use only what that release has.
 */
@SuppressWarnings("ImmutableEnumChecker") // the functions are static methods
public enum TestedSystem {
    // The order gives the seeds of sequences their meaning.
    POSTGRESQL("db", StatefulStack::postgresql, 512, "postgresql-older"),
    KAFKA("kafka", StatefulStack::kafka, 1024, "kafka-4.3"),
    ETCD("etcd", StatefulStack::etcd, 512, "etcd-older"),
    VALKEY("cache", StatefulStack::valkey, 512, "valkey-8"),
    CASSANDRA("ring", StatefulStack::cassandra, 2048, "cassandra-4.1"),
    RABBITMQ("mq", StatefulStack::rabbitmq, 1024, "rabbitmq-4.2"),
    ELASTICSEARCH("search", StatefulStack::elasticsearch, 2048, "elasticsearch-8.19-secure"),
    ZOOKEEPER("zk", StatefulStack::zookeeper, 1024, "zookeeper-3.9.4");

    private final String stackName;
    private final Function<String, ServerBase<?>> factory;
    private final int mebibytes;
    private final String olderScript;

    TestedSystem(String stackName, Function<String, ServerBase<?>> factory, int mebibytes, String olderScript) {
        this.stackName = stackName;
        this.factory = factory;
        this.mebibytes = mebibytes;
        this.olderScript = olderScript;
    }

    /** Returns the system with this {@link #stackName}. */
    static TestedSystem ofStack(String name) {
        return Stream.of(values())
                .filter(system -> system.stackName.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no stack is named " + name));
    }

    /** Returns a stack of each system, with this name and no options. */
    public static Stream<ServerBase<?>> allNamed(String name) {
        return Stream.of(values()).map(system -> system.named(name));
    }

    /** Returns a stack without options. */
    public ServerBase<?> named(String name) {
        return factory.apply(name);
    }

    /** Returns a name for its stack that no other system has. */
    public String stackName() {
        return stackName;
    }

    /** Returns the memory with which three members fit on a test machine. */
    int mebibytes() {
        return mebibytes;
    }

    /** Returns the name of its script in {@code src/nodes/images}. */
    public String script() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns the script of the version from which sequences upgrade. */
    String olderScript() {
        return olderScript;
    }

    boolean isOneOf(TestedSystem... systems) {
        return List.of(systems).contains(this);
    }

    Protocol protocol() {
        return switch (this) {
            case POSTGRESQL -> Protocol.POSTGRESQL;
            case KAFKA -> Protocol.KAFKA;
            case ETCD -> Protocol.ETCD;
            case VALKEY -> Protocol.VALKEY;
            case CASSANDRA -> Protocol.CASSANDRA;
            case RABBITMQ -> Protocol.RABBITMQ;
            case ELASTICSEARCH -> Protocol.ELASTICSEARCH;
            case ZOOKEEPER -> Protocol.ZOOKEEPER;
        };
    }

    ServerBase<?> stack() {
        return row().plain();
    }

    /**
     * The stacks of the segments. Each is called {@code db}, and has three members.
     *
     * @param backedUp the plain stack for a system without backups
     * @param clientPort with further options of {@code openssl s_client}
     * @param membersPort 0 if the members have no CA of their own
     */
    record Row(
            ServerBase<?> plain, ServerBase<?> withTls, ServerBase<?> backedUp, String clientPort, int membersPort) {}

    Row row() {
        return switch (this) {
            case KAFKA -> {
                var db = StatefulStack.kafka("db").replicas(3).memory("1Gi").topic("orders", 3);
                yield new Row(db, db.tls("db-tls"), db, "9096", 9097);
            }
            case POSTGRESQL -> {
                var db = StatefulStack.postgresql("db").memory("512Mi");
                yield new Row(db, db.tls("db-tls"), db.backup(STORE), "5432 -starttls postgres", 8008);
            }
            case RABBITMQ -> {
                var db = StatefulStack.rabbitmq("db").replicas(3).memory("1Gi");
                yield new Row(db, db.tls("db-tls"), db.definitionsBackup(STORE), "5671", 25672);
            }
            case VALKEY -> {
                var db = StatefulStack.valkey("db").replicas(3);
                yield new Row(db, db.tls("db-tls"), db.backup(STORE), "6379", 0);
            }
            case CASSANDRA -> {
                var db = StatefulStack.cassandra("db").replicas(3).memory("2Gi");
                yield new Row(db, db.tls("db-tls"), db.backup(STORE), "9042", 7000);
            }
            case ELASTICSEARCH -> {
                var db = StatefulStack.elasticsearch("db").memory("2Gi");
                yield new Row(
                        db,
                        db.tls("db-tls").adminPassword("db-admin", "password"),
                        SharedDirectory.mountedIn(db.backup(STORE)),
                        "9200",
                        9300);
            }
            case ZOOKEEPER -> {
                var db = StatefulStack.zookeeper("db").memory("1Gi");
                yield new Row(db, db.tls("db-tls"), db.backup(STORE), "2181", 3888);
            }
            case ETCD -> {
                var db = StatefulStack.etcd("db");
                yield new Row(db, db.tls("db-tls"), db.backup(STORE), "2379", 2382);
            }
        };
    }

    /** Returns what sequences edit and run. A new procedure needs a setting or a command here. */
    public Subject subject() {
        return switch (this) {
            case POSTGRESQL ->
                Subject.of(
                        stackName,
                        List.of("switchover db", "secrets --rotate db:password"),
                        db -> StatefulStack.postgresql(stackName)
                                .image("timescale/timescaledb-ha:pg" + db.get("version") + "-ts2.32.1-oss")
                                .replicas(db.number("replicas"))
                                .backup(Subject.backup(db.get("bucket"))),
                        setting("version", 75, "17.12", "18.7"),
                        setting("replicas", 10, "3", "2", "4"),
                        BUCKET);
            case KAFKA ->
                Subject.of(
                        stackName,
                        List.of("rebalance kafka"),
                        kafka -> {
                            KafkaStack voters = StatefulStack.kafka(stackName)
                                    .image("apache/kafka:" + kafka.get("version"))
                                    .replicas(3)
                                    .topic("logs", 1, kafka.number("factor"));
                            return kafka.number("brokers") == 0 ? voters : voters.moreBrokers(kafka.number("brokers"));
                        },
                        setting("version", 10, "4.3.2", "4.4.0", "4.2.0"),
                        setting("brokers", 40, "2", "1", "0"),
                        setting("factor", 20, "3", "1"));
            case ETCD ->
                Subject.of(
                        stackName,
                        List.of("switchover etcd"),
                        etcd -> StatefulStack.etcd(stackName)
                                .image("quay.io/coreos/etcd:v" + etcd.get("version"))
                                .bootstrapped()
                                .replicas(etcd.number("replicas"))
                                .backup(Subject.backup(etcd.get("bucket"))),
                        setting("version", 12, "3.5.32", "3.6.17"),
                        setting("replicas", 10, "4", "3", "5"),
                        BUCKET);
            case VALKEY ->
                Subject.of(
                        stackName,
                        List.of("switchover cache", "secrets --rotate cache"),
                        cache -> StatefulStack.valkey(stackName)
                                .image("valkey/valkey:" + cache.get("version"))
                                .replicas(cache.number("replicas"))
                                .backup(Subject.backup(cache.get("bucket"))),
                        setting("version", 12, "8.1.12", "9.1.4"),
                        setting("replicas", 10, "3", "2", "4"),
                        BUCKET);
            case CASSANDRA ->
                Subject.of(
                        stackName,
                        List.of(),
                        ring -> StatefulStack.cassandra(stackName)
                                .image("cassandra:" + ring.get("version"))
                                .initialReplicas(3)
                                .replicas(ring.number("replicas")),
                        setting("version", 25, "4.1.12", "5.0.9"),
                        setting("replicas", 14, "4", "3", "5"));
            case RABBITMQ ->
                Subject.of(
                        stackName,
                        List.of("secrets --rotate mq:erlang-cookie"),
                        mq -> StatefulStack.rabbitmq(stackName)
                                .image("rabbitmq:" + mq.get("version") + "-management")
                                .replicas(mq.number("replicas")),
                        setting("version", 10, "4.2.5", "4.3.8"),
                        setting("replicas", 20, "3", "5"));
            case ELASTICSEARCH ->
                Subject.of(
                        stackName,
                        List.of(),
                        search -> StatefulStack.elasticsearch(stackName)
                                .image("docker.elastic.co/elasticsearch/elasticsearch:" + search.get("version"))
                                .insecure()
                                .initialReplicas(3)
                                .bootstrapped()
                                .replicas(search.number("replicas"))
                                .allow("backup-not-encrypted", "it is a test")
                                .backup(Subject.backup("first")),
                        setting("version", 15, "8.19.26", "9.5.7"),
                        setting("replicas", 18, "4", "3", "5"));
            case ZOOKEEPER ->
                Subject.of(
                        stackName,
                        List.of(),
                        zk -> StatefulStack.zookeeper(stackName)
                                .image("zookeeper:" + zk.get("version"))
                                .replicas(zk.number("replicas")),
                        setting("version", 5, "3.9.6", "3.9.7"),
                        setting("replicas", 14, "3", "4"));
        };
    }

    /** Returns what a sequence runs on real nodes. */
    SequenceStack sequenceStack() {
        return switch (this) {
            case POSTGRESQL ->
                new SequenceStack(
                        this,
                        "",
                        // Patroni keeps the slot of the removed fourth member for 30 minutes.
                        // Source: patroni/global_config.py, member_slots_ttl.
                        new Question(
                                "psql -XAtc \"SELECT 'member ' || slot_name FROM pg_replication_slots"
                                        + " WHERE active OR slot_name <> 'db_3' UNION SELECT 'member primary'\"",
                                "member .*"),
                        List.of(),
                        (db, isRunning) -> StatefulStack.postgresql(stackName)
                                .synchronousReplication()
                                .replicas(db.number("replicas"))
                                .backup(SequenceStack.store(db)));
            case KAFKA ->
                new SequenceStack(
                        this,
                        "brokers=0",
                        new Question("kafka-cluster.sh list-endpoints --include-fenced-brokers", "(?m)^\\d+ "),
                        List.of(new Question(
                                "bash -c 'kafka-configs.sh --describe --entity-type brokers && kafka-topics.sh --describe'",
                                "(throttled|cordoned)\\S*=[^\\s,]+|Topic: orders.*min.insync.replicas=1")),
                        (kafka, isRunning) -> {
                            KafkaStack voters =
                                    StatefulStack.kafka(stackName).replicas(3).topic("orders", 4);
                            return kafka.number("brokers") == 0 ? voters : voters.moreBrokers(kafka.number("brokers"));
                        });
            case ETCD ->
                new SequenceStack(
                        this,
                        "replicas=3",
                        new Question("etcdctl member list", "started, "),
                        List.of(),
                        (etcd, isRunning) -> StatefulStack.etcd(stackName)
                                .replicas(etcd.number("replicas"))
                                .backup(SequenceStack.store(etcd)));
            case VALKEY ->
                new SequenceStack(
                        this,
                        "",
                        new Question("valkey-cli info replication", "role:master|slave\\d:"),
                        List.of(),
                        (cache, isRunning) -> StatefulStack.valkey(stackName)
                                .replicas(cache.number("replicas"))
                                .backup(SequenceStack.store(cache)));
            case CASSANDRA ->
                new SequenceStack(
                        this,
                        "replicas=3",
                        new Question("nodetool status", "(?m)^[UD][NLJM] "),
                        List.of(),
                        (ring, isRunning) -> StatefulStack.cassandra(stackName)
                                .initialReplicas(3)
                                .replicas(ring.number("replicas"))
                                .backup(STORE));
            case RABBITMQ ->
                new SequenceStack(
                        this,
                        "",
                        new Question("rabbitmqctl eval 'rabbit_nodes:list_members().'", "rabbit@"),
                        List.of(new Question("rabbitmqctl cluster_status", "status: under maintenance")),
                        (mq, isRunning) -> StatefulStack.rabbitmq(stackName)
                                .replicas(mq.number("replicas"))
                                .definitionsBackup(STORE));
            case ELASTICSEARCH ->
                new SequenceStack(
                        this,
                        "replicas=3",
                        new Question("es '/_cat/nodes?h=name'", "search-\\d+"),
                        List.of(new Question(
                                "bash -c 'es \"/_cluster/settings?flat_settings\" && es /_cluster/state/metadata?filter_path=**.voting_config_exclusions'",
                                "cluster\\.routing\\.allocation\\.(enable|exclude)[^,]*|node_name[^,]*")),
                        (search, isRunning) -> {
                            ElasticsearchStack stack = SharedDirectory.mountedIn(StatefulStack.elasticsearch(stackName)
                                    .initialReplicas(3)
                                    .replicas(search.number("replicas"))
                                    .backup(STORE));
                            return isRunning ? stack.bootstrapped() : stack;
                        });
            case ZOOKEEPER ->
                new SequenceStack(
                        this,
                        "",
                        new Question("zkCli.sh config", "server\\.\\d+="),
                        List.of(),
                        (zk, isRunning) -> StatefulStack.zookeeper(stackName)
                                .replicas(zk.number("replicas"))
                                .backup(STORE));
        };
    }

    /** Returns the data and the load of the loaded scenario. Never lower a figure to make a stage pass. */
    LoadProfile load() {
        return switch (this) {
            case ETCD ->
                new LoadProfile(
                        this,
                        runs -> StatefulStack.etcd("db").backup(STORE),
                        new Data(1000, 25_000, 0, ""),
                        1000,
                        Writer.own(this, 20));
            case VALKEY ->
                new LoadProfile(
                        this,
                        runs -> StatefulStack.valkey("db").backup(STORE),
                        new Data(0, 250, 0, ""),
                        1000,
                        new Writer("valkey-benchmark", 5000, true, """
                    login=(--tls --cacert "$DB_CA_FILE" --user "$DB_USERNAME" -a "$DB_PASSWORD")
                    primary=$(timeout 5 valkey-cli "${login[@]}" -h "${DB_ADDRESS%:*}" -p 26379 sentinel get-master-addr-by-name db | head -n 1)
                    exec timeout 30 valkey-benchmark "${login[@]}" -h "$primary" -c 2 -P 50 --rps $RATE -n $((RATE * 10)) -r $KEYS -d $SIZE \\
                      SET orders:k__rand_int__ __data__
                    """, "(\\d+) requests completed"));
            // The default max_connections is 100.
            // The volume is small, so that an import can write a quarter of it.
            case POSTGRESQL ->
                new LoadProfile(
                        this,
                        runs -> StatefulStack.postgresql("db").storage("4Gi").backup(STORE),
                        new Data(1000, 10_000, 200, "partitions"),
                        75,
                        new Writer("pgbench", 200, true, """
                    export PGUSER=$DB_USERNAME PGPASSWORD=$DB_PASSWORD PGCONNECT_TIMEOUT=5
                    [ -e /tmp/initialized ] || { pgbench -iq -s 4 "$DB_URL" && touch /tmp/initialized; }
                    exec pgbench -n -c 4 -R $RATE -L 1000 -P 1 -T 86400 "$DB_URL&tcp_user_timeout=10000"
                    """, "s, (\\d+)\\.\\d tps"));
            case KAFKA ->
                new LoadProfile(
                        this,
                        runs -> withFastTls(StatefulStack.kafka("db"), KafkaStack::jvmOption)
                                .replicas(3)
                                .topic("orders", 3)
                                .topic("orders.files", 300)
                                .topic("orders.events", 30),
                        new Data(1000, 10_000, 300, "partitions"),
                        1000,
                        new Writer("kafka-producer-perf-test", 500, true, """
                    exec /opt/kafka/bin/kafka-producer-perf-test.sh --topic orders.events --num-records 100000000 --record-size 1000 \\
                      --throughput $RATE --command-config /tmp/client.properties --command-property linger.ms=100 batch.size=65536
                    """, "(\\d+) records sent"));
            // The data must fit into the heap of 1,000 MB with room to collect garbage.
            // A server admits 60 connections from one address.
            case ZOOKEEPER ->
                new LoadProfile(
                        this,
                        runs -> withFastTls(StatefulStack.zookeeper("db"), ZooKeeperStack::jvmOption)
                                .backup(STORE),
                        new Data(500, 10_000, 100, "parent znodes"),
                        50,
                        Writer.own(this, 50));
            case RABBITMQ ->
                new LoadProfile(
                        this,
                        runs -> StatefulStack.rabbitmq("db").replicas(3).definitionsBackup(STORE),
                        new Data(1000, 10_000, 100, "quorum queues"),
                        1000,
                        new Writer("PerfTest", 100, false, """
                    exec load perf-test --uri "amqps://$DB_USERNAME:$DB_PASSWORD@$DB_ADDRESS/orders" --quorum-queue --queue events \\
                      --rate $RATE --size 1000 --confirm 100 --confirm-timeout 15 --qos 200 --multi-ack-every 50
                    """, "confirmed: (\\d+)"));
            case ELASTICSEARCH ->
                new LoadProfile(
                        this,
                        runs -> {
                            ElasticsearchStack db = SharedDirectory.mountedIn(
                                    withFastTls(StatefulStack.elasticsearch("db"), ElasticsearchStack::jvmOption)
                                            .backup(STORE));
                            return runs ? db.bootstrapped() : db;
                        },
                        new Data(1000, 10_000, 30, "indices"),
                        1000,
                        Writer.own(this, 20));
            case CASSANDRA ->
                new LoadProfile(
                        this,
                        runs -> withFastTls(StatefulStack.cassandra("db"), CassandraStack::jvmOption)
                                .replicas(3)
                                .backup(STORE),
                        new Data(1000, 10_000, 20, "tables"),
                        1000,
                        Writer.own(this, 50));
        };
    }
}
