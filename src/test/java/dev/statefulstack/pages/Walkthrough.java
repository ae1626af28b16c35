package dev.statefulstack.pages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.pages.Page.Block;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.function.Function;
import java.util.spi.ToolProvider;

/** Follows a page with a Maven project word for word, in an empty directory and with a real cluster. */
public final class Walkthrough {
    private Walkthrough() {}

    /**
     * Writes the page's files, runs its commands, and compares their output.
     *
     * @param test the name in the comment {@code run by} of the blocks that need the cluster
     * @param inCluster runs such a block. The others run outside, where Maven can download
     */
    public static void follow(String page, Path folder, String test, Function<String, Result> inCluster)
            throws IOException, InterruptedException {
        Path project = Files.createDirectory(folder.resolve("project"));
        Path programs = folder.resolve("programs");
        Shell shell = new Shell(programs, install(folder.resolve("repository")));
        shell.program("statefulstack", Processes.COMMAND + "statefulstack \"$@\"");
        String output = "";
        for (Block block : Page.named(page).blocks()) {
            if (!block.title().isEmpty()) {
                Files.writeString(project.resolve(block.title()), block.text());
            } else if (block.note().equals("output")) {
                assertThat(block.isLike(output))
                        .as("the page shows%n%s%nand the commands print%n%s", block.text(), output)
                        .isTrue();
            } else if (block.language().equals("sh")) {
                Path script = Files.writeString(folder.resolve("block.sh"), "set -eo pipefail\n" + block.text());
                // apply asks only in a terminal.
                String typed = block.text().contains(":apply")
                        ? "echo yes | script -qefc 'bash ../block.sh' ../apply.log"
                        : "bash ../block.sh";
                Result result = block.note().equals("run by " + test)
                        ? inCluster.apply("cd '" + project + "'; PATH='" + programs + "':$PATH\n" + typed)
                        : outside(shell, project, script);
                System.out.println("$ " + block.text() + result.out() + result.err());
                assertThat(result.exitCode())
                        .as("%s%s%s", block.text(), result.out(), result.err())
                        .isZero();
                output = result.out();
                assertThat(output).as("a first change must be safe").doesNotContain("Do not apply");
            }
        }
    }

    private static Result outside(Shell shell, Path project, Path script) throws IOException, InterruptedException {
        Processes.Result result = shell.run(project, Map.of(), script.toString());
        return new Result(result.exitCode(), result.out(), result.err());
    }

    /** Puts the compiled classes into a new Maven repository. The build's own jar may not exist yet. */
    static Path install(Path repository) throws IOException {
        String version = Files.readString(Path.of("pom.xml")).replaceFirst("(?s).*?<version>([^<]+)<.*", "$1");
        Path folder = Files.createDirectories(repository.resolve("dev/statefulstack/statefulstack/" + version));
        Path artifact = folder.resolve("statefulstack-" + version);
        Files.copy(Path.of("pom.xml"), Path.of(artifact + ".pom"));
        assertThat(ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "-c0f", artifact + ".jar", "-C", "target/classes", "."))
                .isZero();
        return repository;
    }
}
