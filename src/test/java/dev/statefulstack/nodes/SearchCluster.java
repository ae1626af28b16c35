package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three nodes of Elasticsearch or OpenSearch, seen through the API that both have.
 *
 * @param url that of the client Service
 */
record SearchCluster(String url) {
    static SearchCluster withoutTls(String stack) {
        return new SearchCluster("http://" + stack + ".production.svc.cluster.local:9200");
    }

    /** @param client creates and reads the index {@code orders} */
    void keepWriting(Scenario scenario, Client admin, Client client, Client writer, int shardReplicas) {
        client.ask(
                "PUT",
                url + "/orders",
                "{\"settings\": {\"number_of_shards\": 3, \"number_of_replicas\": " + shardReplicas
                        + ", \"max_result_window\": 100000}}");
        if (shardReplicas > 1 && url.startsWith("https")) {
            // Clients reach those replicas only while the security index survives too.
            String command = Pages.block("lost-disks", "auto_expand_replicas").replace(" search ", " elasticsearch ");
            scenario.eventually("the security index exists", () -> scenario.type(command));
        }
        scenario.eventually("the index has its copies", () -> isGreen(admin, 3));
        scenario.afterEachStage(() -> isGreen(admin, 3));
        scenario.keepWriting(number -> writer.ask("PUT", url + "/orders/_doc/" + number, "{}"), () -> {
            assertThat(client.ask("POST", url + "/orders/_refresh")).contains("\"failed\":0");
            return client.ask(
                    "GET",
                    url + "/orders/_search?size=100000&allow_partial_search_results=false&filter_path=hits.hits._id");
        });
    }

    void isGreen(Client client, int members) {
        assertThat(client.ask("GET", url + "/_cat/health?h=status,node.total,relo")
                        .strip())
                .isEqualTo("green " + members + " 0");
    }

    /** Stops all pods, and starts them from these manifests, which have no bootstrap setting. The same cluster must return. */
    void restartAll(Scenario scenario, Client client, String yaml) {
        String uuid = url + "/_cluster/state/metadata?filter_path=metadata.cluster_uuid";
        String before = client.ask("GET", uuid);
        assertThat(before).contains("cluster_uuid").doesNotContain("_na_");
        scenario.type("""
                kubectl -n production scale statefulsets --all --replicas=0
                kubectl -n production wait pods -l apps.kubernetes.io/pod-index --for=delete --timeout=10m
                """);
        scenario.within(Budget.FULL_STOP).stage("a full restart", () -> scenario.apply(yaml));
        assertThat(scenario.type("kubectl -n production exec statefulset/$(kubectl -n production get statefulsets"
                        + " -o jsonpath={.items[0].metadata.name}) -- env"))
                .contains("discovery.seed_hosts=")
                .doesNotContain("cluster.initial_");
        assertThat(client.insist("GET", uuid)).isEqualTo(before);
    }
}
