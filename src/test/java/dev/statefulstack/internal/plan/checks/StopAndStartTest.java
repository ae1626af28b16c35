package dev.statefulstack.internal.plan.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Samples;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.stack.ServerBase;
import java.util.List;
import java.util.StringJoiner;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Scaling to zero and back changes no membership, in any system. */
public class StopAndStartTest {
    private static final String RACKS = StatefulStack.cassandra("db")
            .namespace("shop")
            .racks("r1", "r2", "r3")
            .yaml();
    private static final String BROKERS =
            StatefulStack.kafka("db").namespace("shop").moreBrokers(2).yaml();

    static List<Named<String>> stacks() {
        return Samples.of(Stream.concat(
                        Systems.WITH_STACKS.stream()
                                .flatMap(system -> Stream.of(
                                        Named.of(
                                                system.name(),
                                                stack(system.name()).yaml()),
                                        Named.of(
                                                "secure " + system.name(),
                                                bare(system.name())
                                                        .secure()
                                                        .login("orders")
                                                        .yaml()))),
                        Stream.of(
                                Named.of("racks", RACKS),
                                Named.of("more brokers", BROKERS),
                                Named.of(
                                        "controllers",
                                        StatefulStack.kafka("db")
                                                .namespace("shop")
                                                .dedicatedControllers(3)
                                                .yaml()),
                                Named.of(
                                        "masters",
                                        StatefulStack.elasticsearch("db")
                                                .namespace("shop")
                                                .insecure()
                                                .dedicatedMasters(3)
                                                .yaml())))
                .toList());
    }

    public static ServerBase<?> stack(String system) {
        return system.equals("elasticsearch")
                ? StatefulStack.elasticsearch("db").namespace("shop").insecure()
                : bare(system);
    }

    private static ServerBase<?> bare(String system) {
        return (ServerBase<?>) Systems.WITH_STACKS.stream()
                .filter(known -> known.name().equals(system))
                .findFirst()
                .orElseThrow()
                .stack()
                .apply("db")
                .namespace("shop");
    }

