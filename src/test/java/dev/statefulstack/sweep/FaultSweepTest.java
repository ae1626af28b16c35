package dev.statefulstack.sweep;

import static dev.statefulstack.sweep.Procedure.apply;
import static dev.statefulstack.sweep.Procedure.backups;
import static dev.statefulstack.sweep.Procedure.restart;
import static dev.statefulstack.sweep.Procedure.rotate;
import static dev.statefulstack.sweep.Procedure.switchover;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Samples;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.change.Applier;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.ops.backups.Backups;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Manifests;
import dev.statefulstack.sweep.FaultyKubectl.Injection;
import dev.statefulstack.valkey.ValkeyStack;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Injects each {@link Fault} at each kubectl call of each kind of procedure, in the manner of Sieve (Sun et al., OSDI 2022), and
 * then runs the command again. After every run:
 *
 * <ul>
 *   <li>nothing was deleted that the plan did not list;
 *   <li>no ready member was disrupted while another was unavailable, except in a full stop;
 *   <li>success means that the cluster is as after an undisturbed run;
 *   <li>a run without faults succeeds.
 * </ul>
 */
class FaultSweepTest {
    private static final int SAMPLE = Integer.getInteger("sweep.sample", Samples.size(1, 2));
    private static final long SEED = Long.getLong("sweep.seed", 1);

    private static final EtcdStack ETCD =
            StatefulStack.etcd("etcd").namespace("shop").allow("quorum-even", "a test");
    private static final EtcdStack SAVED = ETCD.backup(Backup.toS3("s3://backups/shop", "s3"));
    private static final EtcdStack SECURE =
            StatefulStack.etcd("etcd").namespace("shop").secure();
    private static final ZooKeeperStack ZK = StatefulStack.zookeeper("zk").namespace("shop");
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("shop").replicas(3);
    private static final CassandraStack RING =
            StatefulStack.cassandra("ring").namespace("shop").initialReplicas(3);
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");
    private static final PostgreSqlStack SAVED_DB = DB.backup(Backup.toS3("s3://backups/shop", "s3"));
    private static final RabbitMqStack MQ = StatefulStack.rabbitmq("mq").namespace("shop");
    private static final ElasticsearchStack SEARCH = StatefulStack.elasticsearch("search")
            .namespace("shop")
            .insecure()
            .initialReplicas(3)
            .bootstrapped();
    private static final String WITH_CLIENT = Manifests.of(
                    SECURE,
                    StatefulStack.deployment("orders")
                            .namespace("shop")
                            .image("orders:1.0.0")
                            .uses(SECURE))
            .yaml();

    private static final ValkeyStack CACHE =
            StatefulStack.valkey("cache").namespace("shop").replicas(3);
    private static final Environment SHOP = Environment.only(
            CACHE.backup(Backup.toS3("s3://backups/shop", "s3")),
            StatefulStack.deployment("orders")
                    .namespace("shop")
                    .image("orders:1.0.0")
                    .uses(CACHE));

    private static final ApplicationStack WEB =
            StatefulStack.deployment("web").namespace("shop").image("web:1.0.0");
    private static final Environment AUTOSCALED =
            Environment.only(ETCD, WEB.autoscaled().uses(ETCD));

