package dev.statefulstack.internal.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.script.Processes;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.StackProvider;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A change reaches some environments first. No test here gets as far as kubectl. */
public class PromotionTest {
    private static final String STACKS = " --provider " + Platform.class.getName();
    private static final String GENERATE = "generate --output @" + STACKS;
    private static final String CHECK = "check --output @" + STACKS;
    private static final String STAGING = " --environment staging-*";

    private static List<Environment> declared = List.of();

    public static final class Platform implements StackProvider {
        @Override
        public List<Environment> environments() {
            return declared;
        }
    }

    /** The same for another JVM, with more memory. */
    public static final class Changed implements StackProvider {
        @Override
        public List<Environment> environments() {
            return all("2Gi");
        }
    }

    @TempDir
    Path repository;

    private Path manifests;

    private static Environment environment(String name, String memory) {
        return Environment.of(
                        name,
                        StatefulStack.etcd("db")
                                .namespace("shop")
                                .bootstrapped()
                                .memory(memory))
                .context(name);
    }

    private static List<Environment> all(String memory) {
        return Stream.of("staging-eu", "staging-us", "production")
                .map(name -> environment(name, memory))
                .toList();
    }

    @BeforeEach
    void declare() {
        manifests = repository.resolve("manifests");
        declared = all("1Gi");
    }

