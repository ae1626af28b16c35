package dev.statefulstack.internal.systems.catalog;

import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.cassandra.Cassandra;
import dev.statefulstack.internal.systems.cassandra.lint.CassandraLint;
import dev.statefulstack.internal.systems.connect.KafkaConnect;
import dev.statefulstack.internal.systems.elasticsearch.Elasticsearch;
import dev.statefulstack.internal.systems.elasticsearch.SearchSpecBase;
import dev.statefulstack.internal.systems.elasticsearch.lint.ElasticsearchLint;
import dev.statefulstack.internal.systems.elasticsearch.lint.OpenSearchLint;
import dev.statefulstack.internal.systems.etcd.Etcd;
import dev.statefulstack.internal.systems.etcd.lint.EtcdLint;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.internal.systems.kafka.lint.KafkaLint;
import dev.statefulstack.internal.systems.others.BookKeeper;
import dev.statefulstack.internal.systems.others.ClickHouse;
import dev.statefulstack.internal.systems.others.Consul;
import dev.statefulstack.internal.systems.others.CouchDb;
import dev.statefulstack.internal.systems.others.Emqx;
import dev.statefulstack.internal.systems.others.Minio;
import dev.statefulstack.internal.systems.others.MongoDb;
import dev.statefulstack.internal.systems.others.MySql;
import dev.statefulstack.internal.systems.others.Nats;
import dev.statefulstack.internal.systems.others.Neo4j;
import dev.statefulstack.internal.systems.others.OtherServerBase;
import dev.statefulstack.internal.systems.others.Redpanda;
import dev.statefulstack.internal.systems.others.Vault;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.postgresql.PostgreSql;
import dev.statefulstack.internal.systems.postgresql.lint.PatroniLint;
import dev.statefulstack.internal.systems.postgresql.lint.PostgreSqlLint;
import dev.statefulstack.internal.systems.rabbitmq.RabbitMq;
import dev.statefulstack.internal.systems.rabbitmq.lint.RabbitMqLint;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.systems.valkey.Valkey;
import dev.statefulstack.internal.systems.valkey.lint.ValkeyLint;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeper;
import dev.statefulstack.internal.systems.zookeeper.lint.ZooKeeperLint;
import dev.statefulstack.lint.Lint;
import java.util.List;

/** The lint rules of all systems. They are apart from {@link Systems}, so that a custom stack loads no class of {@code plan}. */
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
                new OpenSearchLint(SearchSpecBase.OPENSEARCH),
                new PostgreSqlLint(PostgreSql.SPEC),
                new MySql(),
                new MySql.MariaDb(),
                new MongoDb(),
                new Minio(),
                new Nats(),
                new Vault(),
                new Consul(),
                new ClickHouse(),
                new OtherServerBase("clickhouse-keeper"),
                new Neo4j(),
                new CouchDb(),
                new BookKeeper(),
                new BookKeeper.Pulsar(),
                new Redpanda(),
                new Emqx(),
                new OtherServerBase("cockroach"),
                new OtherServerBase("hazelcast"));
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
