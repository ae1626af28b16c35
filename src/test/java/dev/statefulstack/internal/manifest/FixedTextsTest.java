package dev.statefulstack.internal.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.lint.checks.GeneralChecks;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Texts;
import dev.statefulstack.tree.Position;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Generation does not search templates without placeholders. This proves that it would find nothing in them. */
class FixedTextsTest {
    private static final Position IN_FILE = new Position("programs.yaml", 1, 1);

    static List<String> fixed() throws IOException {
        Path folder = Path.of("templates");
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(Files::isRegularFile)
                    .map(file -> folder.relativize(file).toString().replace('\\', '/'))
                    // The files of a new project are in no manifest.
                    .filter(file ->
                            !file.startsWith("project/") && !Texts.of(file).contains("@{"))
                    .sorted()
                    .toList();
        }
    }

    @ParameterizedTest
    @MethodSource("fixed")
    void hasNoSecret(String file) {
        String text = Template.load(file).fill();
        assertThat(configMap(file, text, Position.NONE).isFixedText(text)).isTrue();
        Document read = configMap(file, text, IN_FILE);
        assertThat(read.isFixedText(text)).isFalse();
        assertThat(findings(read)).isEmpty();
    }

    @ParameterizedTest
    @MethodSource("fixed")
    void hasNoAddressOfPodOrService(String file) {
        assertThat(AddressWords.in("program" + file.substring(file.lastIndexOf('.')), Texts.of(file)))
                .filteredOn(FixedTextsTest::mayBeInCluster)
                .isEmpty();
    }

    private static boolean mayBeInCluster(AddressWords.Word word) {
        List<String> labels = word.labels();
        boolean isSrv = labels.size() > 2 && labels.get(1).startsWith("_");
        // A single letter after two slashes is a flag of sed.
        boolean isService = labels.size() == 1 && word.host().matches("[a-z][a-z0-9-]+");
        return (!word.owner().isEmpty()
                        && (labels.size() > 1 || word.inUrl() || !word.ports().isEmpty()))
                || labels.contains("svc")
                || isSrv
                || (word.isName() && isService && !word.host().equals("localhost"));
    }

    @Test
    void anEditedProgramIsSearched() {
        String edited = Template.load("backup/expiry.sh").fill() + "DB_PASSWORD=Xk29fjq0Lm3\n";
        assertThat(findings(configMap("expiry.sh", edited, Position.NONE))).hasSize(1);
    }

    @Test
    void aProgramWithSubstitutedValuesIsSearched() {
        String filled = Template.load("backup/agent.sh").fill("port", "1\nDB_PASSWORD=Xk29fjq0Lm3\n");
        assertThat(findings(configMap("agent.sh", filled, Position.NONE))).hasSize(1);
    }

    private static Document configMap(String file, String text, Position position) {
        MapNode root = new MapNode(List.of(), position)
                .withEntry("apiVersion", ScalarNode.string("v1"))
                .withEntry("kind", ScalarNode.string("ConfigMap"))
                .withAt(ScalarNode.string("programs"), "metadata", "name")
                .withAt(ScalarNode.string(text), "data", file.substring(file.lastIndexOf('/') + 1));
        return new Document(root, "");
    }

    private static List<Finding> findings(Document document) {
        Report report = Report.unredacted();
        GeneralChecks.run(new Inventory(List.of(document.reportingTo(report)), null));
        return report.findings();
    }
}
