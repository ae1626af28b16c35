package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.nodes.Refusals.Attempt;
import dev.statefulstack.plan.Grant;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** etcd on real nodes. */
class EtcdNodesTest {
    private static final String KEYS = "http://etcd.production.svc.cluster.local:2379/v3/kv/";
    private static final String SECURE_API = "https://etcd.production.svc.cluster.local:2379/v3/";
    private static final String DENIED = "permission denied";
    private static final String ETCDCTL = "kubectl -n production exec etcd-1 -c etcd -- etcdctl ";
    private static final EtcdStack THREE = StatefulStack.etcd("etcd").namespace("production");

    @Test
    @Tag("published-etcd")
    void noAcknowledgedWriteIsLost() throws IOException {
        EtcdStack orders = Refusals.withTestClients(StatefulStack.etcd("etcd")
                .namespace("production")
                .secure()
                .login("orders")
                .config("max-request-bytes", "20000"));
        EtcdStack both = orders.login("orders", Grant.write("shared")).login("mailer", Grant.read("orders"));
        try (Scenario scenario = new Scenario("etcd")) {
            startMembers(scenario, both.yaml());
            Client client = scenario.client("http", "10", "", scenario.secret("etcd-tls", "'ca\\.crt'"));
            User writer = new User(scenario, client, "orders");
            User mailer = new User(scenario, client, "mailer");
            scenario.keepWriting(number -> writer.ask("put", "/orders/" + number), () -> keys(scenario));
            scenario.secrets("--renew", both.yaml(), "etcd-tls");
            scenario.eventually(
                    "the setting limits a request",
                    () -> assertThat(scenario.run(ETCDCTL + "put large " + "x".repeat(30_000))
                                    .err())
                            .contains("request is too large"));
            Runnable reads = () -> mailer.ask("range", "/orders/a");
            new Refusals(scenario, "etcd")
                    .clients(2379)
                    .members(2382)
                    .unused(24680)
                    .plain(8080)
                    .refuses(
                            Attempt.NO_PASSWORD,
                            2379,
                            reads,
                            () -> client.ask("POST", SECURE_API + "kv/range", key("/orders/a")),
                            "user name is empty")
                    .refuses(Attempt.OTHER_USER, 2379, reads, () -> mailer.ask("put", "/orders/a"), DENIED)
                    .refuses(Attempt.OTHER_USER, 2379, reads, () -> writer.ask("range", "/orders-api/a"), DENIED)
                    // The gateway takes keys in Base64, but the members would replicate them as they are.
                    .encrypts(marker -> writer.ask("put", "/orders/" + marker), 2379, 2382)
                    .check();
            assertThat(scenario.doctor().out())
                    .contains("etcd: mailer was not allowed to write the keys /orders/*", "Grant.write(\"orders\")");
            // The next stage checks that no write is lost.
            assertThat(scenario.type("statefulstack switchover etcd -n production --yes"))
                    .contains("switched over to etcd-");
            scenario.eventually("the grant works", () -> writer.ask("put", "/shared/a"));
            scenario.update("a login and a grant are removed", orders.yaml());
            scenario.eventually(
                    "the grant is revoked",
                    () -> assertThatThrownBy(() -> writer.ask("put", "/shared/a"))
                            .hasMessageContaining(DENIED));
            scenario.eventually(
                    "the login is disabled",
                    () -> assertThatThrownBy(reads::run).hasMessageContaining("authentication failed"));
            scenario.awaitCertificate("etcd-0", 2379);
            failAndRecover(scenario, both.history("2h"), true);
            scenario.eventually("the restored login reads", reads);
        }
    }

    @Test
    @Tag("extended")
    void noAcknowledgedWriteIsLostWithoutTls() throws IOException {
        try (Scenario scenario = new Scenario("etcd")) {
            start(scenario);
            failAndRecover(scenario, THREE.bootstrapped(), false);
        }
    }

    private static void failAndRecover(Scenario scenario, EtcdStack updated, boolean isSecure) {
        scenario.deleteByForce(leader(scenario));
        scenario.drainNodeOf(leader(scenario));
        scenario.update("an update", updated.yaml());
        scenario.expecting("the container etcd keeps exiting")
                .within(Budget.FAILURE)
                .restarting("etcd-0/etcd")
                .stage("the disk of etcd-0 is lost", () -> {
                    scenario.deleteDisk("etcd-0");
                    scenario.awaitCause(
                            "pod etcd-0: the container etcd keeps exiting.*\\n  why: +this member has lost its data");
                    if (isSecure) {
                        scenario.type(NamespaceAdmin.allowMovingData(Namespace.NAME));
                        scenario.expecting(".*")
                                .type(Pages.block("lost-disks", "statefulstack replace")
                                        .replace("cassandra-1", "etcd-0 --yes"));
                        return;
                    }
                    String id = scenario.type(ETCDCTL + "member list | grep ', etcd-0,' | cut -d, -f1")
                            .strip();
                    String commands = Pages.block("lost-disks", "member remove").replace(" ID", " " + id);
                    scenario.type(commands);
                    scenario.deleteDisk("etcd-0");
                });
    }

