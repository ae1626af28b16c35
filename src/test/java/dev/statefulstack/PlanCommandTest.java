package dev.statefulstack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.statefulstack.change.CatalogueFiles;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.script.Processes;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

public class PlanCommandTest {
    @TempDir
    Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int plan(String... arguments) {
        String[] all = new String[arguments.length + 2];
        all[0] = "plan";
        all[1] = "--details";
        System.arraycopy(arguments, 0, all, 2, arguments.length);
        return Main.run(
                new PrintStream(out, false, StandardCharsets.UTF_8),
                new PrintStream(err, false, StandardCharsets.UTF_8),
                all);
    }

    private int row(String name, String... options) {
        String[] arguments = new String[options.length + 2];
        System.arraycopy(options, 0, arguments, 0, options.length);
        arguments[options.length] = CatalogueFiles.file(name + "/old.yaml").toString();
        arguments[options.length + 1] = CatalogueFiles.file(name + "/new.yaml").toString();
        return plan(arguments);
    }

    @Test
    void anEmptyArgumentIsNotTheWorkingDirectory() {
        assertThat(plan("", CatalogueFiles.file("claim-size/new.yaml").toString()))
                .isEqualTo(2);
        assertThat(err()).contains("check for an unset shell variable");
    }

    /** As on a full disk. */
    @Test
    void whatCannotBeWrittenIsNoSuccess() {
        PrintStream full = new PrintStream(new OutputStream() {
            @Override
            public void write(int b) throws IOException {
                throw new IOException("No space left on device");
            }
        });
        String file = CatalogueFiles.file("claim-size/new.yaml").toString();
        assertThat(Main.run(full, new PrintStream(err, true, StandardCharsets.UTF_8), "plan", file, file))
                .isEqualTo(2);
        assertThat(err()).contains("not everything could be written to standard output");
    }

    @Test
    void aManifestCannotSteerTheTerminal() throws IOException {
        String map = "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: x}\ndata: {a: \"%s\"}\n";
        Path old = Files.writeString(folder.resolve("old.yaml"), map.formatted("1"));
        Path now = Files.writeString(folder.resolve("now.yaml"), map.formatted("\\e[2J\\u202Eall is well"));
        plan(old.toString(), now.toString());
        assertThat(out()).contains("\\u001B[2J\\u202Eall is well").doesNotContain("\u001B", "\u202E");
    }

    private String out() {
        return out.toString(StandardCharsets.UTF_8);
    }

    private String err() {
        return err.toString(StandardCharsets.UTF_8);
    }

    @ParameterizedTest
    @CsvSource({
        "template-defaults, 0",
        "template-image, 0",
        "client-to-node-port, 0",
        "object-gone, 0",
        "claim-size, 1",
        "headless-removed, 1",
        "kafka-cluster-id, 1"
    })
    void theExitCodeIsThatOfTheWorstVerdict(String row, int exitCode) {
        assertThat(row(row)).isEqualTo(exitCode);
        assertThat(err()).isEmpty();
    }

    @Test
    void whatFailsCanBeChosen() {
        assertThat(row("claim-size", "--fail-on", "none")).isZero();
        assertThat(row("template-image", "--fail-on", "rolls,in-place")).isEqualTo(1);
        assertThat(row("set-labels", "--fail-on", "no-effect")).isEqualTo(1);
    }

    @Test
    void theLastLineIsTheSummary() {
        row("target-port-renamed");
        assertThat(out()).endsWith(" to remove.\n1 at risk, 1 rolls 3 pods, 1 in place\n");
    }

    @Test
    void theWorstObjectComesFirst() {
        row("headless-renamed");
        assertThat(out())
                .contains(
                        "\nDetails:\nStatefulSet production/db\n  rejected  sts-immutable-field  spec.serviceName  (");
    }

