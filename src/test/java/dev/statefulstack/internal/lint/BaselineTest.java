package dev.statefulstack.internal.lint;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.lint.LintResult;
import dev.statefulstack.lint.RulePairs;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A repository with old findings starts green, and stays strict about new ones. */
class BaselineTest {
    private static final String RULE = "readiness-probe-missing";

    @TempDir
    private Path folder;

    private Path manifest;
    private Path baseline;

    @BeforeEach
    void oldRepository() throws IOException {
        baseline = folder.resolve(".statefulstack-lint");
        manifest = folder.resolve("db.yaml");
        Files.writeString(manifest, RulePairs.text(RULE, "wrong.yaml"));
        Files.writeString(baseline, lint().baseline());
    }

    private LintResult lint() {
        return StatefulStack.lint(manifest.toString()).baseline(baseline).run();
    }

    @Test
    void knownFindingsAreSilencedAndCounted() {
        LintResult result = lint();
        assertThat(result.findings()).isEmpty();
        assertThat(result.exitCode(Severity.WARNING)).isZero();
        assertThat(result.summary()).endsWith("1 more is listed in " + baseline);
    }

    @Test
    void aBaselineFromWindowsIsReadOrItsEncodingIsNamed() throws IOException {
        String text = "\uFEFF" + Files.readString(baseline).replace("\n", "\r\n");
        Files.writeString(baseline, text);
        assertThat(lint().exitCode(Severity.WARNING)).isZero();
        Files.writeString(baseline, text, StandardCharsets.UTF_16LE);
        assertThat(lint().failures()).containsExactly(baseline + ": the file is not UTF-8 text; save it as UTF-8");
    }

    @Test
    void aNewFindingFails() throws IOException {
        Files.writeString(
                manifest, Files.readString(manifest).replace("serviceName: db-headless", "serviceName: db-heedless"));
        assertThat(lint().findings()).extracting(Finding::id).contains("sts-service-missing");
        assertThat(lint().exitCode(Severity.WARNING)).isEqualTo(1);
    }

    @Test
    void reasonsStayWhenTheFileIsWrittenAgain() throws IOException {
        String reason = "the image answers late";
        Files.writeString(baseline, Files.readString(baseline).replaceAll("# known .*", "# " + reason));
        assertThat(lint().baseline()).isEqualTo(Files.readString(baseline)).contains(reason);
    }

    @Test
    void aStaleLineIsReported() throws IOException {
        Files.writeString(manifest, RulePairs.text(RULE, "right.yaml"));
        LintResult result = lint();
        assertThat(result.findings()).singleElement().satisfies(finding -> {
            assertThat(finding.id()).isEqualTo("known-finding-gone");
            assertThat(finding.where()).isEqualTo(baseline + ":3:1");
            assertThat(finding.severity()).isEqualTo(Severity.INFO);
        });
        assertThat(result.baseline().lines()).allMatch(line -> line.startsWith("#"));
    }

    /** Nobody can know what else is in a file that cannot be read, and its lines wait until it can. */
    @Test
    void aBrokenFileIsNeverKnown() throws IOException {
        String before = Files.readString(baseline);
        Files.writeString(manifest, "a: b: c\n");
        assertThat(lint().baseline()).isEqualTo(before);
        Files.writeString(baseline, before + "db.yaml: yaml-syntax db.yaml: anything # no\n");
        assertThat(lint().exitCode(Severity.ERROR)).isEqualTo(1);
    }

    @Test
    void aLineWithoutAReasonIsRefused() throws IOException {
        Files.writeString(baseline, "db.yaml: readiness-probe-missing StatefulSet prod/db: none\n");
        LintResult result = lint();
        assertThat(result.failures())
                .singleElement()
                .asString()
                .contains(":1: ")
                .contains("no reason");
        assertThat(result.exitCode(Severity.ERROR)).isEqualTo(2);
    }

    @Test
    void aBaselineOf9c5050aSilencesItsFindingsInAnyWording() throws IOException {
        Path old = Path.of("src/test/compat/9c5050a/known");
        for (String name : List.of("cassandra.yaml", "kafka.yaml", "my-app.yaml", "no-port.yaml", "wrong.yaml")) {
            Files.copy(old.resolve(name), folder.resolve(name));
        }
        Files.delete(manifest);
        String written = Files.readString(old.resolve(".statefulstack-lint"));
        String reworded = written.replaceAll("(?m)^(\\S+: .*?): .* # ", "$1: other words: entirely # ");
        assertThat(reworded).doesNotContain("there is no selector");
        for (String text : List.of(written, reworded, reworded.replace("\n", "\r\n"))) {
            Files.writeString(baseline, text.replace("when the lint was introduced", "since Monday"));
            LintResult result =
                    StatefulStack.lint(folder.toString()).baseline(baseline).run();
            assertThat(result.findings()).allMatch(finding -> finding.severity() == Severity.INFO);
            assertThat(result.baseline())
                    .as("converted lines keep their reasons")
                    .doesNotContain("introduced", "other words")
                    .contains("kafka.yaml: required-field-missing StatefulSet production/kafka spec.selector: 1 finding"
                            + " # known since Monday\n");
        }
    }

    @Test
    void aBaselineOf9945a91SilencesItsFindingsByTheirDigests() {
        Path known = Path.of("src/test/compat/9945a91/known");
        Path written = known.resolve(".statefulstack-lint");
        String[] withDigests = {"probe-command-ref", "env-ref-undefined"};
        assertThat(StatefulStack.lint(known.toString()).run().findings())
                .extracting(Finding::id)
                .contains(withDigests);
        assertThat(StatefulStack.lint(known.toString()).baseline(written).run().findings())
                .extracting(Finding::id)
                .doesNotContain(withDigests)
                .doesNotContain("required-field-missing", "port-out-of-range");
    }

