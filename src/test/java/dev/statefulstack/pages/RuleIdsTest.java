package dev.statefulstack.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Nearest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The rule ids that pages and suggestions name. */
class RuleIdsTest {
    private static final String ID = "([a-z][a-z0-9]*(?:-[a-z0-9]+)+)";
    private static final Pattern DECLARED = Pattern.compile("Rule\\.(?:fatal|error|warning|info)\\(\\s*\"" + ID + "\"");
    private static final Pattern NAMED = Pattern.compile("(?:\\.allow\\(\"|/allow\\.|rules\\.md#|\\brule `)" + ID);
    private static final Pattern IN_BACKTICKS = Pattern.compile("`" + ID + "`");

    /** More would match the names of objects. */
    private static final int TYPOS = 2;

    private static Set<String> found(Pattern pattern, String text) {
        Set<String> ids = new TreeSet<>();
        pattern.matcher(text).results().forEach(match -> ids.add(match.group(1)));
        return ids;
    }

    @Test
    void everyRuleThatAPageNamesExists() throws IOException {
        Set<String> rules = new TreeSet<>(Files.readAllLines(Path.of("golden/released/rules.txt")));
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                rules.addAll(found(DECLARED, Files.readString(file)));
            }
        }
        for (Page page : Page.all()) {
            // Its examples of mistakes include unknown ids, and RulesPageTest writes it from the rules.
            if (page.file().endsWith("rules.md")) {
                continue;
            }
            Set<String> named = found(NAMED, page.text());
            // Objects have such names too, so a bare word counts only if it is close to an id.
            found(IN_BACKTICKS, page.prose()).stream()
                    .filter(word -> !Nearest.to(word, rules, TYPOS).isEmpty())
                    .forEach(named::add);
            named.removeAll(rules);
            assertThat(named).as("unknown rules on %s", page).isEmpty();
        }
    }

    @Test
    void aMisspeltIdGetsTheNearestOne() {
        assertThat(StatefulStack.kafka("kafka")
                        .namespace("dev")
                        .allow("sts-rolls-together", "development only")
                        .findings())
                .extracting(Finding::fix)
                .anyMatch(fix -> fix.contains(".allow(\"sets-roll-together\""));
    }
}