    @Test
    void theVersionOfTheClusterDecides() {
        assertThat(row("revision-history-limit", "--kubernetes-version", "1.32"))
                .isEqualTo(1);
        assertThat(row("revision-history-limit", "--kubernetes-version", "1.33"))
                .isZero();
        assertThat(row("upgrade-1.34", "--from-kubernetes-version", "1.33", "--kubernetes-version", "v1.34.2"))
                .isEqualTo(1);
    }

    @Test
    void jsonHasEverythingThatTheTextHas() {
        assertThat(row("kafka-brokers-down", "--format", "json")).isEqualTo(1);
        Map<String, Object> report = new Yaml().load(out());
        assertThat(report).containsEntry("summary", "1 at risk");
        Object verdict = ((List<?>) report.get("verdicts")).getFirst();
        assertThat(verdict)
                .asInstanceOf(org.assertj.core.api.InstanceOfAssertFactories.map(String.class, Object.class))
                .containsEntry("effect", "at-risk")
                .containsEntry("id", "kafka-brokers-removed")
                .containsEntry("severity", "warning")
                .containsEntry("kind", "StatefulSet")
                .containsEntry("namespace", "production")
                .containsEntry("name", "broker")
                .containsEntry("path", "spec.replicas")
                .containsEntry(
                        "old",
                        Map.of(
                                "file",
                                CatalogueFiles.file("kafka-brokers-down/old.yaml")
                                        .toString(),
                                "line",
                                8,
                                "column",
                                13))
                .containsKeys("new", "what", "why", "fix", "source");
    }

    @Test
    void theNewVersionCanComeFromStandardInput() throws IOException {
        InputStream before = System.in;
        try {
            System.setIn(new ByteArrayInputStream(Files.readAllBytes(CatalogueFiles.file("template-image/new.yaml"))));
            assertThat(plan(CatalogueFiles.file("template-image/old.yaml").toString(), "-"))
                    .isZero();
            assertThat(out()).endsWith("1 rolls 3 pods\n");
            System.setIn(new ByteArrayInputStream(new byte[0]));
            assertThat(plan(CatalogueFiles.file("template-image/old.yaml").toString(), "-"))
                    .isEqualTo(2);
            assertThat(err()).isEqualTo("plan: standard input: no manifests found\n");
        } finally {
            System.setIn(before);
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "nowhere | golden/etcd/three-members.approved.yaml | there is no file or folder 'nowhere'",
                "no-such-revision:golden | golden/etcd/three-members.approved.yaml | no-such-revision:golden: git cannot read it",
                "--against=HEAD | examples/kafka.jsh | examples/kafka.jsh is one version",
                "golden/etcd/three-members.approved.yaml | README.md | README.md:",
                "golden/etcd/three-members.approved.yaml | src/main/java | src/main/java: no manifests found",
                "golden/etcd/three-members.approved.yaml | golden/cassandra/three-nodes.approved.yaml | no object is in both versions"
            })
    void whatCannotBeComparedEndsWithTwo(String old, String now, String message) {
        assertThat(plan(old, now)).isEqualTo(2);
        assertThat(err()).startsWith("plan: ").contains(message).doesNotContain("Exception", "\tat ");
        assertThat(out()).isEmpty();
    }

    /** A project whose numbers of brokers each test says. */
    public static final class Platform implements StackProvider {
        static int brokers = 3;

        @Override
        public List<Environment> environments() {
            KafkaStack kafka =
                    StatefulStack.kafka("kafka").namespace("production").dedicatedControllers(3);
            return List.of(
                    Environment.of("staging", kafka.replicas(3)),
                    Environment.of("production", kafka.replicas(brokers)));
        }
    }

    private int planStacks(String... options) {
        List<String> arguments = new ArrayList<>(List.of("--provider", Platform.class.getName()));
        arguments.addAll(List.of(options));
        arguments.add(manifests());
        return plan(arguments.toArray(new String[0]));
    }

