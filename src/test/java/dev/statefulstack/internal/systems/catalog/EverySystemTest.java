package dev.statefulstack.internal.systems.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.importer.Adoption;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.catalog.Systems.Known;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.pages.Page;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.StackBase;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What every system in the list has. A new one is held to it by its line there. */
class EverySystemTest {
    static Stream<Named<Known>> systems() {
        return Systems.WITH_STACKS.stream().map(system -> Named.of(system.name(), system));
    }

    /** The first golden case. */
    private static StackBase<?> stack(Known system) {
        return Golden.all().entrySet().stream()
                .filter(golden -> golden.getKey().startsWith(system.name() + "/"))
                .findFirst()
                .orElseThrow()
                .getValue();
    }

    @ParameterizedTest
    @MethodSource("systems")
    void itsStackPassesTheLint(Known system) throws Exception {
        assertThat(StatefulStack.lint()
                        .text("stack.yaml", stack(system).yaml())
                        .run()
                        .findings())
                .allMatch(finding -> finding.severity() == Severity.INFO);
    }

    @ParameterizedTest
    @MethodSource("systems")
    void scalingHasASystemSpecificVerdict(Known system) throws Exception {
        StackBase<?> three = stack(system);
        AnyStack five = three.replicas(5);
        for (Change change : List.of(between(three, five), between(five, three))) {
            assertThat(change.verdicts())
                    .anyMatch(verdict -> Systems.plans().stream()
                            .filter(plan -> plan.spec().equals(system.servers()))
                            .flatMap(plan -> plan.rules().stream())
                            .map(Rule::id)
                            .anyMatch(verdict.id()::equals));
        }
    }

    @ParameterizedTest
    @MethodSource("systems")
    void importFindsItsStack(Known system) throws Exception {
        String yaml = stack(system).yaml();
        assertThat(Adoption.script(Lint.of().text("old.yaml", yaml).run().documents(), List.of(), Systems.imports()))
                .contains("StatefulStack." + system.name() + "(");
    }

    private static Change between(AnyStack old, AnyStack now) {
        return Changes.between(Snapshot.ofText("old.yaml", old.yaml()), Snapshot.ofText("new.yaml", now.yaml()));
    }

    /** All that a new system lacks is told at once. */
    @ParameterizedTest
    @MethodSource("systems")
    void itIsProvedWithRealServersAndKnownToScriptsAndReaders(Known system) throws Exception {
        String name = system.name();
        String type = stack(system).getClass().getPackageName();
        String room = type.substring(type.lastIndexOf('.') + 1);
        SoftAssertions lacks = new SoftAssertions();
        lacks.assertThat(Path.of("examples", name + ".jsh")).exists();
        says(lacks, "src/site/mkdocs.yml", "/" + room + ".md");
        says(lacks, "src/doc/README.md", "/" + room + ".md)");
        says(lacks, Page.named(room).file().toString(), "StatefulStack." + name + "(");
        says(lacks, "src/doc/contributing/run-tests.md", "`" + room + "NodesTest#");
        lacks.assertAll();
    }

    private static void says(SoftAssertions lacks, String file, String text) throws IOException {
        Path path = Path.of(file);
        String all = Files.exists(path) ? Files.readString(path) : "";
        lacks.assertThat(all.toLowerCase(Locale.ROOT).contains(text.toLowerCase(Locale.ROOT)))
                .as("%s has the text %s", file, text)
                .isTrue();
    }

    /** What is true of a system stands in its package, or in this one. Messages and pages may have it as an example. */
    @Test
    void noOtherPackageKnowsASystemByItsName() throws IOException {
        // redact knows the URL schemes, client programs and user names in which any software writes passwords.
        List<String> packages = new ArrayList<>(List.of("catalog", "others", "redact", "connect"));
        List<String> names = new ArrayList<>();
        for (Known system : Systems.WITH_STACKS) {
            String type = system.stack().apply("x").getClass().getPackageName();
            packages.add(type.substring(type.lastIndexOf('.') + 1));
        }
        for (ManifestCheck system : SystemChecks.all()) {
            system.facts().forEach(facts -> names.addAll(facts.images()));
        }
        String known = String.join("|", names);
        Pattern text = Pattern.compile(
                "\"(?:" + known + "|(?:" + known.toUpperCase(Locale.ROOT).replace('-', '_') + "|ZOO)_[A-Z_]*)\"");
        List<String> found = new ArrayList<>();
        try (Stream<Path> sources = Files.walk(Path.of("src/main/java/dev/statefulstack"))) {
            for (Path source : sources.filter(Files::isRegularFile).toList()) {
                if (packages.stream().noneMatch(name -> source.toString().contains("/" + name + "/"))) {
                    for (String line : Files.readAllLines(source)) {
                        // What a new project is where nobody says it.
                        boolean isExample = line.strip().startsWith("*") || line.contains("defaultValue = ");
                        if (text.matcher(line).find() && !isExample) {
                            found.add(source + ": " + line.strip());
                        }
                    }
                }
            }
        }
        assertThat(found).isEmpty();
    }
}
