package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.BackupRun.STORE;
import static dev.statefulstack.nodes.PostgreSqlMembers.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.plan.ClientView;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Manifests;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code apply} takes PostgreSQL 17 to 18 while a login writes. */
@Tag("extended")
class PostgreSqlUpgradeNodesTest {
    private static final PostgreSqlStack NEWER = SHOP.cpu("100m")
            .memory("1Gi")
            .secure()
            .login("orders")
            .clientsFrom("production")
            .extension("orders", "vector")
            .extension("orders", "pg_stat_statements")
            .extension("orders", "pgaudit")
            .backup(STORE);

    private static final PostgreSqlStack LOGICAL =
            NEWER.synchronousReplication().config("wal_level", "logical");

    /** Of every table but the one that the client writes to, whose rows the scenario checks. */
    private static final String CHECKSUMS = "SELECT tablename, tableowner, query_to_xml(format("
            + "'SELECT count(*), sum(hashtextextended(t::text, 0)) FROM %I t', tablename), false, true, '')"
            + " FROM pg_tables WHERE schemaname = 'public' AND tablename <> 'numbers' ORDER BY 1";

    private static final String CREATE_SLOT = "SELECT pg_create_logical_replication_slot('cdc', 'pgoutput')";
    private static final String DROP_SLOT = "SELECT pg_drop_replication_slot('cdc')";

    private static PostgreSqlStack older(PostgreSqlStack stack) {
        return stack.image(
                GivenCluster.isUsed()
                        ? "timescale/timescaledb-ha:pg17.12-ts2.32.1-oss"
                        : RealNodes.get().images("postgresql-older").getFirst());
    }

    /** @param scale pgbench's, with 15 MB each */
    private static PostgreSqlMembers start(Scenario scenario, String yaml, ClientView view, int scale)
            throws IOException {
        scenario.start(yaml);
        PostgreSqlMembers members = new PostgreSqlMembers(scenario, "shop");
        members.in("shop-0", "sh /etc/patroni/primary.sh pgbench -iq -s " + scale + " orders");
        PostgreSqlLoginClient client = new PostgreSqlLoginClient(scenario, members, view);
        client.as(
                "orders",
                "orders",
                "CREATE TABLE items AS SELECT i, ARRAY[i, 1]::vector(2) v FROM generate_series(1, 500) i;"
                        + " CREATE INDEX ON items USING hnsw (v vector_l2_ops)");
        client.keepWriting();
        scenario.say(members.atPrimary("orders", "SELECT pg_size_pretty(pg_database_size('orders'))"));
        return members;
    }

    private static void hasData(PostgreSqlMembers members, String major, String checksums, String... pods) {
        assertThat(checksums).contains("pgbench_accounts", "items");
        for (String pod : pods) {
            assertThat(members.in(pod, "psql -XAtc 'SHOW server_version'")).startsWith(major);
            assertThat(members.in(pod, "psql -XAt orders -c " + KubectlText.word(CHECKSUMS)))
                    .isEqualTo(checksums);
        }
    }

    private static void isUpgraded(PostgreSqlMembers members, String checksums, String... pods) {
        hasData(members, "18", checksums, pods);
        assertThat(members.atPrimary(
                        "orders", "SET enable_seqscan = off; SELECT i FROM items ORDER BY v <-> '[7,1]' LIMIT 1"))
                .isEqualTo("7");
        assertThat(members.atPrimary(
                        "orders",
                        "SELECT name FROM pg_available_extensions WHERE installed_version <> default_version"
                                + " UNION SELECT relname FROM pg_stat_user_tables WHERE last_analyze IS NULL"))
                .isEmpty();
        assertThat(members.in("shop-0", "ls /home/postgres/pgdata")).doesNotContain("data.");
    }

    @ParameterizedTest
    @ValueSource(ints = {6, 68})
    void downtime(int scale) throws IOException {
        try (BackupRun run = new BackupRun("postgresql", "postgresql-older")) {
            PostgreSqlMembers members = start(run.scenario, older(NEWER).yaml(), NEWER.clientView(), scale);
            String checksums = members.atPrimary("orders", CHECKSUMS);
            members.handOverTo("shop-1");
            run.scenario.within(Budget.FULL_STOP).update("the upgrade", NEWER.yaml());
            isUpgraded(members, checksums, "shop-0", "shop-1", "shop-2");
            assertThat(run.scenario.type("kubectl -n production logs shop-0 -c shop"))
                    .as("the upgraded primary has committed alone until a standby streamed")
                    .contains("has set {\"synchronous_mode_strict\": true}");
        }
    }

