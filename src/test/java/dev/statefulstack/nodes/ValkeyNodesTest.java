package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.Refusals.Attempt.NO_PASSWORD;
import static dev.statefulstack.nodes.Refusals.Attempt.OTHER_USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.valkey.ValkeyStack;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Valkey with its Sentinels on real nodes. */
class ValkeyNodesTest {
    static final String SENTINELS = "cache@cache-sentinel.production.svc.cluster.local:26379";
    private static final String SERVER = "cache-0.cache-headless.production.svc.cluster.local:6379";
    private static final String EARLY = "orders:early";
    static final ValkeyStack THREE =
            StatefulStack.valkey("cache").namespace("production").replicas(3);
    private static final ValkeyStack SECURE =
            Refusals.withTestClients(THREE.secure().login("orders", Grant.listKeys()));
    private static final ValkeyStack WITH_MAILER = SECURE.login("mailer", Grant.read("orders"));

    /** A change of logins is the rolling update. */
    @Test
    @Tag("extended")
    @Tag("published-valkey")
    void whatIsPlannedLosesNoWrite() throws IOException {
        secureScenario(true);
    }

    @Test
    void aSecureStackSurvivesALostPrimary() throws IOException {
        secureScenario(false);
    }

    /** Of the stages that all systems share, CI leaves the slow ones to {@link EtcdNodesTest}. */
    private static void secureScenario(boolean hasAllStages) throws IOException {
        try (Scenario scenario = new Scenario("valkey")) {
            scenario.start(WITH_MAILER.yaml());
            Client orders = login(scenario, "orders");
            Client mailer = login(scenario, "mailer");
            orders.insist("write", SENTINELS, EARLY, "kept");
            assertThat(orders.ask("discover", SENTINELS)).isEqualTo("PONG");
            keepWriting(scenario, orders);
            checkRefusals(scenario, orders, mailer);
            // The pods that stay must pick it up during the next two stages.
            scenario.secrets("--renew", WITH_MAILER.yaml(), "cache-tls");
            // First, while that member is the primary.
            scenario.loseDisk("cache-0");
            scenario.deleteByForce(primary(orders));
            awaitCertificate(scenario);
            if (hasAllStages) {
                scenario.drainNodeOf(primary(orders));
                scenario.update("a login is removed", SECURE.yaml());
                assertThatThrownBy(() -> mailer.ask("primary", SENTINELS)).hasMessageContaining("WRONGPASS");
                assertThatThrownBy(() -> mailer.ask("read", SERVER, EARLY)).hasMessageContaining("WRONGPASS");
            }
            assertThat(orders.insist("read", SENTINELS, EARLY)).isEqualTo("kept");
        }
    }

    @Test
    @Tag("extended")
    void aRemovedLoginIsRestored() throws IOException {
        try (Scenario scenario = new Scenario("valkey")) {
            scenario.start(WITH_MAILER.yaml());
            Client mailer = login(scenario, "mailer");
            mailer.insist("write", SENTINELS, "mailer:early", "kept");
            keepWriting(scenario, login(scenario, "orders"));
            scenario.update("a login is removed", SECURE.yaml());
            assertThatThrownBy(() -> mailer.ask("read", SERVER, "mailer:early")).hasMessageContaining("WRONGPASS");
            scenario.update("it is restored", WITH_MAILER.yaml());
            assertThat(mailer.ask("read", SENTINELS, "mailer:early")).isEqualTo("kept");
        }
    }

    @Test
    @Tag("extended")
    void withoutTlsAndLogins() throws IOException {
        try (Scenario scenario = new Scenario("valkey")) {
            Client client = start(scenario);
            keepWriting(scenario, client);
            // First, while that member is the primary.
            scenario.loseDisk("cache-0");
            scenario.deleteByForce(primary(client));
            scenario.drainNodeOf(primary(client));
            scenario.update("an update", THREE.memory("768Mi").yaml());
            assertThat(client.insist("read", SENTINELS, "early")).isEqualTo("kept");
        }
    }

    @Test
    @Tag("extended")
    void anotherPasswordAndARestart() throws IOException {
        try (Scenario scenario = new Scenario("valkey")) {
            start(scenario);
            scenario.stage(
                    "another password",
                    () -> scenario.type("statefulstack secrets --rotate cache --yes manifests.yaml"));
            Client client = scenario.client("redis", scenario.secret("cache", "password"));
            keepWriting(scenario, client);
            scenario.stage(
                    "a restart",
                    () -> scenario.type(
                            Pages.block("valkey", "statefulstack restart").strip() + " --yes"));
            scenario.loseDisk("cache-sentinel-0");
            assertThat(client.insist("read", SENTINELS, "early")).isEqualTo("kept");
        }
    }

    @Test
    @Tag("extended")
    void itGrowsAndShrinks() throws IOException {
        try (Scenario scenario = new Scenario("valkey")) {
            Client client = start(scenario);
            scenario.keepWriting(
                    number -> client.ask("write", SENTINELS, "orders:" + number, "x"),
                    () -> client.ask("keys", SENTINELS));
            scenario.update("a fourth server", THREE.replicas(4).yaml());
            scenario.eventually(
                    "a Sentinel knows three replicas",
                    () -> assertThat(client.ask("known", SENTINELS)).endsWith(" 3 2"));
            scenario.updateWithKills("three again", THREE.yaml(), "rollout status|step 2/");
            assertThat(client.insist("read", SENTINELS, "early")).isEqualTo("kept");
        }
    }

