package dev.statefulstack.lint;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;

/** What is read, in which forms it is told, and what the exit code says. */
class LintCommandTest {
    private static final String SERVICE = """
            apiVersion: v1
            kind: Service
            metadata:
              name: db
              namespace: prod
            spec:
              clusterIP: None
              selector:
                app: db
              ports:
              - name: peer
                port: 7000
            """;

    private static final String SET = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata:
              name: db
              namespace: prod
            spec:
              serviceName: db
              selector:
                matchLabels:
                  app: db
              template:
                metadata:
                  labels:
                    app: db
                spec:
                  containers:
                  - name: db
                    image: registry.example.com/db:1.0
                    ports:
                    - containerPort: 7000
            """;

    @TempDir
    private Path folder;

    private void write(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
    }

    private LintResult lint(String... names) {
        return StatefulStack.lint(Arrays.stream(names)
                        .map(name -> folder.resolve(name).toString())
                        .toArray(String[]::new))
                .run();
    }

    private static List<String> serious(LintResult result) {
        return result.findings().stream()
                .filter(finding -> finding.severity() != Severity.INFO)
                .map(Finding::id)
                .toList();
    }

    @Test
    void aServiceInOneFileAndItsSetInAnotherAreSeenTogether() throws IOException {
        write("service.yaml", SERVICE.replace("app: db", "app: other"));
        write("set.yml", SET);
        LintResult result = lint("");
        assertThat(serious(result)).containsExactly("sts-service-selector-mismatch");
        assertThat(result.findings().getFirst().position().file()).endsWith("service.yaml");
        assertThat(result.manifests()).isEqualTo(2);
    }

    @Test
    void foldersHoldYamlAndJsonAndHideWhatIsHidden() throws IOException {
        write("a/b/set.yaml", SET);
        write("a/service.json", "{\n\t\"apiVersion\": \"v1\", \"kind\": \"Service\", \"metadata\": {\"name\": \"x\"}}");
        write("a/notes.txt", "{{ no yaml");
        write(".git/x.yaml", "a: b: c");
        write("values.yaml", "replicas: 3\n");
        LintResult result = lint("");
        assertThat(lint("a/../.").manifests()).isEqualTo(2);
        assertThat(result.manifests()).isEqualTo(2);
        assertThat(result.failures()).isEmpty();
    }

    @Test
    void patternsNameFiles() throws IOException {
        write("a/one.yaml", SET);
        write("a/two.txt", SET);
        assertThat(lint("a/*.yaml").manifests()).isEqualTo(1);
        assertThat(lint("**.yaml").manifests()).isEqualTo(1);
        assertThat(lint("b/*.yaml").failures()).singleElement().asString().contains("there is no folder");
        assertThat(lint("a/*.yml").failures()).singleElement().asString().contains("no file matches");
    }

    @Test
    void whatCannotBeReadIsNamedAndTheExitCodeIsTwo() throws IOException {
        write("set.yaml", SET);
        LintResult result = lint("set.yaml", "missing.yaml");
        assertThat(result.failures()).singleElement().asString().endsWith("missing.yaml: there is no such file");
        assertThat(result.exitCode(Severity.WARNING)).isEqualTo(2);
        assertThat(result.text(false)).contains("cannot read ");
    }

    @Test
    void inputWithoutManifestsIsAFailure() throws IOException {
        write("values.yaml", "replicas: 3\n");
        LintResult result = lint("");
        assertThat(result.failures()).singleElement().asString().endsWith("no manifests found");
        assertThat(result.exitCode(Severity.ERROR)).isEqualTo(2);
    }

    /** A list in a file of many lines: each address at its own line, and one finding for what is wrong with all. */
    @Test
    void aFindingHasItsLineAndMergesTheSameCause() {
        String file = """
                apiVersion: v1
                kind: ConfigMap
                metadata:
                  name: db
                  namespace: prod
                data:
                  peers.conf: |

