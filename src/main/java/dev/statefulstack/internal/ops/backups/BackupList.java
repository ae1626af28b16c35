package dev.statefulstack.internal.ops.backups;

import dev.statefulstack.internal.stored.BackupLine;
import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The backups of one stack, as {@code backup.sh list} prints them.
 *
 * @param method the option that restores this system
 * @param entries the oldest first
 * @param archives by history
 * @param gaps the times between two backups that cannot be restored
 * @param samples the parts that restore tests have covered, if they are tested by samples
 * @param chosen the backup that a restore would start from; null unless the list is that of a source
 */
record BackupList(
        String namespace,
        String stack,
        String location,
        String method,
        List<BackupLine> entries,
        Map<String, BackupHistory.Archive> archives,
        List<Gap> gaps,
        List<Sample> samples,
        @Nullable BackupLine chosen) {
    private static final String PASSED = "passed@";

    record Gap(String history, String from, String until) {}

    /**
     * The parts that have last passed a test in one backup.
     *
     * @param ref empty for those that have been in no sample
     * @param plural what the parts are, such as {@code nodes}
     */
    record Sample(String history, String ref, long count, String plural, List<String> examples) {}

    static BackupList parse(String namespace, String stack, String log) {
        String location = "";
        String method = "";
        List<BackupLine> entries = new ArrayList<>();
        Map<String, BackupHistory.Archive> archives = new HashMap<>();
        List<Gap> gaps = new ArrayList<>();
        List<Sample> samples = new ArrayList<>();
        List<String> lines = log.lines().toList();
        for (String line : lines) {
            String[] words = line.split(" ", -1);
            if (words.length == 3 && words[0].equals("location")) {
                location = words[1];
                method = words[2];
            } else if (BackupLine.is(words)) {
                BackupLine entry = BackupLine.of(words);
                entries.add(entry);
                if (entry.hasArchive()) {
                    archives.putIfAbsent(entry.history(), BackupHistory.Archive.UNKNOWN);
                }
            } else if (words.length >= 6 && words[0].equals("archive")) {
                archives.put(
                        words[1],
                        new BackupHistory.Archive(
                                words[2],
                                isTime(words[3]) ? words[3] : "",
                                BackupLine.optional(words, 4),
                                !BackupLine.optional(words, 5).isEmpty()));
            } else if (words.length == 4 && words[0].equals("gap")) {
                gaps.add(new Gap(words[1], words[2], words[3]));
            } else if (words.length == 6 && words[0].equals("verified") && Names.isDecimal(words[3], 18)) {
                samples.add(new Sample(
                        words[1],
                        BackupLine.optional(words, 2),
                        Long.parseLong(words[3]),
                        words[4],
                        List.of(words[5].split(",", -1))));
            }
        }
        BackupLine chosen = entries.stream()
                .filter(entry -> lines.contains("chosen " + entry.time() + " " + entry.history()))
                .findFirst()
                .orElse(null);
        return new BackupList(namespace, stack, location, method, entries, archives, gaps, samples, chosen);
    }

    private static boolean isTime(String word) {
        return word.matches("[0-9-]{10}T[0-9:]{8}Z");
    }

    /** Whether the log has the line that each list starts with. */
    static boolean isList(String log) {
        return !parse("", "", log).location().isEmpty();
    }

    boolean hasBackupSince(String time) {
        return entries.stream().anyMatch(entry -> isSince(entry.time(), time));
    }

    boolean hasPassedTestSince(String time) {
        return entries.stream()
                .anyMatch(entry ->
                        entry.test().startsWith(PASSED) && isSince(entry.test().substring(PASSED.length()), time));
    }

    /** Times in UTC with whole seconds compare as strings. Nothing is later than an unknown time. */
    private static boolean isSince(String time, String start) {
        return start.length() == time.length() && time.compareTo(start) >= 0;
    }

    /** Returns the histories, the one with the newest data first. */
    List<BackupHistory> histories() {
        return entries.stream()
                .map(BackupLine::history)
                .distinct()
                .map(this::history)
                .sorted(Comparator.comparing(BackupHistory::reach).reversed())
                .toList();
    }

    /** @param name that of an entry's history */
    BackupHistory history(String name) {
        return new BackupHistory(
                name,
                entries.stream().filter(entry -> entry.history().equals(name)).toList(),
                archives.get(name));
    }

    /** Whether calls must name the history. The end of an archive needs it, because a restored cluster starts a newer history. */
    boolean needsName(BackupHistory history) {
        return history.archive() != null || history.entries().size() < entries.size();
    }

    /** Returns the Java call that restores this point. */
    String call(BackupHistory.Point point) {
        return "." + method + "(store.of(\"" + namespace + "\", \"" + stack + "\")"
                + (point.isEnd() ? ".toTheEnd()" : ".at(\"" + point.time() + "\")")
                + (needsName(point.history()) ? ".history(\"" + point.history().name() + "\")" : "")
                + (point.base().hasChecksumErrors() ? ".ignoreChecksumErrors()" : "") + ")";
    }

    /** Returns a warning for each sign that older backups have data that this point lacks. */
    List<String> losses(BackupHistory.Point point) {
        List<String> warnings = new ArrayList<>();
        BackupLine own = point.lastBackup();
        for (BackupHistory source : histories()) {
            String fork = own.origin().startsWith(source.name() + "@")
                    ? own.origin().substring(source.name().length() + 1)
                    : "";
            BackupHistory.Point best = source.best();
            if (best != null && isTime(fork) && !isSince(fork, best.time())) {
                warnings.add("warning: this history began with a restore up to " + fork
                        + ", and lacks what its source wrote until " + best.time() + ". To restore the source instead: "
                        + call(best));
            }
        }
        entries.stream()
                .filter(entry ->
                        !entry.hasFailed() && !isSince(entry.time(), own.time()) && entry.bytes() > 2 * own.bytes())
                .reduce((older, newer) -> newer)
                .ifPresent(larger -> {
                    BackupHistory history = history(larger.history());
                    BackupHistory.Point best = larger.equals(history.newest()) ? history.best() : null;
                    warnings.add("warning: the data has halved since the backup of " + larger.time()
                            + ". If that was a loss: " + call(best == null ? history.at(larger.time()) : best));
                });
        return warnings;
    }
}
