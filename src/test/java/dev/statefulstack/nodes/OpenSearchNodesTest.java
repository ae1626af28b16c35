package dev.statefulstack.nodes;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** OpenSearch on real nodes. It has no stack of its own, so it also shows that a custom stack forms a cluster. */
@Tag("extended")
class OpenSearchNodesTest {
    private static final CustomStack BOOTSTRAPPED = StatefulStack.of("opensearch")
            .namespace("production")
            .replicas(3)
            .majority()
            .image("opensearchproject/opensearch:2.19.3")
            .user(1000)
            .memory("1Gi")
            .storage("10Gi")
            .data("/usr/share/opensearch/data")
            .port("http", 9200)
            .port("transport", 9300, Port.Role.PEER)
            .env("POD_IP", Env.Self.ADDRESS)
            .env("cluster.name", "opensearch")
            .env("node.name", Env.Self.NAME)
            .env("network.host", "0.0.0.0")
            .env("network.publish_host", "$(POD_IP)")
            .env("discovery.seed_hosts", "opensearch-headless.production.svc.cluster.local")
            .env("DISABLE_SECURITY_PLUGIN", "true")
            .env("DISABLE_INSTALL_DEMO_CONFIG", "true")
            .env("OPENSEARCH_JAVA_OPTS", "-Xms512m -Xmx512m")
            .startup(Probe.tcp("transport").failures(60))
            .readiness(Probe.tcp("http"));

    static final CustomStack NEW = BOOTSTRAPPED.env("cluster.initial_cluster_manager_nodes", Peers.all("{name}"));

    @Test
    void itRestartsWithoutBootstrapSettings() throws IOException {
        SearchCluster cluster = SearchCluster.withoutTls("opensearch");
        try (Scenario scenario = new Scenario("opensearch")) {
            scenario.stage("the first start", () -> scenario.apply(NEW.yaml()));
            Client client = scenario.client("http");
            scenario.eventually("the cluster has formed", () -> cluster.isGreen(client, 3));
            cluster.keepWriting(scenario, client, client, scenario.client("http", "5"), 2);
            scenario.update("a rolling restart", BOOTSTRAPPED.yaml());
            cluster.restartAll(scenario, client, BOOTSTRAPPED.yaml());
        }
    }
}
