package dev.statefulstack.internal.lint;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.stored.BaselineLine;
import dev.statefulstack.internal.text.files.FileNames;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.tree.Position;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A file of known findings, so that only new ones count. Each {@link BaselineLine} silences a finding.
 */
public final class Baseline {
    public static final Rule GONE = Rule.fatal(
                    "known-finding-gone",
                    "a stale baseline line could hide a new finding of the same rule at the same path",
                    "statefulstack")
            .as(Severity.INFO);

    private static final String HEAD = """
            # Known findings that lint ignores, one per line. The reason follows the last #.
            # statefulstack lint --write-baseline PATH... adds the current findings.
            """;
    private static final String NO_REASON_YET = "known when the lint was introduced";

    /** What one line stands for. Findings with the same place, key and message share it. */
    private record Mistake(String place, String key, String message) {
        String text() {
            return BaselineLine.textOf(place, key);
        }
    }

    /**
     * The result of applying the baseline to a run.
     *
     * @param findings the new findings, and infos about lines that silence nothing
     * @param known for the summary: how many findings are known; empty for none
     * @param text the baseline that would silence all warnings and errors of the run
     */
    public record Outcome(List<Finding> findings, String known, String text) {}

    private final @Nullable Path file;
    private final List<BaselineLine> lines = new ArrayList<>();
    private final List<String> comments = new ArrayList<>();
    private final List<String> failures = new ArrayList<>();

    private Baseline(@Nullable Path file) {
        this.file = file;
    }

    public static Baseline none() {
        return new Baseline(null);
    }

    /** Reads the file. A malformed line is a failure, because its author expects it to silence something. */
    public static Baseline read(Path file) {
        Baseline baseline = new Baseline(file);
        if (!Files.exists(file)) {
            return baseline;
        }
        try {
            int number = 0;
            // Files.readString keeps a byte order mark.
            for (String line : Files.readString(file).replace("\uFEFF", "").split("\\R", -1)) {
                number++;
                if (line.startsWith("#")) {
                    baseline.comments.add(line);
                } else if (!line.isBlank()) {
                    baseline.line(line.strip(), number);
                }
            }
        } catch (CharacterCodingException e) {
            baseline.failures.add(file + ": the file is not UTF-8 text; save it as UTF-8");
        } catch (IOException e) {
            baseline.failures.add(file + ": " + e.getMessage());
        }
        return baseline;
    }

    private void line(String line, int number) {
        String missing = BaselineLine.missingPart(line);
        if (missing.isEmpty()) {
            lines.add(BaselineLine.parse(number, line));
        } else {
            failures.add(
                    name() + ":" + number + ": a line is FILE: RULE PLACE # REASON, and this one has no " + missing);
        }
    }

    public List<String> failures() {
        return failures;
    }

    public Outcome apply(List<Finding> findings, ValueKeys keys, List<String> files) {
        Map<Finding, Mistake> mistakes = new LinkedHashMap<>();
        for (Finding finding : findings) {
            if (Lint.canBeInBaseline(finding.id())) {
                String place = relative(finding.position().file()) + ": " + finding.id() + " " + finding.path();
                mistakes.put(finding, new Mistake(oneLine(place), keys.of(finding), oneLine(finding.what())));
            }
        }
        Map<Mistake, BaselineLine> silenced = match(new LinkedHashSet<>(mistakes.values()));
        extendToSameValue(mistakes, silenced);

        List<Finding> left = new ArrayList<>();
        Set<Mistake> listed = new HashSet<>();
        List<String> text = new ArrayList<>();
        for (Finding finding : findings) {
            Mistake mistake = mistakes.get(finding);
            BaselineLine line = silenced.get(mistake);
            if (line == null) {
                left.add(finding);
            }
            if (mistake != null && finding.severity() != Severity.INFO && listed.add(mistake)) {
                text.add(mistake.text() + BaselineLine.REASON + (line == null ? NO_REASON_YET : line.reason()));
            }
        }
        int known = findings.size() - left.size();

        Set<BaselineLine> used = new HashSet<>(silenced.values());
        Set<String> read = read(findings, files);
        for (BaselineLine line : lines) {
            if (used.contains(line)) {
                continue;
            }
            if (read.contains(line.file()) || !exists(line.file())) {
                left.add(gone(line));
            } else {
                text.add(line.text() + BaselineLine.REASON + line.reason());
            }
        }
        Collections.sort(text);
        StringBuilder all = new StringBuilder(comments.isEmpty() ? HEAD : String.join("\n", comments) + "\n");
        text.forEach(line -> all.append(line).append('\n'));
        return new Outcome(
                left,
                known == 0 ? "" : "; " + known + " more " + (known == 1 ? "is" : "are") + " listed in " + name(),
                all.toString());
    }

