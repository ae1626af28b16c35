package dev.statefulstack.internal.systems.postgresql.ops;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.systems.postgresql.ArchiveSignals;
import dev.statefulstack.internal.text.values.Template;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The backlog and the gaps of the WAL archive. {@code archive.sh} leaves a file for each gap. */
final class ArchiveHealth {
    private static final int NOTABLE_SECONDS = 60;

    private static final Pattern BACKLOG = Pattern.compile("(?m)^archive\\|(\\d{1,9})\\|(\\d{1,12})$");
    private static final Pattern GAP = Pattern.compile("(?m)^gap\\|([tf])\\|([0-9TZ:-]{20})$");

    private ArchiveHealth() {}

    static String query() {
        return Template.load("postgresql/archive.sql").fill();
    }

    /** No fact makes a member degraded: the repair of a store may need a rollout. */
    static List<Fact> facts(String answer) {
        List<Fact> facts = new ArrayList<>();
        Matcher backlog = BACKLOG.matcher(answer);
        long seconds = backlog.find() ? Long.parseLong(backlog.group(2)) : 0;
        if (seconds >= NOTABLE_SECONDS) {
            String what = "the WAL archive is " + Counts.of(Long.parseLong(backlog.group(1)), "file")
                    + " behind, and the oldest has waited for " + Counts.of(seconds / 60, "minute");
            facts.add(
                    seconds < ArchiveSignals.LATE_SECONDS
                            ? Fact.warning(what)
                            : Fact.problem(what)
                                    .why(
                                            "these commits cannot be restored yet. The store is unreachable, or slower than the writes: the server's log has any errors")
                                    .next("psql", "-xc", "TABLE pg_stat_archiver"));
        }
        for (Matcher gap = GAP.matcher(answer); gap.find(); ) {
            String what = "the WAL archive has a gap from before " + gap.group(2);
            facts.add(
                    gap.group(1).equals("t")
                            ? Fact.problem(what + ", so later commits cannot be restored")
                                    .why(
                                            "a backup closes it, and starts by itself when the store works. The log of the container backup-agent has any errors")
                            : Fact.warning(
                                    what
                                            + ", which a backup has closed. statefulstack backups shows which times cannot be restored"));
        }
        return facts;
    }
}
