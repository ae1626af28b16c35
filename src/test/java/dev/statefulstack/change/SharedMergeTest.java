package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Main;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** One merge reaches several environments, so their plans have one procedure. */
public class SharedMergeTest {
    private static final Applier FLUX = new Applier(Applier.Tool.FLUX, false);
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("events").namespace("data").secure().storage("10Gi");

    @TempDir
    private static Path folder;

    public static final class Old implements StackProvider {
        @Override
        public List<Environment> environments() {
            return Stream.of("dev", "staging", "production", "idle")
                    .map(name -> Environment.of(name, KAFKA).context("cluster-" + name))
                    .toList();
        }
    }

    /** Two environments need a pause, and one needs a Secret. */
    public static final class New implements StackProvider {
        @Override
        public List<Environment> environments() {
            return List.of(
                    Environment.of("dev", KAFKA.login("mailer")).context("cluster-dev"),
                    Environment.of("staging", KAFKA.storage("20Gi")).context("cluster-staging"),
                    Environment.of("production", KAFKA.storage("20Gi")).context("cluster-production"),
                    Environment.of("idle", KAFKA).context("cluster-idle"));
        }
    }

    @BeforeAll
    static void generate() {
        run(0, "generate --output=@/old --provider=" + Old.class.getName());
        run(0, "generate --output=@/new NEW");
    }

