package dev.statefulstack.pages;

import dev.statefulstack.internal.cli.script.ScriptRunner;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.StackGroup;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A page of the documentation. Its code blocks form one session, in page order:
 *
 * <ul>
 *   <li>a block with {@code title="pom.xml"} after its language is that file
 *   <li>a {@code diff} block with a title changes that file
 *   <li>{@code sh} blocks run in the files' directory. A preceding comment can give the exit code ({@code ends with 1}), setup
 *       commands ({@code first ...}), or what runs the block instead ({@code run by ...})
 *   <li>a block with the comment {@code output} shows what the preceding commands print
 *   <li>{@code java} blocks without a title are script statements, unless the comment {@code excerpt} precedes them
 *   <li>{@code yaml} and {@code xml} blocks without a title are excerpts of a file on the page or in this repository
 * </ul>
 *
 * <p>{@link MadeParts} generates the text between {@code <!-- made by: NAME -->} and {@code <!-- end -->}.
 */
public record Page(Path file, String text) {
    static final Path MANUAL = Path.of("src/doc");

    private static final Pattern BLOCK =
            Pattern.compile("(?ms)(?:^<!-- ([^\\n]*?) -->\\n)?^```(\\w*)(?: title=\"([^\"]*)\")?\\n(.*?)^```$");

    private static final Pattern PROVIDER =
            Pattern.compile("(?s)List<Environment> environments\\(\\) \\{(.*?)return ([^;]*);");

    private static final Pattern YAML = Pattern.compile("(?m)^(?!Manifests)(\\w[^;]*?)\\s*\\.yaml\\(\\);");

    /**
     * A block of code.
     *
     * @param note the comment before it; empty where there is none
     * @param title the name of a file; empty where there is none
     * @param start where the text begins on the page
     */
    record Block(String note, String language, String title, String text, int start) {
        /**
         * Whether this block shows the output. A line of three dots stands for any others, and the commit {@code 1a2b3c4d} for any
         * commit or none.
         */
        boolean isLike(String output) {
            StringBuilder pattern = new StringBuilder();
            for (String line : text.split("\n", -1)) {
                String quoted =
                        Pattern.quote(line).replace(" (commit 1a2b3c4d)", "\\E(?: \\(commit [0-9a-f]{8}\\))?\\Q");
                pattern.append(line.strip().equals("...") ? "(?:.*\n)*?" : quoted + "\n");
            }
            return Pattern.matches(pattern.substring(0, pattern.length() - 1), output);
        }
    }

    public static List<Page> all() {
        List<Page> pages = new ArrayList<>();
        try (Stream<Path> files = Files.walk(MANUAL)) {
            pages.add(of(Path.of("README.md")));
            files.filter(file -> file.toString().endsWith(".md")).sorted().forEach(file -> pages.add(of(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return pages;
    }

    /** Returns the manual's page with this file name, without its folder and {@code .md}. */
    public static Page named(String name) {
        try (Stream<Path> files = Files.walk(MANUAL)) {
            List<Path> found = files.filter(file -> file.endsWith(name + ".md")).toList();
            if (found.size() != 1) {
                throw new AssertionError("expected one page " + name + ".md, but found " + found);
            }
            return of(found.getFirst());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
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
        Map<String, String> files = new HashMap<>();
        while (matcher.find()) {
            String title = text(matcher, 3);
            boolean isPatch = text(matcher, 2).equals("diff") && !title.isEmpty();
            String content = isPatch ? patched(files.getOrDefault(title, ""), text(matcher, 4)) : text(matcher, 4);
            files.put(title, content);
            blocks.add(new Block(text(matcher, 1), text(matcher, 2), title, content, matcher.start(4)));
        }
        return blocks;
    }

    private String patched(String content, String diff) {
        String before = diff.replaceAll("(?m)^\\+.*\n|^[ -]", "");
        if (!content.contains(before)) {
            throw new AssertionError(file + " has no file with these lines:\n" + before);
        }
        return content.replace(before, diff.replaceAll("(?m)^-.*\n|^[ +]", ""));
    }

    private static String text(Matcher matcher, int group) {
        return matcher.group(group) == null ? "" : matcher.group(group);
    }

    /** Without blocks of code. */
    String prose() {
        return BLOCK.matcher(text).replaceAll("");
    }

    private static boolean isStatements(Block block) {
        return block.language().equals("java")
                && block.title().isEmpty()
                && !block.note().equals("excerpt");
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
    public List<AnyStack> stacks(Path folder) throws IOException, UserError {
        return run(folder, script(folder, "emit($1);"));
    }

    /** Returns the YAML of the page's stacks by their source: a script, a {@code StackProvider}, or the page for its statements. */
    public Map<String, List<String>> manifests(Path folder) throws IOException, UserError {
        Map<String, List<String>> manifests = new TreeMap<>();
        if (hasStatements()) {
            manifests.put(
                    file.toString(), stacks(folder).stream().map(AnyStack::yaml).toList());
        }
        for (Block block : blocks()) {
            if (Files.isRegularFile(Path.of("examples/platform-repo", block.title()))) {
                // Its providers need each other, and its committed manifests have their own tests.
                continue;
            }
            Matcher provider = PROVIDER.matcher(block.text());
            String script = block.title().endsWith(".jsh")
                    ? block.text()
                    : provider.find()
                            ? provider.group(1) + "for (var each : " + provider.group(2)
                                    + ") { each.stacks().forEach(stack -> emit(stack)); }\n"
                            : "";
            if (!script.isEmpty()) {
                manifests
                        .computeIfAbsent(block.title(), title -> new ArrayList<>())
                        .addAll(run(folder, script).stream().map(AnyStack::yaml).toList());
            }
        }
        return manifests;
    }

    private static List<AnyStack> run(Path folder, String script) throws IOException, UserError {
        Path file = Files.writeString(folder.resolve("page.jsh"), script);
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
