package dev.statefulstack.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.Samples;
import dev.statefulstack.lint.RulePairs;
import dev.statefulstack.pages.Page.Block;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Checks the pages against the code. To regenerate their generated parts: {@code mvn test -Dtest=PagesTest -Dpages=accept}.
 * {@link PageCommandsTest} checks command output.
 */
class PagesTest {
    private static final int MOST_LINES_OF_README = 120;

    private static final Pattern MADE = Pattern.compile("(?s)(<!-- made by: ([^\\n]+) -->\\n)(.*?)(<!-- end -->)");
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.*)$");

    static List<Page> pages() {
        return Page.all();
    }

    @ParameterizedTest
    @MethodSource("pages")
    void generatedPartsAreCurrent(Page page) throws IOException {
        Matcher parts = MADE.matcher(page.text());
        StringBuilder current = new StringBuilder();
        while (parts.find()) {
            String part = parts.group(1) + MadeParts.of(parts.group(2)) + parts.group(4);
            parts.appendReplacement(current, Matcher.quoteReplacement(part));
        }
        parts.appendTail(current);
        if ("accept".equals(System.getProperty("pages"))) {
            page.write(current.toString());
        } else {
            assertThat(page.text())
                    .as("%s is out of date; regenerate it with: mvn test -Dtest=PagesTest -Dpages=accept", page)
                    .isEqualTo(current.toString());
        }
    }

    @Test
    void thePictureShowsWhatThePlanSays() throws IOException {
        Path picture = Path.of("src/doc/images/pull-request.svg");
        if ("accept".equals(System.getProperty("pages"))) {
            Files.writeString(picture, PullRequestPicture.svg());
        }
        assertThat(picture)
                .as("the picture is out of date; regenerate it with: mvn test -Dtest=PagesTest -Dpages=accept")
                .hasContent(PullRequestPicture.svg());
    }

    static List<Page> pagesWithStatements() {
        return Samples.of(Page.all().stream().filter(Page::hasStatements).toList());
    }

    @ParameterizedTest
    @MethodSource("pagesWithStatements")
    void javaBlocksRun(Page page, @TempDir Path folder) throws Exception {
        assertThat(page.stacks(folder)).isNotEmpty();
    }

    static List<Page> pagesWithExcerpts() {
        return Page.all().stream()
                .filter(page -> page.blocks().stream().anyMatch(PagesTest::isExcerpt))
                .toList();
    }

    private static boolean isExcerpt(Block block) {
        return block.title().isEmpty()
                && !block.note().startsWith("run by ")
                && (List.of("yaml", "xml").contains(block.language())
                        || block.note().equals("excerpt"));
    }

    /** YAML and XML blocks without a file name are excerpts, unless a test runs them. Their indentation is ignored. */
    @ParameterizedTest
    @MethodSource("pagesWithExcerpts")
    void excerptsMatchAFile(Page page) throws IOException {
        List<String> files = new ArrayList<>();
        page.blocks().stream().filter(block -> !block.title().isEmpty()).forEach(block -> files.add(block.text()));
        Golden.names().forEach(golden -> files.add(Golden.read(golden)));
        for (String id : RulePairs.ids()) {
            files.add(RulePairs.text(id, "right.yaml"));
            files.add(RulePairs.text(id, "wrong.yaml"));
        }
        for (Path folder : List.of(Path.of("examples"), Path.of("src/test/resources/lint"))) {
            try (Stream<Path> walk = Files.walk(folder)) {
                for (Path file : walk.filter(Files::isRegularFile).toList()) {
                    files.add(Files.readString(file));
                }
            }
        }
        for (Block block : page.blocks()) {
            if (isExcerpt(block)) {
                assertThat(files).as("a file with this:\n%s", block.text()).anyMatch(file -> holds(file, block.text()));
            }
        }
    }

    /** A line of three dots stands for any others. */
    private static boolean holds(String file, String part) {
        StringBuilder pattern = new StringBuilder("(?m)");
        for (String line : part.stripIndent().lines().toList()) {
            pattern.append(line.strip().equals("...") ? "(?:.*\n)*?" : "^ *" + Pattern.quote(line.strip()) + "\n");
        }
        return Pattern.compile(pattern.toString()).matcher(file).find();
    }

    static Stream<Page> pagesAndChangelog() {
        return Stream.concat(Page.all().stream(), Stream.of(Page.of(Path.of("CHANGELOG.md"))));
    }

    @ParameterizedTest
    @MethodSource("pagesAndChangelog")
    void linksLeadToAPageAndAHeading(Page page) throws IOException {
        Matcher links = LINK.matcher(page.prose());
        while (links.find()) {
            String link = links.group(1);
            if (link.startsWith("https:")) {
                continue;
            }
            int hash = link.indexOf('#');
            Path target = hash == 0
                    ? page.file()
                    : page.file()
                            .resolveSibling(hash < 0 ? link : link.substring(0, hash))
                            .normalize();
            assertThat(target).as("the link %s", link).exists();
            if (hash >= 0) {
                assertThat(anchors(Files.readString(target)))
                        .as("the link %s", link)
                        .contains(link.substring(hash + 1));
            }
            if (page.file().startsWith(Page.MANUAL)) {
                assertThat(target).as("the site has only the pages: %s", link).startsWithRaw(Page.MANUAL);
            }
        }
    }

    static List<String> anchors(String page) {
        List<String> anchors = new ArrayList<>();
        Matcher headings = HEADING.matcher(page);
        while (headings.find()) {
            anchors.add(headings.group(1)
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^a-z0-9_ -]", "")
                    .replace(' ', '-'));
        }
        return anchors;
    }

    /** Readers on GitHub have no navigation but the index. */
    @Test
    void theIndexLinksToEveryPage() throws IOException {
        String first = Files.readString(Path.of("src/doc/README.md"));
        for (Page page : Page.all()) {
            if (!page.file().endsWith("README.md")) {
                assertThat(first).contains("(" + Page.MANUAL.relativize(page.file()) + ")");
            }
        }
    }

    /** Released versions print these names, so each keeps its page and its heading. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            README     | Day-2 operations
            lost-disks | Most disks are lost
            lost-disks | Recover the security index
            etcd       | Members have different data
            rabbitmq   | Repair a split cluster
            cassandra  | A disk is lost
            postgresql | Start again with empty volumes
            uninstall  | Uninstall a stack
            versions   | Advisories
            """)
    void aSectionThatAMessageNamesExists(String page, String heading) {
        assertThat(Page.named(page).text()).contains("# " + heading + "\n");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "authentication",
                "rotate",
                "downtime",
                "air-gapped",
                "rollback",
                "roll back",
                "failover",
                "backup",
                "upgrade",
                "scale",
                "PVC",
                "mTLS",
                "KRaft",
                "ACL",
                "uninstall"
            })
    void aSearchFindsTheStandardTerm(String term) {
        assertThat(Page.all())
                .filteredOn(page -> !page.file().endsWith("rules.md"))
                .anyMatch(page -> page.prose().contains(term));
    }

    @Test
    void onlyPagesForContributorsNameTestClasses() {
        assertThat(Page.all())
                .filteredOn(page -> !page.file().startsWith(Page.MANUAL.resolve("contributing")))
                .allSatisfy(page -> assertThat(Pattern.compile("`\\w+(Test|Benchmark)[`#]")
                                .matcher(page.prose())
                                .results()
                                .map(MatchResult::group))
                        .as("name these in run-tests.md instead")
                        .isEmpty());
    }

    @Test
    void readmeIsShort() throws IOException {
        assertThat(Files.readAllLines(Path.of("README.md"))).hasSizeLessThanOrEqualTo(MOST_LINES_OF_README);
    }

    /** In tables and sentences; statements run. */
    @Test
    void everyCallThatAPageNamesExists() throws IOException {
        Set<String> methods = new TreeSet<>(List.of("getSpec", "setMinReadySeconds"));
        try (Stream<Path> sources = Files.walk(Path.of("src/main/java"))) {
            for (Path source :
                    sources.filter(file -> file.toString().endsWith(".java")).toList()) {
                Matcher declared = Pattern.compile("public (?:static )?(?:<[^>]*> )?[\\w.<>?, ]+ (\\w+)\\(")
                        .matcher(Files.readString(source));
                while (declared.find()) {
                    methods.add(declared.group(1));
                }
            }
        }
        for (Page page : Page.all()) {
            Matcher code = Pattern.compile("`[^`\n]*`").matcher(page.prose());
            while (code.find()) {
                Matcher calls = Pattern.compile("\\.(\\w+)\\(").matcher(code.group());
                while (calls.find()) {
                    assertThat(methods)
                            .as("%s names .%s()", page, calls.group(1))
                            .contains(calls.group(1));
                }
            }
        }
    }

    @Test
    void pagesAndExamplesNameTheVersionOfThisProject() throws IOException {
        Matcher version = Pattern.compile("<artifactId>statefulstack</artifactId>\\s*<version>([^<]+)<")
                .matcher(Files.readString(Path.of("pom.xml")));
        assertThat(version.find()).isTrue();
        List<String> texts = new ArrayList<>(Page.all().stream().map(Page::text).toList());
        texts.add(Files.readString(Path.of("examples/platform-repo/pom.xml")));
        texts.add(Files.readString(Path.of("examples/Kafka.java")));
        texts.add(Files.readString(Path.of("examples/ci/github-actions-lint.yml")));
        Pattern named = Pattern.compile("(?:statefulstack[:-]|statefulstack.version>)(\\d[\\w.]*(?:-SNAPSHOT)?)");
        for (String text : texts) {
            Matcher matcher = named.matcher(text);
            while (matcher.find()) {
                assertThat(matcher.group(1)).isEqualTo(version.group(1));
            }
        }
    }
}
