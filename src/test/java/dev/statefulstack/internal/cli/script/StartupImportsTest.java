package dev.statefulstack.internal.cli.script;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ClassFileImporter;
import dev.statefulstack.PublicOptions;
import dev.statefulstack.pages.Page;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Which imports a script gets; that scripts work with them is what the other tests of scripts show. */
class StartupImportsTest {
    /** A second choice would cost another compilation. */
    private static List<String> imports(String script) {
        List<List<String>> choices = StartupImports.choices(script);
        assertThat(choices).hasSize(1);
        return choices.getFirst();
    }

    @Test
    void repeatingAnImportIsNoConflict() {
        assertThat(imports("import java.util.*; import java.util.List; List<String> names;"))
                .containsExactly("import java.util.*;");
    }

    @Test
    void aScriptOfOneStackGetsTwo() {
        assertThat(imports("emit(StatefulStack.kafka(\"kafka\").namespace(\"production\"));"))
                .containsExactly("import dev.statefulstack.*;", "import static dev.statefulstack.script.Scripts.emit;");
    }

    @Test
    void aTypeBringsEachPackageThatHasOneOfItsName() {
        assertThat(imports("List<StatefulSet> sets;"))
                .containsExactly("import java.util.*;", "import io.fabric8.kubernetes.api.model.apps.*;");
    }

    @Test
    void aSingleTypeImportWinsOverAWildcardImport() {
        assertThat(imports("Probe.http(\"app\", \"/\")"))
                .containsExactly("import dev.statefulstack.plan.Probe;", "import io.fabric8.kubernetes.api.model.*;");
    }

    @Test
    void everyTypeThatTheManualNamesIsImported() {
        String code = Page.all().stream()
                .flatMap(page -> Pattern.compile("(?s)```java.*?```|`[^`\n]+`")
                        .matcher(page.text())
                        .results()
                        .map(MatchResult::group))
                .collect(Collectors.joining(" "));
        Set<String> words = new HashSet<>(List.of(code.split("\\W+", -1)));

        assertThat(PublicOptions.types())
                .filteredOn(type -> words.contains(type.getSimpleName()))
                // Scripts have no JUnit.
                .filteredOn(type -> !type.getPackageName().endsWith(".junit"))
                .hasSizeGreaterThan(40)
                .allSatisfy(StartupImportsTest::assertImported);
    }

    /** Kinds without a model class, such as a ServiceMonitor, are a {@code GenericKubernetesResource}. */
    @Test
    void everyKindThatStacksGenerateIsImported() {
        assertThat(new ClassFileImporter()
                        .importPath("target/classes/dev/statefulstack/internal/model/resources").stream()
                                .flatMap(type -> type.getConstructorCallsFromSelf().stream())
                                .<Class<?>>map(call -> call.getTargetOwner().reflect())
                                .filter(HasMetadata.class::isAssignableFrom)
                                .distinct())
                .hasSizeGreaterThan(8)
                .allSatisfy(StartupImportsTest::assertImported);
    }

    private static void assertImported(Class<?> type) {
        assertThat(imports(type.getSimpleName()))
                .as("the imports in src/main/build/statefulstack.jsh")
                .containsAnyOf("import " + type.getName() + ";", "import " + type.getPackageName() + ".*;");
    }

    /** A line in another form would never be imported. */
    @Test
    void everyImportOfTheStartupFileIsReachable() throws IOException {
        List<String> lines = Files.readAllLines(Path.of("target/classes/dev/statefulstack/statefulstack.jsh")).stream()
                .filter(line -> line.startsWith("import"))
                .toList();
        String everything = "InputStream BigDecimal URI Path List Executor Function Pattern Stream"
                + " emit Pod StatefulSet CronJob NetworkPolicy PodDisruptionBudget Duration Instant";
        String stacks = PublicOptions.types().stream().map(Class::getSimpleName).collect(Collectors.joining(" "));

        assertThat(imports(everything + " " + stacks)).isEqualTo(lines);
    }
}
