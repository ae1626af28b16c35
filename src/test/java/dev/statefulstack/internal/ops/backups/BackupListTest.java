package dev.statefulstack.internal.ops.backups;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.statefulstack.internal.stored.BackupLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class BackupListTest {
    private static final String LOCATION = "location s3://company-backups/eu1/shop/db restoredFrom\n";

    private static final String FULL = "backup 2026-12-26T02:00:00Z old 1F 88 none no postgresql 1\n";
    private static final String ARCHIVE = "archive old 2026-12-26T02:00:00Z 2026-12-26T09:00:00Z 17 -\n";
    private static final String GAP = ARCHIVE.replace(" -", " 0000000100000000000000FE");
    private static final String FAILED =
            "backup 2026-12-26T03:00:00Z old 2F 88 failed@2026-12-26T05:00:00Z no postgresql 1\n";
    private static final String REBUILT = """
            backup 2026-12-26T10:00:00Z new 3F 88 none no postgresql 1 - 17.7 old@2026-12-26T02:00:00Z
            archive new 2026-12-26T10:00:00Z 2026-12-26T10:30:00Z 17 -
            """;
    private static final String SNAPSHOT = "backup 2026-12-26T02:00:00Z old 1 88 none no etcd 1\n";
    private static final String NEXT = "backup 2026-12-26T03:00:00Z old 2 88 none no etcd 1\n";
    private static final String CALL = ".restoredFrom(store.of(\"shop\", \"db\")";
    private static final String END = CALL + ".toTheEnd().history(\"old\"))";

    private static String text(String log) {
        return ListText.of(BackupList.parse("shop", "db", LOCATION + log));
    }

    static Stream<Arguments> lists() {
        return Stream.of(
                Arguments.of(
                        FULL + ARCHIVE + "gap old 2026-12-25T07:00:00Z 2026-12-26T02:00:00Z\n",
                        END,
                        "cannot be restored: the times between 2026-12-25T07:00:00Z and 2026-12-26T02:00:00Z\n"),
                Arguments.of(FULL.replace("1F", "1F_2D") + ARCHIVE, END, "-; differential\n"),
                Arguments.of(
                        FULL + FAILED.replace(" 1\n", " 1 - - - checksums -\n") + ARCHIVE,
                        END,
                        "; has page checksum errors\n"),
                Arguments.of(
                        SNAPSHOT
                                + NEXT.replace("none", "passed@2026-12-26T05:00:00Z")
                                        .replace(" 1\n", " 1 - - - - 1/7\n")
                                + """
                        verified old - 1 nodes g
                        verified old 1 5 nodes a,b,c
                        verified old 2 1 nodes f
                        """,
                        CALL + ".at(\"2026-12-26T03:00:00Z\"))",
                        """
                        passed 2026-12-26T05:00:00Z for 1 of 7 nodes
                          in no sample yet: g
                          last tested in the backup of 2026-12-26T02:00:00Z: a, b, c and 2 more
                        """),
                Arguments.of(FULL + ARCHIVE, END, "history old: version 17, WAL archived until 2026-12-26T09:00:00Z\n"),
                Arguments.of(
                        FULL + ARCHIVE,
                        END,
                        END + "\n  undo a mistake, with a time before it: " + CALL + ".at(\"2026-12-26T02:00:00Z\")"),
                Arguments.of(FULL, END, "the end of its WAL archive is unknown"),
                Arguments.of(FULL + GAP, CALL + ".at(\"2026-12-26T08:58:00Z\").history(\"old\"))", "follows a gap"),
                Arguments.of(
                        FULL + FAILED + GAP, CALL + ".at(\"2026-12-26T02:00:00Z\").history(\"old\"))", "follows a gap"),
                Arguments.of(FULL + FAILED + ARCHIVE, END, ".at(\"2026-12-26T02:00:00Z\")"),
                Arguments.of(
                        FULL + FAILED + ARCHIVE.replace("T02", "T03"),
                        END,
                        "warning: .toTheEnd() starts from a backup that has failed"),
                Arguments.of(
                        FULL + ARCHIVE + REBUILT,
                        END.replace("old", "new"),
                        "warning: this history began with a restore up to 2026-12-26T02:00:00Z, and lacks what its source wrote until 2026-12-26T09:00:00Z. To restore the source instead: "
                                + END),
                Arguments.of(
                        FULL + ARCHIVE + REBUILT.replace("T02", "T09"),
                        END.replace("old", "new"),
                        "restore this history: " + END),
                Arguments.of(
                        FULL + ARCHIVE + REBUILT.replace(" 88 ", " 8 ").replaceFirst("old@.*", "-"),
                        END.replace("old", "new"),
                        "warning: the data has halved since the backup of 2026-12-26T02:00:00Z. If that was a loss: "
                                + END),
                Arguments.of(
                        SNAPSHOT + NEXT.replace(" 88 ", " 8 "),
                        CALL + ".at(\"2026-12-26T03:00:00Z\"))",
                        "warning: the data has halved"));
    }

    @ParameterizedTest
    @MethodSource("lists")
    void theFirstCallRestoresTheMostData(String log, String call, String also) {
        String text = text(log);

        assertThat(text.lines().filter(line -> line.contains("restore: "))).containsExactly("  restore: " + call);
        assertThat(text).contains(also);
        assertThat(text.contains("warning")).as(text).isEqualTo(also.startsWith("warning"));
    }

    static Stream<Arguments> restores() {
        String none = "the bucket has no later data";
        return Stream.of(
                Arguments.of(FULL + ARCHIVE, "", "09", none),
                Arguments.of(
                        FULL + ARCHIVE,
                        "02",
                        "02",
                        "the bucket has later data, until 2026-12-26T09:00:00Z. To restore that: " + END),
                Arguments.of(
                        FULL + ARCHIVE,
                        "11",
                        "11",
                        "until the source archives a later commit. To restore what it has: " + END + "\n  " + none),
                Arguments.of(FULL + GAP, "", "09", "has a gap after 2026-12-26T09:00:00Z, so the restore fails"),
                Arguments.of(FULL, "02", "02", "may have later data"),
                Arguments.of(
                        FULL + ARCHIVE + REBUILT,
                        "",
                        "09",
                        "the history new has later data, until 2026-12-26T10:30:00Z"),
                Arguments.of(SNAPSHOT, "11", "02", none),
                Arguments.of(
                        SNAPSHOT + NEXT, "02", "02", "To restore that: " + CALL + ".at(\"2026-12-26T03:00:00Z\"))"),
                Arguments.of(SNAPSHOT + NEXT.replace("none", "failed@now"), "02", "02", "whose backup has failed"));
    }

    @ParameterizedTest
    @MethodSource("restores")
    void aRestoreNamesItsTimeAndLaterData(String log, String wantedHour, String hour, String later) {
        BackupList list = BackupList.parse("shop", "db", "chosen 2026-12-26T02:00:00Z old\n" + LOCATION + log);

        String wanted = wantedHour.isEmpty() ? "" : "2026-12-26T" + wantedHour + ":00:00Z";
        String text = RestoreText.of("shop/copy", list, list.chosen(), wanted);

        assertThat(text)
                .startsWith("shop/copy is restored up to 2026-12-26T" + hour + ":00:00Z.\n")
                .contains(later);
        assertThat(text.contains("no later data")).as(text).isEqualTo(later.contains("no later data"));
        assertThat(RestoreText.isLatest(list, list.chosen(), wanted))
                .as(text)
                .isEqualTo(!text.matches("(?s).*(has later data|may have later data|has WAL after a gap).*"));
    }

    @Test
    void itPrintsWhatThePageShows() {
        String text = ListText.of(BackupList.parse("shop", "etcd", """
                location s3://backups/eu1/shop/etcd restoredFrom
                backup 2026-12-28T05:04:44Z 7588 20261228-050442 20512 none no etcd 1 - 3.6 -
                backup 2026-12-28T05:05:48Z 7588 20261228-050546 20512 passed@2026-12-28T05:06:00Z no etcd 1 - 3.6 -
                """));

        assertThat(Path.of("src/doc/operate/backups.md")).content().contains("```text\n" + text + "```");
    }

    @Test
    void itSuggestsNoBackupThatFailedItsTest() {
        assertThat(text("""
                backup 2026-12-25T02:00:00Z first a 5000000000 none yes postgresql 1
                backup 2026-12-26T02:00:00Z second b 88 failed@2026-12-26T05:00:00Z no postgresql 1
                """)).isEqualTo("""
                shop/db: 2 backups in s3://company-backups/eu1/shop/db
                  time                       size  version  history  restore test
                  2026-12-25T02:00:00Z    4.7 GiB  -        first    -; never expires
                  2026-12-26T02:00:00Z       88 B  -        second   failed 2026-12-26T05:00:00Z
                  history second: last backup at 2026-12-26T02:00:00Z
                  warning: each of these backups has failed its restore test. To try the newest anyway: \
                .restoredFrom(store.of("shop", "db").at("2026-12-26T02:00:00Z").history("second"))
                  history first: last backup at 2026-12-25T02:00:00Z
                  restore: .restoredFrom(store.of("shop", "db").at("2026-12-25T02:00:00Z").history("first"))
                """);
    }

    @Test
    void itShowsHowLongABackupIsHeld() {
        assertThat(text("""
                backup 2026-12-25T02:00:00Z h a 88 none no etcd 1 2027-01-08T02:00:00Z 3.5
                backup 2026-12-26T02:00:00Z h b 88 none no etcd 1 - 3.6
                """)).contains("88 B  3.5      -; kept until 2027-01-08T02:00:00Z\n", "88 B  3.6      -\n");
    }

    /** Clusters keep the old script until the next apply. It listed these backups of a Redis, taken with restic. */
    @Test
    void itReadsTheListOf9945a91() throws IOException {
        BackupList list = BackupList.parse(
                "shop", "cache", Files.readString(Path.of("src/test/compat/9945a91/backups/list.txt")));

        assertThat(list.location()).isEqualTo("s3://backups/eu1/shop/cache");
        assertThat(list.method()).isEqualTo("restoredFrom");
        assertThat(list.entries())
                .extracting(
                        BackupLine::time, BackupLine::history, BackupLine::bytes, BackupLine::test, BackupLine::isKept)
                .containsExactly(
                        tuple("2026-12-28T04:25:02Z", "e3b0c442", 4266L, "none", true),
                        tuple("2026-12-28T04:25:23Z", "e3b0c442", 182L, "passed@2026-12-28T04:25:55Z", false),
                        tuple("2026-12-28T04:26:22Z", "e3b0c442", 182L, "failed@2026-12-28T04:26:27Z", false),
                        tuple("2026-12-28T04:26:37Z", "e3b0c442", 182L, "none", false));
        assertThat(list.entries())
                .extracting(
                        BackupLine::heldUntil,
                        BackupLine::version,
                        BackupLine::origin,
                        BackupLine::hasChecksumErrors,
                        BackupLine::sample)
                .containsOnly(tuple("", "", "", false, ""));
    }
}
