package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.BackupRun.STORE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** PostgreSQL's backups and its WAL archive, against an S3 server. */
@Tag("extended")
class PostgreSqlBackupNodesTest {
    private static final PostgreSqlStack SHOP =
            StatefulStack.postgresql("shop").namespace("production").memory("512Mi");

    private static String sql(BackupRun run, String pod, String statements) {
        return run.in(pod, "sh /etc/patroni/primary.sh psql -XAtq -v ON_ERROR_STOP=1 -c \"" + statements + "\"");
    }

    private static String insert(int from, int to) {
        return "INSERT INTO orders SELECT generate_series(" + from + ", " + to + ")";
    }

    private static String rows(BackupRun run, String pod) {
        return run.in(pod, "psql -XAtc 'SELECT count(*), sum(id) FROM orders'");
    }

    private static void writeSegments(BackupRun run, String pod, int from, int to) {
        for (int i = from; i <= to; i++) {
            sql(run, pod, insert(i, i) + "; SELECT pg_switch_wal()");
        }
    }

    private static void awaitNewBackup(BackupRun run, String last) {
        run.scenario.eventually(
                "a backup closes the gap",
                () -> assertThat(BackupRun.newest(run.succeeds(""))).isNotEqualTo(last));
    }

    /** The labels of pgBackRest's backups in all histories, the oldest first. */
    private static List<String> labels(BackupRun run) {
        return run.objects("shop/pgbackrest/backup").stream()
                .filter(name -> name.endsWith("F/backup.manifest"))
                .map(name -> name.replaceAll(".*/([^/]+)/backup.manifest", "$1"))
                .sorted()
                .toList();
    }

    @Test
    void aRunningClusterIsBackedUpAndRestoredToAPointInTime() throws IOException {
        PostgreSqlStack shop = SHOP.secure().login("orders");
        try (BackupRun run = new BackupRun("postgresql")) {
            run.scenario.start(shop.yaml());
            sql(run, "shop-0", "CREATE TABLE orders (id int PRIMARY KEY); " + insert(1, 1000));
            run.scenario.update("backups are added", shop.backup(STORE).yaml());
            run.succeeds("--now");
            run.succeeds("--now");
            sql(run, "shop-0", insert(1001, 2000));
            String time = run.scenario.type("sleep 2; date -u +%FT%TZ; sleep 2").strip();
            sql(run, "shop-0", "DELETE FROM orders WHERE id > 10");
            // The test also waits until all WAL is archived.
            assertThat(BackupRun.times(run.succeeds("--test"))).hasSize(2);
            assertThat(labels(run)).hasSize(2);

            run.loseNamespace();
            run.waitsForRestore(shop.backup(STORE).yaml());
            String restored = shop.backup(STORE)
                    .restoredFrom(STORE.of("production", "shop").at(time))
                    .yaml();
            run.scenario.file("manifests.yaml", restored);
            run.scenario.type("""
                    statefulstack secrets --create manifests.yaml
                    kubectl apply -f manifests.yaml
                    kubectl -n production delete pod shop-0 shop-1 shop-2 --wait=false
                    until pgrep -f '^postgres -D /home/postgres/pgdata/restoring/'; do sleep 0.05; done
                    pkill -KILL -f 'backup.sh restore$'
                    """);
            run.scenario
                    .expecting("the container restore keeps exiting")
                    .restarting("shop-[012]/(restore|backup-check)")
                    .update("a restore that was killed", restored);
            for (int i = 0; i < 3; i++) {
                assertThat(rows(run, "shop-" + i)).isEqualTo("2000|2001000");
            }
            String list = run.succeeds("");
            assertThat(list)
                    .as("the copy has a history of its own")
                    .contains("  history  ", "began with a restore up to " + time);

            run.withoutStore(() -> {
                writeSegments(run, "shop-0", 2001, 2003);
                run.scenario.type(
                        "pkill -KILL -f '^postgres: shop-patroni: archiver'; kubectl -n production delete pvc/data-shop-0 pod/shop-0 --force --grace-period=0");
                run.scenario
                        .expecting(".*")
                        .within(Budget.FAILURE)
                        .restarting("shop-0/.*")
                        .stage("the primary is lost while the archive lags", () -> {});
            });
            awaitNewBackup(run, BackupRun.newest(list));
            run.succeeds("--test");
            run.failsItsTest(
                    () -> {
                        List<String> labels = labels(run);
                        String bundles = labels.getLast() + "/bundle/";
                        run.damage(run.objects("shop/pgbackrest/backup").stream()
                                .filter(name -> name.contains(bundles))
                                .toList());
                    },
                    "pgBackRest");
        }
    }