    /** Starts the older version with its primary on another member than the one that pg_upgrade runs on. */
    private static PostgreSqlMembers startWithTimeouts(Scenario scenario) throws IOException {
        PostgreSqlMembers members = start(scenario, older(LOGICAL).yaml(), LOGICAL.clientView(), 1);
        // The writing login has no timeouts. Any session of the stack that keeps these fails.
        members.atPrimary("postgres", "CREATE DATABASE hurried");
        for (String timeout : List.of("statement", "transaction", "idle_session")) {
            members.atPrimary("postgres", "ALTER DATABASE hurried SET " + timeout + "_timeout = 1");
        }
        members.handOverTo("shop-1");
        return members;
    }

    @Test
    void itChecksAndRollsBack() throws IOException {
        try (BackupRun run = new BackupRun("postgresql", "postgresql-older")) {
            Scenario scenario = run.scenario;
            PostgreSqlMembers members = startWithTimeouts(scenario);
            String checksums = members.atPrimary("orders", CHECKSUMS);
            members.atPrimary("orders", CREATE_SLOT);

            String pods = "kubectl -n production get pods shop-0 shop-1 shop-2 -o jsonpath={..metadata.uid}";
            String running = scenario.type(pods);
            String apply = "statefulstack apply --yes --prune " + scenario.file("manifests.yaml", LOGICAL.yaml())
                    + " 2>&1 | tee -a apply.log";

            assertThat(scenario.run(apply).out())
                    .contains("on shop-0, the logical replication slot cdc exists", DROP_SLOT);
            members.in("shop-0", "psql orders -c " + KubectlText.word(DROP_SLOT));
            members.atPrimary(
                    "orders",
                    "CREATE EXTENSION citext; UPDATE pg_extension SET extversion = '0.1' WHERE extname = 'citext'");
            assertThat(scenario.run(apply).out()).contains("no update path for citext 0.1 in the database orders");
            members.atPrimary("orders", "DROP EXTENSION citext");
            members.atPrimary("orders", "CREATE TABLE handlers (handler regproc)");
            assertThat(scenario.run(apply).out()).contains("job/shop-pg-check has failed", "public.handlers.handler");
            members.atPrimary("orders", "DROP TABLE handlers");
            assertThat(scenario.run(apply).out())
                    .contains("pg_upgrade took", "paused before step 3", "--delete-data --end-rollback");
            members.atPrimary("orders", CREATE_SLOT);
            assertThat(scenario.run(apply.replace("--yes", "--yes --delete-data --end-rollback"))
                            .out())
                    .contains("on the primary, the logical replication slot cdc exists");
            members.atPrimary("orders", DROP_SLOT);
            assertThat(scenario.type(pods)).isEqualTo(running);

            Applies applies = new Applies(scenario);
            scenario.within(Budget.INTERRUPTED_STOP).stage("a rollback after a killed pg_upgrade", () -> {
                applies.killAt("job/shop-pg-upgrade: running");
                scenario.type("kubectl -n production wait job/shop-pg-upgrade --for=condition=Complete --timeout=5m");
                disableOldCluster(scenario);
                scenario.file("manifests.yaml", older(LOGICAL).yaml());
                applies.run();
            });
            hasData(members, "17", checksums, "shop-0");
            assertThat(scenario.type("kubectl -n production logs shop-0 -c shop"))
                    .contains("rolling back an interrupted pg_upgrade");
        }
    }