    @Test
    @Tag("extended")
    void itGrowsAndShrinks() throws IOException {
        try (Scenario scenario = new Scenario("etcd")) {
            start(scenario);
            scenario.afterEachStage(() -> members(scenario, 4));
            scenario.updateWithKills(
                    "a fourth member",
                    THREE.replicas(4).allow("quorum-even", "on the way to five").yaml(),
                    "step 2/");
            scenario.afterEachStage(() -> members(scenario, 3));
            // A member ends when it is removed.
            scenario.expecting("the container etcd keeps exiting")
                    .restarting("etcd-3/etcd")
                    .updateWithKills("three again", THREE.yaml(), "member remove", "delete pvc");
            String larger = THREE.storage("100Gi").yaml();
            scenario.growDisks(larger, "100Gi");
            scenario.restarting("etcd-2/etcd")
                    .failedUpdateAndRevert(
                            THREE.storage("100Gi")
                                    .env("ETCD_HEARTBEAT_INTERVAL", "1s")
                                    .yaml(),
                            larger);
        }
    }

    @Test
    @Tag("extended")
    void aSnapshotAndTheWayBack() throws IOException {
        GivenCluster.skipTest("it copies etcdctl from a process on the host");
        try (Scenario scenario = new Scenario("etcd", "etcd-older")) {
            start(scenario);
            // The operator's own etcdctl is that of the image.
            scenario.type("cp /proc/$(pgrep -of '^/usr/local/bin/etcd ')/exe etcdctl; PATH=$PWD:$PATH\n"
                    + Pages.block("etcd", "snapshot save") + "grep -q etcd-2.etcd-headless etcd.db");
            String older = THREE.image("quay.io/coreos/etcd:v3.5.32").yaml();
            scenario.file("manifests.yaml", older);
            scenario.stage("back to 3.5", new Applies(scenario, "--accept-risk image-goes-back")::run);
            assertThat(scenario.type(ETCDCTL + "endpoint status --cluster").lines())
                    .hasSize(3)
                    .allMatch(line -> line.contains(", 3.5."));
        }
    }

    @Test
    @Tag("extended")
    void severeFailures() throws IOException {
        try (Scenario scenario = new Scenario("etcd")) {
            EtcdStack small = StatefulStack.etcd("etcd").namespace("production").storage("1Gi");
            Failures failures = new Failures(scenario, "etcd");
            failures.useDisksThatCanFill("1Gi");
            Client client = start(scenario, small.yaml());
            // The key has no digit, which would count as a write.
            String large = "{\"key\": \"Zmxvb2Q=\", \"value\": \"" + "AAAA".repeat(200_000) + "\"}";
            failures.allVolumesFull(() -> {
                for (int i = 0; i < 5; i++) {
                    client.ask("POST", KEYS + "put", large);
                }
            });
            failures.twoDisksLost();
            failures.twoDisksLostEmptyPairFirst();
            failures.badChangeAndRevert(
                    small.env("ETCD_HEARTBEAT_INTERVAL", "1s").yaml(), small.yaml());
        }
    }

    private static void start(Scenario scenario) throws IOException {
        start(scenario, Golden.read("etcd", "three-members"));
    }

    private static void startMembers(Scenario scenario, String yaml) {
        // The image has only etcd's own programs.
        scenario.cannotAnswer("-- (hostname|getent) ");
        scenario.afterEachStage(() -> members(scenario, 3));
        scenario.start(yaml);
    }

    private static Client start(Scenario scenario, String yaml) throws IOException {
        startMembers(scenario, yaml);
        Client client = scenario.client("http", "5");
        scenario.keepWriting(number -> client.ask("POST", KEYS + "put", key(number)), () -> keys(scenario));
        return client;
    }

    private static String key(String key) {
        return "{\"key\": \"" + Base64.getEncoder().encodeToString(key.getBytes(StandardCharsets.UTF_8)) + "\"}";
    }

    private static String keys(Scenario scenario) {
        return scenario.type(ETCDCTL.replace("etcd-1", "etcd-0") + "get '' --prefix --keys-only");
    }

    /** A login that authenticates again after an error, because a restarted member has forgotten the tokens. */
    private static final class User {
        private final Client client;
        private final String credentials;
        private String token = "";

        User(Scenario scenario, Client client, String login) {
            this.client = client;
            credentials = "{\"name\": \"%s\", \"password\": \"%s\"}"
                    .formatted(
                            scenario.secret("etcd-login-" + login, "username"),
                            scenario.secret("etcd-login-" + login, "password"));
        }

        synchronized void ask(String operation, String key) {
            String used = token.isEmpty()
                    ? client.ask("POST", SECURE_API + "auth/authenticate", credentials)
                            .replaceFirst(".*\"token\": *\"([^\"]*)\".*", "$1")
                    : token;
            token = "";
            client.ask("POST", SECURE_API + "kv/" + operation, key(key), used);
            token = used;
        }
    }

    private static void members(Scenario scenario, int number) {
        assertThat(scenario.type(ETCDCTL + "member list").lines())
                .hasSize(number)
                .allMatch(line -> line.contains(", started, "));
    }

    private static String leader(Scenario scenario) {
        return scenario.type("until " + ETCDCTL
                        + "endpoint status --cluster >status && grep -q ', true, ' status; do sleep 1; done\n"
                        + "grep -m 1 ', true, ' status | grep -o 'etcd-[0-9]'")
                .strip();
    }
}
