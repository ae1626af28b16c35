package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.PostgreSqlMembers.SHOP;
import static dev.statefulstack.nodes.PostgreSqlMembers.psql;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.postgresql.PostgreSqlStack;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** PostgreSQL on real nodes. */
class PostgreSqlNodesTest {
    private static final String SYSTEM = "postgresql";
    private static final PostgreSqlStack SMALL = SHOP.cpu("300m").memory("512Mi");

    @Test
    @Tag("extended")
    @Tag("published-postgresql")
    void aSecureStackFailsOver() throws IOException {
        secureScenario(true);
    }

    @Test
    void aSecureStackSwitchesOverAndSurvivesALostDisk() throws IOException {
        secureScenario(false);
    }

    /** Of the stages that all systems share, CI leaves the slow ones to {@link EtcdNodesTest}. */
    private static void secureScenario(boolean hasAllStages) throws IOException {
        PostgreSqlStack withoutMailer = Refusals.withTestClients(
                SHOP.secure().login("orders").annotation("example.com/runbook", "https://wiki.svc.example.com/db"));
        PostgreSqlStack stack = withoutMailer.login("mailer", Grant.read("orders"));
        try (Scenario scenario = new Scenario(SYSTEM)) {
            scenario.start(withSidecar(scenario, stack));
            PostgreSqlMembers members = new PostgreSqlMembers(scenario, "shop");
            PostgreSqlLoginClient client = new PostgreSqlLoginClient(scenario, members, stack.clientView());
            client.keepWriting();
            client.checkRefusals();
            assertThat(members.field("shop-0", ".spec.containers[0].name")).isEqualTo("logs");
            for (String pod : List.of("shop-1", "shop-0")) {
                scenario.stage(
                        "a switchover",
                        () -> scenario.type("statefulstack switchover shop -n production --yes --to " + pod));
                assertThat(members.primary()).isEqualTo(pod);
            }

            if (!hasAllStages) {
                scenario.loseDisk("shop-0");
                scenario.eventually(
                        "both replicas are in the quorum",
                        () -> assertThat(members.atPrimary(
                                        "postgres",
                                        "SELECT count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'"))
                                .isEqualTo("2"));
                DailyChecks.checkBriefly(scenario, "shop");
                return;
            }
            failOver(scenario, members, withoutMailer);
            DailyChecks.checkBriefly(scenario, "shop");
            assertThatThrownBy(() -> client.as("mailer", "mailer", "SELECT"))
                    .hasMessageContaining("authentication failed");
            scenario.secrets("--renew", stack.yaml(), "shop-tls");
            scenario.update("the login is restored", updated(stack).yaml());
            assertThat(client.as("mailer", "orders", "SELECT count(*) > 0 FROM numbers"))
                    .isEqualTo("t");
            String primary = members.primary();
            scenario.deleteByForce(primary);
            client.awaitRenewedCertificate(primary.equals("shop-0") ? "shop-1" : "shop-0");
        }
    }

    @Test
    @Tag("extended")
    void itFailsOver() throws IOException {
        try (Scenario scenario = new Scenario(SYSTEM)) {
            PostgreSqlMembers members =
                    PostgreSqlMembers.start(scenario, Golden.read(SYSTEM, "three-members"), SHOP.clientView());
            assertThat(members.client()
                            .insist(psql(
                                    SHOP.clientView().forReads().libpqUrl("postgres"),
                                    "postgres",
                                    scenario.secret("shop", "password"),
                                    "SELECT pg_is_in_recovery()")))
                    .isEqualTo("t");

            failOver(scenario, members, SHOP);
            scenario.deleteByForce(members.primary());
        }
    }

