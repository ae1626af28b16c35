package dev.statefulstack.pages;

import dev.statefulstack.script.Problem;
import dev.statefulstack.script.ScriptRunner;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.StackGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A page of the documentation. Its code blocks form one session, in page order:
 *
 * <ul>
 *   <li>a block with {@code title="pom.xml"} after its language is that file
 *   <li>{@code sh} blocks run in the files' directory. A preceding comment can give the exit code ({@code ends with 1}), setup
 *       commands ({@code first ...}), or what runs the block instead ({@code run by ...})
 *   <li>a block with the comment {@code output} shows what the preceding commands print
 *   <li>{@code java} blocks without a title are script statements
 *   <li>{@code yaml} and {@code xml} blocks without a title are excerpts of a file on the page or in this repository
 * </ul>
 *
 * <p>{@link MadeParts} generates the text between {@code <!-- made by: NAME -->} and {@code <!-- end -->}.
 */
public record Page(Path file, String text) {
    private static final Pattern BLOCK =
            Pattern.compile("(?ms)(?:^<!-- ([^\\n]*?) -->\\n)?^```(\\w*)(?: title=\"([^\"]*)\")?\\n(.*?)^```$");

    private static final Pattern YAML = Pattern.compile("(?m)^(?!Manifests)(\\w[^;]*?)\\s*\\.yaml\\(\\);");

    /**
     * A block of code.
     *
     * @param note the comment before it; empty where there is none
     * @param title the name of a file; empty where there is none
     * @param start where the text begins on the page
     */
    record Block(String note, String language, String title, String text, int start) {}

    public static List<Page> all() {
        List<Page> pages = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("src/doc"))) {
            pages.add(of(Path.of("README.md")));
            files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(file -> pages.add(of(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return pages;
    }

    static Page of(Path file) {
        try {
            return new Page(file, Files.readString(file));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    List<Block> blocks() {
        List<Block> blocks = new ArrayList<>();
        Matcher matcher = BLOCK.matcher(text);
        while (matcher.find()) {
            blocks.add(new Block(
                    text(matcher, 1), text(matcher, 2), text(matcher, 3), text(matcher, 4), matcher.start(4)));
        }
        return blocks;
    }

    private static String text(Matcher matcher, int group) {
        return matcher.group(group) == null ? "" : matcher.group(group);
    }

    /** Without blocks of code. */
    String prose() {
        return BLOCK.matcher(text).replaceAll("");
    }

    private static boolean isStatements(Block block) {
        return block.language().equals("java") && block.title().isEmpty();
    }

    public boolean hasStatements() {
        return blocks().stream().anyMatch(Page::isStatements);
    }

    /**
     * The page's statements as one script, since later ones use what earlier ones declare. At its end it emits a stack called
     * {@code the-end}.
     *
     * @param folder for what it writes
     * @param yaml what becomes of a statement that ends with {@code .yaml();}, where {@code $1} is the stack
     */
    String script(Path folder, String yaml) {
        StringBuilder script = new StringBuilder();
        for (Block block : blocks()) {
            if (isStatements(block)) {
                script.append(block.text());
            }
        }
        script.append("emit(StatefulStack.kafka(\"the-end\"));\n");
        return YAML.matcher(script).replaceAll(yaml).replace("Path.of(\"", "Path.of(\"" + folder + "/");
    }

    /** Runs the page's {@link #script}, and gives the stacks of statements that end with {@code .yaml();}, too. */
    public List<AnyStack> stacks(Path folder) throws IOException, Problem {
        Path file = Files.writeString(folder.resolve("page.jsh"), script(folder, "emit($1);"));
        return new ScriptRunner(System.out, System.err)
                .stacks(file.toString()).members().stream()
                        .map(StackGroup.Member::stack)
                        .toList();
    }

    void write(String changed) throws IOException {
        Files.writeString(file, changed);
    }

    /** For the names of tests. */
    @Override
    public String toString() {
        return file.toString();
    }
}
