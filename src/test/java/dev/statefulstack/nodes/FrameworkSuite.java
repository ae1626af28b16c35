package dev.statefulstack.nodes;

import dev.statefulstack.internal.systems.postgresql.Patroni;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** A table of {@code frameworks.md}, with the client for each of its rows. */
enum FrameworkSuite {
    VALKEY("Valkey and Redis", "cache", ""),
    KAFKA(
            "Kafka",
            "kafka.config(\"offsets.topic.num.partitions\", \"1\").config(\"transaction.state.log.num.partitions\", \"1\")",
            "kafka_clients.py"),
    RABBITMQ("RabbitMQ", "mq", "rabbitmq_clients.py"),
    POSTGRESQL("PostgreSQL", "db.extension(\"restore\", \"vector\")", "postgresql_clients.py"),
    ETCD("etcd", "etcd", ""),
    ZOOKEEPER("ZooKeeper", "zookeeper.login(\"payments\")", "");

    static final String IMAGE = "test/frameworks:1";

    private static final String TOPIC_DENIED = "TOPIC_AUTHORIZATION_FAILED";
    private static final String VARIABLES = "\\.env\\(.*";

    final String heading;
    private final String server;
    private final String payments;

    /**
     * @param server a variable of the page, with further calls
     * @param payments the script of the application whose data the others use; empty if they need none
     */
    FrameworkSuite(String heading, String server, String payments) {
        this.heading = heading;
        this.server = server;
        this.payments = payments;
    }

    List<FrameworkClient> clients() {
        return switch (this) {
            case VALKEY -> valkey();
            case KAFKA -> kafka();
            case RABBITMQ -> rabbitMq();
            case POSTGRESQL -> postgreSql();
            case ETCD ->
                List.of(FrameworkClient.of("jetcd 0.8", "jetcd", "etcd/Jetcd.java")
                        .refused("other key", "permission denied"));
            case ZOOKEEPER ->
                List.of(FrameworkClient.of("Curator 5.9", "curator", "curator/Curator.java")
                        .refused("other znode", "NoAuth"));
        };
    }

    private static List<FrameworkClient> valkey() {
        String indexed = "session/Sessions.java --spring.session.data.redis.repository-type=indexed";
        return List.of(
                FrameworkClient.of("Spring Cache", "caching", "session/Caching.java")
                        .withoutGrant("listKeys", "'keys' command"),
                FrameworkClient.of("Spring Session", "sessions", "session/Sessions.java")
                        .without(VARIABLES, "No permissions to access a key", "\"status\":500"),
                FrameworkClient.of("Spring Session, indexed", "indexed", indexed)
                        .withoutGrant("allKeys", "No permissions to access a channel"),
                FrameworkClient.of("Redisson 4.9", "locks", "redisson/Locks.java")
                        .withoutGrant("allKeys", "RESULT lock: ok", "RESULT unlock: org.redisson", "NOPERM"),
                FrameworkClient.of("Celery 5.7", "celery", "tasks.py").withoutGrant("allKeys", "NoPermissionError"),
                FrameworkClient.of("RQ 3.1", "jobs", "valkey_clients.py jobs")
                        .withoutGrant("write", "No permissions to access a key"),
                FrameworkClient.of("BullMQ 6.9", "bull", "clients.js bullmq")
                        .withoutGrant("permission", "RESULT job: ok", "workers: NOPERM"),
                FrameworkClient.of("Django 6.1", "django", "valkey_clients.py django_cache")
                        .refused("clear", "'flushdb' command"),
                FrameworkClient.of("redis-py 8.2, with `PSUBSCRIBE`", "patterns", "valkey_clients.py pattern")
                        .refused("other key", "NoPermissionError")
                        .refused("settings", "'config|get' command")
                        .withoutGrant("permission", "No permissions to access a channel"));
    }

    private static List<FrameworkClient> kafka() {
        String streams = "kafka/Streams.java --spring.application.name=";
        return List.of(
                FrameworkClient.of("confluent-kafka 2.16", "confluent", "kafka_clients.py confluent")
                        .refused("other topic", TOPIC_DENIED),
                FrameworkClient.of("kafkajs 2.2", "javascript", "clients.js kafkajs")
                        .refused("other topic", "Not authorized"),
                FrameworkClient.of("Spring Kafka, `@RetryableTopic`", "retries", "kafka/Retries.java")
                        .withoutGrant("retryTopics", "Not authorized to access topics: [retries-retry"),
                FrameworkClient.of("Spring Kafka, `DeadLetterPublishingRecoverer`", "letters", "kafka/DeadLetters.java")
                        .withoutGrant("retryTopics", "Not authorized to access topics: [payments-dlt]"),
                FrameworkClient.of("Spring Kafka, a listener with an ID", "listener", "kafka/NamedListener.java")
                        .withoutGrant("permission", "Not authorized to access group: audit"),
                FrameworkClient.of("Kafka Streams, new", "words", streams + "words")
                        .without(VARIABLES, "AuthorizationException"),
                FrameworkClient.of("Kafka Streams, with the ID `counter`", "totals", streams + "counter")
                        .withoutGrant("ownPrefix", "AuthorizationException"),
                FrameworkClient.of("A read-only UI", "console", "kafka_clients.py observer")
                        .refused("records", TOPIC_DENIED)
                        .refused("create", TOPIC_DENIED)
                        .withoutGrant(
                                "observer",
                                "topics: returned False",
                                "CLUSTER_AUTHORIZATION_FAILED",
                                "GROUP_AUTHORIZATION_FAILED"),
                FrameworkClient.of("A tool that creates a fixed topic", "tool", "kafka_clients.py fixed_topic")
                        .refused("delete", TOPIC_DENIED)
                        .withoutGrant(
                                "permission", "create: KafkaException KafkaError{code=" + TOPIC_DENIED, "settings: ok"),
                FrameworkClient.of("Apicurio Registry 3.3", "schemas", "registry.py")
                        .refused("incompatible schema", "409")
                        .withoutGrant("ownPrefix", "TopicAuthorizationException"));
    }

