package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.BackupRun.STORE;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.valkey.ValkeyStack;
import java.util.List;
import java.util.Objects;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/**
 * One upgrade of the stack {@code db}, which an {@link Application} uses.
 *
 * @param name its row in the manual's table. The second word is the older version, as backups record it
 * @param flags all that {@code apply} needs beside {@code --yes}
 * @param restore null for a system without backups
 */
record UpgradePath<S extends ServerBase<S>>(
        String name,
        S stack,
        Protocol protocol,
        Image older,
        Image newer,
        Rollback rollback,
        String flags,
        Evidence upgraded,
        @Nullable BiFunction<S, BackupSource, S> restore) {

    /** @param script builds it, in {@code src/nodes/images} */
    record Image(String script, String name) {}

    /** A command in the first member, and a regular expression that its output contains after the upgrade. */
    record Evidence(String command, String pattern) {}

    /** Until when the old manifests roll the upgrade back. */
    enum Rollback {
        NEVER,
        /** Until the step that needs {@code --end-rollback}. */
        HALFWAY,
        ALWAYS
    }

    static final List<UpgradePath<?>> ALL = List.of(
            new UpgradePath<>(
                    "Kafka 4.3 to 4.4",
                    StatefulStack.kafka("db")
                            .replicas(3)
                            .memory("1Gi")
                            .topic("orders", 3)
                            .secure(),
                    Protocol.KAFKA,
                    new Image("kafka-4.3", "apache/kafka:4.3.1"),
                    new Image("kafka", "apache/kafka:4.4.0"),
                    Rollback.HALFWAY,
                    "--end-rollback",
                    // The step that finalizes has written the properties.
                    new Evidence(
                            "/opt/kafka/bin/kafka-features.sh --command-config /tmp/client.properties"
                                    + " --bootstrap-server db-0.db-headless.production.svc.cluster.local:9097 describe",
                            "metadata.version.*FinalizedVersionLevel: 4\\.4"),
                    null),
            new UpgradePath<>(
                    "PostgreSQL 16 to 18",
                    StatefulStack.postgresql("db")
                            .replicas(2)
                            .memory("1Gi")
                            .secure()
                            .backup(STORE),
                    Protocol.POSTGRESQL,
                    new Image("postgresql-16", "timescale/timescaledb-ha:pg16.14-patroni4.1.5"),
                    new Image("postgresql", "timescale/timescaledb-ha:pg18.6-patroni4.1.5"),
                    Rollback.HALFWAY,
                    "--end-rollback --delete-data",
                    new Evidence("psql -XAtc 'SHOW server_version'", "^18\\."),
                    (stack, source) -> stack.replicas(1).restoredFrom(source)),
            new UpgradePath<>(
                    "Cassandra 4.1 to 5.0",
                    StatefulStack.cassandra("db")
                            .replicas(3)
                            .memory("2Gi")
                            .secure()
                            .backup(STORE),
                    Protocol.CASSANDRA,
                    new Image("cassandra-4.1", "cassandra:4.1.10"),
                    new Image("cassandra", "cassandra:5.0.9"),
                    Rollback.HALFWAY,
                    "--end-rollback",
                    new Evidence(
                            "cqlsh --request-timeout=60 -e 'SELECT * FROM system_schema.tables LIMIT 1'",
                            "auto_repair"),
                    CassandraStack::restoredFrom),
            new UpgradePath<>(
                    "Elasticsearch 8.19 to 9.5",
                    SharedDirectory.mountedIn(StatefulStack.elasticsearch("db")
                            .memory("2Gi")
                            .secure()
                            .backup(STORE)),
                    Protocol.ELASTICSEARCH,
                    new Image("elasticsearch-8.19-secure", "docker.elastic.co/elasticsearch/elasticsearch:8.19.21"),
                    new Image("elasticsearch", "docker.elastic.co/elasticsearch/elasticsearch:9.5.3"),
                    Rollback.NEVER,
                    // The test's image is not the latest patch release.
                    "--end-rollback --accept-risk es-release-order",
                    new Evidence(
                            "sh -c 'curl -fsSk -u \"elastic:$ELASTIC_PASSWORD\" https://localhost:9200/_cat/nodes?h=version'",
                            "(9\\.5\\.\\d+\\s*){3}"),
                    ElasticsearchStack::restoredFrom),
            new UpgradePath<>(
                    "RabbitMQ 4.2 to 4.3",
                    StatefulStack.rabbitmq("db")
                            .replicas(3)
                            .memory("1Gi")
                            .secure()
                            .definitionsBackup(STORE),
                    Protocol.RABBITMQ,
                    new Image("rabbitmq-4.2", "rabbitmq:4.2.5-management"),
                    new Image("rabbitmq", "rabbitmq:4.3.6-management"),
                    Rollback.NEVER,
                    "--end-rollback",
                    new Evidence("rabbitmq-diagnostics -q server_version", "4\\.3\\."),
                    (stack, source) -> stack.replicas(1).definitionsRestoredFrom(source)),
            new UpgradePath<>(
                    "Valkey 8.1 to 9.1",
                    StatefulStack.valkey("db").replicas(3).secure().backup(STORE),
                    Protocol.VALKEY,
                    new Image("valkey-8", "valkey/valkey:8.1.1"),
                    new Image("valkey", "valkey/valkey:9.1.2"),
                    Rollback.NEVER,
                    "--end-rollback",
                    new Evidence("valkey-cli --tls --cacert /etc/valkey/tls/ca.crt info server", "valkey_version:9\\."),
                    ValkeyStack::restoredFrom),
            new UpgradePath<>(
                    "etcd 3.5 to 3.6",
                    StatefulStack.etcd("db").storage("1Gi").secure().backup(STORE),
                    Protocol.ETCD,
                    new Image("etcd-older", "quay.io/coreos/etcd:v3.5.37"),
                    new Image("etcd", "quay.io/coreos/etcd:v3.6.17"),
                    Rollback.ALWAYS,
                    "",
                    new Evidence("etcdctl endpoint status --write-out=json", "\"storageVersion\":\"3\\.6"),
                    EtcdStack::restoredFrom),
            new UpgradePath<>(
                    "ZooKeeper 3.9.4 to 3.9.7",
                    StatefulStack.zookeeper("db").memory("1Gi").secure().backup(STORE),
                    Protocol.ZOOKEEPER,
                    new Image("zookeeper-3.9.4", "zookeeper:3.9.4"),
                    new Image("zookeeper", "zookeeper:3.9.7"),
                    Rollback.ALWAYS,
                    "",
                    new Evidence("sh -c 'printf srvr | nc localhost 2180'", "version: 3\\.9\\.7"),
                    (stack, source) -> stack.replicas(1).restoredFrom(source)),
            // A secure stack needs 3.9.
            new UpgradePath<>(
                    "ZooKeeper 3.8 to 3.9",
                    StatefulStack.zookeeper("db").memory("1Gi").backup(STORE),
                    Protocol.ZOOKEEPER,
                    new Image("zookeeper-3.8", "zookeeper:3.8.6"),
                    new Image("zookeeper", "zookeeper:3.9.7"),
                    Rollback.ALWAYS,
                    "",
                    new Evidence("sh -c 'printf srvr | nc localhost 2181'", "version: 3\\.9\\.7"),
                    (stack, source) -> stack.replicas(1).restoredFrom(source)));

    /** Whether {@code --accept-risk} permits the old manifests afterwards. They do not show that Kafka's upgrade is finalized. */
    boolean allowsDowngrade() {
        return rollback == Rollback.ALWAYS || stack instanceof KafkaStack;
    }

    String yaml(Image image) {
        return yaml(stack, image);
    }

    String restoredYaml(Image image, BackupSource source) {
        return yaml(Objects.requireNonNull(restore).apply(stack, source), image);
    }

    private String yaml(S declared, Image image) {
        S server = declared.namespace(Namespace.NAME).cpu("100m").image(image.name());
        return Environment.only(server, Application.stack(Namespace.NAME, protocol, server))
                .yaml();
    }

    @Override
    public String toString() {
        return name;
    }
}