    @Test
    void theStacksOfAProjectAreHeldAgainstTheFolderThatTheyWereWrittenTo() throws IOException {
        Platform.brokers = 3;
        assertThat(planStacks()).isZero();
        assertThat(out()).contains("== staging\n", "\n== production\n", " created\n");

        out.reset();
        assertThat(Main.run(
                        new PrintStream(out),
                        new PrintStream(err),
                        "generate",
                        "--provider",
                        Platform.class.getName(),
                        "--output",
                        manifests()))
                .isZero();
        out.reset();
        assertThat(planStacks()).isZero();
        assertThat(out()).doesNotContain("created", "kafka-broker");

        out.reset();
        Platform.brokers = 2;
        assertThat(planStacks()).isEqualTo(1);
        assertThat(out())
                .contains(
                        "== production\nIn namespace production:\n~ kafka  6 -> 5 members",
                        "\nThis change is not safe to apply.\n",
                        "\nDetails:\nStatefulSet production/kafka-broker  (" + lineOfPlatform() + ")\n",
                        manifests() + "/production/kafka.yaml:")
                .contains("3 -> 2");

        out.reset();
        assertThat(planStacks("--environment", "staging")).isZero();
        assertThat(out()).doesNotContain("==", "3 -> 2");
        assertThat(planStacks("--environment", "prod")).isEqualTo(2);
        assertThat(err()).contains("there is no environment 'prod'; this project has 'staging', 'production'");

        out.reset();
        assertThat(planStacks("--format", "json")).isEqualTo(1);
        Map<String, Object> report = new Yaml().load(out());
        assertThat((List<?>) report.get("environments"))
                .extracting("environment", "summary")
                .containsExactly(
                        tuple("staging", "nothing changes"),
                        tuple("production", "1 at risk, 2 ignored, 2 rolls 5 pods, 1 in place"));
        assertThat(out()).contains("\"origin\": \"" + lineOfPlatform() + "\"");

        out.reset();
        assertThat(planStacks("--format", "markdown")).isEqualTo(1);
        assertThat(out()).contains("| StatefulSet production/kafka-broker  &#40;" + lineOfPlatform() + "&#41;<br>3 -");
    }

    /** Folders from before files had one, for example. */
    @Test
    void theFirstLineOfAFileIsNoPartOfTheChange() throws IOException {
        Platform.brokers = 3;
        String[] generate = {"generate", "--provider", Platform.class.getName(), "--output", manifests()};
        assertThat(Main.run(new PrintStream(out), new PrintStream(err), generate))
                .isZero();
        for (String environment : List.of("staging", "production")) {
            Path file = Path.of(manifests(), environment, "kafka.yaml");
            String text = Files.readString(file);
            assertThat(text).startsWith("# Generated by statefulstack from " + Platform.class.getName() + ". ");
            Files.writeString(file, text.substring(text.indexOf('\n') + 1));
        }

        out.reset();
        assertThat(planStacks("--fail-on", "no-effect,in-place,rolls")).isZero();
        assertThat(out()).isEqualTo("== staging\nnothing changes\n\n== production\nnothing changes\n");
        out.reset();
        assertThat(Main.run(new PrintStream(out), new PrintStream(err), generate))
                .isZero();
        assertThat(out()).isEqualTo(manifests() + ": 2 files, 2 written, 0 deleted\n");
    }

    /** Where {@link Platform} makes its stack. */
    private static String lineOfPlatform() throws IOException {
        String name = PlanCommandTest.class.getSimpleName() + ".java";
        List<String> lines = Files.readAllLines(Path.of("src/test/java/dev/statefulstack", name));
        for (int i = 0; i < lines.size(); i++) {
            if (lines.get(i)
                    .contains("StatefulStack.kafka(\"kafka\").namespace(\"production\").dedicatedControllers(3);")) {
                return name + ":" + (i + 1);
            }
        }
        throw new AssertionError("no line");
    }

    private String manifests() {
        return folder.resolve("manifests").toString();
    }

    /** Environments of which one's folder lies in the other's, and one that is gone later. */
    public static final class Nested implements StackProvider {
        static boolean withStaging = true;

