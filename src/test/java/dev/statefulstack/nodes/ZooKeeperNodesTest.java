package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.Refusals.Attempt.NO_PASSWORD;
import static dev.statefulstack.nodes.Refusals.Attempt.NO_TLS;
import static dev.statefulstack.nodes.Refusals.Attempt.OTHER_USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** ZooKeeper on real nodes. */
@Tag("extended")
class ZooKeeperNodesTest {
    private static final String SERVICE = "zookeeper.production.svc.cluster.local:2181";
    private static final List<String> TLS = List.of(
            "zookeeper.client.secure=true",
            "zookeeper.clientCnxnSocket=org.apache.zookeeper.ClientCnxnSocketNetty",
            "zookeeper.ssl.trustStore.location=/tmp/ca.pem");
    private static final ZooKeeperStack THREE =
            StatefulStack.zookeeper("zookeeper").namespace("production");

    private static final ZooKeeperStack WITHOUT_MAILER =
            Refusals.withTestClients(THREE.secure().login("orders"));
    private static final ZooKeeperStack SECURE = WITHOUT_MAILER.login("mailer", Grant.read("orders"));

    @Test
    void noAcknowledgedWriteIsLostWhenSecure() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            scenario.start(SECURE.yaml());
            Client writer = login(scenario, "orders");
            Client mailer = login(scenario, "mailer");
            keepWriting(scenario, writer);
            refusals(scenario, writer, mailer);

