package dev.statefulstack.internal.systems.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.systems.catalog.RuleEntry.Reporter;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rule that is missing from the catalog could not be looked up. */
class RuleCatalogTest {
    private static final String HINT =
            "rules that no rules() method lists; add their class to the one of their command";
    private static final Pattern DECLARED =
            Pattern.compile("(?:Rule\\.(?:fatal|error|warning|info)|new Rule)\\(\\s*\"([^\"]+)\"\\s*,");

    private final List<RuleEntry> entries = new RuleCatalog().entries();

    private Set<String> missing(Set<String> ids) {
        assertThat(ids).hasSizeGreaterThan(300);
        entries.forEach(entry -> ids.remove(entry.id()));
        return ids;
    }

    @Test
    @Tag("exhaustive")
    void containsEveryRuleConstant() {
        Set<String> ids = new TreeSet<>();
        for (JavaClass type : new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("dev.statefulstack")) {
            if (type.getFields().stream().anyMatch(field -> field.getRawType().isEquivalentTo(Rule.class))) {
                Rule.in(type.reflect()).forEach(rule -> ids.add(rule.id()));
            }
        }
        assertThat(missing(ids)).as(HINT).isEmpty();
    }

    @Test
    void containsEveryIdInTheSources() throws IOException {
        Set<String> ids = new TreeSet<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                DECLARED.matcher(Files.readString(file)).results().forEach(match -> ids.add(match.group(1)));
            }
        }
        assertThat(missing(ids)).as(HINT).isEmpty();
    }

    @Test
    void containsEveryReleasedId() throws IOException {
        Set<String> ids = new TreeSet<>(Files.readAllLines(Path.of("golden/released/rules.txt")));
        ids.removeIf(line -> line.startsWith("#"));
        assertThat(missing(ids)).isEmpty();
    }

    @Test
    void everyRuleHasAReasonAndASource() {
        assertThat(entries).allSatisfy(entry -> {
            assertThat(entry.reasons()).as(entry.id()).noneMatch(String::isBlank);
            assertThat(entry.sources()).as(entry.id()).noneMatch(String::isBlank);
        });
    }

    /** Annotations of generated manifests come only from {@code .allow}, so it must accept every id of plan. */
    @Test
    void stacksCanAllowEverySilenceableRuleOfPlan() {
        assertThat(entries)
                .filteredOn(
                        entry -> entry.isReportedBy(Reporter.PLAN) && entry.canBeSilenced() && !entry.hasAllowOption())
                .extracting(RuleEntry::id)
                .isEmpty();
    }
}