        @Override
        public List<Environment> environments() {
            KafkaStack kafka = StatefulStack.kafka("kafka").namespace("production");
            List<Environment> all =
                    new ArrayList<>(List.of(Environment.of("eu", kafka), Environment.of("eu/west", kafka)));
            if (withStaging) {
                all.add(Environment.of("staging", kafka));
            }
            return all;
        }
    }

    @Test
    void ofTheFolderOnlyWhatWasWrittenForAnEnvironmentIsHeldAgainstIt() throws IOException {
        Nested.withStaging = true;
        String[] generate = {"generate", "--provider", Nested.class.getName(), "--output", folder.toString()};
        assertThat(Main.run(new PrintStream(out), new PrintStream(err), generate))
                .isZero();
        Files.writeString(folder.resolve("by-hand.yaml"), "no: manifest\n");
        Files.writeString(folder.resolve("eu/own.yaml"), "apiVersion: v1\nkind: Namespace\nmetadata:\n  name: own\n");

        out.reset();
        assertThat(plan("--provider", Nested.class.getName(), folder.toString()))
                .isZero();
        assertThat(out())
                .contains("== eu\n", "== eu/west\n", "== staging\n")
                .doesNotContain("Namespace", "Kafka", "kafka");

        Nested.withStaging = false;
        out.reset();
        plan("--provider", Nested.class.getName(), folder.toString());
        assertThat(out()).contains("== staging\n").contains("  delete  ");
        assertThat(out().indexOf("  delete  ")).isGreaterThan(out().indexOf("== staging"));
    }

    @Test
    void aFolderWithoutAListIsNotTakenForTheProjects() throws IOException {
        Files.createDirectory(folder.resolve("manifests"));
        Files.writeString(folder.resolve("manifests/kafka.yaml"), "kind: Service\n");

        assertThat(planStacks()).isEqualTo(2);
        assertThat(err()).contains("has no list of generated files, .statefulstack");
    }

    @Test
    void aCommentSaysTheChangeAndTheDecisionFirst() {
        assertThat(row("claim-size", "--format", "markdown")).isEqualTo(1);
        assertThat(out())
                .startsWith("<!-- statefulstack plan -->\n### plan: 1 rejected\n\n```diff\nIn namespace production:\n"
                        + "~ db  storage 10Gi -> 20Gi\n```\n\n**This change can be applied in 2 steps.")
                .contains("\n| | what | why |\n")
                .contains("| **needs steps** | StatefulSet production/db<br>", "<details><summary>What to do: ")
                .contains("   ```sh\n   kubectl -n production ");
    }

    /** Manifests come from others. */
    @Test
    void aCommentCannotBeSteeredByManifests() throws IOException {
        String set = Files.readString(CatalogueFiles.file("claim-size/old.yaml"));
        String image = "        image: \"x</details>|[a](http://x)```@all\"";
        Path old = Files.writeString(folder.resolve("old.yaml"), set);
        Path now = Files.writeString(
                folder.resolve("new.yaml"),
                set.replaceFirst("(?m)^        image: .*$", java.util.regex.Matcher.quoteReplacement(image)));
        plan("--format", "markdown", old.toString(), now.toString());
        String outsideFences = out().replaceAll("(?s)```.*?```", "");
        assertThat(outsideFences).doesNotContain("</details>|", "[a](", "@all");
        assertThat(out().split("```", -1))
                .as("the fences of the summary, the steps and the details")
                .hasSize(7);
    }

