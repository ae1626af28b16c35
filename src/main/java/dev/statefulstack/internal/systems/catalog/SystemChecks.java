package dev.statefulstack.internal.systems.catalog;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.cassandra.Cassandra;
import dev.statefulstack.cassandra.CassandraLint;
import dev.statefulstack.connect.KafkaConnect;
import dev.statefulstack.elasticsearch.Elasticsearch;
import dev.statefulstack.elasticsearch.ElasticsearchLint;
import dev.statefulstack.elasticsearch.OpenSearch;
import dev.statefulstack.elasticsearch.OpenSearchLint;
import dev.statefulstack.etcd.Etcd;
import dev.statefulstack.etcd.EtcdLint;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.system.SystemLint;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.kafka.Kafka;
import dev.statefulstack.kafka.KafkaLint;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.postgresql.Patroni;
import dev.statefulstack.postgresql.PatroniLint;
import dev.statefulstack.postgresql.PostgreSql;
import dev.statefulstack.postgresql.PostgreSqlLint;
import dev.statefulstack.rabbitmq.RabbitMq;
import dev.statefulstack.rabbitmq.RabbitMqLint;
import dev.statefulstack.valkey.Valkey;
import dev.statefulstack.valkey.ValkeyLint;
import dev.statefulstack.zookeeper.ZooKeeper;
import dev.statefulstack.zookeeper.ZooKeeperLint;
import java.util.List;

/** The lint rules of all systems. They are apart from {@link Systems}, so that a custom stack loads no class of {@code plan}. */
@Internal
public final class SystemChecks {
    private SystemChecks() {}

    static List<SystemLint> lints() {
        return List.of(
                new KafkaLint(Kafka.SPEC),
                new CassandraLint(Cassandra.SPEC),
                new ElasticsearchLint(Elasticsearch.SPEC),
                new ZooKeeperLint(ZooKeeper.SPEC),
                new EtcdLint(Etcd.SPEC),
                new RabbitMqLint(RabbitMq.SPEC),
                new ValkeyLint(Valkey.SPEC),
                new PatroniLint(Patroni.SPEC),
                new WithoutRules(KafkaConnect.SPEC),
                new OpenSearchLint(OpenSearch.SPEC),
                new PostgreSqlLint(PostgreSql.SPEC),
                new MySql(),
                new MySql.MariaDb(),
                new MongoDb(),
                new Minio(),
                new Nats(),
                new Vault(),
                new Consul(),
                new ClickHouse(),
                new OtherServer("clickhouse-keeper"),
                new Neo4j(),
                new CouchDb(),
                new BookKeeper(),
                new BookKeeper.Pulsar(),
                new Redpanda(),
                new Emqx(),
                new OtherServer("cockroach"),
                new OtherServer("hazelcast"));
    }

    public static List<ManifestCheck> all() {
        return List.copyOf(lints());
    }

    /** Returns a lint with these rules. */
    public static Lint lint(String... paths) {
        return Lint.of(paths).with(all());
    }

    private record WithoutRules(SystemSpec spec) implements SystemLint {}
}