    private static String run(int exitCode, String command) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        String[] words = Stream.of(command.replace("NEW", "--provider=" + New.class.getName())
                        .split(" ", -1))
                .map(word -> word.replace("@", folder.toString()))
                .toArray(String[]::new);
        assertThat(Main.run(
                        new PrintStream(out, true, StandardCharsets.UTF_8),
                        new PrintStream(err, true, StandardCharsets.UTF_8),
                        words))
                .as(() -> out.toString(StandardCharsets.UTF_8) + err.toString(StandardCharsets.UTF_8))
                .isEqualTo(exitCode);
        return out.toString(StandardCharsets.UTF_8).replace(folder + "/", "");
    }

    @ParameterizedTest
    @ValueSource(strings = {"text", "markdown"})
    void allArePausedBeforeTheOneMerge(String format) {
        assertThat(run(1, "plan --applied-by=flux --format=" + format + " @/old NEW"))
                .containsOnlyOnce("Merge the change")
                .containsOnlyOnce("Pause Flux")
                .containsOnlyOnce("Expand the PVCs")
                .containsSubsequence(
                        "One merge reaches 3 environments",
                        "statefulstack apply old --environment dev --environment staging --environment production\n",
                        "1. Pause Flux in each of these environments: staging, production.",
                        "flux --context cluster-staging suspend",
                        "flux --context cluster-production suspend",
                        "2. Run the steps \"Before the merge\" of dev.",
                        "statefulstack secrets --create old/dev\n",
                        "3. Merge the change, once",
                        "4. Run the steps \"After the merge\"",
                        "Before the merge:\n",
                        "kubectl --context cluster-dev -n data get secret events-login-mailer",
                        " staging, production",
                        "stands for cluster-staging for staging, cluster-production for",
                        "This change needs the merge and 3 steps.",
                        "After the merge:\n",
                        "kubectl --context {context} apply -f old/{environment}/events.yaml",
                        "3. Resume Flux.")
                .doesNotContain("cluster-idle");
    }

    @Test
    void theDetailsHaveEachEnvironmentsOwnCommands() {
        assertThat(run(1, "plan --applied-by=argocd --details @/old @/new"))
                .containsOnlyOnce("Merge the change")
                .contains(
                        "statefulstack apply new --environment dev --environment production --environment staging\n",
                        "kubectl --context cluster-staging apply -f new/staging/events.yaml",
                        "kubectl --context cluster-production apply -f new/production/events.yaml")
                .doesNotContain("{context}");
    }

    @ParameterizedTest
    @ValueSource(strings = {"@/old NEW", "@/old @/new"})
    void theStepsInJsonCanRunInTheirOrder(String versions) {
        Map<?, ?> report = (Map<?, ?>) new Load(LoadSettings.builder().build())
                .loadFromString(run(1, "plan --applied-by=flux --format=json " + versions));
        List<String> titles = ((List<?>) report.get("steps"))
                .stream()
                        .map(step -> ((Map<?, ?>) step).get("title").toString().split(" ", 2)[0])
                        .toList();
        assertThat(titles).startsWith("Pause", "New", "Merge").containsOnlyOnce("Pause", "Merge");
        assertThat(titles).containsSubsequence("Expand", "Apply", "Resume", "Expand", "Apply", "Resume");
        assertThat(report.get("apply").toString()).startsWith("statefulstack apply ");
        assertThat(report.get("environments").toString())
                .contains("stage=before-merge", "stage=after-merge")
                .doesNotContain("Merge the change", "Pause");
    }

    @Test
    void oneEnvironmentKeepsItsOwnProcedure() {
        assertThat(run(1, "plan --applied-by=flux @/old/staging @/new/staging"))
                .containsSubsequence("What to do:\n1. Pause Flux", "2. Merge the change", "5. Resume Flux");
        assertThat(run(1, "plan @/old NEW"))
                .contains("== staging\n", "== production\n")
                .doesNotContain("erge");
    }

    private static Change change(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now))
                .appliedBy(FLUX);
    }

    @Test
    void nobodyMergesIfOneEnvironmentMustNotGetTheChange() {
        Map<String, Change> changes = new LinkedHashMap<>();
        changes.put("staging", change(KAFKA.yaml(), KAFKA.memory("6Gi").yaml()));
        changes.put("production", change(KAFKA.yaml(), KAFKA.replicas(5).yaml()));
        assertThat(List.of(
                        Change.text(changes),
                        Change.markdown(changes),
                        Change.json(changes),
                        Change.jsonOfAll(changes)))
                .allSatisfy(text -> assertThat(text)
                        .contains("Do not merge: the merge also reaches production")
                        .doesNotContain("Merge the change"));
    }

    @Test
    void theImpactUsesTheNumbersOfTheEnvironmentsOwnSteps() {
        String kept = "apiVersion: v1\nkind: ServiceAccount\nmetadata: {name: a, namespace: prod}\n";
        Change change =
                change(kept + "---\napiVersion: v1\nkind: Secret\nmetadata: {name: key, namespace: prod}\n", kept);
        assertThat(change.text()).contains("Deletes data: step 3", "3. Delete the objects");
        assertThat(Change.text(Map.of("a", change, "b", change)))
                .contains("Deletes data: step 1", "After the merge:\n1. Delete the objects")
                .doesNotContain("statefulstack apply");
    }

    @ParameterizedTest
    @CsvSource({"data, ARGOCD", "growth, FLUX"})
    void aNewApplicationNeedsOnlyItsSecretsAndAMerge(String namespace, Applier.Tool tool) {
        var db = StatefulStack.postgresql("db").namespace("data");
        var orders = StatefulStack.deployment("orders").namespace("data").image("registry.example.com/orders:1.0.0");
        var mailer = StatefulStack.deployment("mailer").namespace(namespace).image("registry.example.com/mailer:1.0.0");
        String old = Environment.only(KAFKA, db, orders.uses(db)).secure().yaml();
        String now = Environment.only(
                        KAFKA, db, orders.uses(db), mailer.uses(KAFKA).uses(db))
                .secure()
                .yaml();
        Change byKubectl = Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
        Change change = byKubectl.appliedBy(new Applier(tool, false));

        assertThat(change.steps()).extracting(Step::key).containsExactly("check-secrets", "merge");
        assertThat(change.steps().getFirst().commands())
                .contains("kubectl -n " + namespace
                        + " get secret db-login-mailer db-tls events-login-mailer events-tls");
        assertThat(change.text()).contains("Can start before its logins exist: " + namespace + "/mailer");
        assertThat(byKubectl.steps())
                .startsWith(change.steps().getFirst())
                .extracting(Step::key)
                .containsSubsequence("apply", "await-users", "apply-clients");

        String wired = Environment.only(KAFKA, db, orders.uses(db).uses(KAFKA), mailer.uses(KAFKA))
                .secure()
                .yaml();
        assertThat(change(old, wired).steps())
                .as("a running application gets a login")
                .extracting(Step::key)
                .containsSubsequence("suspend-gitops", "await-users", "apply-clients");
    }
}
