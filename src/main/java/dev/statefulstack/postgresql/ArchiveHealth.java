package dev.statefulstack.postgresql;

import dev.statefulstack.check.Counts;
import dev.statefulstack.internal.model.health.Fact;
import dev.statefulstack.internal.model.stack.ConfigData;
import dev.statefulstack.internal.model.stack.Exporter;
import dev.statefulstack.internal.model.stack.Task;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.monitoring.Alert;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The backlog and the gaps of the WAL archive, for the commands and the alerts. {@code archive.sh} leaves a file for each gap. */
final class ArchiveHealth {
    private static final int NOTABLE_SECONDS = 60;
    private static final int LATE_SECONDS = 300;

    private static final String CONSEQUENCE =
            "Recent commits cannot be restored, and the waiting WAL is dropped when the volume is nearly full.";

    static final List<Alert> ALERTS = List.of(
            Alert.warning(
                    "ArchiveFails",
                    15,
                    "increase(pg_stat_archiver_failed_count{$own}[10m]) > 0",
                    "The primary cannot archive its WAL.",
                    CONSEQUENCE + " Check the backup store."),
            Alert.warning(
                    "ArchiveBehind",
                    1,
                    "pg_archive_waiting_seconds{$own} > " + LATE_SECONDS,
                    "The oldest unarchived WAL file has waited for more than 5 minutes.",
                    "It has waited for {{ $value | humanizeDuration }}. " + CONSEQUENCE
                            + " Check the backup store and its bandwidth, or write more slowly."),
            Alert.critical(
                    "ArchiveGap",
                    1,
                    "pg_archive_open_gaps{$own} > 0\nor time() - pg_archive_last_gap_timestamp_seconds{$own} < 3600",
                    "The WAL archive has a gap.",
                    "Nothing after it can be restored until the next backup, which starts by itself. statefulstack backups shows the lost times."));

    private static final Pattern BACKLOG = Pattern.compile("(?m)^archive\\|(\\d{1,9})\\|(\\d{1,12})$");
    private static final Pattern GAP = Pattern.compile("(?m)^gap\\|([tf])\\|([0-9TZ:-]{20})$");

    private static final String QUERIES_FOLDER = "/etc/exporter-queries";
    private static final String QUERIES = "queries.yaml";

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
                    seconds < LATE_SECONDS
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

    /** The exporter's collectors lack the backlog. Its custom queries are deprecated, so check them with each new version. */
    static Exporter addTo(Exporter exporter, String stack) {
        return exporter.withConfig(
                new ConfigData(
                        Task.name(stack, exporter.pod().purpose()),
                        Collections.singletonMap(
                                QUERIES,
                                Template.load("monitoring/postgresql-archive.yaml")
                                        .fill())),
                "queries",
                QUERIES_FOLDER,
                "--extend.query-path=" + QUERIES_FOLDER + "/" + QUERIES);
    }
}
