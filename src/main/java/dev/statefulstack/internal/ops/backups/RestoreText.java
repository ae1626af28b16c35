package dev.statefulstack.internal.ops.backups;

import dev.statefulstack.internal.ops.backups.BackupHistory.Point;
import dev.statefulstack.internal.stored.BackupLine;
import java.util.ArrayList;
import java.util.List;

/** Says up to which time a restore goes, and whether the bucket has later data. */
final class RestoreText {
    private RestoreText() {}

    /**
     * @param chosen the backup that the restore starts from
     * @param wanted the time of {@code .at}; empty for {@code .toTheEnd()}
     */
    static String of(String stack, BackupList list, BackupLine chosen, String wanted) {
        BackupHistory history = list.history(chosen.history());
        Point point = point(list, chosen, wanted);
        String version = history.version(chosen);
        List<String> lines = new ArrayList<>();
        lines.add(stack + " is restored up to "
                + (point.isEnd() && history.isArchiveUnknown() ? "the end of the WAL archive" : point.time()) + ".");
        lines.add("from the backup of " + chosen.time() + " in " + list.location()
                + (list.needsName(history) ? ", history " + history.name() : "")
                + (version.isEmpty() ? "" : ", version " + version));
        list.gaps().stream()
                .filter(gap -> gap.history().equals(history.name())
                        && gap.from().compareTo(point.time()) < 0
                        && point.time().compareTo(gap.until()) < 0)
                .forEach(gap -> lines.add("warning: the times between " + gap.from() + " and " + gap.until()
                        + " cannot be restored, so the restore fails. To restore the next backup: "
                        + list.call(history.at(gap.until()))));
        if (chosen.hasChecksumErrors()) {
            lines.add("warning: this backup has page checksum errors, so its restore needs .ignoreChecksumErrors()");
        } else if (chosen.hasFailed()) {
            lines.add("warning: this backup has failed its restore test");
        }
        // A recovery to a time needs a commit after it.
        boolean isBeyond = !point.isEnd()
                && !point.time().equals(chosen.time())
                && !history.isArchiveUnknown()
                && point.time().compareTo(history.reach()) >= 0;
        Point best = history.best();
        if (isBeyond || (point.isEnd() && history.hasGap())) {
            lines.add("warning: the WAL archive "
                    + (history.hasGap()
                            ? "has a gap after " + history.reach() + ", so the restore fails"
                            : "ends at " + history.reach()
                                    + ", so the restore fails until the source archives a later commit")
                    + (best == null ? "" : ". To restore what it has: " + list.call(best)));
        }
        List<String> warnings = new ArrayList<>(laterData(list, point));
        warnings.addAll(list.losses(point));
        lines.addAll(warnings.isEmpty() ? List.of("the bucket has no later data") : warnings);
        return String.join("\n  ", lines) + "\n";
    }

    /** Returns whether the bucket certainly has nothing later than the restore that {@link #of} describes. */
    static boolean isLatest(BackupList list, BackupLine chosen, String wanted) {
        return laterData(list, point(list, chosen, wanted)).isEmpty();
    }

    private static Point point(BackupList list, BackupLine chosen, String wanted) {
        BackupHistory history = list.history(chosen.history());
        return history.archive() == null
                ? history.at(chosen.time())
                : wanted.isEmpty() ? new Point(history, history.reach(), true) : history.at(wanted);
    }

    private static List<String> laterData(BackupList list, Point point) {
        return list.histories().stream()
                .map(each -> laterData(list, each, point))
                .filter(line -> !line.isEmpty())
                .toList();
    }

    /** Returns an empty string only if the history certainly has nothing after the point. */
    private static String laterData(BackupList list, BackupHistory history, Point point) {
        boolean isOwn = history.name().equals(point.history().name());
        String holder = isOwn ? "the bucket" : "the history " + history.name();
        Point best = history.best();
        if (best != null && best.time().compareTo(point.time()) > 0) {
            return "warning: " + holder + " has later data, until " + best.time()
                    + (history.isArchiveUnknown() ? " at least" : "") + ". To restore that: " + list.call(best);
        }
        if (history.isArchiveUnknown()) {
            return "warning: " + holder + " may have later data: its WAL archive cannot be read";
        }
        if (history.hasGap()) {
            return "warning: " + holder + " has WAL after a gap at " + history.reach() + ", which cannot be replayed";
        }
        return history.reach().compareTo(point.time()) > 0
                ? "warning: " + holder + " has later data, until " + history.reach()
                        + ", whose backup has failed its restore test"
                : "";
    }
}
