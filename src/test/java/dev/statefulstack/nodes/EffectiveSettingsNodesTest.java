package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Each generated setting takes effect, and a user's value reaches the server as written. {@link SettingsCase} has the stacks. */
@Tag("extended")
class EffectiveSettingsNodesTest {

    @Test
    void kafka() throws IOException {
        check(TestedSystem.KAFKA);
    }

    @Test
    void postgresql() throws IOException {
        check(TestedSystem.POSTGRESQL);
    }

    @Test
    void rabbitmq() throws IOException {
        check(TestedSystem.RABBITMQ);
    }

    @Test
    void valkey() throws IOException {
        check(TestedSystem.VALKEY);
    }

    @Test
    void cassandra() throws IOException {
        check(TestedSystem.CASSANDRA);
    }

    @Test
    void elasticsearch() throws IOException {
        check(TestedSystem.ELASTICSEARCH);
    }

    @Test
    void zookeeper() throws IOException {
        check(TestedSystem.ZOOKEEPER);
    }

    @Test
    void etcd() throws IOException {
        check(TestedSystem.ETCD);
    }

    @Test
    void connect() throws IOException {
        try (Scenario scenario = new Scenario("kafka", "kafka-connect")) {
            scenario.diagnose(false);
            check(scenario, SettingsCase.connect());
        }
    }

    private static void check(TestedSystem system) throws IOException {
        try (Scenario scenario = RunningStack.newScenario(system, "settings")) {
            check(scenario, SettingsCase.of(system, scenario.namespace));
        }
    }

    private static void check(Scenario scenario, SettingsCase settings) {
        scenario.file("expected.txt", lines(settings.expected()));
        scenario.start(settings.yaml());
        EffectiveSettings server = new EffectiveSettings(scenario);
        Map<String, String> effective = settings.reader().apply(server, settings.expected());
        scenario.file("effective.txt", lines(effective));

        List<String> problems = new ArrayList<>(server.failures());
        problems.addAll(settings.mismatches(effective));
        scenario.file("mismatches.txt", String.join("\n", problems));
        assertThat(problems).as("the answers are in %s", scenario.folder).isEmpty();
    }

    private static String lines(Map<String, String> settings) {
        return settings.entrySet().stream().map(line -> line + "\n").collect(Collectors.joining());
    }
}