    @Test
    @Tag("extended")
    void aReplicaThatLagsStopsAnUpdate() throws IOException {
        PostgreSqlStack stack = SMALL.replicas(2).secure();
        try (Scenario scenario = new Scenario(SYSTEM)) {
            scenario.start(stack.yaml());
            PostgreSqlMembers members = new PostgreSqlMembers(scenario, "shop");
            String primary = members.primary();
            String replica = primary.equals("shop-0") ? "shop-1" : "shop-0";
            // Patroni would undo pg_wal_replay_pause().
            String replay = members.in(
                    replica, "psql -XAtc \"SELECT pid FROM pg_stat_activity WHERE backend_type = 'startup'\"");
            members.in(replica, "sh -c 'kill -STOP " + replay + "'");
            // About 30 MB of WAL: the readiness probe tolerates 64.
            members.in(primary, "psql -c 'CREATE TABLE ballast AS SELECT generate_series(1, 450000)'");

            scenario.refusesUpdate(stack.env("TZ", "UTC").yaml(), replica + ": it lags behind the primary");
            scenario.stage("the replica catches up", () -> members.in(replica, "sh -c 'kill -CONT " + replay + "'"));
        }
    }

    @Test
    @Tag("extended")
    void aLoginReplacesTheOwnerOfADatabase() throws IOException {
        PostgreSqlStack one = SMALL.replicas(1);
        try (Scenario scenario = new Scenario(SYSTEM)) {
            scenario.start(
                    one.database("orders", "orders", "orders-db", "password").yaml());
            PostgreSqlMembers members = new PostgreSqlMembers(scenario, "shop");
            Client client = members.client();
            String url = one.clientView().libpqUrl("orders");
            client.insist(psql(url, "orders", scenario.secret("orders-db", "password"), "CREATE TABLE kept ()"));

            scenario.update("a login", one.login("orders").yaml());

            assertThat(client.insist(psql(
                            url,
                            "orders",
                            scenario.secret("shop-login-orders", "password"),
                            "SELECT tableowner FROM pg_tables WHERE tablename = 'kept'")))
                    .isEqualTo("orders:owner");

            scenario.type("statefulstack shell shop -n production -- psql -c 'CREATE ROLE mailer'");
            scenario.type("statefulstack shell shop -n production -- psql orders -c 'CREATE TYPE hstore AS ()'");
            String more = one.login("orders")
                    .login("mailer")
                    .extension("orders", "hstore")
                    .yaml();
            Drifts drifts = new Drifts(scenario);
            String fix = drifts.reports(
                    more, "somebody else created the role mailer", "cannot create the extension hstore in orders");
            scenario.type("statefulstack shell shop -n production -- psql orders -c 'DROP TYPE hstore'");
            drifts.endsWith(fix, more);
        }
    }

    /** A grant that precedes {@code secure} changes the database's default privileges. */
    @Test
    @Tag("extended")
    void aSecureStackClosesEveryDatabase() throws IOException {
        PostgreSqlStack open = SMALL.replicas(1)
                .database("legacy", "legacy", "legacy-db", "password")
                .login("mailer", Grant.read("legacy"))
                .login("orders");
        String access = "SELECT string_agg(datname, ' ' ORDER BY datname) FROM pg_database"
                + " WHERE datallowconn AND has_database_privilege('%s', oid, 'CONNECT, TEMPORARY')";
        try (Scenario scenario = new Scenario(SYSTEM)) {
            scenario.start(open.yaml());
            PostgreSqlMembers members = new PostgreSqlMembers(scenario, "shop");
            members.in("shop-0", "psql -c 'CREATE ROLE analyst LOGIN' -c 'CREATE DATABASE reports'");
            assertThat(members.atPrimary("postgres", access.formatted("orders")))
                    .isEqualTo("legacy orders postgres reports template1");

            // A single member needs no phases.
            scenario.createSecrets(open.secure().yaml());
            scenario.expecting(".*").stage("the stack is secure", () -> {
                scenario.type("kubectl -n production delete jobs --all");
                scenario.apply(open.secure().yaml());
                scenario.type("kubectl -n production wait --for=condition=Complete --timeout=10m jobs --all");
            });
            assertThat(Stream.of("orders", "mailer", "legacy", "analyst")
                            .map(role -> members.atPrimary("postgres", access.formatted(role))))
                    .containsExactly(
                            "orders",
                            "legacy mailer",
                            "legacy postgres reports template1",
                            "postgres reports template1");

            members.atPrimary("postgres", "GRANT CONNECT ON DATABASE reports TO PUBLIC");
            scenario.update("another login", open.secure().login("billing").yaml());
            assertThat(members.atPrimary("postgres", access.formatted("billing")))
                    .as("a database that is opened again stays open")
                    .isEqualTo("billing reports");
        }
    }

