package dev.statefulstack.internal.systems.kafka.ops;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.internal.text.yaml.YamlReader;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VoterSwapTest {
    private static final Workload SET =
            YamlReader.read(
                            "kafka",
                            StatefulStack.kafka("kafka").namespace("shop").yaml())
                    .documents()
                    .stream()
                    .map(each -> new Document(each.root(), "", "shop"))
                    .filter(each -> each.kind().equals("StatefulSet"))
                    .map(Workload::new)
                    .findFirst()
                    .orElseThrow();

    /** A node is its id, a letter for its directory, + or - for whether it has caught up, and its status. kafka-2 has the directory n. */
    private static String table(String nodes) {
        return Stream.of(nodes.split(" ", -1))
                .map(node -> node.charAt(0) + " " + node.substring(1, 2).repeat(22)
                        + (node.charAt(2) == '+' ? " 9 0 90000 90000 " : " 1 8 1 1 ") + node.substring(3))
                .collect(Collectors.joining("\n"));
    }

    @ParameterizedTest
    @CsvSource({
        "2c-Follower 2n+Observer 2d-Observer, observer",
        "2c-Follower 2d-Observer 2n+Observer, observer",
        "2n+Follower 2c-Observer, follower"
    })
    void aNodeHasTheRoleOfItsPresentVolume(String nodes, String role) {
        var check = new KafkaOps(Kafka.SPEC).roles(SET, "kafka-0", List.of(SET));

        assertThat(check.roles().apply(table(nodes)))
                .containsExactly(Role.follower(role).behind(0).at(9).about("kafka-2"));
    }

    @ParameterizedTest
    @CsvSource({
        "0A+Leader 1A+Follower 2A+Follower, true, ''",
        "0a+Leader 1b+Follower 2c-Follower, false, ''",
        "0a+Leader 1b+Follower 2c-Follower 2n-Observer, false, ''",
        "0a+Leader 1b-Follower 2c-Follower 2n+Observer, false, ''",
        "0a+Leader 1b+Follower 2c-Follower 2n+Observer, false, remove-controller --controller-id=2 --controller-directory-id=c{22}",
        "0a+Leader 1b+Follower 2c-Observer 2n+Observer, false, (?s)add-controller node.id=2.*=CONTROLLER://kafka-2.kafka-headless.shop.*",
        "0a+Leader 1b+Follower 2n+Follower 2c-Observer, true, ''"
    })
    void eachStateHasOneNextStep(String nodes, boolean isDone, String change) {
        String table = table(nodes);
        List<String> changes = new ArrayList<>();
        Console console = (Console) Proxy.newProxyInstance(
                Console.class.getClassLoader(), new Class<?>[] {Console.class}, (proxy, method, arguments) -> {
                    List<String> words = ((ActionKind.Exec) arguments[0]).program();
                    if (words.getFirst().equals("sh")) {
                        return "directory.id=" + "n".repeat(22);
                    }
                    if (!words.contains("describe")) {
                        changes.addAll(words.subList(5, words.size()));
                    }
                    return table;
                });
        ReplacementSteps.ReplacementContext scene = new ReplacementSteps.ReplacementContext(
                console,
                new ReplacementSteps.MemberPod(SET, "kafka-2"),
                true,
                List.of(new ReplacementSteps.MemberPod(SET, "kafka-0")));

        assertThat(new VoterSwap(scene).advance().isEmpty()).isEqualTo(isDone);
        assertThat(String.join(" ", changes)).matches(change);
        assertThat(KafkaHealth.quorum(KafkaOps.server(SET), "kafka-0")
                        .problem()
                        .apply("NodeId \n" + table)
                        .isEmpty())
                .isEqualTo(isDone);
    }
}
