package dev.statefulstack.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Resources;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.script.Processes;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Service;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the readiness checks of node 2, with shell functions in place of the tool, the network and the clock. */
class KafkaReadinessTest {
    private static final KafkaStack STACK =
            StatefulStack.kafka("kafka").namespace("production").replicas(3);
    private static final String BEHIND = "Leader: 0;Replicas: 0,1,2;Isr: 0,1";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''                                                                      | 0   | 0  | ''
        Leader: 0;Replicas: 0,1,2;Isr: 0,1;Elr: 2                               | 0   | 1  | 1 of its partitions out of sync, such as orders-0
        Leader: 0;Replicas: 0,12,2;Isr: 0,12~Leader: 0;Replicas: 2,0;Isr: 0     | 0   | 1  | 2 of its partitions
        Leader: 0;Replicas: 0,1,2;Isr: 0,2                                      | 0   | 0  | ''
        Leader: none;Replicas: 0,1,2;Isr: 0                                     | 0   | 0  | ''
        Leader: 0;Replicas: 0,1,2;Isr: 0;Adding Replicas: 2;Removing Replicas: 1 | 0  | 0  | ''
        Leader: 0;Replicas: 0,1,2;Isr: 0;Adding Replicas: 1;Removing Replicas: 2 | 0  | 1  | 1 of its partitions
        Leader: 0;Replicas: 0,1,2;Isr: 0~Leader: 2;Replicas: 0,1,2;Isr: 2       | 0   | 75 | 1 of its partitions
        errors.TimeoutException: secret                                         | 1   | 1  | the brokers do not describe the partitions: TimeoutException
        ''                                                                      | 124 | 1  | the brokers do not describe the partitions: no answer
        """)
    void broker(String answer, int toolCode, int code, String report) throws Exception {
        Files.createDirectory(folder.resolve("orders-0"));
        assertThat(checkBroker(answer, toolCode, 0))
                .startsWith(code + " " + report)
                .doesNotContain("secret");
    }

    @Test
    void rejectedCredentialsPassAndAreLogged() throws Exception {
        Files.createDirectory(folder.resolve("orders-0"));
        assertThat(checkBroker("errors.SaslAuthenticationException", 1, 0)).startsWith("0 ");
        assertThat(folder.resolve("log")).content().contains("reject the credentials");
    }

    @Test
    void aBrokerWithoutPartitionsStartsNoJvm() throws Exception {
        Files.createDirectory(folder.resolve("__cluster_metadata-0"));
        assertThat(checkBroker(BEHIND, 0, 0)).startsWith("0 ");
        assertThat(folder.resolve("starts")).doesNotExist();
    }

    @Test
    void thePauseBetweenJvmsGrowsToTwoMinutesUntilTheContainerRestarts() throws Exception {
        Files.createDirectory(folder.resolve("orders-0"));
        for (int second : List.of(0, 9, 10, 3600, 3719, 3720)) {
            assertThat(checkBroker(BEHIND, 0, second)).startsWith("1 1 of its partitions");
        }
        Files.setLastModifiedTime(folder.resolve("last-isr-check"), FileTime.fromMillis(0));
        assertThat(checkBroker("", 0, 3721)).startsWith("0 ");
        assertThat(Files.readAllLines(folder.resolve("starts"))).containsExactly("0", "10", "3600", "3720", "3721");
    }

    @ParameterizedTest
    @CsvSource({
        "288, 500, 0, true, 0",
        "900000, 500, 0, true, 1",
        "0, 500, 0, true, 1",
        "0, 500, -1, false, 75",
        "0, 0, 0, true, 0",
        "0, 0, -1, true, 1"
    })
    void controller(int growth, int idleMillis, int leader, boolean peersAnswer, int code) throws Exception {
        Path log = Files.createDirectory(folder.resolve("__cluster_metadata-0"));
        Files.writeString(log.resolve("quorum-state"), "{\"leaderId\":" + leader + "}");
        String setup = """
                KAFKA_METADATA_MAX_IDLE_INTERVAL_MS=%s KAFKA_CONTROLLER_QUORUM_VOTERS=0@kafka-0.x:1,1@kafka-1.x:1,2@kafka-2.x:1
                sleep() { head -c %s /dev/zero >>__cluster_metadata-0/0.log; }
                timeout() { %s; }
                """.formatted(idleMillis, growth, peersAnswer);
        assertThat(run("controller-caught-up.sh", setup)).startsWith(code + " ");
    }

    @Test
    void onlyTheExternalServicesOfSingleBrokersPublishUnreadyPods() {
        assertThat(Resources.all(
                        STACK.allow("kafka-external-plaintext", "behind a firewall")
                                .external(ExternalAccess.nodePorts("kafka.example.com", 31100)),
                        Service.class))
                .filteredOn(service -> Boolean.TRUE.equals(service.getSpec().getPublishNotReadyAddresses()))
                .extracting(service -> service.getMetadata().getName())
                .containsExactlyInAnyOrder(
                        "kafka-headless", "kafka-external-0", "kafka-external-1", "kafka-external-2");
    }

    private String checkBroker(String answer, int toolCode, int second) throws Exception {
        Files.writeString(
                folder.resolve("answer"),
                answer.replace("Leader", ";Topic: orders;Partition: 0;Leader")
                        .replace(';', '\t')
                        .replace('~', '\n'));
        return run("broker-caught-up.sh", """
                date() { echo %s; }
                timeout() { date >>starts; cat answer; return %s; }
                """.formatted(second, toolCode));
    }

    /** Returns the exit code and the output. */
    private String run(String file, String setup) throws Exception {
        String script = Resources.all(STACK.dedicatedControllers(3), ConfigMap.class).stream()
                .filter(config -> config.getData().containsKey(file))
                .findFirst()
                .orElseThrow()
                .getData()
                .get(file)
                .replace("/dev/shm/", "")
                .replace("/proc/1/fd/1", "log");
        Processes.Result result = Processes.run(
                folder, Map.of("POD_NAME", "kafka-2", "KAFKA_LOG_DIRS", "."), List.of("bash", "-c", setup + script));
        assertThat(result.err()).isEmpty();
        return result.exitCode() + " " + result.out();
    }
}