    /** Adds a sidecar with Kustomize, which puts it before the server. */
    private static String withSidecar(Scenario scenario, PostgreSqlStack stack) {
        scenario.type("mkdir -p overlay");
        scenario.file("overlay/all.yaml", stack.yaml());
        scenario.file("overlay/kustomization.yaml", "resources: [all.yaml]\npatches: [{path: sidecar.yaml}]\n");
        scenario.file("overlay/sidecar.yaml", """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: shop, namespace: production}
                spec:
                  template:
                    spec:
                      containers:
                      - name: logs
                        image: %s
                        command: [sh, -c, "trap exit TERM; sleep 86400 & wait"]
                        securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                """.formatted(Patroni.SPEC.defaultImage()));
        return scenario.type("kubectl kustomize overlay");
    }

    private static void failOver(Scenario scenario, PostgreSqlMembers members, PostgreSqlStack next) {
        scenario.loseDisk("shop-0");
        scenario.drainNodeOf(members.primary());
        scenario.update("an update", updated(next).yaml());
        scenario.eventually(
                "the update counts",
                () -> assertThat(
                                members.atPrimary(
                                        "postgres",
                                        "SELECT current_setting('max_connections'), count(*) FROM pg_stat_replication WHERE sync_state = 'quorum'"))
                        .isEqualTo("120|2"));
    }

    private static PostgreSqlStack updated(PostgreSqlStack stack) {
        return stack.config("max_connections", "120");
    }

    @Test
    @Tag("extended")
    void synchronousReplicationLosesNoWrites() throws IOException {
        try (Scenario scenario = new Scenario(SYSTEM)) {
            PostgreSqlStack stack = SMALL.synchronousReplication().config("max_connections", "120");
            PostgreSqlMembers members = PostgreSqlMembers.start(scenario, stack.yaml(), SHOP.clientView());
            scenario.loseDisk("shop-0");
            scenario.drainNodeOf(members.primary());
            scenario.update("an update", stack.config("work_mem", "7MB").yaml());
            assertThat(members.atPrimary("postgres", "SHOW work_mem")).isEqualTo("7MB");
            scenario.update("a lower limit", SMALL.synchronousReplication().yaml());
            for (int i = 0; i < 3; i++) {
                assertThat(members.in("shop-" + i, "psql -Atc 'SHOW max_connections'"))
                        .isEqualTo("100");
            }
            scenario.update(
                    "a fourth member",
                    SMALL.synchronousReplication().replicas(4).yaml());
            scenario.stage("a switchover", () -> members.handOverTo("shop-3"));
            scenario.update("the primary leaves", SMALL.synchronousReplication().yaml());
        }
    }

    @Test
    @Tag("extended")
    void severeFailures() throws IOException {
        try (Scenario scenario = new Scenario(SYSTEM)) {
            PostgreSqlStack stack = SMALL.storage("1Gi");
            Failures failures = new Failures(scenario, "shop");
            // apply generates no password for PVCs that exist already.
            scenario.createSecrets(stack.yaml());
            failures.useDisksThatCanFill("1Gi");
            PostgreSqlMembers members = PostgreSqlMembers.start(scenario, stack.yaml(), SHOP.clientView());
            failures.badChangeAndRevert(
                    stack.config("shared_preload_libraries", "pg_stat_statement")
                            .yaml(),
                    stack.yaml());
            failures.allVolumesFull(() -> members.atPrimary(
                    "postgres",
                    "SET statement_timeout = '10s'; CREATE TABLE IF NOT EXISTS big (t text);"
                            + " INSERT INTO big SELECT repeat('x', 1000) FROM generate_series(1, 20000)"));
            failures.twoDisksLost();
            failures.twoDisksLostEmptyPairFirst();
        }
    }

