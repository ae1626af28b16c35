package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.ValkeyNodesTest.SENTINELS;
import static dev.statefulstack.nodes.ValkeyNodesTest.allAgree;
import static dev.statefulstack.nodes.ValkeyNodesTest.primary;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.valkey.ValkeyStack;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Redis on real nodes. The class is named after Valkey, whose stack it has, so that changed.sh selects it. */
@Tag("extended")
class ValkeyRedisNodesTest {
    private static final String DOMAIN = ".production.svc.cluster.local";
    private static final String KUBECTL = "kubectl -n production ";

    @Test
    void aSingleServerWithTlsAndAModuleBecomesThreeBehindProxies() throws IOException {
        ValkeyStack one = StatefulStack.redis("cache")
                .namespace("production")
                .replicas(1)
                .tls("cache-tls")
                .config("loadmodule", "/usr/local/lib/redis/modules/redisearch.so");
        ValkeyStack three = one.replicas(3).proxy("haproxy:3.2").metrics("oliver006/redis_exporter:v1.86.0");
        GivenCluster.skipTest("it uses the commands of Debian's old RediSearch");
        try (Scenario scenario = new Scenario("redis", "valkey-helpers")) {
            scenario.cannotAnswer("metrics -- (hostname|getent) ");
            scenario.certificate("cache-tls", one.certificateNames());
            scenario.start(one.yaml());
            cli(scenario, "cache-0", "ft.create books schema title text");
            cli(scenario, "cache-0", "ft.add books first 1 fields title kept");

            // The single server's Service gives way to those of the Sentinels and the proxies.
            String apply = "statefulstack apply --yes --prune --accept-risk service-deleted "
                    + scenario.file("manifests.yaml", three.yaml());
            scenario.stage("it becomes three", () -> scenario.type(apply));
            Client client = scenario.client(
                    "redis", scenario.secret("cache", "password"), scenario.secret("cache-tls", "'ca\\.crt'"));
            String proxy = three.clientView().address();
            scenario.eventually("the Sentinels agree", () -> allAgree(client));
            scenario.afterEachStage(() -> allAgree(client));
            scenario.keepWriting(number -> client.ask("write", proxy, number, "x"), () -> client.ask("keys", proxy));
            checkMetrics(scenario);

            String first = primary(client);
            scenario.stage("the primary stops", () -> scenario.type(KUBECTL + "delete pod " + first));
            assertThat(primary(client)).isNotEqualTo(first);
            assertThat(client.ask("discover", SENTINELS)).isEqualTo("PONG");
            for (int i = 0; i < 3; i++) {
                assertThat(cli(scenario, "cache-" + i, "ft.search books kept")).contains("first");
            }
        }
    }

    private static void checkMetrics(Scenario scenario) throws IOException {
        Client http = scenario.client("http");
        for (int i = 0; i < 3; i++) {
            String exporter = "http://cache-metrics-" + i + ".cache-metrics-headless" + DOMAIN + ":9121";
            assertThat(http.insist("GET", exporter + "/metrics")).contains("redis_up 1");
            String scrape = exporter + "/scrape?target=rediss://cache-0.cache-headless" + DOMAIN + ":6379";
            assertThatThrownBy(() -> http.ask("GET", scrape)).hasMessageContaining("404");
        }
        String proxy = scenario.type(KUBECTL + "get endpointslices -l kubernetes.io/service-name=cache-proxy"
                + " -o 'jsonpath={.items[0].endpoints[0].addresses[0]}'");
        assertThat(http.ask("GET", "http://" + (proxy.contains(":") ? "[" + proxy + "]" : proxy) + ":8404/metrics"))
                .contains("haproxy_process_max_connections 5100");
    }

    private static String cli(Scenario scenario, String pod, String command) {
        return scenario.type(
                KUBECTL + "exec " + pod + " -- redis-cli -e --tls --cacert /etc/redis/tls/ca.crt " + command);
    }

    /** The commands of the migration guide. A single server of the oldest Redis stands in for the release. */
    @Test
    void valkeyReplicatesTheDataOfARelease() throws IOException {
        String old = StatefulStack.redis("redis-master")
                .namespace("production")
                .image("redis:7.0.15")
                .replicas(1)
                .adminPassword("redis", "redis-password")
                .yaml();
        String stack = StatefulStack.redis("new-redis")
                .namespace("production")
                .image("valkey/valkey:9.1.4")
                .yaml();
        try (Scenario scenario = new Scenario("redis-oldest", "valkey")) {
            scenario.createSecrets(old);
            scenario.type(Pages.block("bitnami", "create secret generic new-redis"));
            scenario.start(old + "---\n" + stack);
            Client client = scenario.client("redis", scenario.secret("redis", "redis-password"));
            String release = "redis-master" + DOMAIN + ":6379";
            client.insist("write", release, "before", "kept");

            scenario.expecting(".*").stage("the migration", () -> {
                scenario.type(Pages.block("bitnami", "replicaof redis-master"));
                scenario.eventually(
                        "the new primary replicates",
                        () -> assertThat(scenario.type(KUBECTL + "exec new-redis-0 -- redis-cli info replication"))
                                .contains("master_link_status:up"));
                client.ask("write", release, "during", "kept");
                for (String command : Pages.block("bitnami", "replicaof no one").split("\n", 0)) {
                    scenario.eventually(command, () -> {
                        String answer = scenario.type(command);
                        assertThat(answer).doesNotContain("ERR");
                        assertThat(answer.lines().distinct()).hasSize(1);
                    });
                }
                // Until then the old server refuses writes, which doctor would report.
                scenario.type(KUBECTL + "exec redis-master-0 -- redis-cli config set min-replicas-to-write 0");
            });
            String sentinels = "new-redis@new-redis-sentinel" + DOMAIN + ":26379";
            assertThat(client.insist("read", sentinels, "before")).isEqualTo("kept");
            assertThat(client.ask("read", sentinels, "during")).isEqualTo("kept");
            client.insist("write", sentinels, "after", "kept");
        }
    }
}
