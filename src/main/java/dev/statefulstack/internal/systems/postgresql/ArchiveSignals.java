package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.generate.monitoring.Alert;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Exporter;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.text.values.Template;
import java.util.Collections;
import java.util.List;

/** The alerts and metrics for the backlog and the gaps of the WAL archive. */
public final class ArchiveSignals {
    public static final int LATE_SECONDS = 300;

    private static final String CONSEQUENCE =
            "Recent commits cannot be restored, and the waiting WAL is dropped when the volume is nearly full.";

    public static final List<Alert> ALERTS = List.of(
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

    private static final String QUERIES_FOLDER = "/etc/exporter-queries";

    private static final String QUERIES = "queries.yaml";

    private ArchiveSignals() {}

    /** The exporter's collectors lack the backlog. Its custom queries are deprecated, so check them with each new version. */
    public static Exporter addTo(Exporter exporter, String stack) {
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