    /** Pairs mistakes with lines, exact matches first. Only a line that ends after the path can serve several mistakes. */
    private Map<Mistake, BaselineLine> match(Set<Mistake> mistakes) {
        Set<String> places = new HashSet<>();
        mistakes.forEach(mistake -> places.add(mistake.place()));
        Map<String, Deque<BaselineLine>> byText = new HashMap<>();
        Map<String, Deque<BaselineLine>> byPlace = new HashMap<>();
        Map<String, Deque<BaselineLine>> withoutKey = new HashMap<>();
        for (BaselineLine line : lines) {
            String place = line.placeAmong(places);
            byText.computeIfAbsent(line.text(), text -> new ArrayDeque<>()).add(line);
            byPlace.computeIfAbsent(place, text -> new ArrayDeque<>()).add(line);
            if (line.key().isEmpty()) {
                withoutKey.computeIfAbsent(place, text -> new ArrayDeque<>()).add(line);
            }
        }
        List<Function<Mistake, @Nullable Deque<BaselineLine>>> rounds = List.of(
                mistake -> byText.get((mistake.place() + ": " + mistake.message()).strip()),
                mistake -> byText.get(mistake.text()),
                // What counts as secret can change between versions, and a key with it.
                mistake -> (mistake.key().isEmpty() ? byPlace : withoutKey).get(mistake.place()));
        Map<Mistake, BaselineLine> silenced = new HashMap<>();
        Set<BaselineLine> taken = new HashSet<>();
        for (Function<Mistake, @Nullable Deque<BaselineLine>> round : rounds) {
            for (Mistake mistake : mistakes) {
                Deque<BaselineLine> candidates = round.apply(mistake);
                while (candidates != null && !candidates.isEmpty() && !silenced.containsKey(mistake)) {
                    BaselineLine line = candidates.remove();
                    if (taken.add(line)) {
                        silenced.put(mistake, line);
                    }
                }
            }
        }
        Map<String, BaselineLine> wholePlaces = new HashMap<>();
        lines.forEach(line -> wholePlaces.putIfAbsent(line.text(), line));
        for (Mistake mistake : mistakes) {
            BaselineLine line = wholePlaces.get(mistake.place());
            if (line != null) {
                silenced.putIfAbsent(mistake, line);
            }
        }
        return silenced;
    }

    /**
     * Lets a line also silence the other findings at its place that have the same position or the same value. Whether {@link SameCause} merges these depends on their messages, so the version that wrote the line may have counted them as one.
     */
    private static void extendToSameValue(Map<Finding, Mistake> mistakes, Map<Mistake, BaselineLine> silenced) {
        Map<String, BaselineLine> byValue = new HashMap<>();
        mistakes.forEach((finding, mistake) -> {
            BaselineLine line = silenced.get(mistake);
            if (line != null) {
                byValue.putIfAbsent(valueOf(finding, mistake), line);
            }
        });
        mistakes.forEach((finding, mistake) -> {
            BaselineLine line = byValue.get(valueOf(finding, mistake));
            if (line != null) {
                silenced.putIfAbsent(mistake, line);
            }
        });
    }

    private static String valueOf(Finding finding, Mistake mistake) {
        return mistake.key().isEmpty() ? mistake.place() + " " + finding.position() : mistake.text();
    }

    private Finding gone(BaselineLine line) {
        return new Finding(
                GONE,
                name(),
                new Position(name(), line.number(), 1),
                "this baseline line matches no finding: " + line.shown(),
                "remove the line",
                "");
    }

    private static String oneLine(String text) {
        return text.replaceAll("\\R", " ").strip();
    }

    /** Returns the files that were checked completely. */
    private Set<String> read(List<Finding> findings, List<String> files) {
        Set<String> read = new HashSet<>();
        for (String name : files) {
            read.add(relative(name));
        }
        for (Finding finding : findings) {
            if (YamlRules.INCOMPLETE.contains(finding.id())) {
                read.remove(relative(finding.position().file()));
            }
        }
        return read;
    }

    private String name() {
        return file == null ? "" : file.toString();
    }

    private boolean exists(String name) {
        try {
            return Files.exists(folder().resolve(FileNames.path(name)));
        } catch (InvalidPathException e) {
            return false;
        }
    }

    private Path folder() {
        Path absolute = (file == null ? Path.of("x") : file).toAbsolutePath().normalize();
        Path parent = absolute.getParent();
        return parent == null ? absolute : parent;
    }

    /** Relative to the folder of the baseline, so that lines match from any working directory. */
    private String relative(String name) {
        if (name.isEmpty() || name.equals(Lint.STANDARD_INPUT)) {
            return name;
        }
        try {
            Path path = FileNames.path(name).toAbsolutePath().normalize();
            return folder().relativize(path).toString().replace('\\', '/');
        } catch (InvalidPathException e) {
            // The name of a string input need not be a valid path.
            return name;
        }
    }
}