    private static List<FrameworkClient> rabbitMq() {
        return List.of(
                FrameworkClient.of("Spring AMQP", "queues", "amqp/Queues.java")
                        .refused("priority queue", "invalid arg 'x-max-priority'"),
                FrameworkClient.of("Spring AMQP, a subscriber", "mailer", "amqp/Subscriber.java --declare=false")
                        .withoutGrant("read", "NOT_ALLOWED"),
                FrameworkClient.of(
                                "Spring AMQP, a subscriber that declares the exchange",
                                "declarer",
                                "amqp/Subscriber.java")
                        .withoutGrant("permission", "configure access to exchange 'events'"),
                FrameworkClient.of("Celery 5.7", "celery", "tasks.py"),
                FrameworkClient.of("pika 1.5, RPC", "rpc", "rabbitmq_clients.py rpc")
                        .refused("other virtual host", "NOT_ALLOWED"),
                FrameworkClient.of(
                                "pika 1.5, a subscriber with a server-named queue",
                                "subscriber",
                                "rabbitmq_clients.py subscriber")
                        .refused("default exchange", "write access to exchange 'amq.default'")
                        .withoutGrant("permission", "configure access to queue 'amq.gen-"),
                FrameworkClient.of("The management API", "console", "rabbitmq_clients.py management")
                        .refused("users", "HTTP Error 40")
                        .withoutGrant("permission", "virtual hosts: HTTPError HTTP Error 401"));
    }

    private static List<FrameworkClient> postgreSql() {
        return List.of(
                FrameworkClient.of("Flyway", "flyway", "migrations/Migrations.java --spring.liquibase.enabled=false"),
                FrameworkClient.of(
                        "Liquibase 5.0",
                        "liquibase",
                        "migrations/Migrations.java --spring.flyway.enabled=false --spring.liquibase.analytics-enabled=false"),
                FrameworkClient.of("SQLAlchemy 2.1, with psycopg", "alchemy", "postgresql_clients.py with_psycopg")
                        .refused("pooled options", "unsupported startup parameter"),
                FrameworkClient.of("asyncpg 0.32", "asyncpg", "postgresql_clients.py with_asyncpg")
                        .refused("URL for libpq", "connect_timeout")
                        .refused("URL in SQLAlchemy", "TypeError"),
                FrameworkClient.of("node-postgres 8.23", "javascript", "clients.js pg")
                        .refused("pooled timeout", "unsupported startup parameter")
                        .refused("URL for libpq", "no PostgreSQL user name"),
                FrameworkClient.of("Django 6.1", "django", "postgresql_clients.py with_django")
                        .refused("server-side cursor", "does not exist"),
                FrameworkClient.of("A reader of another database", "reports", "postgresql_clients.py reader")
                        .refused("write", "permission denied for table")
                        .withoutGrant("read", "permission denied for database"),
                FrameworkClient.of("`pg_restore`, with an extension", "restore", "restore.sh")
                        .refused("clean", "must be owner of extension vector")
                        .refused("comments", "must be owner of extension vector"));
    }

    FrameworksPage.Row row(FrameworkClient client) {
        return Objects.requireNonNull(FrameworksPage.rows(heading).get(client.row()), client.row());
    }

    /** Returns the server, and an idle application for each client. Unless it is whole, a declaration lacks what its client needs. */
    String manifests(boolean isWhole, Path folder) throws IOException {
        List<String> stacks = new ArrayList<>(List.of(server));
        if (!payments.isEmpty()) {
            FrameworkClient owner = FrameworkClient.of("", "payments", payments + " payments");
            stacks.add(application(owner, owner.command()) + ".uses(" + server.split("\\.", 2)[0] + ")");
        }
        for (FrameworkClient client : clients()) {
            String declaration = row(client).declaration().replace("orders", client.application());
            stacks.add(application(client, "sleep infinity")
                    + (isWhole ? declaration : declaration.replaceAll(client.needed(), "")));
        }
        return FrameworksPage.manifests(FrameworksPage.NAME, String.join(",\n", stacks), folder);
    }

    /** The shell script needs the tools of the server's version. */
    private static String application(FrameworkClient client, String command) {
        return """
                StatefulStack.deployment("%1$s").namespace("production").env("APPLICATION", "%1$s").image("%2$s").user(1000)
                        .cpu("10m").memory("64Mi", "1Gi").grace(1).secretFolder("/opt/scripts", "scripts").command("%3$s")\
                """.formatted(
                        client.application(),
                        client.file().endsWith(".sh") ? Patroni.SPEC.defaultImage() : IMAGE,
                        command.replace(" ", "\", \""));
    }
}
