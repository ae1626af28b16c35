package dev.statefulstack.change;

import dev.statefulstack.internal.model.manifest.Description;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.stack.Labels;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Texts;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Recognizes that an earlier statefulstack generated the old manifests. Manifests have no version of the library, because it would change
 * every file. The evidence is a mark that earlier releases lack, or another revision of one of the library's programs.
 */
final class LibraryUpgrade {
    private static final Pattern PROGRAM = Pattern.compile(".*\\.(sh|py|java|erl|escript|sql)");

    /** Shorter lines, such as {@code done}, are in every program. */
    private static final int SHORTEST_LINE = 20;

    private LibraryUpgrade() {}

    static boolean isProgram(String file) {
        return PROGRAM.matcher(file).matches();
    }

    /** Returns whether the objects of a stack show an upgrade. */
    static boolean isIn(List<Pair> pairs) {
        Set<String> old = new HashSet<>();
        Set<String> now = new HashSet<>();
        Set<String> mixedFiles = new HashSet<>();
        Set<String> separateFiles = new HashSet<>();
        boolean wereSeparate = false;
        for (Pair pair : pairs) {
            Document before = pair.before();
            Document after = pair.after();
            if (before != null && before.isGenerated()) {
                if (after != null
                        && after.description().exists()
                        && Description.textIn(before.root()).isEmpty()) {
                    return true;
                }
                old.addAll(before.runtimeTexts());
                wereSeparate |= holdsPrograms(before);
                mixedFiles.addAll(Nodes.strings(before.root(), "data").keySet());
            }
            if (after != null && after.isGenerated()) {
                now.addAll(after.runtimeTexts());
                if (holdsPrograms(after)) {
                    separateFiles.addAll(Nodes.strings(after.root(), "data").keySet());
                }
            }
        }
        return (!wereSeparate && !separateFiles.isEmpty() && mixedFiles.containsAll(separateFiles))
                || revisesProgram(onlyIn(old, now), onlyIn(now, old));
    }

    private static boolean holdsPrograms(Document document) {
        return document.label(Labels.CONTENT).equals(Labels.PROGRAMS);
    }

    private static List<String> onlyIn(Set<String> texts, Set<String> others) {
        return texts.stream()
                .filter(text -> text.contains("\n") && !others.contains(text))
                .toList();
    }

    /** An option only fills a template's placeholders, or adds the whole template. */
    private static boolean revisesProgram(List<String> old, List<String> now) {
        return !old.isEmpty()
                && Texts.names().stream()
                        .filter(LibraryUpgrade::isProgram)
                        .map(file -> Template.load(file).fixedParts())
                        .anyMatch(parts -> now.stream().anyMatch(text -> hasAll(text, parts))
                                && old.stream().noneMatch(text -> hasAll(text, parts))
                                && old.stream().anyMatch(text -> hasMostLines(text, parts)));
    }

    private static boolean hasAll(String text, List<String> parts) {
        return parts.stream().allMatch(part -> text.contains(part.strip()));
    }

    private static boolean hasMostLines(String text, List<String> parts) {
        List<String> lines = parts.stream()
                .flatMap(String::lines)
                .map(String::strip)
                .filter(line -> line.length() >= SHORTEST_LINE)
                .toList();
        return lines.stream().filter(text::contains).count() * 2 > lines.size();
    }
}