    private String run(int exitCode, String line) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, StandardCharsets.UTF_8);
        String[] words = Stream.of(line.split(" ", -1))
                .map(word -> word.replace("@", manifests.toString()))
                .toArray(String[]::new);
        int code = Main.run(out, out, words);
        String printed = bytes.toString(StandardCharsets.UTF_8);
        assertThat(code).as(printed).isEqualTo(exitCode);
        return printed;
    }

    private Map<String, String> files(String directory) throws IOException {
        Map<String, String> texts = new TreeMap<>();
        try (Stream<Path> files = Files.walk(manifests.resolve(directory))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                texts.put(manifests.relativize(file).toString(), Files.readString(file));
            }
        }
        return texts;
    }

    private String index() throws IOException {
        return Files.readString(manifests.resolve(".statefulstack"));
    }

    private void leaveProductionPending() {
        run(0, GENERATE);
        declared = all("2Gi");
        run(0, GENERATE + STAGING);
    }

    @Test
    void anEnvironmentWithAMergeConflictDoesNotBecomePending() throws IOException {
        run(0, GENERATE);
        Path file = manifests.resolve("production/db.yaml");
        Files.writeString(file, Files.readString(file) + "<<<<<<< HEAD\na: 1\n=======\na: 2\n>>>>>>> growth\n");
        String index = index();

        assertThat(run(1, GENERATE + STAGING)).contains("production/db.yaml: the file has Git's conflict markers");
        assertThat(index()).isEqualTo(index);
    }

    @ParameterizedTest
    @ValueSource(strings = {"--layout=stack", "--layout=resource --kustomization", "--layout=split", "--layout=helm"})
    void productionStaysAsItIsUntilThePrintedCommandPromotesIt(String options) throws IOException {
        run(0, GENERATE + " " + options);
        Map<String, String> production = files("production");
        List<String> entries = index().lines().toList();
        declared = List.of(
                environment("staging-eu", "2Gi"),
                environment("staging-us", "2Gi"),
                environment("production", "2Gi").context("moved"));

        String generated = run(0, GENERATE + " " + options + STAGING);

        assertThat(generated).contains("\npending  production: ").doesNotContain("pending  staging");
        assertThat(files("production")).isEqualTo(production);
        assertThat(index().lines().filter(line -> !line.startsWith("# pending ./production: ")))
                .containsExactlyElementsOf(entries);
        assertThat(files("staging-us").toString()).contains("memory: 2Gi");
        assertThat(run(0, CHECK + " " + options + STAGING)).contains("pending  production");
        assertThat(run(1, CHECK + " " + options + " --environment production")).contains("changed  production/");
        run(1, CHECK + " " + options + " --environment *");

        String promotion = run(0, CHECK + " " + options)
                .replaceFirst("(?s).*to promote, run statefulstack ", "")
                .strip()
                .replace("'", "");
        assertThat(run(0, promotion)).contains("promoted production").doesNotContain("pending");
        Map<String, String> promoted = files("");
        manifests = repository.resolve("at-once");
        run(0, GENERATE + " " + options);
        assertThat(promoted).isEqualTo(files(""));
    }

    @Test
    void checkFailsForAnEnvironmentThatNobodyHasLeftPending() {
        run(0, GENERATE);
        declared = List.of(
                environment("staging-eu", "1Gi"), environment("staging-us", "1Gi"), environment("production", "2Gi"));

        assertThat(run(1, CHECK)).contains("changed  production/db.yaml");
        assertThat(run(0, CHECK + STAGING)).contains("pending  production: 1 file to change");
    }

    @Test
    void theNextChangeKeepsTheRecordAndIsToldHowToLeaveProductionPending() throws IOException {
        leaveProductionPending();
        String index = index();
        declared = all("3Gi");

        assertThat(run(1, CHECK))
                .contains(
                        "changed  staging-eu/db.yaml",
                        "That also promotes production",
                        "add --environment staging-eu --environment staging-us")
                .doesNotContain("changed  production");
        run(0, GENERATE + STAGING);
        run(0, CHECK);
        assertThat(index()).isEqualTo(index);
    }

    @ParameterizedTest
    @ValueSource(strings = {"edited", "deleted", "another context"})
    void checkFindsAChangeToAPendingEnvironmentAlsoAfterAnotherGenerate(String change) throws IOException {
        leaveProductionPending();
        Path file = manifests.resolve("production/db.yaml");
        switch (change) {
            case "edited" -> Files.writeString(file, "# by hand\n", StandardOpenOption.APPEND);
            case "deleted" -> Files.delete(file);
            default -> Files.writeString(manifests.resolve(".statefulstack"), index().replace(": production", ": x"));
        }

        assertThat(run(0, GENERATE + STAGING)).contains("its files have changed since it became pending");
        assertThat(run(1, CHECK)).contains("production is pending, but its files have changed since");
        run(0, CHECK + STAGING);
    }

    @Test
    void checkFindsAPromotionThatIsMergedAfterALaterChange() throws IOException {
        leaveProductionPending();
        run(0, GENERATE + " --environment production");
        declared = all("3Gi");
        // The later change has only files of staging, because production was already pending on its branch.
        String index = index();
        run(0, GENERATE + STAGING);
        Files.writeString(manifests.resolve(".statefulstack"), index);

        assertThat(run(1, CHECK)).contains("changed  production/db.yaml");
    }

    @Test
    void aConflictInTheIndexAloneIsToldHowToLeaveProductionPending() throws IOException {
        leaveProductionPending();
        String index = index();
        Files.writeString(manifests.resolve(".statefulstack"), index + "<<<<<<< HEAD\n=======\n>>>>>>> growth\n");

        assertThat(run(1, CHECK))
                .contains("That also promotes production", "add --environment staging-eu --environment staging-us");
        run(0, GENERATE + STAGING);
        assertThat(index()).isEqualTo(index);
    }

    @ParameterizedTest
    @ValueSource(strings = {"1Gi", "2Gi"})
    void whatACheckoutWithCrlfRecordsHoldsInOneWithLf(String memory) throws IOException {
        run(0, GENERATE);
        replaceInFiles("\n", "\r\n");
        declared = all(memory);

        run(0, GENERATE + STAGING);
        replaceInFiles("\r\n", "\n");

        assertThat(run(0, CHECK).contains("pending  production")).isEqualTo(memory.equals("2Gi"));
    }

    private void replaceInFiles(String text, String replacement) throws IOException {
        for (Map.Entry<String, String> file : files("").entrySet()) {
            Files.writeString(manifests.resolve(file.getKey()), file.getValue().replace(text, replacement));
        }
    }

    @ParameterizedTest
    @CsvSource({"helm, shop", "resource, shop", "resource, other"})
    void thePlanOfTwoDirectoriesNamesEnvironmentsThatApplyKnows(String layout, String namespace) {
        for (String size : List.of("10Gi", "20Gi")) {
            var db = StatefulStack.etcd("db").bootstrapped().storage(size);
            declared = List.of(
                    Environment.of("eu/qa", db.namespace(namespace)).context("qa"),
                    Environment.of("staging", db.namespace("shop")).context("staging"));
            run(0, "generate --output @/" + size + " --layout=" + layout + STACKS);
        }

        assertThat(run(1, "plan --applied-by=argocd @/10Gi @/20Gi"))
                .containsPattern("statefulstack apply \\S+ --environment eu/qa --environment staging\n");
    }

    @ParameterizedTest
    @CsvSource({"stack, eu/old", "resource, eu/old", "resource, old"})
    void aRemovedEnvironmentIsDeletedInItsOwnContext(String layout, String removed) {
        Environment eu =
                Environment.of("eu", StatefulStack.etcd("db").namespace("eu")).context("eu");
        declared = List.of(eu, environment(removed, "1Gi"));
        run(0, GENERATE + " --layout=" + layout);
        declared = List.of(eu);

        String plan = "plan @ --details --layout=" + layout + STACKS;
        for (String selection : List.of("", " --environment " + removed)) {
            assertThat(run(0, plan + selection))
                    .contains("kubectl --context " + removed + " -n shop delete statefulset db");
        }
    }

    @Test
    void aFileOfTheUserInAPendingEnvironmentFailsOnlyTheCheckOfAll() throws IOException {
        leaveProductionPending();
        Files.writeString(manifests.resolve("production/mine.yaml"), "kind: ConfigMap\n");

        assertThat(run(1, CHECK)).contains("extra    production/mine.yaml");
        assertThat(run(0, CHECK + STAGING)).doesNotContain("mine.yaml");
    }

    @Test
    void revertingTheChangeEndsWhatIsPending() throws IOException {
        leaveProductionPending();
        declared = all("1Gi");

        assertThat(run(0, GENERATE + STAGING)).doesNotContain("pending");
        assertThat(index()).doesNotContain("pending");
        run(0, CHECK);
    }

    @Test
    void anotherLayoutOrLibraryLeavesTheOldFilesReadable() throws IOException {
        run(0, GENERATE);
        Map<String, String> production = files("production");

        run(0, GENERATE + " --layout=resource" + STAGING);

        assertThat(files("production")).isEqualTo(production);
        assertThat(manifests.resolve("staging-eu/db.yaml")).doesNotExist();
        run(0, CHECK + " --layout=resource");
        run(0, "lint --fail-on=error @");
        assertThat(run(0, "plan @ @ --environment production")).contains("nothing changes");
    }

    @Test
    void addedAndRemovedEnvironmentsArePendingToo() throws IOException {
        declared = List.of(
                Environment.of("eu", StatefulStack.etcd("db").namespace("eu")),
                Environment.of("eu/old", StatefulStack.etcd("db").namespace("old")));
        String layout = " --layout=resource";
        run(0, GENERATE + layout);
        Map<String, String> old = files("eu/old");
        declared = List.of(declared.getFirst(), environment("new", "1Gi"));

        assertThat(run(0, GENERATE + layout + " --environment eu")).contains("pending  eu/old: ", "pending  new: ");
        assertThat(files("eu/old")).isEqualTo(old);
        assertThat(manifests.resolve("new")).doesNotExist();
        assertThat(index()).doesNotContain("kubectl context");
        run(0, CHECK + layout);

        assertThat(run(0, GENERATE + layout + " --environment eu/old")).contains("promoted eu/old", "pending  new");
        assertThat(manifests.resolve("eu/old")).doesNotExist();
    }

    @Test
    void anErrorInAnotherEnvironmentWritesNothing() throws IOException {
        run(0, GENERATE);
        Map<String, String> before = files("");
        declared = List.of(environment("staging-eu", "2Gi"), environment("production", "much"));

        assertThat(run(1, GENERATE + STAGING)).contains("much", "in production");
        assertThat(files("")).isEqualTo(before);
    }

    @ParameterizedTest
    @CsvSource({
        "2, generate --output @ STACKS",
        "2, check --output @ STACKS",
        "2, plan @ STACKS",
        "2, plan @ @",
        "2, plan --live @",
        "2, apply STACKS",
        "2, apply @",
        "2, secrets --offline @",
        "1, print STACKS",
        "1, images STACKS",
        "1, requirements STACKS"
    })
    void eachValueMustMatch(int exitCode, String command) throws IOException {
        run(0, GENERATE);
        Map<String, String> before = files("");
        declared = all("2Gi");
        String line = command.replace(" STACKS", STACKS) + STAGING;

        assertThat(run(exitCode, line + " --environment prod"))
                .contains("there is no environment 'prod'; ", "'production'");
        assertThat(run(exitCode, line + " --environment dev-*")).contains("no environment matches 'dev-*'");
        assertThat(files("")).isEqualTo(before);
    }

    @Test
    void patternsSelectInProjectsAndDirectories() {
        run(0, GENERATE);
        Path old = manifests;
        manifests = repository.resolve("new");
        declared = all("2Gi");
        run(0, GENERATE);

        assertThat(run(0, "print" + STACKS + STAGING))
                .contains("environment: staging-eu", "environment: staging-us")
                .doesNotContain("environment: production");
        assertThat(run(0, "plan --details " + old + " @" + STAGING))
                .contains("--context staging-eu", "--context staging-us")
                .doesNotContain("production");
    }

    @Test
    void clustersAreNeverGuessed() {
        declared = List.of(
                environment("staging-eu", "1Gi"),
                environment("staging-us", "1Gi"),
                Environment.of("production", StatefulStack.etcd("db").namespace("shop")));
        run(0, GENERATE);

        assertThat(run(2, "apply" + STACKS)).contains("name the one that this cluster runs");
        assertThat(run(2, "apply @ --context=one" + STAGING)).contains("the environments name different contexts");
        assertThat(run(2, "apply @ --environment *")).contains("name a kubectl context, but not production");
        assertThat(run(2, "secrets --offline @" + STAGING)).contains("name the one", "'staging-eu', 'staging-us'");
        assertThat(run(2, "apply @/production --environment production")).contains("has no environments");
    }

    @Test
    @Tag("exhaustive")
    void thePlanOfAPullRequestHasWhatItsMergeChanges() throws IOException, InterruptedException {
        run(0, GENERATE);
        shell("git init -q && git add . && git -c user.name=test -c user.email=test@example.com"
                + " -c commit.gpgsign=false commit -qm change");
        declared = all("2Gi");
        String provider = " --provider '" + Changed.class.getName() + "'";
        run(0, GENERATE + STAGING);

        for (String old : List.of("HEAD:manifests", "manifests --against HEAD")) {
            assertThat(shell(Processes.JAVA + "dev.statefulstack.Main plan --format=json " + old + provider))
                    .containsPattern("(?s)\"staging-us\".*rolls.*\"production\".*nothing changes");
        }
        assertThat(run(0, "plan @ --environment production" + STACKS)).doesNotContain("nothing changes");
    }

    private String shell(String command) throws IOException, InterruptedException {
        return Processes.run(repository, Map.of(), List.of("bash", "-c", command))
                .out();
    }
}
