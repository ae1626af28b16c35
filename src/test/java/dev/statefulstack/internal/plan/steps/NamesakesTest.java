package dev.statefulstack.internal.plan.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The printed steps for one file with stacks of one name in two namespaces. */
class NamesakesTest {
    @TempDir
    Path folder;

    /** The second namespace needs quotes in YAML. */
    private Snapshot file(String name, Function<String, String> stack) throws IOException {
        return Snapshot.of(Files.writeString(folder.resolve(name), stack.apply("eu") + "---\n" + stack.apply("on")));
    }

    private static String postgresql(String namespace, String size) {
        return StatefulStack.postgresql("db")
                .namespace(namespace)
                .storage(size)
                .withoutBackup()
                .yaml();
    }

    private static String cassandra(String namespace, String version) {
        return StatefulStack.cassandra("db")
                .namespace(namespace)
                .version(version)
                .withoutBackup()
                .yaml();
    }

    /** Runs the step's command up to kubectl, and returns what that would read. */
    private static List<Document> input(Step step) throws IOException, InterruptedException {
        String command = step.commands().stream()
                .filter(line -> line.contains("kubectl apply"))
                .findFirst()
                .orElseThrow();
        String yaml = Processes.output(
                new ProcessBuilder("sh", "-c", command.substring(0, command.lastIndexOf(" | kubectl apply"))));
        return Snapshot.ofText("input.yaml", yaml).documents();
    }

    @Test
    void aStepNamesItsNamespaceAndAppliesOnlyThat() throws Exception {
        Snapshot now = file("new.yaml", namespace -> postgresql(namespace, "20Gi"));

        List<Step> steps = Changes.between(file("old.yaml", namespace -> postgresql(namespace, "10Gi")), now)
                .steps();

        assertThat(steps)
                .extracting(step -> step.title().split(":", 2)[0])
                .containsExactly("eu/db", "eu/db", "on/db", "on/db");
        assertThat(input(steps.get(1)).toString())
                .isEqualTo(now.documents().stream()
                        .filter(each -> each.namespace().equals("eu"))
                        .toList()
                        .toString());
    }

    @Test
    void neitherRolloutOfAnUpgradeReachesTheOtherStack() throws Exception {
        Change change = Changes.between(
                file("old.yaml", namespace -> cassandra(namespace, "4.1")),
                file("new.yaml", namespace -> cassandra(namespace, "5.0")));

        List<Step> rollouts = change.steps().stream()
                .filter(step -> step.key().matches("apply|enable-auto-repair:db"))
                .toList();

        assertThat(rollouts).hasSize(4);
        for (Step step : rollouts) {
            assertThat(input(step))
                    .extracting(Document::namespace)
                    .containsOnly(step.title().split("/", 2)[0]);
        }
    }
}