    @Test
    void itSurvivesKills() throws IOException {
        try (BackupRun run = new BackupRun("postgresql", "postgresql-older")) {
            Scenario scenario = run.scenario;
            PostgreSqlMembers members = startWithTimeouts(scenario);
            String checksums = members.atPrimary("orders", CHECKSUMS);
            BackupSource oldHistory = BackupRun.printedCall(run.succeeds("--now"));
            Applies applies = new Applies(scenario);

            String fallback = "kubectl -n production get pvc data-shop-2 -o jsonpath={.metadata.uid}";
            String volume = scenario.type(fallback);
            scenario.file("manifests.yaml", LOGICAL.yaml());
            scenario.within(Budget.INTERRUPTED_STOP).stage("the upgrade, killed in each step", () -> {
                Stream.of(
                                "pg-check: running",
                                "wait .*before-change",
                                "wait .*pod/shop-2",
                                "--replicas=0",
                                "pg-upgrade: running",
                                "pg-start: running",
                                "delete pvc data-shop-1",
                                "wait pod/shop-0",
                                "vacuumdb",
                                "wait .*upgraded")
                        .forEach(applies::killAt);
                assertThat(scenario.type(fallback)).isEqualTo(volume);
                applies.killAt("delete pvc data-shop-2");
                applies.run();
            });
            isUpgraded(members, checksums, "shop-0", "shop-1", "shop-2");
            assertThat(run.succeeds("--test")).containsSubsequence("version 18, WAL", "version 17, WAL");

            PostgreSqlStack copy = older(StatefulStack.postgresql("copy"))
                    .namespace("production")
                    .replicas(1)
                    .cpu("100m")
                    .restoredFrom(oldHistory);
            scenario.type("statefulstack apply --yes " + scenario.file("copy.yaml", copy.yaml()));
            hasData(new PostgreSqlMembers(scenario, "copy"), "17", checksums, "copy-0");
        }
    }

    /** Leaves the first volume as a SIGKILL does while pg_upgrade links the files. That moment is too short to hit. */
    private static void disableOldCluster(Scenario scenario) {
        scenario.type("""
        kubectl -n production get job shop-pg-upgrade -o json | python3 -c '
        import json, sys
        spec = json.load(sys.stdin)["spec"]["template"]["spec"]
        del spec["initContainers"]
        spec["containers"][0]["command"] = ["sh", "-ec", "cd $PGDATA; rm ../data.new/upgraded-from; mv global/pg_control global/pg_control.old"]
        print(json.dumps({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "killed"}, "spec": spec}))
        ' | kubectl -n production create -f -
        kubectl -n production wait pod/killed --for=jsonpath={.status.phase}=Succeeded --timeout=5m
        kubectl -n production delete pod killed
        """);
    }

    /** Without backups, a person confirms the two steps that would take one. */
    @Test
    @Tag("published-postgresql")
    void oneMemberWithItsLockInEtcd() throws IOException {
        EtcdStack etcd = StatefulStack.etcd("etcd")
                .namespace("production")
                .replicas(1)
                .secure()
                .login("shop")
                .clientsFrom(NEWER);
        PostgreSqlStack newer = NEWER.replicas(1)
                .withoutBackup()
                .config("shared_preload_libraries", "timescaledb")
                .leaderIn(etcd.clientView());
        try (Scenario scenario = new Scenario("postgresql", "postgresql-older", "etcd")) {
            scenario.cannotAnswer("etcd.*-- (hostname|getent) ");
            // Patroni exits until etcd has its login.
            PostgreSqlMembers members = start(
                    scenario.expecting(".*").restarting("shop-0/shop"),
                    Manifests.of(etcd, older(newer)).yaml(),
                    newer.clientView(),
                    1);
            String checksums = members.atPrimary("orders", CHECKSUMS);
            if (!GivenCluster.skips("the refusal", "both published images have the same version of TimescaleDB")) {
                checkMissingLibraryIsRefused(
                        scenario, members, Manifests.of(etcd, newer).yaml());
            }
            scenario.within(Budget.FULL_STOP)
                    .update("the upgrade", Manifests.of(etcd, newer).yaml());
            isUpgraded(members, checksums, "shop-0");
        }
    }

    /** The build's two images have different versions of TimescaleDB, so the newer one lacks the database's library. */
    private static void checkMissingLibraryIsRefused(Scenario scenario, PostgreSqlMembers members, String newer) {
        members.atPrimary("postgres", "CREATE DATABASE series");
        members.atPrimary("series", "CREATE EXTENSION timescaledb");
        members.atPrimary(
                "series",
                "CREATE TABLE readings (at timestamptz NOT NULL); SELECT create_hypertable('readings', 'at')");
        assertThat(scenario.run("statefulstack apply --yes " + scenario.file("newer.yaml", newer) + " 2>&1")
                        .out())
                .contains("the database series uses $libdir/timescaledb-");
        members.atPrimary("postgres", "DROP DATABASE series (FORCE)");
    }
}
