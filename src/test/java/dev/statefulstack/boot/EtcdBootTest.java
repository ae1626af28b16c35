package dev.statefulstack.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** etcd, from the example, with Debian's server. */
class EtcdBootTest {
    private static final String CLIENT_SERVICE = "http://etcd.production.svc.cluster.local:2379";

    @BeforeAll
    static void theServerIsInstalled() {
        if (!Files.isExecutable(Path.of("/usr/bin/etcd")) || !Files.isExecutable(Path.of("/usr/bin/etcdctl"))) {
            Machines.leaveOut("etcd", "Debian's packages etcd-server and etcd-client are not installed");
        }
    }

    /**
     * Debian 12 has etcd 3.4.23, and {@code /livez} and {@code /readyz} came with 3.4.29 and 3.5.11; the older
     * {@code /health} stands in for both, and the corruption checks get their former names.
     */
    private static String manifests() throws IOException {
        return withOldProbes(Examples.yaml("etcd.jsh"));
    }

    static String withOldProbes(String yaml) {
        assertThat(yaml).contains("path: /livez").contains("path: /readyz");
        System.out.println("boot tests: etcd's probes ask /health, which Debian's 3.4 has, for /livez and /readyz");
        return yaml.replace("path: /livez", "path: /health")
                .replace("path: /readyz", "path: /health")
                .replace("--feature-gates=InitialCorruptCheck=", "--experimental-initial-corrupt-check=")
                .replace("--corrupt-check-time=", "--experimental-corrupt-check-time=");
    }

    @Test
    void threeFormACluster() throws Exception {
        try (Cluster cluster = new Cluster("etcd")) {
            cluster.apply(manifests());
            Scene.forms(cluster, new Etcd(cluster.client("http")));
            assertThat(cluster.connections()).contains("etcd-0 > etcd-1:2380");
        }
    }

    /** The harness enforces no policy, so it has to see what a policy would not let through. */
    @Test
    void aConnectionThatThePolicyForbidsIsSeen() throws Exception {
        String good = manifests();
        String from = "    - protocol: TCP\n      port: 2380\n";
        assertThat(good).contains(from);
        Cluster cluster = new Cluster("etcd-policy");
        try (cluster) {
            cluster.apply(good.replace(from, "    - protocol: TCP\n      port: 2381\n"));
            cluster.awaitReady(Await.LONG);
            assertThat(cluster.forbidden()).isNotEmpty().allMatch(made -> made.matches("etcd-\\d > etcd-\\d:2380"));
        } catch (AssertionError e) {
            assertThat(e).hasMessageContaining("made in spite of a NetworkPolicy: etcd-");
            return;
        }
        throw new AssertionError("the end of the cluster did not tell");
    }

    record Etcd(Client client) implements Scene.Store {
        private static String host(int ordinal) {
            return "http://etcd-" + ordinal + ".etcd-headless.production.svc.cluster.local";
        }

        private static String encoded(String text) {
            return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
        }

        @Override
        public void write(int id) {
            client.ask(
                    "POST",
                    CLIENT_SERVICE + "/v3/kv/put",
                    "{\"key\":\"" + encoded("order-" + id) + "\",\"value\":\"" + encoded("value-" + id) + "\"}");
        }

        @Override
        public void read(int id) {
            assertThat(client.ask(
                            "POST", CLIENT_SERVICE + "/v3/kv/range", "{\"key\":\"" + encoded("order-" + id) + "\"}"))
                    .contains("\"value\":\"" + encoded("value-" + id) + "\"");
        }

        @Override
        public void allAgree() {
            for (int i = 0; i < 3; i++) {
                String own = host(i);
                String list = Await.success(
                        own + " lists members",
                        Await.LONG,
                        () -> client.ask("POST", own + ":2379/v3/cluster/member/list", "{}"));
                assertThat(list.split("\"peerURLs\"", -1)).hasSize(4);
                for (int j = 0; j < 3; j++) {
                    assertThat(list).contains("\"name\":\"etcd-" + j + "\"").contains(host(j) + ":2380");
                }
            }
        }
    }
}
