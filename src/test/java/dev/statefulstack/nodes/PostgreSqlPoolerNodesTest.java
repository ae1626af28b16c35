package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.BackupRun.STORE;
import static dev.statefulstack.nodes.PostgreSqlMembers.SHOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.plan.ClientView;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Extensions and the pooler are added to a running secure stack. */
@Tag("extended")
class PostgreSqlPoolerNodesTest {
    private static final PostgreSqlStack PLAIN = SHOP.cpu("100m")
            .memory("1Gi")
            .secure()
            .synchronousReplication()
            .login("orders")
            .login("mailer", Grant.read("orders"))
            .clientsFrom("production")
            .backup(STORE);
    private static final PostgreSqlStack POOLED =
            PLAIN.extension("orders", "vector").pooler();
    private static final ClientView POOLER = POOLED.clientView().pooled();
    private static final String PODS =
            "kubectl -n production get pods shop-0 shop-1 shop-2 -o jsonpath={..metadata.uid}";

    private static String url(ClientView view) {
        return view.libpqUrl("orders") + "&sslrootcert=/tmp/ca.crt";
    }

    @Test
    void loginsWorkThroughRotationsAndFailovers() throws IOException {
        try (BackupRun run = new BackupRun("postgresql")) {
            Scenario scenario = run.scenario;
            scenario.start(PLAIN.yaml());
            String pods = scenario.type(PODS);
            scenario.update("an extension and the pooler", POOLED.yaml());
            assertThat(scenario.type(PODS)).isEqualTo(pods);
            assertThat(Integer.parseInt(scenario.type(
                                    "kubectl -n production exec deployment/shop-pooler -- awk '/open files/ { print $4 }' /proc/1/limits")
                            .strip()))
                    .isGreaterThan(1024);
            PostgreSqlMembers members = new PostgreSqlMembers(scenario, "shop");
            PostgreSqlLoginClient login = new PostgreSqlLoginClient(scenario, members, POOLER);
            login.as("orders", "orders", "CREATE TABLE items AS SELECT '[1,2]'::vector");
            assertThat(
                            members.atPrimary(
                                    "orders",
                                    "SELECT bool_and(ssl) FROM pg_stat_ssl JOIN pg_stat_activity USING (pid) WHERE usename = 'orders'"))
                    .isEqualTo("t");
            Client shell = members.client();
            assertThat(members.in("shop-0", "grep 'open files' /proc/1/limits"))
                    .as("the limit that containers start with")
                    .containsPattern("files +1024 ");
            refusals(scenario, shell);

            String pgbench =
                    "PGUSER=orders PGPASSWORD=" + scenario.secret("shop-login-orders", "password") + " pgbench ";
            shell.ask(pgbench + "-iq '" + url(POOLER) + "'");
            for (ClientView view : List.of(POOLED.clientView(), POOLER, POOLED.clientView(), POOLER)) {
                scenario.say(
                        view + ": " + shell.ask(pgbench + "-n -S -C -c 8 -j 8 -T 15 '" + url(view) + "' | grep ^tps"));
            }
            assertThat(shell.ask(pgbench + "-n -S -M prepared -c 150 -t 5 '" + url(POOLER) + "'"))
                    .contains("750/750");
            assertThat(run.in("deployment/shop-pooler", "curl -fsS http://127.0.0.1:9127/metrics"))
                    .containsPattern("pgbouncer_stats_transactions_total\\{database=\"orders\"} [1-9]")
                    .contains("pgbouncer_pools_client_maxwait_seconds{database=\"orders\",user=\"orders\"} 0");

            login.keepWriting();
            shell.ask("(for i in {1..60}; do [ -e /tmp/stop ] || " + pgbench + "-n -c 8 -R 50 -T 10 '" + url(POOLER)
                    + "'; sleep 1; done) >/tmp/load 2>&1 </dev/null & true");
            scenario.stage("a switchover under load", () -> members.handOverTo("shop-1"));
            scenario.expecting(".*").within(Budget.FAILURE).stage("a failover under load", () -> {
                // Patroni gets no chance to release its lock, and its pod cannot return before another member has it.
                scenario.type("kubectl cordon -l kubernetes.io/hostname");
                members.in("shop-1", "bash -c 'kill -STOP -1'");
                scenario.type("kubectl -n production delete pod shop-1 --grace-period=1");
                scenario.eventually(
                        "another member is the primary",
                        () -> assertThat(members.primary()).isNotEqualTo("shop-1"));
                scenario.type("kubectl uncordon -l kubernetes.io/hostname");
            });
            assertThat(shell.ask("touch /tmp/stop; grep ^tps /tmp/load")).isNotEmpty();
            rotations(scenario, shell);

            scenario.update(
                    "a preloaded extension, and a removed one",
                    PLAIN.pooler().extension("orders", "pg_cron").yaml());
            assertThat(login.as("orders", "orders", "TABLE items")).isEqualTo("[1,2]");
            members.atPrimary("orders", "SELECT cron.schedule('1 seconds', 'DELETE FROM items')");
            scenario.eventually(
                    "the job has run",
                    () -> assertThat(login.as("orders", "orders", "SELECT count(*) FROM items"))
                            .isEqualTo("0"));
            run.backUp();
        }
    }

    private static void refusals(Scenario scenario, Client shell) {
        String password = scenario.secret("shop-login-orders", "password");
        isRefused(shell, url(POOLER).replace("verify-full", "disable"), "orders", password, "SSL required");
        isRefused(shell, url(POOLER), "orders", "guessed", "authentication failed");
        isRefused(
                shell,
                url(POOLER),
                "postgres",
                scenario.secret("shop", "password"),
                "no such user|authentication failed");
        isRefused(shell, url(POOLER).replace("/orders", "/mailer"), "orders", password, "permission denied");
        isRefused(
                shell,
                url(POOLER).replace("/orders", "/pgbouncer"),
                "orders",
                password,
                "not allowed|authentication failed");
    }

    private static void isRefused(Client shell, String url, String user, String password, String why) {
        assertThatThrownBy(() -> shell.ask(PostgreSqlMembers.psql(url, user, password, "SELECT")))
                .hasMessageFindingMatch(why);
    }

    private static void rotations(Scenario scenario, Client shell) {
        String old = scenario.secret("shop-login-mailer", "password");
        shell.ask(PostgreSqlMembers.psql(url(POOLER), "mailer", old, "TABLE items"));
        for (String secret : List.of("shop-login-mailer", "shop-pooler", "shop-tls")) {
            scenario.stage(
                    "the rotation of " + secret,
                    () -> scenario.type(
                            "statefulstack secrets --rotate " + secret + " --yes manifests.yaml >>apply.log"));
        }
        isRefused(shell, url(POOLER), "mailer", old, "no such user|authentication failed");
        assertThat(shell.ask(PostgreSqlMembers.psql(
                        url(POOLER), "mailer.2", scenario.secret("shop-login-mailer", "password"), "TABLE items")))
                .isEqualTo("[1,2]");
    }
}
