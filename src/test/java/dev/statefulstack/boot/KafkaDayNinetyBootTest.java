package dev.statefulstack.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Resources;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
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
}
