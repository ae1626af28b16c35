package dev.statefulstack.pages;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.statefulstack.Golden;
import dev.statefulstack.pages.Page.Block;
import dev.statefulstack.script.Processes;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs each page's commands in order, in a directory with the page's files, and compares their output. Java, Maven, Gradle and git
 * are real, and use this build's jar and plugin. {@code kubectl} and {@code helm} are stubs that check only the subcommand;
 * {@link LiveCommandsTest} checks what they name. The CLI is on the path, except for pages that install it. To accept new output:
 * {@code mvn verify -Pfull -Dpages=accept}.
 */
@Tag("exhaustive")
class PageCommandsTest {
    private static final Path FOLDERS = Path.of("target/pages").toAbsolutePath();

    private static final String EXITS_WITH = "exits with ";
    private static final String RUN_BY = "run by ";
    private static final String FIRST = "first ";
    private static final String OUTPUT = "output";

    private static final String GRADLE = "gradle";
    private static final String ARCHIVE = "-bin.tar.gz";

    private static Shell shell;

    @BeforeAll
    static void makePrograms() throws Exception {
        delete(FOLDERS);
        Path installed = Files.createDirectories(FOLDERS.resolve("installed"));
        String unpack = "tar xzf ../../*" + ARCHIVE + " --strip-components=1";
        assertThat(Processes.run(installed, Map.of(), List.of("bash", "-c", unpack))
                        .exitCode())
                .isZero();
        shell = new Shell(FOLDERS.resolve("programs"));
        // One short run: the JVM's second compiler takes more time than it saves.
        shell.program(
                GRADLE,
                "export GRADLE_OPTS=-XX:TieredStopAtLevel=1\nPATH=${PATH#*:} exec gradle --offline --no-daemon"
                        + " --gradle-user-home \"$HOME/.gradle\" -Dmaven.repo.local='"
                        + Path.of("target/it-repository").toAbsolutePath() + "' \"$@\"");
        shell.program("kubectl", """
                cat > /dev/null
                case " $* " in *" apply "* | *" get "* | *" rollout "* | *" delete "* | *" create "* | *" diff "* | *" exec "* | *" wait "*) ;;
                *) echo "kubectl $*: no such command" >&2; exit 1 ;; esac""");
        Path chart = Files.writeString(FOLDERS.resolve("chart.yaml"), Golden.read("kafka/bare"));
        shell.program("helm", """
                [ "$1" = template ] || exit 1
                cat '%s'""".formatted(chart.toAbsolutePath()));
    }

    private static void delete(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }

    static List<Page> pages() {
        return Page.all().stream()
                .filter(page -> page.blocks().stream().anyMatch(PageCommandsTest::isRun))
                .toList();
    }

    private static boolean isRun(Block block) {
        return block.language().equals("sh") && !block.note().startsWith(RUN_BY);
    }

    @ParameterizedTest
    @MethodSource("pages")
    void theCommandsWorkAndPrintWhatThePageShows(Page page) throws Exception {
        boolean needsGradle = page.blocks().stream()
                .anyMatch(block -> isRun(block) && block.text().startsWith(GRADLE));
        assumeTrue(!needsGradle || isInstalled(GRADLE), "SKIPPED: no Gradle here; .ci/run installs it");
        Path folder = FOLDERS.resolve(page.file().getFileName().toString().replace(".md", ""));
        Files.createDirectories(folder);
        try (Stream<Path> built = Files.list(Path.of("target"))) {
            for (Path file : built.toList()) {
                if (file.toString().endsWith("-all.jar") || file.toString().endsWith(ARCHIVE)) {
                    Files.createSymbolicLink(folder.resolve(file.getFileName()), file.toAbsolutePath());
                }
            }
        }
        List<Block> blocks = page.blocks();
        StringBuilder session = new StringBuilder("set -E\ntrap 'failed=$?' ERR\n");
        if (blocks.stream().noneMatch(block -> isRun(block) && block.text().contains(ARCHIVE))) {
            session.append("PATH=\"$PATH:%s/installed/bin\"\n".formatted(FOLDERS));
        }
        List<String> ends = new ArrayList<>();
        for (int i = 0; i < blocks.size(); i++) {
            Block block = blocks.get(i);
            Path file = FOLDERS.resolve(folder.getFileName() + "." + i);
            if (!block.title().isEmpty()) {
                Files.writeString(file, block.text());
                Path target = folder.resolve(block.title()).normalize();
                session.append("mkdir -p '%s' && cp '%s' '%s'\n".formatted(target.getParent(), file, target));
            } else if (isRun(block)) {
                String first = block.note().startsWith(FIRST) ? block.note().substring(FIRST.length()) + "\n" : "";
                Files.writeString(file, block.text());
                session.append(first.isEmpty() ? "" : "{ " + first.strip() + "; } > /dev/null 2>&1\n");
                session.append(
                        "failed=0; . '%s' > '%s.out' 2>&1; echo $failed > '%s.exit'\n".formatted(file, file, file));
                ends.add(file.toString());
            }
        }
        Path script = Files.writeString(FOLDERS.resolve(folder.getFileName() + ".sh"), session);
        Processes.Result result = shell.run(folder, Map.of(), script.toString());
        assertThat(result.exitCode()).as(result.err()).isZero();

        StringBuilder changed = new StringBuilder(page.text());
        int shift = 0;
        String output = "";
        for (int i = 0; i < blocks.size(); i++) {
            Block block = blocks.get(i);
            Path file = FOLDERS.resolve(folder.getFileName() + "." + i);
            if (ends.contains(file.toString())) {
                output = Files.readString(Path.of(file + ".out")).replace(folder + "/", "");
                String expected =
                        block.note().startsWith(EXITS_WITH) ? block.note().substring(EXITS_WITH.length()) : "0";
                assertThat(Files.readString(Path.of(file + ".exit")).strip())
                        .as("%s\n%s", block.text(), output)
                        .isEqualTo(expected);
            } else if (block.note().equals(OUTPUT)
                    // The test that runs a block also compares its output.
                    && !blocks.get(i - 1).note().startsWith(RUN_BY)
                    && !block.isLike(output)) {
                assertThat(System.getProperty("pages"))
                        .as("%s shows\n%s\nand the commands print\n%s", page, block.text(), output)
                        .isEqualTo("accept");
                changed.replace(
                        block.start() + shift,
                        block.start() + shift + block.text().length(),
                        output);
                shift += output.length() - block.text().length();
            }
        }
        if (!changed.toString().equals(page.text())) {
            page.write(changed.toString());
        }
    }

    private static boolean isInstalled(String program) {
        return Stream.of(System.getenv("PATH").split(File.pathSeparator, -1))
                .anyMatch(folder -> Files.isExecutable(Path.of(folder, program)));
    }
}
