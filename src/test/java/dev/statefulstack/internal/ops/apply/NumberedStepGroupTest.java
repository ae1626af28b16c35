package dev.statefulstack.internal.ops.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.valkey.ValkeyStack;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What {@code --yes} covers, and where a procedure resumes. */
class NumberedStepGroupTest {
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("shop").replicas(3);
    private static final EtcdStack ETCD =
            StatefulStack.etcd("etcd").namespace("shop").bootstrapped();
    private static final RabbitMqStack RABBIT =
            StatefulStack.rabbitmq("mq").namespace("shop").replicas(3);
    private static final CassandraStack CASSANDRA =
            StatefulStack.cassandra("ring").namespace("shop").initialReplicas(3).replicas(3);

    private static final ValkeyStack VALKEY =
            StatefulStack.valkey("cache").namespace("shop").secure();
    private static final ElasticsearchStack SEARCH =
            StatefulStack.elasticsearch("search").namespace("shop").secure();

    static Stream<Arguments> steps() {
        String deleting = CASSANDRA.yaml().replace("whenScaled: Retain", "whenScaled: Delete");
        String oldKafka = KAFKA.image("apache/kafka:4.3.1").yaml();
        String oldRabbit = RABBIT.image("rabbitmq:4.2.9-management").yaml();
        return Stream.of(
                arguments(
                        "patch pvc",
                        ETCD.storage("10Gi").yaml(),
                        ETCD.storage("20Gi").yaml(),
                        ""),
                arguments(
                        "--cascade=orphan",
                        ETCD.storage("10Gi").yaml(),
                        ETCD.storage("20Gi").yaml(),
                        ""),
                arguments("decommission", CASSANDRA.replicas(4).yaml(), CASSANDRA.yaml(), ""),
                arguments("delete pvc", CASSANDRA.replicas(4).yaml(), CASSANDRA.yaml(), "--delete-data"),
                arguments("apply -f", deleting.replace("replicas: 3", "replicas: 4"), deleting, "--delete-data"),
                arguments("cleanup", CASSANDRA.yaml(), CASSANDRA.replicas(4).yaml(), "--delete-data"),
                arguments("forget_cluster_node", RABBIT.replicas(5).yaml(), RABBIT.yaml(), "--delete-data"),
                arguments("delete statefulset", KAFKA.moreBrokers(1).yaml(), KAFKA.yaml(), "--delete-data"),
                arguments("apply -f", oldKafka, KAFKA.yaml(), ""),
                arguments("kafka-features", oldKafka, KAFKA.yaml(), "--end-rollback"),
                arguments("enable_feature_flag", oldRabbit, RABBIT.yaml(), "--end-rollback"),
                arguments("apply -f", oldRabbit, RABBIT.yaml(), "--end-rollback"),
                arguments("apply -f", VALKEY.version("8.1").yaml(), VALKEY.yaml(), "--end-rollback"),
                arguments("apply -f", VALKEY.version("9.1.2").yaml(), VALKEY.yaml(), ""),
                arguments("apply -f", SEARCH.version("8.19").yaml(), SEARCH.yaml(), "--end-rollback"),
                arguments("apply -f", SEARCH.version("9.5.3").yaml(), SEARCH.yaml(), "--end-rollback"));
    }

    @ParameterizedTest(name = "{0} needs '{3}'")
    @MethodSource("steps")
    void irreversibleStepsNeedTheirOwnFlag(String command, String old, String now, String flag) {
        Plans plan = Plans.between(old, now);
        int step = plan.step(command);
        boolean deletes = flag.equals("--delete-data");
        ProcedureFlags right = new ProcedureFlags(
                Plans.TIMEOUT, deletes, !deletes, List.of(), List.of(), false, false, false, Console.DEFAULT_THROTTLE);
        ProcedureFlags wrong = new ProcedureFlags(
                Plans.TIMEOUT, !deletes, deletes, List.of(), List.of(), true, true, true, Console.DEFAULT_THROTTLE);

        assertThat(plan.group().obstacle(step, right)).isEmpty();
        for (ProcedureFlags options : List.of(Plans.YES, wrong)) {
            String obstacle = plan.group().obstacle(step, options);
            assertThat(obstacle).contains(flag);
            assertThat(obstacle.isEmpty()).isEqualTo(flag.isEmpty());
        }
    }

    @Test
    void deletingDataDoesNotPermitAnUpgradeInTheSameApply() {
        UnaryOperator<String> deleting = yaml -> yaml.replace("whenScaled: Retain", "whenScaled: Delete");
        Plans plan = Plans.between(
                deleting.apply(VALKEY.replicas(4).version("8.1").yaml()),
                deleting.apply(VALKEY.replicas(3).yaml()));
        NumberedStepGroup group = plan.group();

        assertThat(IntStream.range(0, group.steps().size()).mapToObj(step -> group.obstacle(step, Plans.YES)))
                .anyMatch(obstacle -> obstacle.contains("add --delete-data --end-rollback"));
    }

    @Test
    void theIdOfAManualStepIsValidForOneChangeOnly() {
        EtcdStack older = ETCD.image("quay.io/coreos/etcd:v3.5.32");
        NumberedStepGroup group = Plans.between(older.yaml(), ETCD.yaml()).group();
        NumberedStepGroup other =
                Plans.between(older.yaml(), ETCD.cpu("2").yaml()).group();
        ProcedureFlags done = new ProcedureFlags(
                Plans.TIMEOUT,
                true,
                true,
                List.of(group.id(0)),
                List.of(),
                false,
                false,
                false,
                Console.DEFAULT_THROTTLE);

        assertThat(group.obstacle(0, Plans.YES)).contains("needs a person", "--done " + group.id(0));
        assertThat(group.obstacle(0, done)).isEmpty();
        assertThat(other.obstacle(0, done)).contains("needs a person");
    }

    @Test
    void aReassignmentResumesWhereItsTemporaryFilesAreWritten() {
        UnaryOperator<String> thirdParty = yaml -> Golden.asThirdParty(yaml, "us");
        Plans plan = Plans.between(
                thirdParty.apply(KAFKA.yaml()),
                thirdParty.apply(KAFKA.moreBrokers(1).yaml()));
        StepPosition verify = new StepPosition(plan.step("--verify"), 0);
        StepPosition apply = new StepPosition(plan.step("apply -f"), 1);

        assertThat(plan.group().resume(verify, Plans.YES)).isEqualTo(new StepPosition(plan.step("--generate"), 0));
        assertThat(plan.group().resume(apply, Plans.YES)).isEqualTo(apply);
    }

    @Test
    void theDigestSaysNothingAboutTheValuesOfSecrets() {
        String secret = "apiVersion: v1\nkind: Secret\nmetadata: {name: a}\nstringData: {password: one}\n";
        assertThat(Plans.between(secret, secret).target().digest())
                .isEqualTo(Plans.between(secret, secret.replace("one", "two"))
                        .target()
                        .digest());
    }
}
