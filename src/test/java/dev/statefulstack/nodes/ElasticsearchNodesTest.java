package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Elasticsearch on real nodes: the server alone, without x-pack. */
class ElasticsearchNodesTest {
    private static final String SERVICE = "http://elasticsearch.production.svc.cluster.local:9200";
    private static final ElasticsearchStack FOUNDED = StatefulStack.elasticsearch("elasticsearch")
            .namespace("production")
            .replicas(3)
            .insecure()
            .image("docker.elastic.co/elasticsearch/elasticsearch:8.19.10")
            .founded();

    @Test
    void noAcknowledgedWriteIsLost() throws IOException {
        try (Scenario scenario = new Scenario("elasticsearch")) {
            Client client = start(scenario);
            scenario.deleteByForce(master(client));
            scenario.drainNodeOf(master(client));
            scenario.update("the founding is over", FOUNDED.yaml());
            scenario.loseDisk("elasticsearch-0");
        }
    }

    /** An update takes minutes, because each pod has to be ready for one before the next is replaced. */
    @Test
    @Tag("release")
    void itIsUpdatedGrowsAndShrinks() throws IOException {
        try (Scenario scenario = new Scenario("elasticsearch")) {
            Client client = start(scenario);
            ElasticsearchStack smaller = FOUNDED.memory("3Gi");
            scenario.update("an update", smaller.yaml());
            scenario.afterEachStage(() -> isGreen(client, 4));
            scenario.update("a fourth member", smaller.replicas(4).yaml());
            scenario.afterEachStage(() -> isGreen(client, 3));
            scenario.repeats("_cat/allocation", "(?m)^ *[1-9].* elasticsearch-3\\b");
            scenario.update("three again", smaller.yaml());
        }
    }

    private static Client start(Scenario scenario) throws IOException {
        scenario.start(Golden.read("elasticsearch", "elasticsearch-8.19"));
        Client client = scenario.client("http");
        client.ask(
                "PUT", SERVICE + "/orders", "{\"settings\": {\"number_of_shards\": 3, \"max_result_window\": 100000}}");
        scenario.eventually("the index has its copies", () -> isGreen(client, 3));
        scenario.afterEachStage(() -> isGreen(client, 3));
        Client writer = scenario.client("http", "5");
        scenario.keepWriting(number -> writer.ask("PUT", SERVICE + "/orders/_doc/" + number, "{}"), () -> {
            assertThat(client.ask("POST", SERVICE + "/orders/_refresh")).contains("\"failed\":0");
            return client.ask(
                    "GET",
                    SERVICE
                            + "/orders/_search?size=100000&allow_partial_search_results=false&filter_path=hits.hits._id");
        });
        return client;
    }

    private static void isGreen(Client client, int members) {
        assertThat(client.ask("GET", SERVICE + "/_cat/health?h=status,node.total,relo")
                        .strip())
                .isEqualTo("green " + members + " 0");
    }

    private static String master(Client client) {
        return client.insist("GET", SERVICE + "/_cat/master?h=node").strip();
    }
}
