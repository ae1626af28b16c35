package dev.statefulstack.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.Resources;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What happens to a Kafka later than at its first apply. */
class KafkaDayNinetyBootTest {
    private static final String CONTAINER = "kafka";

    private static String inside(Pod pod, String script) {
        return pod.execute(CONTAINER, List.of("bash", "-c", script));
    }

    /** Twenty connections announce 100 MB each and send nothing more. */
    @Test
    @Tag("release")
    void aBrokerOutOfHeapIsRestarted() {
        try (Cluster cluster = new Cluster("kafka-heap")) {
            cluster.apply(StatefulStack.kafka("kafka")
                    .namespace("production")
                    .replicas(1)
                    .heap("256Mi")
                    .yaml());
            cluster.awaitReady(Await.LONG);
            Pod broker = cluster.pod("kafka-0");
            Thread flood = new Thread(() -> {
                try {
                    inside(broker, """
                            for i in {1..20}; do exec {fd}<>/dev/tcp/$POD_NAME.kafka-headless/9092; printf '\\x05\\xf5\\xe1\\x00' >&$fd; done
                            sleep 60""");
                } catch (AssertionError e) {
                    // It ends with the container.
                }
            });
            flood.setDaemon(true);
            flood.start();
            Await.success("the broker ends and is started again", Await.LONG, () -> {
                assertThat(broker.restarts()).isPositive();
                return "";
            });
            assertThat(broker.lastExitCode()).isEqualTo(3);
            cluster.awaitReady(Await.LONG);
        }
    }

    /** The hook of the manifest ends when the replicas of others are complete. */
    @Test
    @Tag("release")
    void aBrokerWaitsUntilTheOthersHaveCaughtUp() throws IOException {
        try (Cluster cluster = new Cluster("kafka-hook")) {
            cluster.apply(Golden.read("kafka", "combined-apache-4.4-plaintext"));
            cluster.awaitReady(Await.LONG);
            Client client = cluster.client("kafka");
            client.ask("create", KafkaProof.BOOTSTRAP, "orders");
            client.ask("write", KafkaProof.BOOTSTRAP, "orders", "100");
            Pod next = cluster.pod("kafka-1");
            assertThat(secondsOfTheHook(next))
                    .as("seconds when all are in sync")
                    .isLessThan(40);

            Pod lagging = cluster.pod("kafka-2");
            lagging.hold();
            client.ask("write", KafkaProof.BOOTSTRAP, "orders", "100");
            CompletableFuture.delayedExecutor(25, TimeUnit.SECONDS).execute(lagging::release);
            assertThat(secondsOfTheHook(next))
                    .as("seconds when one is away for 25")
                    .isGreaterThan(25);
            assertThat(client.ask("in-sync", KafkaProof.BOOTSTRAP, "orders")).isEqualTo("3/3");
        }
    }

    /** Another broker is away for 25 seconds when an update takes the next one. */
    @Test
    @Tag("release")
    void clientsWriteOnWhileABrokerIsReplaced() {
        KafkaStack three = StatefulStack.kafka("kafka").namespace("production").replicas(3);
        double with = secondsWithoutAWrite("kafka-with-hook", three);
        double without = secondsWithoutAWrite(
                "kafka-without-hook",
                three.edit(
                        StatefulSet.class,
                        "kafka",
                        set -> Resources.container(set).setLifecycle(null)));
        System.out.printf("seconds without an acknowledged write: %.1f with the hook, %.1f without%n", with, without);
        assertThat(with).isLessThan(without);
    }

    private static double secondsWithoutAWrite(String name, KafkaStack stack) {
        try (Cluster cluster = new Cluster(name)) {
            cluster.apply(stack.yaml());
            cluster.awaitReady(Await.LONG);
            Client client = cluster.client("kafka");
            client.ask("create", KafkaProof.BOOTSTRAP, "orders");
            client.ask("start-writing", KafkaProof.BOOTSTRAP, "orders");
            Pod away = cluster.pod("kafka-2");
            away.hold();
            Await.success("the others go on without it", Await.LONG, () -> {
                assertThat(client.ask("in-sync", KafkaProof.BOOTSTRAP, "orders"))
                        .isEqualTo("3/2");
                return "";
            });
            client.ask("pause", KafkaProof.BOOTSTRAP);
            CompletableFuture.delayedExecutor(25, TimeUnit.SECONDS).execute(away::release);
            cluster.stop("kafka-1");
            cluster.awaitReady(Await.LONG);
            double pause = Integer.parseInt(client.ask("pause", KafkaProof.BOOTSTRAP)) / 1000.0;
            client.ask("stop-writing", KafkaProof.BOOTSTRAP);
            return pause;
        }
    }

    private static long secondsOfTheHook(Pod pod) {
        long begin = System.nanoTime();
        pod.runHook(CONTAINER);
        return (System.nanoTime() - begin) / 1_000_000_000;
    }

    /** A log that grows in a scratch directory would get the broker evicted. */
    @Test
    @Tag("release")
    void theServerLogsToTheConsoleOnly() {
        try (Cluster cluster = new Cluster("kafka-log")) {
            cluster.apply(StatefulStack.kafka("kafka")
                    .namespace("production")
                    .replicas(1)
                    .yaml());
            cluster.awaitReady(Await.LONG);
            Pod broker = cluster.pod("kafka-0");
            assertThat(inside(broker, "ls /opt/kafka/logs").lines()).containsOnly("kafkaServer-gc.log");
            assertThat(broker.log(CONTAINER)).contains("INFO").contains("(kafka.server.");
        }
    }
}
