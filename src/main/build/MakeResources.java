import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the resources that follow from other files. */
class MakeResources {
    /** Arguments: the startup file of scripts, and the file for the commit. */
    public static void main(String[] arguments) throws IOException {
        startup(Path.of(arguments[0]));
        write(Path.of(arguments[1]), commit());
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

    /** A file that is written anew would make the build pack the jars anew. */
    private static void write(Path target, CharSequence text) throws IOException {
        if (!Files.exists(target) || !Files.readString(target).contentEquals(text)) {
            Files.createDirectories(target.getParent());
            Files.writeString(target, text);
        }
    }
}
