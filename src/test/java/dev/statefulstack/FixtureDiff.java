package dev.statefulstack;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A fixture as edits of a file that fixtures share. They are written by hand, as a diff with {@code ...} in place of line numbers;
 * {@code src/doc/contributing/guide.md} says how.
 */
public record FixtureDiff(Path file, List<String> lines) {
    private static final Pattern REPEATED = Pattern.compile("\\{(.) times (\\d+)}");

    public static FixtureDiff read(Path file) throws IOException {
        return new FixtureDiff(file, Files.readAllLines(file));
    }

    /** Returns the lines of the file that this line names after its mark; none for {@code /dev/null}. */
    public List<String> shared(int line, String mark) throws IOException {
        String text = lines.get(line);
        if (text.equals(mark + "/dev/null")) {
            return List.of();
        }
        Path shared = file.resolveSibling(text.substring(Math.min(mark.length(), text.length())));
        if (!text.startsWith(mark) || !Files.isRegularFile(shared)) {
            throw fault(line, "'" + text + "' is not '" + mark + "' and a file beside this one, such as database.yaml");
        }
        return Files.readAllLines(shared);
    }

    /**
     * Applies the edits below the two header lines at {@code part}. The lines between two {@code ...} go to the first place that fits,
     * below those before them.
     */
    public List<String> edited(List<String> text, int part, int end, char there, char instead) {
        List<String> result = new ArrayList<>();
        int done = 0;
        int from = part + 2;
        while (from < end) {
            int dots = lines.subList(from, end).indexOf("...");
            int to = dots < 0 ? end : from + dots;
            List<String> old = side(from, to, there);
            if (old.isEmpty() && to > from && !text.isEmpty()) {
                throw fault(from, "these lines are all new. Write the line above them too, so that they have a place");
            }
            int skipped = Collections.indexOfSubList(text.subList(done, text.size()), old);
            if (skipped < 0) {
                String name = lines.get(there == '-' ? part : part + 1).substring("+++ ".length());
                throw fault(
                        from,
                        name + " does not have these lines, one below the other"
                                + (done == 0 ? "" : ", after its line " + done)
                                + ". After the mark and a space, each is a copy with its indentation; '...' stands for lines"
                                + " that you leave out:\n"
                                + lines.subList(from, to).stream()
                                        .filter(line -> line.charAt(0) != instead)
                                        .collect(Collectors.joining("\n")));
            }
            result.addAll(text.subList(done, done + skipped));
            result.addAll(side(from, to, instead));
            done += skipped + old.size();
            from = to + 1;
        }
        result.addAll(text.subList(done, text.size()));
        return result;
    }

    /** What stands in one of the two texts; {@code {x times 1000}} is a thousand times x. */
    private List<String> side(int from, int to, char mark) {
        List<String> side = new ArrayList<>();
        for (int i = from; i < to; i++) {
            String line = lines.get(i);
            if (!line.matches("[-+ ] .*")) {
                throw fault(i, "'" + line + "' does not begin with '- ', '+ ' or two spaces");
            }
            if (line.charAt(0) == ' ' || line.charAt(0) == mark) {
                side.add(REPEATED.matcher(line.substring(2))
                        .replaceAll(match ->
                                Matcher.quoteReplacement(match.group(1).repeat(Integer.parseInt(match.group(2))))));
            }
        }
        return side;
    }

    public IllegalStateException fault(int line, String what) {
        return new IllegalStateException(file + ":" + (line + 1) + ": " + what);
    }
}