    private void git(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of("git", "-C", folder.toString(), "-c", "user.name=t", "-c", "user.email=t@example.com"));
        command.addAll(List.of(arguments));
        Processes.output(new ProcessBuilder(command));
    }

    /** The branch that it goes to has another change since then, which is not this pull request's. */
    @Test
    @Tag("exhaustive")
    void aBranchIsComparedWithWhereItLeftTheOther() throws Exception {
        Path file = folder.resolve("k8s/db.yaml");
        String old = Files.readString(CatalogueFiles.file("claim-size/old.yaml"));
        Files.createDirectories(file.getParent());
        Files.writeString(file, old);
        git("init", "-q", "-b", "main");
        git("add", ".");
        git("commit", "-q", "-m", "old");
        git("switch", "-q", "-c", "larger-disks");
        git("switch", "-q", "main");
        Files.writeString(file, old.replace("replicas: 3", "replicas: 7"));
        git("commit", "-q", "-a", "-m", "other");
        git("switch", "-q", "larger-disks");
        Files.writeString(file, Files.readString(CatalogueFiles.file("claim-size/new.yaml")));

        assertThat(planAgainst("main")).endsWith("\n1 rejected\n");
        assertThat(planAgainst("origin/next"))
                .contains("origin/next is not in this clone\n  fix: git fetch origin next");
        git("commit", "-q", "-a", "-m", "new");
        git("switch", "-q", "--orphan", "shallow");
        git("commit", "-q", "--allow-empty", "-m", "cut");
        assertThat(planAgainst("main")).contains("is too shallow", "git fetch --unshallow");
    }

    private String planAgainst(String revision) throws Exception {
        return planIn(folder, "--against", revision, "k8s");
    }

    /** In the repository, as users do. */
    private static String planIn(Path directory, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Processes.tool("java"), "-cp", Processes.CLASS_PATH, Main.class.getName(), "plan", "--details"));
        command.addAll(List.of(arguments));
        Processes.Result result = Processes.run(directory, Map.of(), command);
        return result.out() + result.err();
    }

    /** Below the top of the repository, where a revision's path and that of the working tree differ. */
    @Test
    @Tag("exhaustive")
    void placesNameFilesThatExist() throws Exception {
        Platform.brokers = 4;
        Path module = folder.resolve("module");
        String provider = "--provider=" + Platform.class.getName();
        String output = "--output=" + module.resolve("manifests");
        assertThat(Main.run(new PrintStream(out), new PrintStream(err), "generate", provider, output))
                .isZero();
        git("init", "-q");
        git("add", ".");
        git("commit", "-q", "-m", "old");

        String now = " -> manifests/production/kafka.yaml:";
        assertThat(planIn(module, provider, "HEAD:module/manifests/"))
                .contains("(HEAD:module/manifests/production/kafka.yaml:", now);
        assertThat(planIn(module, provider, "--against=HEAD", module.toRealPath() + "/manifests"))
                .contains(":./manifests/production/kafka.yaml:", now);
        assertThat(planIn(module.resolve("manifests"), provider, "--against=HEAD", "."))
                .contains(":./production/kafka.yaml:", " -> ./production/kafka.yaml:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"stack", "resource"})
    void generateEndsWithTheDangersOfWhatItChanged(String layout) throws IOException {
        String[] generate = {
            "generate", "--provider", Platform.class.getName(), "--output", manifests(), "--layout", layout
        };
        PrintStream to = new PrintStream(out);
        Platform.brokers = 3;
        assertThat(Main.run(to, new PrintStream(err), generate)).isZero();
        assertThat(out()).endsWith(" written, 0 deleted\n");
        Platform.brokers = 2;
        assertThat(Main.run(to, new PrintStream(err), generate)).isZero();
        assertThat(out())
                .containsPattern("\nproduction(/kafka)?: 1 at risk, ")
                .contains("  at risk  StatefulSet production/kafka-broker  (" + lineOfPlatform() + "): 3 -> 2");
    }

    @Test
    void aWrongCommandLineEndsWithTwo() {
        assertThat(plan("one")).isEqualTo(2);
        assertThat(row("claim-size", "--fail-on", "never")).isEqualTo(2);
        assertThat(row("claim-size", "--fail-on", "none,rolls")).isEqualTo(2);
        assertThat(row("claim-size", "--kubernetes-version", "1.12")).isEqualTo(2);
        assertThat(row("claim-size", "--kubernetes-version", "new")).isEqualTo(2);
        assertThat(err())
                .contains("--fail-on: 'never' is not valid here; use rejected, at-risk, ignored")
                .contains("--kubernetes-version: '1.12' is not valid here; use 1.27 or later");
    }
}
