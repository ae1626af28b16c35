package dev.statefulstack.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Each block that needs a cluster either runs in one, or names only what the stacks of its page have. */
class LiveCommandsTest {
    /** The production of {@code init}. */
    private static final Map<String, List<String>> PRODUCTION = Map.of(
            "Platform.java",
            List.of(StatefulStack.kafka("kafka")
                    .namespace("production")
                    .secure()
                    .clientsFrom("production")
                    .replicas(3)
                    .dedicatedControllers(3)
                    .yaml()));

    static Stream<Page> pages() {
        return Page.all().stream().filter(page -> page.blocks().stream().anyMatch(LiveCommands::needsCheck));
    }

    @ParameterizedTest
    @MethodSource("pages")
    @Tag("exhaustive")
    void theCommandsFitTheStacksOfTheirPage(Page page, @TempDir Path folder) throws Exception {
        assertThat(LiveCommands.problems(page, page.manifests(folder)))
                .as("%s: fix the command, or show its stack on the page", page)
                .isEmpty();
    }

    @Test
    void aTestThatIsSaidToRunABlockExists() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/test/java"))) {
            Set<String> tests = files.map(file -> file.getFileName().toString()).collect(Collectors.toSet());
            assertThat(Page.all().stream()
                            .flatMap(page -> page.blocks().stream())
                            .map(Page.Block::note)
                            .filter(note -> note.matches("run by \\w+Test\\b.*")))
                    .isNotEmpty()
                    .allMatch(note -> tests.contains(note.replaceFirst("run by (\\w+).*", "$1.java")));
        }
    }

    private static Set<String> problems(String commands) {
        return LiveCommands.problems(new Page(Path.of("page.md"), "```sh\n" + commands + "\n```\n"), PRODUCTION);
    }

    @Test
    void itCatchesTheQuickstartOf6c90cb7b() {
        assertThat(problems("""
                kubectl create namespace production
                kubectl apply -f manifests/production/
                kubectl -n production rollout status statefulset/kafka-broker
                kubectl -n production exec kafka-broker-100 -c kafka -- /opt/kafka/bin/kafka-topics.sh \\
                  --bootstrap-server kafka.production.svc.cluster.local:9092 --create --topic orders --partitions 12
                """))
                .containsExactlyInAnyOrder(
                        "nothing creates the Secret production/kafka-tls before kubectl apply",
                        "nothing creates the Secret production/kafka-members before kubectl apply",
                        "nothing creates the Secret production/kafka-admin before kubectl apply",
                        "the Service kafka has no port 9092");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kubectl -n production exec kafka-0 -- true                  | no pod kafka-0 in production
            kubectl exec kafka-broker-100 -c server -- true             | kafka-broker-100 has no container server
            kubectl exec kafka-broker-100 -- sh -c 'x localhost:9091'   | kafka-broker-100 has no port 9091
            kubectl port-forward pod/kafka-broker-100 9096:9094         | kafka-broker-100 has no port 9094
            kubectl delete pvc data-kafka-broker-100 data-kafka-0       | no persistentvolumeclaim data-kafka-0
            kubectl delete pods -l app=kafka                            | no label app=kafka
            x="$(kubectl get secret kafka -o name)"                     | no secret kafka
            kubectl create job --from=cronjob/nightly now               | no cronjob nightly
            kubectl cp a b                                              | LiveCommands cannot check kubectl cp
            statefulstack status -n shop                                | no namespace shop
            statefulstack restart events                                | no stack events
            statefulstack shell kafka --login orders                    | no secret kafka-login-orders
            statefulstack rebalance kafka --without kafka-broker-1      | no pod kafka-broker-1
            """)
    void itCatches(String command, String problem) {
        assertThat(problems(command)).containsExactly(problem);
    }
}
