package dev.statefulstack.nodes;

import dev.statefulstack.internal.cli.script.ScriptRunner;
import dev.statefulstack.internal.cli.script.UserError;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;

/** Reads {@code frameworks.md}, which is the only place that has the frameworks' declarations. */
final class FrameworksPage {
    static final String NAME = "frameworks";

    private static final Pattern ROW = Pattern.compile("(?m)^\\| (?!framework )([^|]+) \\| ([^|]+) \\|([^|]*)\\|");

    /**
     * @param declaration calls on the application {@code orders}
     * @param advice the column "in your code"
     */
    record Row(String declaration, String advice) {}

    private FrameworksPage() {}

    /** Returns the rows below a heading, by their first cell. */
    static Map<String, Row> rows(String heading) {
        String section = between(Pages.text(NAME) + "\n## ", "\n## " + heading + "\n", "\n## ");
        Map<String, Row> rows = new LinkedHashMap<>();
        ROW.matcher(section)
                .results()
                .forEach(row -> rows.put(row.group(1), new Row(declaration(row.group(2), section), row.group(3))));
        return rows;
    }

    static long countRows() {
        return ROW.matcher(Pages.text(NAME)).results().count();
    }

    /** A cell with a link stands for the section's block of Java. */
    private static String declaration(String cell, String section) {
        return cell.startsWith("[")
                ? between(section, " = orders", ";\n")
                : cell.replaceAll("`|</?code>", "").replace("&#124;", "|");
    }

    private static String between(String text, String start, String end) {
        return text.split(Pattern.quote(start), 2)[1].split(Pattern.quote(end), 2)[0];
    }

    /** Returns the manifests of small, secure stacks. Their expressions can use the variables of a page's first block of Java. */
    static String manifests(String page, String stacks, Path folder) throws IOException {
        String script = Pages.fenced(page, "java") + "emit(Environment.only(" + stacks + ").development().secure());\n";
        Path file = Files.writeString(folder.resolve(page + ".jsh"), script);
        try {
            return new ScriptRunner(System.out, System.err)
                    .stacks(file.toString())
                    .manifests()
                    .yaml();
        } catch (UserError e) {
            throw new AssertionError(script, e);
        }
    }
}
