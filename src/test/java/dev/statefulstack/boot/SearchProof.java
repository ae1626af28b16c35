package dev.statefulstack.boot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/** What a cluster of three Elasticsearch or OpenSearch nodes has to show, seen through its own interface. */
final class SearchProof {
    private static final Pattern NAME = Pattern.compile("\"name\":\"([^\"]+)\"");

    private final Cluster cluster;
    private final Client client;
    private final String name;
    private final String service;

    /** @param name of the StatefulSet and of the client Service */
    SearchProof(Cluster cluster, String name) {
        this.cluster = cluster;
        this.client = cluster.client("http");
        this.name = name;
        this.service = "http://" + name + ".production.svc.cluster.local:9200";
    }

    void formed() {
        cluster.awaitReady(Await.LONG);
        everyMemberSeesTheSame();
        // Seeds are found by address: SRV records, which some expect to be used, are not asked for.
        assertThat(cluster.questions())
                .contains(name + "-headless.production.svc.cluster.local A")
                .noneMatch(question -> question.endsWith(" SRV"));
        client.ask("PUT", service + "/orders", "{\"settings\": {\"number_of_shards\": 1, \"number_of_replicas\": 2}}");
        healthy();
        write(client, 0);
    }

    void everyMemberSeesTheSame() {
        String[] names = members();
        for (String member : names) {
            Await.success("what " + member + " sees", Await.LONG, () -> {
                // What the member itself has, where others answer for the master.
                String state = client.ask(
                        "GET", address(member) + "/_cluster/state/nodes?local=true&filter_path=nodes.*.name");
                assertThat(NAME.matcher(state).results().map(found -> found.group(1)))
                        .containsExactlyInAnyOrder(names);
                return "";
            });
        }
    }

    /** They are a secure setting, which the server has only from its keystore. */
    void everyMemberHasCredentialsFor(String remoteCluster) {
        for (String member : members()) {
            assertThat(client.ask("GET", address(member) + "/_remote/info"))
                    .contains("\"" + remoteCluster + "\":{", "\"cluster_credentials\":\"::es_redacted::\"");
        }
    }

    private String[] members() {
        return IntStream.range(0, 3).mapToObj(i -> name + "-" + i).toArray(String[]::new);
    }

    private String address(String member) {
        return "http://" + member + "." + name + "-headless.production.svc.cluster.local:9200";
    }

    /** Which differs between two clusters that merely have the same name. */
    String uuid() {
        return Await.success("the cluster has a master", Await.LONG, () -> {
            String answer = client.ask("GET", service + "/_cluster/state/metadata?filter_path=metadata.cluster_uuid");
            assertThat(answer).doesNotContain("_na_");
            return answer;
        });
    }

    void aLostMasterDoesNotStopWrites() {
        String master = client.ask("GET", service + "/_cat/master?h=node").trim();
        Pod lost = cluster.pod(master);
        lost.hold();
        Await.success("two of three take a write", Await.LONG, () -> {
            write(client, 1);
            return "";
        });
        assertThat(lost.isReady()).isFalse();
        lost.release();
        cluster.awaitReady(Await.LONG);
        healthy();
        isThere(1);
    }

    void aRollingRestartLosesNothing() {
        Client second = cluster.client("http");
        Writer writer = new Writer(2, id -> write(second, id));
        cluster.rollingRestart(name, Await.LONG);
        Set<Integer> acknowledged = writer.stop();
        everyMemberSeesTheSame();
        healthy();
        isThere(0);
        acknowledged.forEach(this::isThere);
    }

    /** The copies of an index are made anew, slowly: the hook of the manifest ends after them. */
    void aMemberWaitsForTheCopiesOfItsShards() {
        client.ask(
                "PUT",
                service + "/_cluster/settings",
                "{\"persistent\": {\"indices.recovery.max_bytes_per_sec\": \"50kb\"}}");
        Random random = new Random(1);
        for (int id = 100; id < 110; id++) {
            String text = random.ints(100_000, 'a', 'z' + 1)
                    .collect(StringBuilder::new, StringBuilder::appendCodePoint, StringBuilder::append)
                    .toString();
            client.ask("PUT", service + "/orders/_doc/" + id + "?timeout=10s", "{\"text\": \"" + text + "\"}");
        }
        copies(0);
        copies(2);
        assertThat(health()).isEqualTo("yellow");
        cluster.pod(name + "-0").runHook(name);
        assertThat(health()).isEqualTo("green");
    }

    private void copies(int number) {
        client.ask("PUT", service + "/orders/_settings", "{\"number_of_replicas\": " + number + "}");
    }

    private String health() {
        return client.ask("GET", service + "/_cat/health?h=status").trim();
    }

    /** All pods at once, as when the power is back. */
    void aFullRestartIsTheSameCluster() {
        String before = uuid();
        List<Pod> pods = cluster.podsOf(name);
        pods.forEach(Pod::hold);
        pods.forEach(pod -> cluster.delete(pod.name()));
        cluster.awaitReady(Await.LONG);
        everyMemberSeesTheSame();
        healthy();
        assertThat(uuid()).isEqualTo(before);
        isThere(0);
    }

    private void healthy() {
        Await.success("the cluster is green", Await.LONG, () -> {
            assertThat(client.ask(
                            "GET", service + "/_cluster/health?wait_for_status=green&wait_for_nodes=3&timeout=5s"))
                    .contains("\"timed_out\":false");
            return "";
        });
    }

    private void write(Client writer, int id) {
        writer.ask("PUT", service + "/orders/_doc/" + id + "?timeout=10s", "{\"id\": " + id + "}");
    }

    private void isThere(int id) {
        assertThat(client.ask("GET", service + "/orders/_doc/" + id)).contains("\"found\":true");
    }
}