    /** It runs with OpenShift's user IDs. */
    @Test
    void anUnreachableStoreDoesNotFillTheVolume() throws IOException {
        PostgreSqlStack copy = StatefulStack.postgresql("copy")
                .namespace("production")
                .memory("512Mi")
                .replicas(1);
        BackupSource source = STORE.of("production", "shop");
        try (BackupRun run = new BackupRun("postgresql")) {
            String yaml = OpenShiftNodesTest.yaml(
                    SHOP.replicas(1).storage("400Mi").login("orders").backup(STORE));
            // The Secrets come first, because a PVC that exists may have data that depends on them.
            run.scenario.createSecrets(yaml);
            new Disks(run.scenario).create(List.of("shop-0"), "400Mi");
            run.scenario.start(yaml);
            sql(run, "shop-0", "CREATE TABLE orders (id int PRIMARY KEY)");
            aGapIsReportedAndClosed(run);
            run.scenario.type(Disks.UNMOUNT_ALL);
            sql(run, "shop-0", insert(15, 20));
            // Only the agent commits after this time.
            String idle =
                    run.scenario.type("sleep 2; date -u +%FT%TZ; sleep 62").strip();
            BackupSource printed = BackupRun.printedCall(run.succeeds("--test"));

            for (BackupSource choice : List.of(source.at(idle), printed)) {
                run.loseNamespace();
                run.scenario.start(OpenShiftNodesTest.yaml(copy.restoredFrom(choice)));
                assertThat(rows(run, "copy-0"))
                        .as("with the writes after the last backup")
                        .isEqualTo("20|210");
                assertThat(run.preview())
                        .containsPattern(
                                choice.equals(printed)
                                        ? "has no later data"
                                        : "(?s)^" + idle + ".*has later data.*toTheEnd");
                assertThat(sql(
                                run,
                                "copy-0",
                                "SELECT rolcanlogin, rolpassword FROM pg_authid WHERE rolname = 'orders'"))
                        .as("a login that only the source declares")
                        .isEqualTo("f|");
            }
            fails(run, copy.restoredFrom(source.at("2020-01-01T00:00:00Z")), "no backup from before 2020");
            List<String> archive = run.objects("shop/pgbackrest/archive").stream()
                    .filter(name -> name.endsWith(".zst"))
                    .toList();
            run.damage(archive.subList(archive.size() - 1, archive.size()));
            // PostgreSQL would take the error for the end of the archive.
            fails(run, copy.restoredFrom(source.toTheEnd()), "does not start on the restored data");
        }
    }

    /** The writes need more space than the volume can spare. */
    private static void aGapIsReportedAndClosed(BackupRun run) {
        String first = BackupRun.newest(run.succeeds(""));
        run.withoutStore(() -> {
            writeSegments(run, "shop-0", 1, 14);
            run.scenario.eventually(
                    "WAL is dropped",
                    () -> assertThat(run.scenario
                                    .ask("status shop -n production")
                                    .out())
                            .contains("the WAL archive has a gap"));
            assertThat(run.scenario.doctor().out()).contains("so later commits cannot be restored");
            assertThat(run.scenario.doctor().exitCode()).isOne();
        });
        run.scenario.eventually(
                "a backup closes the gap",
                () -> assertThat(run.scenario.ask("status shop -n production").success())
                        .contains("which a backup has closed"));
        String list = run.succeeds("");
        assertThat(BackupRun.times(list))
                .as("one backup has closed it")
                .hasSize(2)
                .startsWith(first);
        assertThat(list).containsPattern("cannot be restored: the times between \\S+ and " + BackupRun.newest(list));
    }

