package dev.statefulstack.golden;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Replaces the text of each template with its name. The lines whose placeholders were filled in stay below the name. */
final class ProgramNames {
    /** Fewer lines are as easy to read as their name, and could match by chance. */
    private static final int MIN_LINES = 4;

    /** @param runs the lines between those with placeholders, without indentation */
    private record Template(String name, List<List<String>> runs) {
        int size() {
            return runs.stream().mapToInt(List::size).sum();
        }
    }

    private record Match(String name, List<String> filledIn, int end) {}

    private final Map<String, List<Template>> byFirstLine = new HashMap<>();

    ProgramNames(Path folder) {
        try (Stream<Path> files = Files.walk(folder)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                String name = folder.relativize(file).toString().replace('\\', '/');
                Template template = new Template(name, runs(Files.readString(file)));
                if (template.size() >= MIN_LINES) {
                    byFirstLine
                            .computeIfAbsent(template.runs().getFirst().getFirst(), _ -> new ArrayList<>())
                            .add(template);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<List<String>> runs(String template) {
        return Stream.of(template.split("(?m)^.*@\\{.*$", -1))
                .filter(run -> !run.isBlank())
                .map(run -> run.strip().lines().map(String::strip).toList())
                .toList();
    }

    List<String> abbreviate(List<String> lines) {
        List<String> result = new ArrayList<>();
        int next = 0;
        while (next < lines.size()) {
            String line = lines.get(next);
            List<String> rest = lines.subList(next, lines.size());
            Match match = byFirstLine.getOrDefault(line.strip(), List.of()).stream()
                    .flatMap(template -> match(template, rest))
                    .max(Comparator.comparingInt(Match::end))
                    .orElse(null);
            if (match == null) {
                result.add(line);
                next++;
            } else {
                result.add(" ".repeat(Outline.indent(line)) + "<template " + match.name() + ">");
                // A placeholder's value can be another template.
                result.addAll(abbreviate(match.filledIn()));
                next += match.end();
            }
        }
        return result;
    }

    /** Matches the template at the first line, within that line's block; empty if a part of it is missing. */
    private static Stream<Match> match(Template template, List<String> lines) {
        int indent = Outline.indent(lines.getFirst());
        List<String> block = lines.stream()
                .takeWhile(line -> line.isBlank() || Outline.indent(line) >= indent)
                .map(String::strip)
                .toList();
        List<String> filledIn = new ArrayList<>();
        int end = 0;
        for (List<String> run : template.runs()) {
            int skipped = Collections.indexOfSubList(block.subList(end, block.size()), run);
            if (skipped < 0 || (end == 0 && skipped > 0)) {
                return Stream.empty();
            }
            lines.subList(end, end + skipped).stream()
                    .filter(line -> !line.isBlank())
                    .forEach(filledIn::add);
            end += skipped + run.size();
        }
        return Stream.of(new Match(template.name(), filledIn, end));
    }
}
