package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Backup;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Retention, differential backups and samples over weeks. A file with a line of tags for each snapshot stands in for the catalog. */
@EnabledOnOs(OS.LINUX)
class BackupExpiryTest {
    private static final Backup STORE = Backup.toS3("s3://backups/eu1", "s3-keys");

    private static final String CATALOG = """
            history=h location=here
            : >catalog
            tags_of() { grep -E "^$1(,|$)" catalog || true; }
            forget() { sed -i -E "/^$1,/d" catalog; }
            mark() { sed -i -E "/,ref=$1,/{s/,${2%%=*}=[^,]*//; s#\\$#,$2#}" catalog; }
            after_expiry() { :; }
            say() { :; }
            # add REF HOURS-AGO [TAGS]
            add() {
              ref=$1 time=$(date -u -d "-$2 hours" +%FT%TZ)
              echo "backup,history=h,ref=$1,time=$time,size=9,system=s,format=1${3-}" >>catalog
            }
            refs() { backups_of h | cut -d' ' -f3 | xargs; }
            """;

    @TempDir
    Path folder;

    private String postgreSql(Backup store, String commands) throws IOException, InterruptedException {
        return new BackupScripts(folder)
                .run(
                        StatefulStack.postgresql("db")
                                .namespace("shop")
                                .backup(store)
                                .yaml(),
                        "",
                        CATALOG + commands);
    }

    /** The backup before the first day is the base for a recovery to that day. */
    @ParameterizedTest
    @CsvSource({"2, , 5 6", ", 2, 4 5 6", "5, 2, 2 3 4 5 6", "1, 3, 3 4 5 6", ", 30, 1 2 3 4 5 6"})
    void aBackupStaysIfEitherOptionCoversIt(Integer keep, Integer days, String remaining)
            throws IOException, InterruptedException {
        Backup counted = keep == null ? STORE : STORE.keep(keep);

        assertThat(postgreSql(days == null ? counted : counted.keepDays(days), """
                for i in 1 2 3 4 5 6; do add $i $(((6 - i) * 24 + 1)); done
                stored_refs() { :; }
                expire; refs
                """))
                .isEqualTo(remaining);
    }

    @Test
    void aFullBackupStaysWhileADifferentialOneNeedsIt() throws IOException, InterruptedException {
        assertThat(postgreSql(STORE.differential().keep(2), """
                add 1F 6; add 1F_2D 5; add 3F 4; add 3F_4D 3; add 3F_5D 2; add 6F 1
                stored_refs() { printf '%s\\n' 1F 1F_2D 3F 3F_4D 3F_5D 6F 6F_7D; }
                discard() { echo "$*"; }
                expire; refs
                """)).isEqualTo("3F_4D 1F_2D 1F\n3F_5D 6F");
    }

    @ParameterizedTest
    @CsvSource({
        "24, '', diff",
        "144, '', diff",
        "167, '', full",
        "24, ',test=failed@t', full",
        "24, ',test=passed@t', diff"
    })
    void aBackupIsFullOnceAWeekAndAfterAFailedTest(int hours, String tags, String type)
            throws IOException, InterruptedException {
        assertThat(postgreSql(STORE.differential(), """
                full=$(date -d '-%d hours' +%%Y%%m%%d-%%H%%M%%SF)
                add 20200101-000000F 999 ,test=failed@t; add "${full}_1D" 1 '%s'
                stored_refs() { printf '%%s\\n' 20200101-000000F "$full" "${full}_1D"; }
                backup_type
                """.formatted(hours, tags))).isEqualTo(type);
    }

    /** Each run has time for one part. */
    @Test
    void theSampleRotatesAndNoLastVerifiedBackupExpires() throws IOException, InterruptedException {
        String yaml = StatefulStack.cassandra("db")
                .namespace("shop")
                .backup(STORE.keep(1))
                .yaml();

        String said = new BackupScripts(folder).run(yaml, "", CATALOG + """
                test_seconds=0
                : >state
                last_verified() { cat state; }
                upload() { cp "$1/verified" state; }
                test_part() { printf '%s: ' "$1"; }
                stored_refs() { :; }
                day() {
                  add "$1" $((10 - $1))
                  printf '%s\\n' "${@:2}" >parts
                  test_sample parts
                  mark "$ref" test=passed@t
                  expire; refs
                }
                add 1 9 ,test=passed@t
                day 2 a b c; day 3 a b c; day 4 a b c; day 5 a b c; day 6 a c d
                backups_of h | tail -n 1 | cut -d' ' -f13
                list_details 't h'
                """);

        assertThat(said.lines())
                .containsExactly(
                        "a: 1 2",
                        "b: 1 2 3",
                        "c: 2 3 4",
                        "a: 3 4 5",
                        "d: 4 5 6",
                        "1/3",
                        "verified h 4 1 nodes c",
                        "verified h 5 1 nodes a",
                        "verified h 6 1 nodes d");
    }

    /** Sizes are in MiB. */
    @ParameterizedTest
    @CsvSource({
        "10240, 5000, 300, kept",
        "10240, 1500, 100, dropped",
        "10240, 1500, 20, kept",
        "10240, 10, 2, kept",
        "256, 100, 7, dropped",
        "2000000, 100000, 9000, kept",
        "2000000, 30000, 9000, dropped"
    })
    void walIsDroppedOnlyIfItTakesTheLastSpace(long volume, long free, int waiting, String outcome)
            throws IOException, InterruptedException {
        assertThat(postgreSql(STORE, """
                stat() { echo %d %d 1048576; }
                if is_short_of_space %d; then echo dropped; else echo kept; fi
                """.formatted(free, volume, waiting))).isEqualTo(outcome);
    }
}