    @Test
    void pageChecksumErrorsAreReportedAndCanBeIgnored() throws IOException {
        PostgreSqlStack shop = SHOP.replicas(1).backup(STORE);
        try (BackupRun run = new BackupRun("postgresql")) {
            run.scenario.diagnose(false);
            run.scenario.start(shop.yaml());
            sql(
                    run,
                    "shop-0",
                    "CREATE TABLE orders (id int); " + insert(1, 1000) + "; CREATE TABLE broken AS SELECT 1");
            String file = sql(run, "shop-0", "CHECKPOINT; SELECT pg_relation_filepath('broken')");
            run.in(
                    "shop-0",
                    "sh -c 'printf damaged | dd of=$PGDATA/" + file + " bs=1 seek=4000 conv=notrunc status=none'");

            String list = run.backups("--now --test").out();
            assertThat(list).contains("page checksum errors in " + file, "; has page checksum errors");
            assertThat(run.scenario.doctor().out()).contains("page checksum errors in " + file);

            BackupSource damaged = STORE.of("production", "shop").at(BackupRun.newest(list));
            PostgreSqlStack copy = StatefulStack.postgresql("copy")
                    .namespace("production")
                    .memory("512Mi")
                    .replicas(1);
            fails(run, copy.restoredFrom(damaged), "add .ignoreChecksumErrors()");
            run.scenario
                    .restarting("copy-0/restore")
                    .update(
                            "the override",
                            copy.restoredFrom(damaged.ignoreChecksumErrors()).yaml());
            assertThat(rows(run, "copy-0")).isEqualTo("1000|500500");
        }
    }

    private static void fails(BackupRun run, PostgreSqlStack copy, String cause) {
        run.loseNamespace();
        run.scenario.file("fails.yaml", copy.yaml());
        run.scenario.type("statefulstack secrets --create fails.yaml; kubectl apply -f fails.yaml");
        run.scenario.awaitCause("the container restore keeps exiting");
        run.scenario.eventually(
                "the restore says why",
                () -> assertThat(run.scenario.type("kubectl -n production logs copy-0 -c restore"))
                        .contains(cause));
    }

    @Test
    void memoryDoesNotGrowWithTheData() throws IOException {
        PostgreSqlStack shop = SHOP.replicas(1);
        try (BackupRun run = new BackupRun("postgresql")) {
            run.scenario.start(shop.backup(STORE).yaml());
            // Enough to fill the buffers of an upload.
            run.in("shop-0", "pgbench -q -i -s 17");
            int smallBackup = peak(run, "a backup of 250 MB", () -> run.succeeds("--now"));
            int smallTest = peak(run, "its restore test", () -> run.succeeds("--test"));
            run.in("shop-0", "pgbench -q -i -s 67");
            assertThat(Long.parseLong(sql(run, "shop-0", "SELECT pg_database_size('postgres')")))
                    .isGreaterThan(1_000_000_000L);
            assertThat(peak(run, "a backup of 1 GB", () -> run.succeeds("--now")))
                    .isLessThan(smallBackup * 3 / 2);
            assertThat(peak(run, "its restore test", () -> run.succeeds("--test")))
                    .isLessThan(smallTest * 3 / 2);
            String time = BackupRun.newest(run.succeeds(""));

            run.loseNamespace();
            String restored =
                    shop.restoredFrom(STORE.of("production", "shop").at(time)).yaml();
            assertThat(peak(run, "its restore", () -> run.scenario.start(restored)))
                    .isLessThan(smallTest * 3 / 2);
            assertThat(sql(run, "shop-0", "SELECT count(*) FROM pgbench_accounts"))
                    .isEqualTo("6700000");
            assertThat(run.scenario.type("kubectl -n production get pod shop-0 -o jsonpath={..restartCount}"))
                    .matches("[0 ]+");
        }
    }

    /** Returns the highest resident memory of a pgBackRest process during the action, in MiB. */
    private static int peak(BackupRun run, String what, Runnable action) {
        run.scenario.type(
                "touch sampling; while [ -e sampling ]; do ps -C pgbackrest -o rss= || true; sleep 0.1; done >rss 2>&1 &");
        action.run();
        int peak = Integer.parseInt(run.scenario
                        .type("rm sampling; sleep 0.3; sort -n rss | tail -n 1")
                        .strip())
                >> 10;
        run.scenario.say(what + ": pgBackRest took at most " + peak + " MiB");
        return peak;
    }
}
