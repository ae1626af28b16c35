package dev.statefulstack.sequence;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.StackBase;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * A stack that sequences operate, and the options that they edit.
 *
 * @param commands those that work on it besides {@code apply}, {@code restart} and {@code replace}
 */
record Subject(String name, List<Setting> settings, List<String> commands, Function<Declaration, AnyStack> stack) {
    /**
     * One option.
     *
     * @param writes roughly how many writes its change takes, so that interruptions spread over the whole procedure
     * @param values the default first
     */
    record Setting(String name, int writes, List<String> values) {}

    private static final Setting MEMORY = setting("memory", 11, "4Gi", "6Gi");
    private static final Setting SIZE = setting("size", 20, "50Gi", "90Gi");
    private static final Setting CLASS = setting("class", 45, "standard", "fast");
    private static final Setting STOPPED = setting("stopped", 8, "no", "yes");
    private static final Setting BUCKET = setting("bucket", 12, "first", "second");

    /** It is among no subject's settings, because its change cannot succeed. */
    static final Setting TEMPLATE = setting("template", 6, "good", "bad");

    /** A new procedure needs a setting or a command here. */
    static final List<Subject> ALL = List.of(
            of(
                    "db",
                    List.of("switchover db", "secrets --rotate db:password"),
                    Subject::postgresql,
                    setting("version", 75, "17.12", "18.7"),
                    setting("replicas", 10, "3", "2", "4"),
                    BUCKET),
            of(
                    "kafka",
                    List.of("rebalance kafka"),
                    Subject::kafka,
                    setting("version", 10, "4.3.2", "4.4.0", "4.2.0"),
                    setting("brokers", 40, "2", "1", "0"),
                    setting("factor", 20, "3", "1")),
            of(
                    "etcd",
                    List.of("switchover etcd"),
                    Subject::etcd,
                    setting("version", 12, "3.5.32", "3.6.17"),
                    setting("replicas", 10, "4", "3", "5"),
                    BUCKET),
            of(
                    "cache",
                    List.of("switchover cache", "secrets --rotate cache"),
                    Subject::valkey,
                    setting("version", 12, "8.1.12", "9.1.4"),
                    setting("replicas", 10, "3", "2", "4"),
                    BUCKET),
            of(
                    "ring",
                    List.of(),
                    Subject::cassandra,
                    setting("version", 25, "4.1.12", "5.0.9"),
                    setting("replicas", 14, "4", "3", "5")),
            of(
                    "mq",
                    List.of("secrets --rotate mq:erlang-cookie"),
                    Subject::rabbitmq,
                    setting("version", 10, "4.2.5", "4.3.8"),
                    setting("replicas", 20, "3", "5")),
            of(
                    "search",
                    List.of(),
                    Subject::elasticsearch,
                    setting("version", 15, "8.19.26", "9.5.7"),
                    setting("replicas", 18, "4", "3", "5")),
            of(
                    "zk",
                    List.of(),
                    Subject::zookeeper,
                    setting("version", 5, "3.9.6", "3.9.7"),
                    setting("replicas", 14, "3", "4")));

    static Subject named(String name) {
        return ALL.stream()
                .filter(each -> each.name.equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("no stack is named " + name));
    }

    Setting setting(String option) {
        return Stream.concat(settings.stream(), Stream.of(TEMPLATE))
                .filter(each -> each.name().equals(option))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(name + " has no setting " + option));
    }

    private static Setting setting(String name, int writes, String... values) {
        return new Setting(name, writes, List.of(values));
    }

    private static Subject of(
            String name, List<String> commands, Function<Declaration, AnyStack> stack, Setting... own) {
        return new Subject(
                name,
                Stream.concat(Stream.of(own), Stream.of(MEMORY, SIZE, CLASS, STOPPED))
                        .toList(),
                commands,
                stack);
    }

    private static AnyStack postgresql(Declaration db) {
        return common(
                db,
                StatefulStack.postgresql("db")
                        .image("timescale/timescaledb-ha:pg" + db.get("version") + "-ts2.32.1-oss")
                        .replicas(db.number("replicas"))
                        .backup(backup(db.get("bucket"))));
    }

    private static AnyStack kafka(Declaration kafka) {
        KafkaStack voters = StatefulStack.kafka("kafka")
                .image("apache/kafka:" + kafka.get("version"))
                .replicas(3)
                .topic("logs", 1, kafka.number("factor"));
        return common(kafka, kafka.number("brokers") == 0 ? voters : voters.moreBrokers(kafka.number("brokers")));
    }

    private static AnyStack etcd(Declaration etcd) {
        return common(
                etcd,
                StatefulStack.etcd("etcd")
                        .image("quay.io/coreos/etcd:v" + etcd.get("version"))
                        .bootstrapped()
                        .replicas(etcd.number("replicas"))
                        .backup(backup(etcd.get("bucket"))));
    }

    private static AnyStack valkey(Declaration cache) {
        return common(
                cache,
                StatefulStack.valkey("cache")
                        .image("valkey/valkey:" + cache.get("version"))
                        .replicas(cache.number("replicas"))
                        .backup(backup(cache.get("bucket"))));
    }

    private static AnyStack cassandra(Declaration ring) {
        return common(
                ring,
                StatefulStack.cassandra("ring")
                        .image("cassandra:" + ring.get("version"))
                        .initialReplicas(3)
                        .replicas(ring.number("replicas")));
    }

    private static AnyStack rabbitmq(Declaration mq) {
        return common(
                mq,
                StatefulStack.rabbitmq("mq")
                        .image("rabbitmq:" + mq.get("version") + "-management")
                        .replicas(mq.number("replicas")));
    }

    private static AnyStack elasticsearch(Declaration search) {
        return common(
                search,
                StatefulStack.elasticsearch("search")
                        .image("docker.elastic.co/elasticsearch/elasticsearch:" + search.get("version"))
                        .insecure()
                        .initialReplicas(3)
                        .bootstrapped()
                        .replicas(search.number("replicas"))
                        .allow("backup-not-encrypted", "it is a test")
                        .backup(backup("first")));
    }

    private static AnyStack zookeeper(Declaration zk) {
        return common(
                zk,
                StatefulStack.zookeeper("zk")
                        .image("zookeeper:" + zk.get("version"))
                        .replicas(zk.number("replicas")));
    }

    private static <S extends StackBase<S>> AnyStack common(Declaration declared, S stack) {
        S running = (declared.hasBadTemplate() ? stack.env(Declaration.BAD_VARIABLE, "yes") : stack)
                .namespace("shop")
                .memory(declared.get("memory"))
                .storage(declared.get("size"), declared.get("class"));
        return declared.isStopped() ? running.stopped() : running;
    }

    private static Backup backup(String bucket) {
        return Backup.toS3("s3://" + bucket + "/shop", "s3").endpoint("https://s3.example.com");
    }
}