            scenario.deleteByForce(leader(scenario));
            scenario.drainNodeOf(leader(scenario));
            scenario.loseDisk("zookeeper-0");
        }
    }

    @Test
    void aLoginIsRestoredAndTheCertificateRenewed() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            scenario.start(SECURE.yaml());
            Client writer = login(scenario, "orders");
            Client mailer = login(scenario, "mailer");
            keepWriting(scenario, writer);
            writer.insist("write", SERVICE, "/orders/marker", "open");
            mailer.insist("write", SERVICE, "/mailer/own", "kept");

            // The kubelet takes up to a minute to update the files.
            scenario.secrets("--renew", SECURE.yaml(), "zookeeper-tls");
            Runnable read = () -> mailer.ask("children", SERVICE, "/orders");
            scenario.update("a login is removed", WITHOUT_MAILER.yaml());
            assertThatThrownBy(read::run).hasMessageContaining("NoAuth");
            // The writer gave this znode the default ACL, which lets anyone in.
            assertThatThrownBy(() -> mailer.ask("read", SERVICE, "/orders/marker"))
                    .hasMessageContaining("NoAuth");
            scenario.update("the login is restored", SECURE.yaml());
            // Nobody has pruned the first Job, which has the same name.
            scenario.type("kubectl -n production create job --from=cronjob/zookeeper-resync now");
            scenario.eventually("the restored login reads", read);
            assertThat(mailer.insist("read", SERVICE, "/mailer/own")).isEqualTo("kept");

            showsCertificate(scenario, "zookeeper-1");
        }
    }

    private static void keepWriting(Scenario scenario, Client writer) {
        writer.insist("children", SERVICE, "/orders");
        scenario.keepWriting(
                number -> writer.ask("put", SERVICE, "/orders/" + number),
                () -> writer.ask("children", SERVICE, "/orders"));
        scenario.afterEachStage(
                () -> assertThat(inPod(scenario, leader(scenario), "mntr")).contains("zk_synced_followers\t2"));
    }

    private static void refusals(Scenario scenario, Client orders, Client mailer) throws IOException {
        Client plaintext = scenario.client("zookeeper");
        Client anonymous = client(scenario, TLS);
        Runnable read = () -> mailer.ask("children", SERVICE, "/orders");
        mailer.insist("write", SERVICE, "/mailer/own", "kept");
        new Refusals(scenario, "zookeeper")
                .clients(2181)
                .members(2888, 3888)
                .unused(BootstrapGate.PORT.number())
                .noOtherPorts()
                .refuses(NO_TLS, 2181, read, () -> plaintext.ask("config", SERVICE), "ConnectionLoss")
                .refuses(NO_PASSWORD, 2181, read, () -> anonymous.ask("config", SERVICE), "ConnectionLoss")
                .refuses(OTHER_USER, 2181, read, () -> orders.ask("children", SERVICE, "/mailer"), "NoAuth")
                .refuses(OTHER_USER, 2181, read, () -> mailer.ask("put", SERVICE, "/orders/forged"), "NoAuth")
                .encrypts(marker -> orders.ask("write", SERVICE, "/orders/marker", marker), 2181, 2888)
                .check();
    }

    /** The clients' image has another version of Netty than ZooKeeper needs for TLS, so this client runs in the servers' image. */
    private static Client client(Scenario scenario, List<String> properties) throws IOException {
        List<String> program = new ArrayList<>(List.of(Protocol.ZOOKEEPER_CLIENT));
        properties.forEach(property -> program.add("-D" + property));
        return scenario.client(Settings.imageOf(THREE), program);
    }

    /** Copies the CA and the login's certificate into the clients' pod. */
    private static Client login(Scenario scenario, String name) throws IOException {
        List<String> properties = new ArrayList<>(TLS);
        properties.add("zookeeper.ssl.keyStore.location=/tmp/" + name + ".pem");
        Client client = client(scenario, properties);
        String copy = "kubectl -n production exec -i daemonset/client-zookeeper -- sh -c 'cat >/tmp/%1$s' <%1$s";
        scenario.type(copy.formatted(scenario.file("ca.pem", scenario.secret("zookeeper-tls", "'ca\\.crt'"))));
        scenario.type(copy.formatted(
                scenario.file(name + ".pem", scenario.secret("zookeeper-login-" + name, "'tls-combined\\.pem'"))));
        return client;
    }

    /** The server ends a handshake without a client certificate, but only after it has shown its own. */
    private static void showsCertificate(Scenario scenario, String pod) {
        if (!GivenCluster.skips("the check of the new certificate", "it connects to a pod's address")) {
            String address = scenario.type("kubectl -n production get pod " + pod + " -o jsonpath={.status.podIP}");
            scenario.eventually(
                    pod + " shows the new certificate",
                    () -> scenario.type("{ openssl s_client -connect " + address
                            + ":2181 </dev/null || true; } | openssl x509 | cmp - tls.crt"));
        }
    }

    private static String inPod(Scenario scenario, String pod, String word) {
        return scenario.type("kubectl -n production exec " + pod + " -- sh -c 'echo " + word + " | nc localhost 2180'");
    }

    private static String leader(Scenario scenario) {
        return Stream.of("zookeeper-0", "zookeeper-1", "zookeeper-2")
                .filter(pod -> inPod(scenario, pod, "srvr").contains("Mode: leader"))
                .findFirst()
                .orElseThrow(() -> new AssertionError("no server leads"));
    }

    @Test
    @Tag("published-zookeeper")
    void noAcknowledgedWriteIsLost() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            Client client = start(scenario);
            scenario.afterEachStage(() -> followers(client, 2));
            scenario.deleteByForce(leader(client));
            scenario.drainNodeOf(leader(client));
            scenario.updateByHand("an update", THREE.memory("1536Mi").yaml());
            scenario.loseDisk("zookeeper-0");
        }
    }

    @Test
    void itGrowsAndShrinks() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            Client client = start(scenario);
            scenario.afterEachStage(() -> followers(client, 3));
            scenario.within(Budget.FULL_STOP)
                    .updateWithKills("a fourth server", THREE.replicas(4).yaml(), "--for=delete");
            scenario.afterEachStage(() -> followers(client, 2));
            scenario.update("three again", THREE.yaml());
        }
    }

    @Test
    void oneServerBecomesThree() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            Client client = start(scenario, THREE.replicas(1).yaml());
            scenario.afterEachStage(() -> followers(client, 1));
            scenario.within(Budget.FULL_STOP)
                    .update(
                            "a second server",
                            THREE.replicas(2)
                                    .allow("quorum-too-small", "on the way to three")
                                    .yaml());
            scenario.afterEachStage(() -> followers(client, 2));
            scenario.within(Budget.NO_SPARE_MEMBER).update("a third server", THREE.yaml());
        }
    }

    @Test
    void severeFailures() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            ZooKeeperStack small = THREE.storage("1Gi");
            Failures failures = new Failures(scenario, "zookeeper");
            failures.useDisksThatCanFill("1Gi");
            Client client = start(scenario, small.yaml());
            scenario.afterEachStage(() -> followers(client, 2));
            failures.allVolumesFull(() -> client.flood("write", SERVICE, "/ballast"));
            failures.twoDisksLost();
            failures.twoDisksLostEmptyPairFirst();
            failures.badChangeAndRevert(small.env("ZOO_TICK_TIME", "2s").yaml(), small.yaml());
        }
    }

    @Test
    void oneSecureServerRunsAsAnyUser() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            OpenShiftNodesTest.start(scenario, SECURE.replicas(1));
            assertThat(scenario.type(Pages.block("zookeeper", "zkCli.sh"))).contains("CN=mailer");
        }
    }

    @Test
    void tlsAloneNeedsNoClientCertificate() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            scenario.start(THREE.replicas(1)
                    .tls("zookeeper-tls")
                    .config("tickTime", "3000")
                    .config("maxSessionTimeout", "77000")
                    .config("4lw.commands.whitelist", "srvr,ruok,mntr,conf")
                    .jvmOption("-Dshop.team=data")
                    .jvmOption("-XshowSettings:properties")
                    .yaml());
            assertThat(inPod(scenario, "zookeeper-0", "conf")).contains("tickTime=3000", "maxSessionTimeout=77000");
            assertThat(scenario.type("kubectl -n production logs zookeeper-0")).contains("shop.team = data");
            assertThat(scenario.type(Pages.block("zookeeper", "zkCli.sh").replace("/orders", "/")))
                    .contains("anyone");
            Client plaintext = scenario.client("zookeeper");
            assertThatThrownBy(() -> plaintext.ask("config", SERVICE)).hasMessageContaining("ConnectionLoss");
        }
    }

    @Test
    void itRunsAsAnyUserThatTheClusterGives() throws IOException {
        try (Scenario scenario = new Scenario("zookeeper")) {
            OpenShiftNodesTest.start(scenario, THREE.replicas(1));
        }
    }

    private static Client start(Scenario scenario) throws IOException {
        return start(scenario, Golden.read("zookeeper", "three-servers"));
    }

    private static Client start(Scenario scenario, String yaml) throws IOException {
        scenario.start(yaml);
        Client writer = scenario.client("zookeeper");
        scenario.keepWriting(
                number -> writer.ask("put", SERVICE, "/" + number), () -> writer.ask("children", SERVICE, "/"));
        return scenario.client("zookeeper");
    }

    private static void followers(Client client, int number) {
        assertThat(client.ask("mntr", host(leader(client)))).contains("zk_synced_followers\t" + number);
    }

    private static String leader(Client client) {
        return Stream.of("zookeeper-0", "zookeeper-1", "zookeeper-2", "zookeeper-3")
                .filter(pod -> client.ask("srvr", host(pod)).contains("Mode: leader"))
                .findFirst()
                .orElseThrow();
    }

    private static String host(String pod) {
        return pod + ".zookeeper-headless.production.svc.cluster.local";
    }
}