    /** With a user that the image does not know, and the group root, as OpenShift gives them. */
    @Test
    @Tag("extended")
    void secretsChangeAndADumpComesBack() throws IOException {
        PostgreSqlStack plain = SMALL.replicas(2).edit(StatefulSet.class, "shop", set -> {
            var security = set.getSpec().getTemplate().getSpec().getSecurityContext();
            security.setRunAsUser(1_000_680_000L);
            security.setRunAsGroup(0L);
            security.setFsGroup(1_000_680_000L);
        });
        String odd = "O'Neil \"x\"; $y";
        PostgreSqlStack stack = plain.tls("shop-tls")
                .hba("host all postgres 10.244.0.0/16 scram-sha-256")
                .hba("host template1 all all reject")
                .database("orders", odd, "orders-db", "password");
        try (Scenario scenario = new Scenario(SYSTEM)) {
            scenario.type("kubectl -n production create secret generic orders-db --from-literal=password="
                    + KubectlText.word(odd));
            scenario.secrets("--create", stack.yaml(), "shop-tls");
            scenario.start(
                    plain.database("orders", "first", "orders-db", "password").yaml());
            scenario.update("TLS, pg_hba and another owner", stack.yaml());
            PostgreSqlMembers members = new PostgreSqlMembers(scenario, "shop");
            Client client = members.client();
            String url = stack.clientView().libpqUrl("orders") + "&sslrootcert=/tmp/ca.crt";
            trust(scenario, client);
            client.insist(psql(url, odd, odd, "CREATE TABLE IF NOT EXISTS kept AS SELECT 42"));
            assertThatThrownBy(() -> client.ask(psql(url.replace("verify-full", "disable"), odd, odd, "")))
                    .hasMessageContaining("no encryption");
            assertThatThrownBy(() -> client.ask(psql(url.replace("/orders", "/template1"), odd, odd, "")))
                    .hasMessageContaining("rejects connection");
            assertThat(members.in(
                            "shop-0",
                            "python3 -c \"import http.client as h; c = h.HTTPConnection('127.0.0.1', 8008);"
                                    + " c.request('POST', '/reload'); print(c.getresponse().status)\""))
                    .isEqualTo("401");

            scenario.stage("new passwords and a new certificate", () -> {
                scenario.type("""
        kubectl -n production patch secret orders-db -p '{"stringData": {"password": "new"}}'
        kubectl -n production patch secret shop -p '{"stringData": {"password": "a:b", "replication-password": "c d"}}'
        """);
                scenario.secrets("--renew", stack.yaml(), "shop-tls");
                trust(scenario, client);
                client.insist(psql(url, odd, "new", "TABLE kept"));
                client.insist(psql(
                        url.replace("//shop", "//shop-read").replace("read-write", "any"),
                        "postgres",
                        "a:b",
                        "TABLE kept"));
                members.handOverTo(members.primary().equals("shop-0") ? "shop-1" : "shop-0");
            });
            scenario.stage("Patroni's ConfigMaps are deleted", () -> {
                scenario.type(Pages.block(SYSTEM, "delete configmap"));
                scenario.eventually(
                        "they are back",
                        () -> assertThat(members.in("shop-0", "patronictl show-config"))
                                .contains("failsafe_mode: true"));
            });
            assertThat(members.in("shop-0", "patronictl list")).contains("Leader");
            scenario.type(Pages.block(SYSTEM, "pg_dump"));
            startEmpty(scenario, "delete configmap");
            scenario.eventually(
                    "the database is empty",
                    () -> assertThatThrownBy(() -> client.ask(psql(url, odd, "new", "TABLE kept")))
                            .hasMessageContaining("\"kept\" does not exist"));
            scenario.type(Pages.block(SYSTEM, "pg_restore"));
            assertThat(client.insist(psql(url, odd, "new", "TABLE kept"))).isEqualTo("42");
        }
    }