    /** A new procedure needs one line here. */
    static Stream<Procedure> procedures() {
        return Stream.of(
                        apply("first start", "", DB.yaml()),
                        apply("rolling update", ETCD.yaml(), ETCD.history("2h").yaml()),
                        apply(
                                "racks in turn",
                                RING.racks("a", "b", "c").yaml(),
                                RING.racks("a", "b", "c").cpu("3").yaml()),
                        apply("pods replaced by hand", onDelete(ZK), onDelete(ZK.cpu("2"))),
                        apply(
                                "larger volumes",
                                ETCD.storage("10Gi").yaml(),
                                ETCD.storage("20Gi").cpu("2").yaml()),
                        Reconciled.apply(Applier.Tool.ARGOCD, Reconciled.AFTER),
                        Reconciled.apply(Applier.Tool.FLUX, Reconciled.AFTER),
                        apply("full stop", ZK.yaml(), ZK.replicas(4).yaml(), "sts-even-voters"),
                        apply("new login", SECURE.yaml(), WITH_CLIENT),
                        apply("stop", ETCD.yaml(), stopped(ETCD), "sts-stopped"),
                        apply("start", stopped(ZK), ZK.yaml()),
                        apply("stop in order", SHOP.yaml(), SHOP.stopped().yaml()),
                        apply("start in order", SHOP.stopped().yaml(), SHOP.yaml()),
                        apply(
                                "autoscaler takes over",
                                WEB.yaml(),
                                WEB.autoscaled().yaml()),
                        apply(
                                "autoscaled client stops",
                                AUTOSCALED.yaml(),
                                AUTOSCALED.stopped().yaml()),
                        apply("pruning", SAVED.yaml(), ETCD.yaml(), "backup-removed"),
                        apply(
                                "new backup location",
                                SAVED.yaml(),
                                ETCD.backup(Backup.toS3("s3://other/shop", "s3"))
                                        .yaml(),
                                "backup-location-changed"),
                        apply("etcd grows", ETCD.yaml(), ETCD.replicas(4).yaml()),
                        apply("etcd shrinks", ETCD.replicas(4).yaml(), ETCD.yaml()),
                        apply(
                                "Cassandra grows",
                                RING.replicas(3).yaml(),
                                RING.replicas(4).yaml()),
                        apply(
                                "Cassandra shrinks",
                                RING.replicas(5).yaml(),
                                RING.replicas(3).yaml()),
                        apply(
                                "Cassandra racks shrink and restart",
                                RING.racks("a", "b", "c").replicas(6).yaml(),
                                RING.racks("a", "b", "c").replicas(3).cpu("3").yaml()),
                        apply(
                                "Kafka shrinks",
                                KAFKA.moreBrokers(2).yaml(),
                                KAFKA.moreBrokers(1).yaml()),
                        apply(
                                "PostgreSQL shrinks",
                                DB.replicas(3).yaml(),
                                DB.replicas(2).yaml()),
                        apply(
                                "RabbitMQ shrinks",
                                MQ.replicas(5).yaml(),
                                MQ.replicas(3).yaml()),
                        apply(
                                "Elasticsearch shrinks",
                                SEARCH.replicas(4).yaml(),
                                SEARCH.replicas(3).yaml()),
                        apply(
                                "PostgreSQL upgrade",
                                SAVED_DB.image("timescale/timescaledb-ha:pg17.12-ts2.32.1-oss")
                                        .yaml(),
                                SAVED_DB.yaml()),
                        apply(
                                "Cassandra upgrade",
                                RING.image("cassandra:4.1.12").yaml(),
                                RING.yaml()),
                        apply("Kafka upgrade", KAFKA.image("apache/kafka:4.3.1").yaml(), KAFKA.yaml()),
                        apply(
                                "backup before an upgrade",
                                SAVED.image("quay.io/coreos/etcd:v3.5.32").yaml(),
                                SAVED.yaml()),
                        apply(
                                "certificate with new names",
                                KAFKA.secure().yaml(),
                                KAFKA.secure()
                                        .external(ExternalAccess.loadBalancers("broker-{id}.kafka.example.com"))
                                        .yaml()),
                        rotate("rotation of a login", WITH_CLIENT, "etcd-login-orders"),
                        rotate("rotation of a stored password", SECURE.yaml(), "etcd-admin"),
                        rotate("rotation of a CA", WITH_CLIENT, "etcd-ca"),
                        rotate("rotation with a full stop", MQ.yaml(), "mq:erlang-cookie"),
                        switchover("switchover by Patroni", DB.yaml(), "db-2"),
                        switchover("switchover by etcd", ETCD.yaml(), ""),
                        switchover("switchover by deletion", CACHE.yaml(), ""),
                        restart("restart with a switchover", DB.yaml()),
                        restart("restart of racks", RING.racks("a", "b", "c").yaml()),
                        Procedure.replace("data moves: the primary", DB.yaml(), "db-1"),
                        Procedure.replace("data moves: an etcd member", ETCD.yaml(), "etcd-2"),
                        Procedure.replace("data moves: a Kafka voter", KAFKA.yaml(), "kafka-1"),
                        apply(
                                "data moves: another class",
                                DB.replicas(2).yaml(),
                                DB.replicas(2).storage("5Gi", "fast").yaml()),
                        apply(
                                "data moves: more brokers",
                                KAFKA.yaml(),
                                KAFKA.moreBrokers(1).yaml()),
                        apply(
                                "data moves: another factor",
                                KAFKA.topic("logs", 1, 1).yaml(),
                                KAFKA.topic("logs", 1, 3).yaml()),
                        apply(
                                "restore a copy",
                                SAVED.yaml(),
                                StatefulStack.etcd("copy")
                                        .namespace("shop")
                                        .replicas(1)
                                        .restoredFrom(Backup.toS3("s3://backups/shop", "s3")
                                                .of("shop", "etcd")
                                                .at("2020-01-01T00:00:00Z"))
                                        .yaml()),
                        backups("backup", SAVED.yaml(), Backups::take),
                        backups("restore test", SAVED.yaml(), Backups::test))
                .filter(procedure -> procedure.name().matches(System.getProperty("sweep.only", ".*")));
    }

