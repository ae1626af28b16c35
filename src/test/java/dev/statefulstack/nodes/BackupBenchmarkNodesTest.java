package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.model.backup.BackupPaths;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Prints the ratio of WAL archiving in {@code postgresql.md}. One server clears equal backlogs with two archive commands. */
@Tag("extended")
class BackupBenchmarkNodesTest {
    private static final String NODES = Path.of("src/nodes").toAbsolutePath().toString();
    private static final int ROUNDS = 3;
    private static final int FILES = 64;

    /** It has the compression and the encryption of the stack, and the same four workers. */
    private static final String BARE = """
            exec -i db-0 -c db -- bash -e <<'END'
            . %1$s/settings.sh
            store_settings
            printf '%%s\\n' [global] archive-async=y process-max=4 compress-type=zst spool-path=/tmp/spool lock-path=/tmp/lock \\
              log-level-file=off repo1-type=s3 repo1-s3-uri-style=path "repo1-s3-endpoint=${endpoint#https://}" "repo1-s3-bucket=$bucket" \\
              "repo1-s3-region=$region" "repo1-storage-ca-file=$ca_file" "repo1-path=/$path/pgbackrest" repo1-cipher-type=aes-256-cbc \\
              "repo1-cipher-pass=$(<"$passphrase_file")" "repo1-s3-key=$(<"$key_file")" "repo1-s3-key-secret=$(<"$secret_key_file")" >/tmp/bare.conf
            END
            """.formatted(BackupPaths.SCRIPTS);

    @Test
    void archiving() throws IOException {
        try (BackupRun run = new BackupRun("postgresql")) {
            Scenario scenario = run.scenario;
            scenario.diagnose(false);
            scenario.start(StatefulStack.postgresql("db")
                    .namespace("production")
                    .replicas(1)
                    .backup(BackupRun.STORE)
                    .yaml());
            scenario.kubectl(BARE);
            run.in("db-0", "psql -c 'CREATE TABLE numbers (number int)'");
            String stanza = run.in("db-0", "psql -XAtc 'SELECT system_identifier FROM pg_control_system()'");
            run.serve(
                    "delay",
                    "bash",
                    "-ec",
                    "mkdir \"$1\"; bash \"$0/publish.sh\" storage s3 8333:8334; { sleep 5; touch \"$1/ready\"; } & "
                            + "exec python3 \"$0/delay.py\" 8334 8333 100",
                    NODES,
                    scenario.folder + "/delay");

            List<Double> ratios = new ArrayList<>();
            for (int round = 0; round < ROUNDS; round++) {
                double ours = rate(scenario, String.join(" ", BackupPaths.command("pgbackrest_push")));
                double bare = rate(
                        scenario,
                        "pgbackrest --config=/tmp/bare.conf --stanza=" + stanza + " --pg1-path=$PGDATA archive-push");
                scenario.say("files per second: ours %.1f, bare %.1f".formatted(ours, bare));
                ratios.add(ours / bare);
            }
            ratios.sort(Comparator.naturalOrder());
            scenario.say("median ratio: %.2f of bare pgBackRest".formatted(ratios.get(ROUNDS / 2)));
        }
    }

    private static double rate(Scenario scenario, String command) {
        double seconds = Double.parseDouble(
                // Each file has some rows and is otherwise empty, so it compresses well. Prints the seconds until all
                // are archived.
                scenario.kubectl("""
                        exec -i db-0 -c db -- psql -XAtq -v ON_ERROR_STOP=1 <<'END'
                        ALTER SYSTEM SET archive_command = '';
                        SELECT FROM pg_reload_conf(), pg_sleep(1);
                        DO $$ BEGIN
                          FOR i IN 1..%d LOOP INSERT INTO numbers SELECT generate_series(1, 2000); PERFORM pg_switch_wal(); END LOOP;
                        END $$;
                        CHECKPOINT;
                        ALTER SYSTEM SET archive_command = '%s %%p';
                        SELECT clock_timestamp() AS begun FROM pg_reload_conf() \\gset
                        DO $$ BEGIN
                          WHILE EXISTS (SELECT FROM pg_ls_archive_statusdir() WHERE name LIKE '%%.ready') LOOP PERFORM pg_sleep(0.05); END LOOP;
                        END $$;
                        SELECT extract(epoch FROM clock_timestamp() - :'begun');
                        END
                        """.formatted(FILES, command)).strip());
        assertThat(seconds).isPositive();
        return FILES / seconds;
    }
}
