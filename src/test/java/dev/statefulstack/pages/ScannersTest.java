package dev.statefulstack.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Runs checkov and Trivy on README's shop, and holds the page and the ignore files to their findings. */
@Tag("extended")
class ScannersTest {
    private static final Path EXAMPLES = Path.of("examples/scanners");
    private static final Page PAGE = Page.of(Path.of("src/doc/security/scanners.md"));

    @TempDir
    Path folder;

    private record Found(String rule, String file) {}

    @Test
    void theIgnoreFilesListExactlyTheFindings() throws Exception {
        generate(shop());
        List<Found> found = scan();
        assertThat(found).extracting(Found::rule).hasSameElementsAs(rulesIn(PAGE.text()));

        for (Object entry : all(copyExample("checkov.yaml"), "skip-check")) {
            String[] parts = entry.toString().split(":", 2);
            assertThat(found)
                    .as("a use of %s", entry)
                    .anyMatch(each -> each.rule().equals(parts[0])
                            && (parts.length == 1 || each.file().matches(parts[1])));
        }
        for (Object entry : all(copyExample("trivyignore.yaml"), "misconfigurations")) {
            List<Object> paths = all(entry, "paths");
            for (Object glob : paths.isEmpty() ? List.<Object>of("**") : paths) {
                assertThat(found)
                        .as("a use of %s in %s", entry, glob)
                        .anyMatch(each -> each.rule().equals(text(entry, "id"))
                                && FileSystems.getDefault()
                                        .getPathMatcher("glob:" + glob)
                                        .matches(Path.of(each.file())));
            }
        }
        for (String command : commands()) {
            Processes.Result result = run(command + " --quiet");
            assertThat(result.exitCode()).as("%s", result).isZero();
        }
    }

    @Test
    void theOptionsRemoveTheirFindings() throws Exception {
        generate(shop().replace(".springBoot()", ".springBoot().readOnlyRoot().scratch(\"/tmp\")")
                        .replace("emit(", "var shop = (")
                + """
                for (String image : shop.manifests().images().keySet()) {
                    shop = shop.images(image + "@sha256:" + "a".repeat(64));
                }
                emit(shop.defaultCpuLimit("2"));
                """);

        assertThat(scan())
                .extracting(Found::rule)
                .hasSameElementsAs(rulesIn(PAGE.text().split("## Findings that remain", 2)[1]));
    }

    private static String shop() {
        return Page.of(Path.of("README.md")).blocks().stream()
                .map(Page.Block::text)
                .filter(text -> text.contains("emit(Environment"))
                .findFirst()
                .orElseThrow();
    }

    private void generate(String script) throws IOException {
        Path file = Files.writeString(folder.resolve("shop.jsh"), script);
        assertThat(Main.run(
                        System.out,
                        System.err,
                        "generate",
                        file.toString(),
                        "--output",
                        folder.resolve("manifests").toString()))
                .isZero();
    }

    private static List<String> commands() {
        return PAGE.blocks().getFirst().text().lines().toList();
    }

    /** Runs the page's commands without their ignore files. */
    private List<Found> scan() throws Exception {
        List<Found> found = new ArrayList<>();
        Object checkov = report(commands().get(0).replace("--config-file checkov.yaml", "--quiet --compact -o json"));
        assertThat(all(checkov, "summary", "parsing_errors")).containsOnly(0);
        for (Object check : all(checkov, "results", "failed_checks")) {
            found.add(new Found(text(check, "check_id"), text(check, "file_path")));
        }
        Object trivy = report(commands().get(1).replace("--ignorefile trivyignore.yaml", "--quiet -f json"));
        for (Object file : all(trivy, "Results")) {
            all(file, "Misconfigurations", "ID")
                    .forEach(id -> found.add(new Found(id.toString(), "/" + text(file, "Target"))));
        }
        return found;
    }

    private Object report(String command) throws Exception {
        Processes.Result result = run(command);
        assertThat(result.out()).as(result.err()).isNotBlank();
        return new Yaml().load(result.out());
    }

    private Processes.Result run(String command) throws Exception {
        return Processes.run(
                folder,
                Map.of(),
                List.of(Path.of("src/release/scanners.sh").toAbsolutePath().toString(), "sh", "-c", command));
    }

    /** Returns the parsed file. */
    private Object copyExample(String name) throws IOException {
        return new Yaml().load(Files.readString(Files.copy(EXAMPLES.resolve(name), folder.resolve(name))));
    }

    private static List<String> rulesIn(String text) {
        return Pattern.compile("CKV\\w+|KSV-\\d+")
                .matcher(text)
                .results()
                .map(MatchResult::group)
                .toList();
    }

    private static String text(Object map, String key) {
        return all(map, key).getFirst().toString();
    }

    /** Returns the values at a path of keys, through any lists. */
    private static List<Object> all(Object root, String... keys) {
        Stream<Object> values = items(root);
        for (String key : keys) {
            values = values.flatMap(map -> items(((Map<?, ?>) map).get(key)));
        }
        return values.toList();
    }

    private static Stream<Object> items(Object value) {
        return value instanceof List<?> list ? List.<Object>copyOf(list).stream() : Stream.ofNullable(value);
    }
}