    static List<Procedure> sampleOfProcedures() {
        return Samples.of(procedures().toList());
    }

    private static String stopped(AnyStack stack) {
        return stack.yaml().replace("\n  replicas: 3\n", "\n  replicas: 0\n");
    }

    private static String onDelete(ZooKeeperStack stack) {
        return stack.yaml()
                .replaceFirst("(?m)^  updateStrategy:\\n(    .*\\n)*", "")
                .replaceFirst("(?m)^  serviceName:", "  updateStrategy: {type: OnDelete}\n$0");
    }

    @ParameterizedTest
    @MethodSource("sampleOfProcedures")
    void aSampleOfFaultsBreaksNoInvariant(Procedure procedure) {
        check(procedure, SAMPLE, index -> true);
    }

    @ParameterizedTest
    @MethodSource("procedures")
    @Tag("extended")
    void noFaultOfTheFirstHalfBreaksAnInvariant(Procedure procedure) {
        check(procedure, Integer.MAX_VALUE, index -> index % 2 == 0);
    }

    /** All faults together take longer than an extended test may. */
    @ParameterizedTest
    @MethodSource("procedures")
    @Tag("extended")
    void noFaultOfTheSecondHalfBreaksAnInvariant(Procedure procedure) {
        check(procedure, Integer.MAX_VALUE, index -> index % 2 != 0);
    }

    /** @param part selects faults by their position in the shuffled list */
    private static void check(Procedure procedure, int most, IntPredicate part) {
        Sweep sweep = new Sweep(procedure);
        List<Injection> all = sweep.injections();
        all.removeIf(injection -> !injection.fault().name().matches(System.getProperty("sweep.fault", ".*")));
        Collections.shuffle(all, new Random(SEED));
        List<Injection> selected = IntStream.range(0, all.size())
                .filter(part)
                .limit(most)
                .mapToObj(all::get)
                .toList();
        List<String> violations = selected.stream()
                .map(sweep::violation)
                .filter(violation -> !violation.isEmpty())
                .toList();
        System.out.println(procedure + ": " + selected.size() + " of " + all.size() + " faults");
        assertThat(violations.stream()
                        .map(violation -> violation.lines().limit(2).collect(Collectors.joining(": "))))
                .as(() -> violations.getFirst())
                .isEmpty();
    }
}