    @Test
    @Tag("extended")
    void severeFailures() throws IOException {
        try (Scenario scenario = new Scenario("valkey")) {
            ValkeyStack stack = THREE.storage("1Gi").cpu("200m").memory("512Mi");
            Failures failures = new Failures(scenario, "cache");
            // apply generates no password for PVCs that exist already.
            scenario.createSecrets(stack.yaml());
            failures.useDisksThatCanFill("1Gi");
            Client client = start(scenario, stack.yaml());
            keepWriting(scenario, client);
            failures.allVolumesFull(() -> scenario.type("kubectl -n production exec " + primary(client)
                    + " -- sh -c 'head -c 3000000 /dev/urandom | timeout 10 valkey-cli -x set flood'"));
            failures.twoDisksLost();
            failures.twoDisksLostEmptyPairFirst();
            scenario.expecting(".*")
                    .within(Budget.LOST_QUORUM)
                    .stage("two servers and all Sentinels lose their disks", () -> {
                        String primary = primary(client);
                        String lost = primary + (primary.equals("cache-0") ? " cache-1" : " cache-0")
                                + " cache-sentinel-0 cache-sentinel-1 cache-sentinel-2";
                        scenario.whileNobodyWrites(() -> {
                            new Disks(scenario).lose(List.of(lost));
                            scenario.type("kubectl -n production delete pod " + lost + " --grace-period=1");
                        });
                    });
            failures.badChangeAndRevert(
                    stack.config("loadmodule", "/missing.so").yaml(), stack.yaml());
        }
    }

    private static Client login(Scenario scenario, String name) throws IOException {
        String secret = "cache-login-" + name;
        return client(scenario, scenario.secret(secret, "username") + ":" + scenario.secret(secret, "password"));
    }

    private static Client client(Scenario scenario, String credentials) throws IOException {
        return scenario.client("redis", credentials, scenario.secret("cache-tls", "'ca\\.crt'"));
    }

    /** The bootstrap gate listens only while a volume is empty. */
    private static void checkRefusals(Scenario scenario, Client orders, Client mailer) throws IOException {
        Client anonymous = client(scenario, "");
        new Refusals(scenario, "cache")
                .clients(6379, 26379)
                .unused(24680)
                .refuses(
                        NO_PASSWORD,
                        6379,
                        () -> orders.ask("read", SERVER, EARLY),
                        () -> anonymous.ask("read", SERVER, EARLY),
                        "NOAUTH")
                .refuses(
                        NO_PASSWORD,
                        26379,
                        () -> orders.ask("primary", SENTINELS),
                        () -> anonymous.ask("primary", SENTINELS),
                        "NOAUTH")
                .refuses(
                        OTHER_USER,
                        6379,
                        () -> mailer.ask("read", SENTINELS, EARLY),
                        () -> mailer.ask("write", SENTINELS, EARLY, "changed"),
                        "NOPERM")
                .refuses(
                        OTHER_USER,
                        6379,
                        () -> mailer.ask("read", SENTINELS, "mailer:any"),
                        () -> orders.ask("read", SENTINELS, "mailer:any"),
                        "NOPERM")
                .refuses(
                        OTHER_USER,
                        26379,
                        () -> orders.ask("primary", SENTINELS),
                        () -> orders.ask("failover", SENTINELS),
                        "NOPERM")
                .encrypts(marker -> orders.ask("write", SENTINELS, "orders:marker", marker), 6379, 26379)
                .check();
    }

    private static void awaitCertificate(Scenario scenario) {
        for (int i = 0; i < 3; i++) {
            scenario.awaitCertificate("cache-" + i, 6379);
            scenario.awaitCertificate("cache-sentinel-" + i, 26379);
        }
    }

    private static Client start(Scenario scenario) throws IOException {
        return start(scenario, Golden.read("valkey", "three-servers"));
    }

    static Client start(Scenario scenario, String yaml) throws IOException {
        scenario.start(yaml);
        Client client = scenario.client("redis", scenario.secret("cache", "password"));
        client.insist("write", SENTINELS, "early", "kept");
        return client;
    }

    static void keepWriting(Scenario scenario, Client client) {
        scenario.eventually("the Sentinels agree", () -> allAgree(client));
        scenario.afterEachStage(() -> allAgree(client));
        scenario.keepWriting(
                number -> client.ask("write", SENTINELS, "orders:" + number, "x"), () -> client.ask("keys", SENTINELS));
    }

    /** Each Sentinel knows the same primary, two replicas, and the two others. */
    static void allAgree(Client client) {
        String primary = primary(client);
        for (int i = 0; i < 3; i++) {
            String sentinel =
                    "cache@cache-sentinel-" + i + ".cache-sentinel-headless.production.svc.cluster.local:26379";
            assertThat(client.ask("known", sentinel)).startsWith(primary + ".").endsWith(" 2 2");
        }
    }

    static String primary(Client client) {
        return client.insist("primary", SENTINELS).replaceFirst("\\..*", "");
    }
}