    /** The files were written by {@code lint --write-baseline} of that commit, for the wrong manifest of each rule. */
    @ParameterizedTest
    @ValueSource(strings = {"83b1126", "9c5050a", "9945a91"})
    @Tag("exhaustive")
    void anOldBaselineSilencesItsFindingsOfEveryGeneralRule(String commit) throws IOException {
        Path written = Path.of("src/test/resources/lint/baselines", commit + ".txt");
        Files.writeString(baseline, Files.readString(written).replace("FOLDER/", folder + File.separator));
        List<String> lines = Files.readAllLines(written);
        int silenced = 0;
        for (String id : RulePairs.ids()) {
            if (Lint.canBeInBaseline(id)
                    && lines.stream().anyMatch(line -> line.startsWith(id + ".yaml: " + id + " "))) {
                manifest = folder.resolve(id + ".yaml");
                Files.writeString(manifest, RulePairs.text(id, "wrong.yaml"));
                assertThat(lint().findings()).extracting(Finding::id).doesNotContain(id);
                silenced++;
            }
        }
        assertThat(silenced).isGreaterThan(50);
    }

    @Test
    void aLineOf83b1126SilencesAllFindingsAtItsPath() throws IOException {
        Files.writeString(manifest, service("[{name: a, port: 70000}, {name: b, port: 70001}]"));
        Files.writeString(baseline, "db.yaml: port-out-of-range Service prod/db spec.ports # old\n");
        assertThat(lint().findings()).isEmpty();
        assertThat(lint().baseline().lines())
                .filteredOn(line -> line.endsWith(" # old"))
                .hasSize(2);
    }

    @Test
    void aSecondFindingAtAKnownPathIsNew() throws IOException {
        Files.writeString(manifest, service("[{name: a, port: 70000}]"));
        Files.writeString(baseline, lint().baseline());
        Files.writeString(manifest, service("[{name: a, port: 70000}, {name: b, port: 70001}]"));
        assertThat(lint().findings()).extracting(Finding::id).containsExactly("port-out-of-range");
    }

    /** A colon in the message keeps findings from being merged. */
    @Test
    void rewordingThatSplitsAMergedFindingKeepsItSilenced() throws IOException {
        Files.writeString(manifest, service("[{name: a, port: 80}]"));
        Files.writeString(baseline, linting("a is wrong", "b is missing").baseline());
        assertThat(Files.readString(baseline)).containsOnlyOnce("reworded");
        assertThat(linting("a: wrong", "b: missing").findings()).isEmpty();
        Files.delete(baseline);
        assertThat(linting("a: wrong", "b: missing").findings()).hasSize(2);
    }

    private LintResult linting(String... messages) {
        ManifestCheck check = all -> {
            for (String message : messages) {
                all.documents().getFirst().report(Rule.warning("reworded", "why", "source"), "spec", message, "fix");
            }
        };
        return Lint.of(manifest.toString())
                .with(List.of(check))
                .baseline(baseline)
                .run();
    }

    @Test
    void gitLabFingerprintsDoNotDependOnTheMessage() throws IOException {
        Files.writeString(manifest, service("[{name: a, port: 80}]"));
        String fingerprint = "\"reworded " + manifest + " Service prod/db spec 1\"";
        assertThat(linting("one wording").gitlab()).contains(fingerprint);
        assertThat(linting("another: wording").gitlab()).contains(fingerprint);
    }

    @Test
    void eachLineSilencesOneFinding() throws IOException {
        Files.writeString(manifest, service("[{name: a, port: 70000}, {name: b, port: 70001}]"));
        String line = "db.yaml: port-out-of-range Service prod/db spec.ports: other words # old\n";
        List<Long> left = new ArrayList<>();
        for (int lines = 0; lines <= 2; lines++) {
            Files.writeString(baseline, line.repeat(lines));
            left.add(lint().findings().stream()
                    .filter(finding -> finding.id().equals("port-out-of-range"))
                    .count());
        }
        assertThat(left).containsExactly(2L, 1L, 0L);
    }

    private static String service(String ports) {
        return "apiVersion: v1\nkind: Service\nmetadata: {name: db, namespace: prod}\nspec: {ports: " + ports + "}\n";
    }

    @Test
    void anotherWrongValueAtAKnownPlaceIsNew() throws IOException {
        Files.writeString(manifest, RulePairs.text("sts-service-missing", "wrong.yaml"));
        Files.writeString(baseline, lint().baseline());
        assertThat(Files.readString(baseline)).containsPattern("spec.serviceName: value [0-9a-f]{4} # ");

        Files.writeString(manifest, "# moved\n" + Files.readString(manifest).replace("db-nodes", "'db-nodes'"));
        assertThat(lint().findings()).isEmpty();
        Files.writeString(manifest, Files.readString(manifest).replace("db-nodes", "db-pods"));
        assertThat(lint().findings()).extracting(Finding::id).contains("sts-service-missing");
    }

    @Test
    void aLineDoesNotDependOnASecret() throws IOException {
        String text = RulePairs.text("env-password-as-text", "wrong.yaml");
        Files.writeString(manifest, text);
        String first = lint().baseline();
        Files.writeString(manifest, text.replace("hunter2", "another"));
        assertThat(lint().baseline()).isEqualTo(first).contains("env-password-as-text");
    }

    @Test
    void theMessageOfAnOldLineIsNeverPrinted() throws IOException {
        Files.writeString(baseline, "db.yaml: value-not-valid Secret prod/db data: data is 'hunter2' # old\n");
        assertThat(lint().json()).contains("known-finding-gone").doesNotContain("hunter2");
    }
}
