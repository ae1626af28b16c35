package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.BackupRun.STORE;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.stack.ServerBase;
import java.util.List;
import java.util.Locale;

/** The table of systems from which the segments take their stacks and stages. Each stack is called {@code db}, and has three members. */
enum TestedSystem {
    KAFKA,
    POSTGRESQL,
    RABBITMQ,
    VALKEY,
    CASSANDRA,
    ELASTICSEARCH,
    ZOOKEEPER,
    ETCD;

    /**
     * @param backedUp the plain stack for a system without backups
     * @param clientPort with further options of {@code openssl s_client}
     * @param membersPort 0 if the members have no CA of their own
     */
    record Row(
            Protocol protocol,
            ServerBase<?> plain,
            ServerBase<?> withTls,
            ServerBase<?> backedUp,
            String clientPort,
            int membersPort) {}

    Row row() {
        return switch (this) {
            case KAFKA -> {
                var db = StatefulStack.kafka("db").replicas(3).memory("1Gi").topic("orders", 3);
                yield new Row(Protocol.KAFKA, db, db.tls("db-tls"), db, "9096", 9097);
            }
            case POSTGRESQL -> {
                var db = StatefulStack.postgresql("db").memory("512Mi");
                yield new Row(
                        Protocol.POSTGRESQL, db, db.tls("db-tls"), db.backup(STORE), "5432 -starttls postgres", 8008);
            }
            case RABBITMQ -> {
                var db = StatefulStack.rabbitmq("db").replicas(3).memory("1Gi");
                yield new Row(Protocol.RABBITMQ, db, db.tls("db-tls"), db.definitionsBackup(STORE), "5671", 25672);
            }
            case VALKEY -> {
                var db = StatefulStack.valkey("db").replicas(3);
                yield new Row(Protocol.VALKEY, db, db.tls("db-tls"), db.backup(STORE), "6379", 0);
            }
            case CASSANDRA -> {
                var db = StatefulStack.cassandra("db").replicas(3).memory("2Gi");
                yield new Row(Protocol.CASSANDRA, db, db.tls("db-tls"), db.backup(STORE), "9042", 7000);
            }
            case ELASTICSEARCH -> {
                var db = StatefulStack.elasticsearch("db").memory("2Gi");
                yield new Row(
                        Protocol.ELASTICSEARCH,
                        db,
                        db.tls("db-tls").adminPassword("db-admin", "password"),
                        SharedDirectory.mountedIn(db.backup(STORE)),
                        "9200",
                        9300);
            }
            case ZOOKEEPER -> {
                var db = StatefulStack.zookeeper("db").memory("1Gi");
                yield new Row(Protocol.ZOOKEEPER, db, db.tls("db-tls"), db.backup(STORE), "2181", 3888);
            }
            case ETCD -> {
                var db = StatefulStack.etcd("db");
                yield new Row(Protocol.ETCD, db, db.tls("db-tls"), db.backup(STORE), "2379", 2382);
            }
        };
    }

    /** Returns the name of its script in {@code src/nodes/images}. */
    String script() {
        return name().toLowerCase(Locale.ROOT);
    }

    Protocol protocol() {
        return row().protocol();
    }

    ServerBase<?> stack() {
        return row().plain();
    }

    boolean isOneOf(TestedSystem... systems) {
        return List.of(systems).contains(this);
    }
}
