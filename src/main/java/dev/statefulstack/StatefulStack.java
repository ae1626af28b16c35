package dev.statefulstack;

import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.catalog.Systems;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.deployment.DeploymentStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.valkey.ValkeyStack;
import dev.statefulstack.zookeeper.ZooKeeperStack;

/**
 * Where stacks begin.
 *
 * <pre>
 * {@code System.out.print(StatefulStack.kafka("kafka").namespace("production").replicas(3).yaml());
 * }</pre>
 */
public final class StatefulStack {
    private StatefulStack() {}

    /**
     * Rules for anybody's YAML, the same that the stacks here are held to: files, folders with all that ends in .yaml,
     * .yml or .json, and patterns. Nothing is read before {@link Lint#run}.
     */
    public static Lint lint(String... paths) {
        return Systems.lint(paths);
    }

    /** An Apache Kafka cluster. The name is that of the client Service and the StatefulSet. */
    public static KafkaStack kafka(String name) {
        return KafkaStack.named(name);
    }

    /** An Apache Cassandra cluster. The name is that of the client Service and the StatefulSet, unless it has racks. */
    public static CassandraStack cassandra(String name) {
        return CassandraStack.named(name);
    }

    /** An Elasticsearch cluster. The name is that of the client Service. */
    public static ElasticsearchStack elasticsearch(String name) {
        return ElasticsearchStack.named(name);
    }

    /** An Apache ZooKeeper ensemble. The name is that of the client Service and the StatefulSet. */
    public static ZooKeeperStack zookeeper(String name) {
        return ZooKeeperStack.named(name);
    }

    /** An etcd cluster. The name is that of the client Service and the StatefulSet. */
    public static EtcdStack etcd(String name) {
        return EtcdStack.named(name);
    }

    /** A RabbitMQ cluster. The name is that of the client Service and the StatefulSet. */
    public static RabbitMqStack rabbitmq(String name) {
        return RabbitMqStack.named(name);
    }

    /** PostgreSQL with replicas and failover. The name is that of the primary's Service and the StatefulSet. */
    public static PostgreSqlStack postgresql(String name) {
        return PostgreSqlStack.named(name);
    }

    /** A Valkey: a primary and replicas, with Sentinels that replace a lost primary. */
    public static ValkeyStack valkey(String name) {
        return ValkeyStack.named(name);
    }

    /** A Redis: a primary and replicas, with Sentinels that replace a lost primary. */
    public static ValkeyStack redis(String name) {
        return ValkeyStack.redis(name);
    }

    /** Any other system with members that keep names and numbers. Say its image and a port. */
    public static CustomStack of(String name) {
        return CustomStack.named(name, Systems.checks());
    }

    /** Pods without names of their own, among which clients choose by DNS, as gRPC clients do. Say image and port. */
    public static DeploymentStack headlessDeployment(String name) {
        return DeploymentStack.named(name);
    }
}