    @Test
    @Tag("extended")
    void theLockMovesToAnEtcd() throws IOException {
        EtcdStack etcd =
                StatefulStack.etcd("etcd").namespace("production").replicas(1).cpu("100m");
        PostgreSqlStack stack = SMALL.replicas(2).leaderIn(etcd.clientView());
        try (Scenario scenario = new Scenario(SYSTEM, "etcd")) {
            scenario.cannotAnswer("etcd.*-- (hostname|getent) ");
            PostgreSqlMembers members = PostgreSqlMembers.start(
                    scenario, etcd.yaml() + "---\n" + SMALL.replicas(2).yaml(), stack.clientView());
            scenario.file("manifests.yaml", etcd.yaml() + "---\n" + stack.yaml());
            scenario.within(Budget.FULL_STOP)
                    .stage("the lock moves", new Applies(scenario, "--accept-risk service-deleted")::run);
            scenario.deleteByForce(members.primary());
            scenario.within(Budget.FAILURE).stage("the etcd is away for a minute", () -> scenario.type("""
        kubectl -n production scale statefulset/etcd --replicas=0
        sleep 60
        kubectl -n production scale statefulset/etcd --replicas=1
        """));
            scenario.within(Budget.FULL_STOP).stage("the etcd loses its data", () -> {
                scenario.deleteDisk("etcd-0");
                scenario.type(Pages.block(SYSTEM, "delete pod -l"));
            });
            scenario.afterEachStage(() -> members.atPrimary("postgres", "CREATE TABLE numbers (n int)"));
            startEmpty(scenario.mayLoseWrites(), "etcdctl del");
        }
    }

    @Test
    @Tag("extended")
    void theLockIsInASecureEtcd() throws IOException {
        EtcdStack etcd = StatefulStack.etcd("etcd")
                .namespace("production")
                .replicas(1)
                .cpu("100m")
                .secure()
                .login("shop");
        PostgreSqlStack stack = Refusals.withTestClients(
                SMALL.replicas(2).secure().login("orders").leaderIn(etcd.clientView()));
        try (Scenario scenario = new Scenario(SYSTEM, "etcd")) {
            scenario.cannotAnswer("etcd.*-- (hostname|getent) ");
            // Patroni exits until etcd has its login.
            scenario.expecting("the container shop keeps exiting")
                    .restarting("shop-[01]/shop")
                    .start(etcd.clientsFrom(stack).yaml() + "---\n" + stack.yaml());
            PostgreSqlMembers members = new PostgreSqlMembers(scenario, "shop");
            new PostgreSqlLoginClient(scenario, members, stack.clientView()).keepWriting();

            scenario.deleteByForce(members.primary());
        }
    }

    private static void trust(Scenario scenario, Client client) {
        client.ask("echo " + scenario.type("base64 -w 0 ca.crt") + " | base64 -d >/tmp/ca.crt");
    }

    private static void startEmpty(Scenario scenario, String cure) {
        scenario.type("kubectl -n production delete statefulset/shop pvc/data-shop-0 pvc/data-shop-1");
        scenario.within(Budget.FULL_STOP).stage("a start with empty volumes", () -> {
            scenario.type("kubectl apply -f manifests.yaml");
            scenario.eventually(
                    "they wait",
                    () -> assertThat(scenario.type("kubectl -n production logs shop-0"))
                            .contains("waiting for leader to bootstrap"));
            scenario.eventually(
                    "the doctor says why",
                    () -> assertThat(scenario.run("statefulstack doctor -n production --ask-servers | tee -a asked.log")
                                    .out())
                            .contains("all members are empty"));
            scenario.type(Pages.block(SYSTEM, cure));
        });
    }
}
