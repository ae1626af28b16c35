package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Four sessions import files that do not compress, faster than the backup store takes their WAL. */
record PostgreSqlBulkLoad(LoadedRun run) {
    /** 88 transactions of 16 MB write more than a quarter of the volume, and leave no data. */
    private static final String IMPORT = """
            exec -i deployment/orders -c writer -- bash -e <<'END'
            export PGUSER=$DB_USERNAME PGPASSWORD=$DB_PASSWORD
            for session in 0 1 2 3; do psql "$DB_URL" -c "CREATE TABLE import$session (file bytea STORAGE EXTERNAL)"; done
            psql "$DB_URL" -c 'CREATE TABLE source AS SELECT value FROM files ORDER BY id DESC LIMIT 18'
            printf '%s\\n' 'TRUNCATE import:client_id;' 'INSERT INTO import:client_id TABLE source;' | pgbench -n -c 4 -t 22 -R 2 -f - "$DB_URL"
            END
            """;

    /** A WAL file's name has the timeline, and then its number in two parts. With files of 16 MB, the second part has one byte. */
    private static final Pattern WAL_FILE = Pattern.compile("\\b[0-9A-F]{8}([0-9A-F]{8})0{6}([0-9A-F]{2})(-|$)");

    /**
     * Writes the WAL that follows a fill, before the throttle begins: that of the first vacuum, and of pgbench's tables. A synchronous commit
     * waits until a standby has all earlier WAL, so it would count as the downtime of the first rollout.
     */
    void finishFill() {
        long first = switchWal();
        run.scenario.type("statefulstack shell db -n production -- vacuumdb --all --quiet </dev/null");
        run.scenario.say("the vacuum has written " + 16 * (switchWal() - first) + " MiB of WAL");
        run.load.start();
        run.load.stop();
    }

    void assertAllWalIsArchived() {
        // The replicas must keep up, so that only the store is slow.
        run.throttle.lift();
        long first = switchWal();
        run.backups.withSlowStore(2, () -> run.scenario.kubectl(IMPORT));
        assertArchivedSince(first);
    }

    private void assertArchivedSince(long first) {
        long last = switchWal();
        run.scenario.eventually(
                "no WAL waits for the archiver",
                () -> assertThat(query("SELECT name FROM pg_ls_archive_statusdir()"))
                        .doesNotContain(".ready"));
        Set<Long> archived = run.backups.objects("db").stream()
                .flatMap(PostgreSqlBulkLoad::numbers)
                .collect(Collectors.toSet());
        assertThat(archived).as("the store's WAL files").isNotEmpty();
        long missing = LongStream.rangeClosed(first, last)
                .filter(number -> !archived.contains(number))
                .count();
        if (missing > 0) {
            throw new AssertionError(
                    "the store lacks " + missing + " of the stage's " + (last - first + 1) + " WAL files");
        }
    }

    /** The volume has room, so nothing is dropped. The commands and the exporter show the backlog meanwhile. */
    void assertAnOutageIsReported() {
        long first = switchWal();
        run.backups.withoutStore(() -> {
            run.scenario.eventually(
                    "status shows the backlog",
                    () -> assertThat(run.scenario.ask("status db -n production").out())
                            .containsPattern(
                                    "the WAL archive is \\d+ files? behind, and the oldest has waited for \\d"));
            assertThat(run.scenario.doctor().out()).contains("and the oldest has waited for");
            run.scenario.type(LoadedNodesTest.SCRAPE);
            assertThat(run.scenario.type("grep ^pg_archive_ metrics.txt | tail -n 4"))
                    .containsPattern("pg_archive_waiting_seconds\\S* ([6-9]\\d|\\d{3})")
                    .containsPattern("pg_archive_open_gaps\\S* 0")
                    .contains("pg_archive_last_gap_timestamp_seconds");
        });
        assertArchivedSince(first);
    }

    /** Returns the number of the file that was just completed. */
    private long switchWal() {
        return numbers(query("SELECT pg_walfile_name(pg_switch_wal() - 1)"))
                .findFirst()
                .orElseThrow();
    }

    private static Stream<Long> numbers(String name) {
        return WAL_FILE.matcher(name).results().map(file -> Long.parseLong(file.group(1) + file.group(2), 16));
    }

    private String query(String sql) {
        return run.backups.in(run.leader(), "psql -XAtc '" + sql + "'");
    }
}
