package dev.statefulstack;

import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.deployment.DeploymentStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.systems.catalog.SystemChecks;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.valkey.ValkeyStack;
import dev.statefulstack.zookeeper.ZooKeeperStack;

/**
 * The entry point: creates stacks. A stack describes one deployment of a system, such as a Kafka cluster, and generates its Kubernetes
 * manifests. Stacks are immutable, so each option returns a modified copy.
 *
 * <pre>
 * {@code System.out.print(StatefulStack.kafka("kafka").namespace("production").replicas(3).yaml());
 * }</pre>
 */
public final class StatefulStack {
    private StatefulStack() {}

    /**
     * Creates a linter that checks any Kubernetes manifests against the same rules as stacks. No file is read until {@link Lint#run}.
     *
     * @param paths files, glob patterns, or directories, which are searched for {@code .yaml}, {@code .yml} and {@code .json} files
     */
    public static Lint lint(String... paths) {
        return SystemChecks.lint(paths);
    }

    /** Creates an Apache Kafka cluster in KRaft mode. The client Service and the StatefulSet get this name. */
    public static KafkaStack kafka(String name) {
        return KafkaStack.named(name);
    }

    /** Creates Kafka Connect workers, which capture PostgreSQL's changes, mirror Kafka, or run any other connector. */
    public static KafkaConnectStack kafkaConnect(String name) {
        return KafkaConnectStack.named(name);
    }

    /** Creates an Apache Cassandra cluster. The client Service gets this name, and so does the StatefulSet unless you add racks. */
    public static CassandraStack cassandra(String name) {
        return CassandraStack.named(name);
    }

    /** Creates an Elasticsearch cluster. The client Service gets this name. */
    public static ElasticsearchStack elasticsearch(String name) {
        return ElasticsearchStack.named(name);
    }

    /** Creates an Apache ZooKeeper ensemble. The client Service and the StatefulSet get this name. */
    public static ZooKeeperStack zookeeper(String name) {
        return ZooKeeperStack.named(name);
    }

    /** Creates an etcd cluster. The client Service and the StatefulSet get this name. */
    public static EtcdStack etcd(String name) {
        return EtcdStack.named(name);
    }

    /** Creates a RabbitMQ cluster. The client Service and the StatefulSet get this name. */
    public static RabbitMqStack rabbitmq(String name) {
        return RabbitMqStack.named(name);
    }

    /** Creates a PostgreSQL cluster with replicas and automatic failover. The primary's Service and the StatefulSet get this name. */
    public static PostgreSqlStack postgresql(String name) {
        return PostgreSqlStack.named(name);
    }

    /** Creates a Valkey primary with replicas, and Sentinels for automatic failover. */
    public static ValkeyStack valkey(String name) {
        return ValkeyStack.named(name);
    }

    /** Creates a Redis primary with replicas, and Sentinels for automatic failover. */
    public static ValkeyStack redis(String name) {
        return ValkeyStack.redis(name);
    }

    /** Creates a StatefulSet and its Services for any other system. You must set an image and a port. */
    public static CustomStack of(String name) {
        return CustomStack.named(name, SystemChecks.all());
    }

    /** Creates an application's Deployment, with a Service if it has a port. You must set an image. */
    public static ApplicationStack deployment(String name) {
        return ApplicationStack.deployment(name);
    }

    /**
     * Creates an application that is only a Job, such as a database migration. It is retried for an hour, and runs again under a new name
     * after each change. You must set an image.
     */
    public static ApplicationStack job(String name) {
        return ApplicationStack.onlyJob(name);
    }

    /**
     * Creates an application that is only a CronJob. Its runs do not overlap. You must set an image.
     *
     * @param schedule in cron syntax, such as {@code 30 2 * * *}
     */
    public static ApplicationStack cronJob(String name, String schedule) {
        return ApplicationStack.cronJob(name, schedule);
    }

    /**
     * Declares an application that another tool deploys, such as Helm. It gets logins, network access and a ConfigMap with its settings,
     * but no workload. The command {@code patch} prints what its pods need.
     */
    public static ApplicationStack externalApplication(String name) {
        return ApplicationStack.external(name);
    }

    /** Creates a Deployment with a headless Service, for client-side load balancing as in gRPC. You must set an image and a port. */
    public static DeploymentStack headlessDeployment(String name) {
        return DeploymentStack.named(name);
    }
}
