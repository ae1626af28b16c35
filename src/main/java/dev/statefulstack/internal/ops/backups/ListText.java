package dev.statefulstack.internal.ops.backups;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.ops.backups.BackupHistory.Point;
import dev.statefulstack.internal.stored.BackupLine;
import java.util.List;
import java.util.Locale;

/** What {@code backups} prints for a stack: the table, and then the calls of each history, the one with the newest data first. */
final class ListText {
    private final BackupList list;
    private final List<BackupHistory> histories;
    private final StringBuilder text = new StringBuilder();
    private boolean hasCall;

    private ListText(BackupList list) {
        this.list = list;
        histories = list.histories();
    }

    static String of(BackupList list) {
        ListText printer = new ListText(list);
        if (!list.entries().isEmpty()) {
            printer.addTable();
            printer.addUncovered();
            printer.histories.forEach(printer::addCalls);
        }
        return list.namespace() + "/" + list.stack() + ": "
                + Counts.of(list.entries().size(), "backup") + " in " + list.location() + "\n" + printer.text;
    }

    private void addTable() {
        int width =
                histories.stream().mapToInt(each -> each.name().length()).max().orElse(0);
        String row = "%-20s  %9s  %-7s  " + (histories.size() > 1 ? "%-" + Math.max(width, 7) + "s  " : "%.0s") + "%s";
        add(String.format(Locale.ROOT, row, "time", "size", "version", "history", "restore test"));
        for (BackupLine entry : list.entries()) {
            String version = list.history(entry.history()).version(entry);
            String test = entry.test().equals("none") ? "-" : entry.test().replace('@', ' ');
            add(String.format(
                    Locale.ROOT,
                    row,
                    entry.time(),
                    size(entry.bytes()),
                    version.isEmpty() ? "-" : version,
                    entry.history(),
                    test + details(entry) + entry.retention()));
        }
    }

    private String details(BackupLine entry) {
        String[] counts = entry.sample().split("/", -1);
        boolean isPartial = counts.length == 2 && !counts[0].equals(counts[1]) && !entry.hasFailed();
        String plural =
                list.samples().isEmpty() ? "parts" : list.samples().getFirst().plural();
        return (isPartial ? " for " + counts[0] + " of " + counts[1] + " " + plural : "")
                + (entry.hasChecksumErrors() ? "; has page checksum errors" : "")
                + (entry.ref().endsWith("D") ? "; differential" : "");
    }

    /** Says which times cannot be restored, and what the samples have covered unless that is everything. */
    private void addUncovered() {
        for (BackupHistory history : histories) {
            String of = histories.size() > 1 ? " of the history " + history.name() : "";
            list.gaps().stream()
                    .filter(gap -> gap.history().equals(history.name()))
                    .forEach(gap -> add(
                            "cannot be restored: the times" + of + " between " + gap.from() + " and " + gap.until()));
            List<BackupList.Sample> samples = list.samples().stream()
                    .filter(sample -> sample.history().equals(history.name()))
                    .toList();
            if (samples.size() > 1) {
                samples.forEach(sample -> add(coverage(history, sample)));
            }
        }
    }

    private static String coverage(BackupHistory history, BackupList.Sample sample) {
        long more = sample.count() - sample.examples().size();
        return history.entries().stream()
                        .filter(entry -> entry.ref().equals(sample.ref()))
                        .map(entry -> "last tested in the backup of " + entry.time() + ": ")
                        .findFirst()
                        .orElse("in no sample yet: ")
                + String.join(", ", sample.examples())
                + (more > 0 ? " and " + more + " more" : "");
    }

    private void addCalls(BackupHistory history) {
        if (list.needsName(history)) {
            String version = history.version(history.newest());
            add("history " + history.name() + ": " + (version.isEmpty() ? "" : "version " + version + ", ")
                    + reach(history));
        }
        Point best = history.best();
        if (best == null) {
            add("warning: each of these backups has failed its restore test. To try the newest anyway: "
                    + list.call(new Point(history, history.newest().time(), history.endsOnFailedBackup())));
            return;
        }
        // Scripts look for the one line that begins with "restore:".
        add((hasCall ? "restore this history: " : "restore: ") + list.call(best));
        history.usable().stream()
                .filter(entry -> best.isEnd() || entry.time().compareTo(best.time()) < 0)
                .reduce((older, newer) -> newer)
                .ifPresent(
                        entry -> add("undo a mistake, with a time before it: " + list.call(history.at(entry.time()))));
        if (history.endsOnFailedBackup()) {
            add(
                    "warning: .toTheEnd() starts from a backup that has failed its restore test. If it fails too, use the call with .at");
        }
        if (!hasCall) {
            list.losses(best).forEach(this::add);
        }
        hasCall = true;
    }

    private static String reach(BackupHistory history) {
        if (history.archive() == null) {
            return "last backup at " + history.reach();
        }
        return history.isArchiveUnknown()
                ? "the end of its WAL archive is unknown"
                : "WAL archived until " + history.reach()
                        + (history.hasGap() ? "; later WAL follows a gap, and cannot be replayed" : "");
    }

    private void add(String line) {
        text.append("  ").append(line).append('\n');
    }

    private static String size(long bytes) {
        int unit = Math.min(4, (63 - Long.numberOfLeadingZeros(Math.max(1, bytes))) / 10);
        return unit == 0
                ? bytes + " B"
                : String.format(Locale.ROOT, "%.1f %ciB", (double) bytes / (1L << (10 * unit)), " KMGT".charAt(unit));
    }
}
