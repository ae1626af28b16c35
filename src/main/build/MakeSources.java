import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Makes what follows from other files. */
class MakeSources {
    /** Longer texts have a class of their own, so that those who do not read them do not load them. */
    private static final int LONG = 10_000;

    /**
     * Arguments: the class of texts and the startup file to write, then folders with texts. The property {@code commit.file} names
     * a file for the commit.
     */
    public static void main(String[] arguments) throws IOException {
        texts(Path.of(arguments[0]), List.of(arguments).subList(2, arguments.length));
        startup(Path.of(arguments[1]));
        String commitFile = System.getProperty("commit.file");
        if (commitFile != null) {
            write(Path.of(commitFile), commit());
        }
    }

    /**
     * Returns the first eight digits of the checked-out commit, or an empty string if it is unknown. Git's own abbreviation
     * depends on the clone, so the jar would not be reproducible.
     */
    private static String commit() {
        ProcessBuilder git = new ProcessBuilder("git", "rev-parse", "--show-prefix", "HEAD")
                .redirectError(ProcessBuilder.Redirect.DISCARD);
        // A hook of another repository sets these.
        git.environment().keySet().removeAll(List.of("GIT_DIR", "GIT_WORK_TREE"));
        try {
            String output = new String(git.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            // The first line is empty at a repository's root. Anywhere else, this is a copy inside another repository.
            Matcher commit = Pattern.compile("\\R([0-9a-f]{8})[0-9a-f]+\\R").matcher(output);
            return commit.matches() ? commit.group(1) : "";
        } catch (IOException gitIsMissing) {
            return "";
        }
    }

    /** What scripts have without an import: with all that stands beside the stacks which StatefulStack makes. */
    private static void startup(Path target) throws IOException {
        Pattern stack = Pattern.compile("(import dev\\.statefulstack\\.\\w+\\.)\\w+Stack;");
        StringBuilder imports = new StringBuilder();
        for (String line : Files.readAllLines(Path.of("src/main/java/dev/statefulstack/StatefulStack.java"))) {
            Matcher made = stack.matcher(line);
            if (made.matches()) {
                imports.append(made.group(1)).append("*;\n");
            }
        }
        write(target, Files.readString(Path.of("src/main/build/statefulstack.jsh")).replace("// SYSTEMS\n", imports));
    }

    /**
     * A class of the text files that the library reads: to find and open them in a jar adds 5 % to the time from the start of
     * the process to the first YAML.
     */
    private static void texts(Path target, List<String> folders) throws IOException {
        StringBuilder source = new StringBuilder("package dev.statefulstack.internal.text.values;\n\n")
                .append("/** Made by src/main/build/MakeSources.java. */\n")
                .append("@dev.statefulstack.annotation.Internal\n")
                .append("public final class Texts {\n    private Texts() {}\n\n")
                .append("    /** The text of a file, by its path in its folder. */\n")
                .append("    public static String of(String file) {\n        return switch (file) {\n");
        StringBuilder lists = new StringBuilder();
        int number = 0;
        for (String each : folders) {
            Path folder = Path.of(each);
            List<Path> files = new ArrayList<>();
            try (Stream<Path> found = Files.walk(folder)) {
                found.filter(Files::isRegularFile).sorted().forEach(files::add);
            }
            for (Path file : files) {
                String text = literal(Files.readString(file));
                if (text.length() > LONG) {
                    number++;
                    lists.append("\n    private static final class Long" + number + " {\n")
                            .append("        static String text() {\n            return ")
                            .append(text)
                            .append(";\n        }\n    }\n");
                    text = "Long" + number + ".text()";
                }
                String name = folder.relativize(file).toString().replace('\\', '/');
                source.append("            case ")
                        .append(literal(name))
                        .append(" -> ")
                        .append(text)
                        .append(";\n");
            }
        }
        source.append("            default -> throw new IllegalArgumentException(\"there is no text \" + file);\n")
                .append("        };\n    }\n")
                .append(lists)
                .append("}\n");
        write(target, source);
    }

    /** A file that is written anew would be compiled anew. */
    private static void write(Path target, CharSequence text) throws IOException {
        if (!Files.exists(target) || !Files.readString(target).contentEquals(text)) {
            Files.createDirectories(target.getParent());
            Files.writeString(target, text);
        }
    }

    private static String literal(String text) {
        StringBuilder literal = new StringBuilder("\"");
        for (char c : text.toCharArray()) {
            switch (c) {
                case '\n' -> literal.append("\\n");
                case '"', '\\' -> literal.append('\\').append(c);
                default -> literal.append(c < ' ' || c > '~' ? String.format("\\u%04x", (int) c) : String.valueOf(c));
            }
        }
        return literal.append('"').toString();
    }
}