    private static Change plan(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static String scaled(String yaml, int replicas) {
        return yaml.replaceAll("(?m)^  replicas: \\d+$", "  replicas: " + replicas);
    }

    private static String stopped(String yaml, String set) {
        return yaml.replaceFirst(
                "(?ms)(^kind: StatefulSet\nmetadata:\n  name: " + set + "\n.*?^  replicas:) \\d+", "$1 0");
    }

    private static List<String> ids(Change change) {
        return change.verdicts().stream().map(Verdict::id).distinct().toList();
    }

    private static List<String> commands(Change change) {
        return change.steps().stream().flatMap(step -> step.commands().stream()).toList();
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void aStopIsDowntimeAndNothingElse(String yaml) {
        Change change = plan(yaml, scaled(yaml, 0));
        assertThat(ids(change)).containsExactly("sts-stopped");
        assertThat(change.has(Effect.FAILING)).isTrue();
        assertThat(change.steps()).hasSize(1);
        assertThat(commands(change)).allMatch(line -> line.matches("kubectl (apply|-n shop wait --for=delete) .*"));
        assertThat(change.text())
                .contains("Downtime: shop/db", "the volumes stay")
                .doesNotContain("Deletes data", "PVC", "still running");
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void aStartOnlyWaitsForThePods(String yaml) {
        Change change = plan(scaled(yaml, 0), yaml);
        assertThat(ids(change)).containsExactly("sts-started");
        assertThat(change.has(Effect.FAILING)).isFalse();
        assertThat(change.steps()).hasSize(1);
        assertThat(commands(change)).allMatch(line -> line.matches("kubectl (apply|-n shop rollout status) .*"));
    }

    /** As the API server has it after {@code kubectl scale}. */
    private static String scaledByHand(String yaml) {
        StringJoiner stored = new StringJoiner("\n---\n");
        for (String object : yaml.split("\n---\n", -1)) {
            String applied = object.contains("\n  annotations:\n")
                    ? object
                    : object.replace("\nmetadata:\n", "\nmetadata:\n  annotations:\n");
            stored.add(scaled(applied, 0)
                    .replace(
                            "\n  annotations:\n",
                            "\n  uid: 1b\n  annotations:\n    kubectl.kubernetes.io/last-applied-configuration: |\n"
                                    + applied.indent(6)));
        }
        return stored.toString();
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void theUnchangedManifestsStartWhatWasScaledByHand(String yaml) {
        Change change = plan(scaledByHand(yaml), yaml);
        assertThat(ids(change)).containsExactly("sts-started", "edited-in-cluster");
        assertThat(change.text()).contains("the same members start again");
    }

    @Test
    void theLastAppliedManifestShowsTheSizeOfBrokers() {
        assertThat(plan(scaledByHand(BROKERS), BROKERS.replace("  replicas: 2\n", "  replicas: 1\n"))
                        .text())
                .contains("not safe to apply", "start it with 2 replicas");
    }

    @ParameterizedTest
    @CsvSource({
        "etcd, 3, 5",
        "etcd, 5, 3",
        "zookeeper, 1, 3",
        "zookeeper, 5, 3",
        "kafka, 3, 5",
        "kafka, 5, 3",
        "rabbitmq, 3, 5",
        "rabbitmq, 5, 3",
        "postgresql, 3, 2",
        "valkey, 4, 3",
        "cassandra, 3, 5",
        "cassandra, 5, 3",
        "elasticsearch, 5, 3"
    })
    void theSizeCannotChangeWithoutRunningPods(String system, int from, int to) {
        String old = stack(system).replicas(from).yaml();
        String now = stack(system).replicas(to).yaml();
        for (Change change :
                List.of(plan(scaled(old, 0), now), plan(old, scaled(now, 0)), plan(scaled(old, 0), scaled(now, 0)))) {
            assertThat(ids(change)).contains("sts-resized-while-stopped");
            assertThat(change.isApplicable()).isFalse();
        }
    }

    @ParameterizedTest
    @MethodSource("stacks")
    void aStopThatDeletesTheVolumesIsRefused(String yaml) {
        String retaining = yaml.replaceAll("(?m)^  persistentVolumeClaimRetentionPolicy:\n(    .*\n)+", "");
        String deleting = retaining.replaceAll(
                "(?m)^  serviceName:", "  persistentVolumeClaimRetentionPolicy: {whenScaled: Delete}\n$0");
        assertThat(plan(deleting, scaled(deleting, 0)).text())
                .contains("not safe to apply", "the stop deletes data-db", "whenScaled to Retain");
        assertThat(plan(deleting, scaled(retaining, 0)).isApplicable()).isTrue();
        assertThat(ids(plan(scaled(deleting, 0), deleting))).containsExactly("sts-started-empty");
    }

    @Test
    void aStopWithoutVolumesLosesTheData() {
        String yaml = StatefulStack.valkey("db").namespace("shop").withoutDisk().yaml();
        assertThat(plan(yaml, scaled(yaml, 0)).text())
                .contains("Deletes data: step 1", "their data is lost")
                .doesNotContain("the volumes stay");
    }

    @Test
    void oneRackOrBrokerSetStopsAndStartsAlone() {
        assertThat(plan(RACKS, stopped(RACKS, "db-dc1-r2")).text())
                .contains("still running: db-dc1-r1, db-dc1-r3")
                .doesNotContain("nodetool");
        assertThat(ids(plan(stopped(RACKS, "db-dc1-r2"), RACKS))).containsExactly("sts-started");
        assertThat(plan(BROKERS, stopped(BROKERS, "db-broker")).text())
                .contains("still running: db.")
                .doesNotContain("reassign", "rebalance", "unregister");
        assertThat(ids(plan(stopped(BROKERS, "db-broker"), BROKERS))).containsExactly("sts-started");
    }

    @Test
    void stoppedBrokersAreNotDecommissioned() {
        assertThat(plan(stopped(BROKERS, "db-broker"), stack("kafka").yaml()).text())
                .contains("start them first")
                .doesNotContain("kafka-reassign-partitions", "rebalance");
    }

    @Test
    void stepsThatNeedPodsAreASecondChange() {
        RabbitMqStack rabbitmq = StatefulStack.rabbitmq("db").namespace("shop");
        String old = rabbitmq.image("rabbitmq:4.2.9-management").yaml();
        assertThat(plan(
                                scaled(old, 0),
                                rabbitmq.image("rabbitmq:4.3.8-management").yaml())
                        .text())
                .contains("not safe to apply", "start it as it was");
        assertThat(plan(RACKS, stopped(scaled(RACKS, 2), "db-dc1-r2")).text())
                .contains("not safe to apply", "the scaling of db-dc1-r1");
        assertThat(plan(scaled(rabbitmq.yaml(), 0), rabbitmq.memory("6Gi").yaml())
                        .has(Effect.FAILING))
                .isFalse();
    }
}
