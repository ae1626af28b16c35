package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.BackupRun.STORE;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.Settings;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;

/**
 * The data and the load of one system's loaded scenario. Never lower a figure to make a stage pass.
 *
 * @param system its script in {@code src/nodes/images}
 * @param stack returns the stack {@code db} for the first start (false), or once it runs (true)
 * @param connections the idle connections: 1,000, unless the server allows fewer
 */
record LoadProfile(
        String system,
        Protocol protocol,
        Function<Boolean, ServerBase<?>> stack,
        Data data,
        int connections,
        Writer writer) {
    static final String IMAGE = "test/load:1";

    /** Every system also gets these. Their size is just below the default limits of Kafka and ZooKeeper. */
    static final int LARGE_VALUES = 50;

    static final int LARGE_BYTES = 900_000;

    /**
     * What the servers are filled with.
     *
     * @param megabytes 1,000 where the disk is the limit; 0 to fill Valkey's {@code maxmemory}
     * @param objects the number of partitions, queues or the like; 0 if the system has only keys
     */
    record Data(int megabytes, int valueBytes, int objects, String objectsName) {}

    /**
     * The program that keeps up the write rate. It starts again whenever it exits.
     *
     * @param command for bash, with the variables of {@code .uses}, and RATE, SIZE, OBJECTS, and KEYS
     * @param progress a regular expression for its output, whose first groups add up to the acknowledged writes
     */
    record Writer(String name, int rate, boolean isInServersImage, String command, String progress) {
        /** For a system whose load tool is in none of the packages from which the tests build their images. */
        static Writer own(String system, int rate) {
            return new Writer(
                    "the tests' client",
                    rate,
                    false,
                    "exec load " + system + " $OBJECTS overwrite 0 $KEYS $SIZE $RATE 86400",
                    "(\\d+) writes");
        }
    }

    static final LoadProfile ETCD = new LoadProfile(
            "etcd",
            Protocol.ETCD,
            runs -> StatefulStack.etcd("db").backup(STORE),
            new Data(1000, 25_000, 0, ""),
            1000,
            Writer.own("etcd", 20));

    static final LoadProfile VALKEY = new LoadProfile(
            "valkey",
            Protocol.VALKEY,
            runs -> StatefulStack.valkey("db").backup(STORE),
            new Data(0, 250, 0, ""),
            1000,
            new Writer("valkey-benchmark", 5000, true, """
                    login=(--tls --cacert "$DB_CA_FILE" --user "$DB_USERNAME" -a "$DB_PASSWORD")
                    primary=$(timeout 5 valkey-cli "${login[@]}" -h "${DB_ADDRESS%:*}" -p 26379 sentinel get-master-addr-by-name db | head -n 1)
                    exec timeout 30 valkey-benchmark "${login[@]}" -h "$primary" -c 2 -P 50 --rps $RATE -n $((RATE * 10)) -r $KEYS -d $SIZE \\
                      SET orders:k__rand_int__ __data__
                    """, "(\\d+) requests completed"));

    /** The default {@code max_connections} is 100. The volume is small, so that an import can write a quarter of it. */
    static final LoadProfile POSTGRESQL = new LoadProfile(
            "postgresql",
            Protocol.POSTGRESQL,
            runs -> StatefulStack.postgresql("db").storage("4Gi").backup(STORE),
            new Data(1000, 10_000, 200, "partitions"),
            75,
            new Writer("pgbench", 200, true, """
                    export PGUSER=$DB_USERNAME PGPASSWORD=$DB_PASSWORD PGCONNECT_TIMEOUT=5
                    [ -e /tmp/initialized ] || { pgbench -iq -s 4 "$DB_URL" && touch /tmp/initialized; }
                    exec pgbench -n -c 4 -R $RATE -L 1000 -P 1 -T 86400 "$DB_URL&tcp_user_timeout=10000"
                    """, "s, (\\d+)\\.\\d tps"));

    static final LoadProfile KAFKA = new LoadProfile(
            "kafka",
            Protocol.KAFKA,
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

    /** The data must fit into the heap of 1,000 MB with room to collect garbage. A server admits 60 connections from one address. */
    static final LoadProfile ZOOKEEPER = new LoadProfile(
            "zookeeper",
            Protocol.ZOOKEEPER,
            runs -> withFastTls(StatefulStack.zookeeper("db"), ZooKeeperStack::jvmOption)
                    .backup(STORE),
            new Data(500, 10_000, 100, "parent znodes"),
            50,
            Writer.own("zookeeper", 50));

    static final LoadProfile RABBITMQ = new LoadProfile(
            "rabbitmq",
            Protocol.RABBITMQ,
            runs -> StatefulStack.rabbitmq("db").replicas(3).definitionsBackup(STORE),
            new Data(1000, 10_000, 100, "quorum queues"),
            1000,
            new Writer("PerfTest", 100, false, """
                    exec load perf-test --uri "amqps://$DB_USERNAME:$DB_PASSWORD@$DB_ADDRESS/orders" --quorum-queue --queue events \\
                      --rate $RATE --size 1000 --confirm 100 --confirm-timeout 15 --qos 200 --multi-ack-every 50
                    """, "confirmed: (\\d+)"));

    static final LoadProfile ELASTICSEARCH = new LoadProfile(
            "elasticsearch",
            Protocol.ELASTICSEARCH,
            runs -> {
                ElasticsearchStack db = SharedDirectory.mountedIn(
                        withFastTls(StatefulStack.elasticsearch("db"), ElasticsearchStack::jvmOption)
                                .backup(STORE));
                return runs ? db.bootstrapped() : db;
            },
            new Data(1000, 10_000, 30, "indices"),
            1000,
            Writer.own("elasticsearch", 20));

    static final LoadProfile CASSANDRA = new LoadProfile(
            "cassandra",
            Protocol.CASSANDRA,
            runs -> withFastTls(StatefulStack.cassandra("db"), CassandraStack::jvmOption)
                    .replicas(3)
                    .backup(STORE),
            new Data(1000, 10_000, 20, "tables"),
            1000,
            Writer.own("cassandra", 50));

    static final List<LoadProfile> ALL =
            List.of(ETCD, VALKEY, POSTGRESQL, KAFKA, ZOOKEEPER, RABBITMQ, ELASTICSEARCH, CASSANDRA);

    /**
     * Enables the JVM's optimizing compiler for cryptography alone. The tests' images turn it off to start faster, but without its
     * intrinsics a core encrypts only 14 MB/s. On all other methods, it gives up at once.
     */
    static <S> S withFastTls(S stack, BiFunction<S, String, S> jvmOption) {
        S result = stack;
        for (String option : List.of(
                "TieredStopAtLevel=4",
                "CompileCommand=quiet",
                "CompileCommand=MaxNodeLimit,*::*,1",
                "CompileCommand=MaxNodeLimit,com.sun.crypto.provider.*::*,80000",
                "CompileCommand=MaxNodeLimit,sun.security.provider.*::*,80000",
                "CompileCommand=MaxNodeLimit,java.math.BigInteger::*,80000")) {
            result = jvmOption.apply(result, "-XX:" + option);
        }
        return result;
    }

    /** Returns the same data and load for another stack. */
    LoadProfile on(ServerBase<?> other) {
        return new LoadProfile(system, protocol, runs -> other, data, connections, writer);
    }

    LoadProfile withMemory(String memory) {
        return on(stack.apply(false).memory(memory));
    }

    LoadProfile withMegabytes(int megabytes) {
        Data more = new Data(megabytes, data.valueBytes(), data.objects(), data.objectsName());
        return new LoadProfile(system, protocol, stack, more, connections, writer);
    }

    boolean hasBootstrapSettings() {
        return system.equals("elasticsearch");
    }

    boolean hasBackups() {
        return !system.equals("kafka");
    }

    /** @param revision 0 for the first start; each other number restarts the servers */
    String yaml(String namespace, int revision) {
        ServerBase<?> server = stack.apply(revision > 0)
                .namespace(namespace)
                .cpu("300m")
                .monitoring(Prometheus.withoutOperator())
                .env("TEST_REVISION", Integer.toString(revision));
        String writersImage = writer.isInServersImage() ? Settings.imageOf(server) : IMAGE;
        return Environment.only(
                        server,
                        Application.stack(namespace, protocol, server)
                                .cpu("300m")
                                .editPods(pod -> Load.addContainers(pod.getSpec(), this, writersImage)))
                .secure()
                .yaml();
    }

    @Override
    public String toString() {
        return system;
    }
}