                    # members
                    a=db-0.db:7000
                    b=db-1.db-peers:7000
                    c=db-2.db-peers:7000
                """;
        String reads = SET.replace("  serviceName: db\n", "  serviceName: db\n  replicas: 3\n")
                + "      volumes:\n      - name: peers\n        configMap:\n          name: db\n";
        Finding wrong =
                StatefulStack.lint()
                        .text("all.yaml", file + "---\n" + SERVICE + "---\n" + reads)
                        .run()
                        .findings()
                        .stream()
                        .filter(finding -> finding.severity() == Severity.ERROR)
                        .reduce((one, two) -> {
                            throw new AssertionError(one + "\n" + two);
                        })
                        .orElseThrow();
        assertThat(wrong.where()).isEqualTo("all.yaml:11:7");
        assertThat(wrong.what())
                .isEqualTo("db-1.db-peers, db-2.db-peers: the DNS names of the pods of db are under db");
    }

    @Test
    void symlinkCyclesTerminate() throws IOException {
        write("a/set.yaml", SET);
        Files.createSymbolicLink(folder.resolve("a/again"), folder);
        Files.createSymbolicLink(folder.resolve("a/self.yaml"), folder.resolve("a/self.yaml"));
        Files.createDirectory(folder.resolve("a/folder.yaml"));
        assertThat(lint("").manifests()).isEqualTo(1);
    }

    @Test
    void aTemplateIsSkippedInAFolderAndRejectedWhenNamed() throws IOException {
        write("templates/set.yaml", "{{- if .Values.x }}\nkind: {{ .Values.kind }}\n{{- end }}\n");
        assertThat(lint("").exitCode(Severity.WARNING)).isZero();
        LintResult named = lint("templates/set.yaml");
        assertThat(serious(named)).containsExactly("yaml-template");
        assertThat(named.exitCode(Severity.ERROR)).isEqualTo(1);
    }

    @Test
    void settingsOfToolsAreNoErrorsBesideManifestsAndManifestsAre() throws IOException {
        write("db.yaml", SERVICE + "---\n" + SET);
        write("tsconfig.json", "{\n  // strict is best\n  \"strict\": true\n}\n");
        Files.write(folder.resolve("names.yaml"), "name: Jörg\n".getBytes(StandardCharsets.ISO_8859_1));
        assertThat(serious(lint(""))).isEmpty();
        assertThat(lint("").findings())
                .filteredOn(Finding::id, "yaml-no-manifest")
                .hasSize(2);
        assertThat(serious(lint("tsconfig.json", "names.yaml"))).containsExactly("yaml-syntax", "yaml-syntax");
        write("more.yaml", "kind: Service\nx: y: z\n");
        assertThat(serious(lint(""))).containsExactly("yaml-syntax");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-16LE", "UTF-16BE", "UTF-32"})
    void aManifestInAnUnmarkedEncodingIsNeitherSkippedNorQuoted(String charset) throws IOException {
        Files.writeString(folder.resolve("db.yaml"), "password: hunter2\n" + SERVICE, Charset.forName(charset));
        LintResult result = lint("");
        assertThat(serious(result)).containsExactly("yaml-syntax");
        assertThat(result.text(false)).contains("save the file as UTF-8").doesNotContain("\\u0000");
    }

    @Test
    void jsonThatOnlyNewerKubectlsReadIsAnErrorInAManifestAndIsLookedAt() throws IOException {
        write("settings.json", "{\"strict\": true,}\n");
        write(
                "service.json",
                "{\"apiVersion\": \"v1\", \"kind\": \"Service\", \"metadata\": {\"name\": \"x\"}, \"spec\": {\"prots\": []},}\n");
        LintResult result = lint("");
        assertThat(serious(result)).containsExactly("unknown-field", "json-syntax");
        assertThat(result.findings())
                .filteredOn(Finding::id, "json-syntax")
                .extracting(Finding::path, Finding::why)
                .containsExactly(tuple(
                        "Service x",
                        "kubectl before 1.33 rejects the whole file: it parses a file that starts with { as JSON"));
    }

    @Test
    void aSpaceThatIsNoneIsNamedWhereItHidesAField() {
        String copied = SERVICE.replace("  namespace", "\u00A0 namespace");
        assertThat(StatefulStack.lint().text("db.yaml", copied).run().findings())
                .filteredOn(Finding::id, "unknown-field")
                .extracting(Finding::what)
                .containsExactly("there is no field '\\u00A0 namespace' here");
    }

    @Test
    void standardInputIsReadAsHelmWritesIt() {
        String rendered = "---\n# Source: db/templates/service.yaml\n" + SERVICE.replace("app: db", "app: other")
                + "---\n# Source: db/templates/set.yaml\n" + SET;
        LintResult result = StatefulStack.lint()
                .input(new ByteArrayInputStream(rendered.getBytes(StandardCharsets.UTF_8)))
                .run();
        Finding finding = result.findings().getFirst();
        assertThat(finding.where()).isEqualTo("<stdin>:10:3");
        assertThat(finding.origin()).isEqualTo("db/templates/service.yaml");
    }

    @Test
    void listsAreExpandedAndCustomResourcesSkipped() {
        String list = "apiVersion: v1\nkind: List\nitems:\n- "
                + SERVICE.replace("app: db", "app: other").strip().replace("\n", "\n  ") + "\n- "
                + SET.strip().replace("\n", "\n  ") + "\n";
        LintResult result = StatefulStack.lint()
                .text("list.yaml", list)
                .text(
                        "cr.yaml",
                        "apiVersion: serving.knative.dev/v1\nkind: Service\nmetadata: {name: x}\nspec:\n "
                                + " template:\n    spec:\n      containers: [{image: a}]\n")
                .run();
        assertThat(serious(result)).containsExactly("sts-service-selector-mismatch");
        assertThat(result.manifests()).isEqualTo(3);
    }

    @Test
    void theTextShowsTheLineWithTheVeryScalar() {
        LintResult result = StatefulStack.lint()
                .text("k/set.yaml", SET + "---\n" + SERVICE.replace("app: db", "app: other"))
                .run();
        assertThat(result.text(false)).contains("""
                k/set.yaml:29:3: error: the Service selects {app=other}, and the pods of db have {app=db} [sts-service-selector-mismatch]
                  29 |   selector:
                     |   ^
                  in:  Service prod/db spec.selector
                  why: the Service does not select the StatefulSet's pods, so their DNS names do not resolve
                  fix: use the labels of the StatefulSet's selector
                """);
        assertThat(result.text(false))
                .endsWith("1 error, 0 warnings, " + (result.findings().size() - 1) + " info in 2 manifests\n");
        assertThat(result.text(false)).doesNotContain("\u001B").doesNotContain(": info: ");
        assertThat(result.infos(false).lines()).hasSize(result.findings().size() - 1);
        assertThat(result.text(true)).contains("\u001B[1;31merror\u001B[0m");
    }

    @Test
    void controlCharactersAreEscaped() {
        LintResult result = StatefulStack.lint()
                .text("x\u001B[2J.yaml", "a: \"\\e\": \"\\e\"\n")
                .run();
        assertThat(result.text(false)).doesNotContain("\u001B");
    }

    @Test
    void theExitCodeFollowsTheSeverity() {
        LintResult warning = StatefulStack.lint()
                .text("a.yaml", SET.replace("  serviceName: db\n", "  serviceName: db\n  replicas: 3\n"))
                .run();
        assertThat(serious(warning)).containsOnly("sts-service-missing", "readiness-probe-missing");
        assertThat(warning.exitCode(Severity.WARNING)).isEqualTo(1);
        assertThat(warning.exitCode(Severity.ERROR)).isZero();
        LintResult info = StatefulStack.lint().text("a.yaml", SET).run();
        assertThat(info.findings()).isNotEmpty().allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(info.exitCode(Severity.WARNING)).isZero();
        assertThat(info.exitCode(Severity.INFO)).isZero();
    }

    @Test
    void anAnnotationSilencesARuleOnItsObject() {
        String allowed = SERVICE.replace(
                        "  name: db\n",
                        "  name: db\n  annotations:\n    statefulstack.dev/allow.sts-service-selector-mismatch:"
                                + " moved later\n")
                .replace("app: db", "app: other");
        assertThat(serious(StatefulStack.lint()
                        .text("a.yaml", allowed + "---\n" + SET)
                        .run()))
                .isEmpty();
    }

    @Test
    void manifestsWithoutNamespaceAreWhereTheOthersAre() {
        String unstated = SERVICE.replace("  namespace: prod\n", "");
        assertThat(serious(StatefulStack.lint()
                        .text("a.yaml", unstated + "---\n" + SET)
                        .run()))
                .isEmpty();
    }

    @Test
    @SuppressWarnings("unchecked")
    void sarifHasWhatItsSpecificationRequires() {
        LintResult result = StatefulStack.lint()
                .text("a b/ü.yaml", SET + "---\n" + SERVICE.replace("app: db", "app: \"o\\u0007\\\"ther\""))
                .run();
        Map<String, Object> log = (Map<String, Object>) json(result.sarif());
        assertThat(log.get("version")).isEqualTo("2.1.0");
        assertThat((String) log.get("$schema")).contains("sarif-2.1.0");
        Map<String, Object> run = ((List<Map<String, Object>>) log.get("runs")).getFirst();
        Map<String, Object> driver = (Map<String, Object>) ((Map<String, Object>) run.get("tool")).get("driver");
        assertThat(driver.get("name")).isEqualTo("statefulstack");
        List<Map<String, Object>> rules = (List<Map<String, Object>>) driver.get("rules");
        List<Map<String, Object>> results = (List<Map<String, Object>>) run.get("results");
        assertThat(results).hasSameSizeAs(result.findings());
        for (Map<String, Object> found : results) {
            assertThat(rules.get((int) found.get("ruleIndex")).get("id")).isEqualTo(found.get("ruleId"));
            assertThat(found.get("level")).isIn("error", "warning", "note");
            assertThat((String) ((Map<String, Object>) found.get("message")).get("text"))
                    .isNotBlank();
            Map<String, Object> place = (Map<String, Object>) ((List<Map<String, Object>>) found.get("locations"))
                    .getFirst()
                    .get("physicalLocation");
            assertThat(((Map<String, Object>) place.get("artifactLocation")).get("uri"))
                    .isEqualTo("a%20b/%C3%BC.yaml");
            assertThat((int) ((Map<String, Object>) place.get("region")).get("startLine"))
                    .isPositive();
            assertThat((int) ((Map<String, Object>) place.get("region")).get("startColumn"))
                    .isPositive();
        }
    }

    /** GitLab leaves out all issues from the first one on that lacks any of these. */
    @Test
    @SuppressWarnings("unchecked")
    void gitlabGetsWhatItsSchemaRequires() {
        LintResult result = StatefulStack.lint()
                .text("k8s/a.yaml", SET + "---\n" + SERVICE.replace("app: db", "app: other"))
                .run();
        List<Map<String, Object>> issues = (List<Map<String, Object>>) json(result.gitlab());
        assertThat(issues).hasSameSizeAs(result.findings()).isNotEmpty();
        for (Map<String, Object> issue : issues) {
            assertThat((String) issue.get("description")).isNotBlank();
            assertThat(issue.get("severity")).isIn("info", "minor", "major", "critical", "blocker");
            Map<String, Object> location = (Map<String, Object>) issue.get("location");
            assertThat(location.get("path")).isEqualTo("k8s/a.yaml");
            assertThat((int) ((Map<String, Object>) location.get("lines")).get("begin"))
                    .isPositive();
        }
        assertThat(issues).extracting(issue -> issue.get("fingerprint")).doesNotHaveDuplicates();
    }

    @Test
    @SuppressWarnings("unchecked")
    void jsonHoldsEachFindingInSimpleValues() {
        LintResult result = StatefulStack.lint().text("a.yaml", SET).run();
        Map<String, Object> log = (Map<String, Object>) json(result.json());
        List<Map<String, Object>> findings = (List<Map<String, Object>>) log.get("findings");
        assertThat(findings).hasSameSizeAs(result.findings());
        assertThat(findings.getFirst())
                .containsKeys("id", "severity", "file", "line", "column", "path", "what", "why", "fix");
        assertThat(log.get("manifests")).isEqualTo(1);
    }

    private static Object json(String text) {
        return new Load(LoadSettings.builder().build()).loadFromString(text);
    }
}
