package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.Refusals.Attempt.NO_PASSWORD;
import static dev.statefulstack.nodes.Refusals.Attempt.OTHER_USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.plan.Grant;
import java.io.IOException;
import java.util.Base64;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Elasticsearch on real nodes, secure or with only TLS and a password. */
@Tag("extended")
class ElasticsearchNodesTest {
    static final String NOT_IN_IMAGE = "-- hostname ";

    /** Its test image has no security module. */
    private static final ElasticsearchStack OLDEST = StatefulStack.elasticsearch("elasticsearch")
            .namespace("production")
            .replicas(3)
            .insecure()
            .image("docker.elastic.co/elasticsearch/elasticsearch:8.19.26")
            .memory("1Gi");

    private static final String SERVICE = "https://elasticsearch.production.svc.cluster.local:9200";
    private static final SearchCluster CLUSTER = new SearchCluster(SERVICE);
    private static final ElasticsearchStack THREE = StatefulStack.elasticsearch("elasticsearch")
            .namespace("production")
            .replicas(3)
            .tls("elasticsearch-tls")
            .adminPassword("elasticsearch-elastic", "password");
    private static final ElasticsearchStack FOUNDED = THREE.bootstrapped();
    private static final ElasticsearchStack SECURE =
            Refusals.withTestClients(StatefulStack.elasticsearch("elasticsearch")
                    .namespace("production")
                    .secure()
                    .login("orders"));
    private static final ElasticsearchStack WITH_MAILER = SECURE.login("mailer", Grant.read("orders"));

    @Test
    @Tag("published-elasticsearch")
    void aSecureClusterLosesNoWrite() throws IOException {
        try (Scenario scenario = new Scenario("elasticsearch")) {
            scenario.cannotAnswer(NOT_IN_IMAGE);
            scenario.start(WITH_MAILER.yaml());
            Client admin = client(
                    scenario, "elasticsearch", 30, "elastic:" + scenario.secret("elasticsearch-admin", "password"));
            Client orders = login(scenario, "orders", 30);
            Client mailer = login(scenario, "mailer", 30);
            CLUSTER.keepWriting(scenario, admin, orders, login(scenario, "orders", 5), 1);
            checkRefusals(scenario, orders, mailer);
            scenario.secrets("--renew", WITH_MAILER.yaml(), "elasticsearch-tls");
            scenario.deleteByForce(master(admin));

            admin.insist("PUT", SERVICE + "/_security/user/by-hand", "{\"password\": \"a-password\", \"roles\": []}");
            scenario.update(
                    "a login is removed, and bootstrapping ends",
                    SECURE.bootstrapped().yaml());
            assertThatThrownBy(() -> mailer.ask("GET", SERVICE)).hasMessageContaining("401");
            assertThat(admin.ask("GET", SERVICE + "/_security/user/by-hand")).contains("\"enabled\":true");
            scenario.update("the login is restored", WITH_MAILER.bootstrapped().yaml());
            assertThat(mailer.ask("GET", SERVICE + "/mailer-sent/_doc/1")).contains("\"found\":true");
            for (int i = 0; i < 3; i++) {
                scenario.awaitCertificate("elasticsearch-" + i, 9200);
            }
            scenario.drainNodeOf(master(admin));
            scenario.loseDisk("elasticsearch-0");
        }
    }

    @Test
    void aPermissionIsGrantedAndRevoked() throws IOException {
        ElasticsearchStack plain = SECURE.replicas(1).memory("2Gi");
        String role =
                "{\"cluster\": [\"monitor\"], \"indices\": [{\"names\": [\"$(shared)*\"], \"privileges\": [\"create_index\"]}]}";
        try (Scenario scenario = new Scenario("elasticsearch")) {
            scenario.cannotAnswer(NOT_IN_IMAGE);
            scenario.start(plain.login("orders", Grant.permission(role)).yaml());
            Client orders = login(scenario, "orders", 30);
            assertThat(orders.ask("PUT", SERVICE + "/$(shared)1", "{\"settings\": {\"number_of_replicas\": 0}}"))
                    .contains("acknowledged");
            assertThat(orders.ask("GET", SERVICE + "/_cat/nodes")).contains("elasticsearch-0");

            scenario.file(
                    "misspelt.yaml",
                    plain.login("orders", Grant.permission(role.replace("monitor", "monitr")))
                            .yaml());
            assertThat(scenario.run("statefulstack apply --yes --timeout 60s misspelt.yaml 2>&1")
                            .out())
                    .contains("rejects the role of orders", "monitr");

            scenario.update("the permission is removed", plain.yaml());
            assertThatThrownBy(() -> orders.ask("PUT", SERVICE + "/$(shared)2", "{}"))
                    .hasMessageContaining("403");
            assertThatThrownBy(() -> orders.ask("GET", SERVICE + "/_cat/nodes")).hasMessageContaining("403");
        }
    }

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
    void itIsUpdatedGrowsAndShrinks() throws IOException {
        try (Scenario scenario = new Scenario("elasticsearch")) {
            Client client = start(scenario);
            ElasticsearchStack smaller = FOUNDED.memory("3Gi");
            scenario.update("an update", smaller.yaml());
            scenario.afterEachStage(() -> CLUSTER.isGreen(client, 4));
            scenario.update("a fourth member", smaller.replicas(4).yaml());
            scenario.afterEachStage(() -> CLUSTER.isGreen(client, 3));
            scenario.update("three again", smaller.yaml());
        }
    }

    @Test
    void theOldestVersionRestartsWithoutBootstrapSettings() throws IOException {
        SearchCluster cluster = SearchCluster.withoutTls("elasticsearch");
        try (Scenario scenario = new Scenario("elasticsearch-older")) {
            scenario.start(OLDEST.yaml());
            Client client = scenario.client("http");
            cluster.keepWriting(scenario, client, client, scenario.client("http", "5"), 1);
            theHookWaitsForShardCopies(scenario, client, cluster.url());

            scenario.type("kubectl -n production create secret generic archive --from-literal=key=of-another-cluster\n"
                    + "kubectl -n production delete configmap elasticsearch-bootstrap");
            cluster.restartAll(
                    scenario,
                    client,
                    OLDEST.bootstrapped()
                            .config("cluster.remote.archive.seeds", "127.0.0.1:1")
                            .secureSetting("cluster.remote.archive.credentials", "archive", "key")
                            .yaml());
            // A server has this setting only from its keystore.
            for (int i = 0; i < 3; i++) {
                String pod = "http://elasticsearch-" + i + ".elasticsearch-headless.production.svc.cluster.local:9200";
                assertThat(client.insist("GET", pod + "/_remote/info"))
                        .contains("\"archive\":{", "\"cluster_credentials\":\"::es_redacted::\"");
            }
        }
    }

    /** An index gets a replica, slowly, and the command of {@code preStop} returns only when that is complete. */
    private static void theHookWaitsForShardCopies(Scenario scenario, Client client, String url) {
        String hook = scenario.type("kubectl -n production get pod elasticsearch-0"
                        + " -o 'jsonpath={.spec.containers[0].lifecycle.preStop.exec.command[*]}'")
                .strip();
        client.ask("PUT", url + "/ballast", "{\"settings\": {\"number_of_replicas\": 0}}");
        byte[] noise = new byte[750_000];
        new Random(1).nextBytes(noise);
        client.ask("PUT", url + "/ballast/_mapping", "{\"properties\": {\"noise\": {\"type\": \"binary\"}}}");
        client.ask(
                "PUT",
                url + "/ballast/_doc/1",
                "{\"noise\": \"" + Base64.getEncoder().encodeToString(noise) + "\"}");
        // The limit applies to files only.
        client.ask("POST", url + "/ballast/_flush");
        String limit = "{\"persistent\": {\"indices.recovery.max_bytes_per_sec\": %s}}";
        client.ask("PUT", url + "/_cluster/settings", limit.formatted("\"40kb\""));
        client.ask("PUT", url + "/ballast/_settings", "{\"number_of_replicas\": 1}");
        String health = "curl -s 'localhost:9200/_cat/health?h=status'";
        assertThat(scenario.type("kubectl -n production exec elasticsearch-0 -c elasticsearch -- bash -c \"" + health
                                + "; " + hook + "; " + health + "\"")
                        .lines())
                .containsExactly("yellow", "green");
        client.ask("PUT", url + "/_cluster/settings", limit.formatted("null"));
    }

    /** Without {@code founded}, and with a copy of each shard on every member. */
    @Test
    void severeFailures() throws IOException {
        ElasticsearchStack small = THREE.memory("2Gi").storage("4Gi");
        try (Scenario scenario = new Scenario("elasticsearch")) {
            Failures failures = new Failures(scenario, "elasticsearch");
            failures.useDisksThatCanFill("4Gi");
            // apply generates no password for PVCs that exist already.
            secrets(scenario, small);
            start(scenario, small.yaml(), 2);
            // The flood-stage watermark needs no write.
            failures.allVolumesFull(() -> {});
            failures.twoDisksLost();
            failures.twoDisksLostEmptyPairFirst();
            failures.badChangeAndRevert(small.jvmOption("-XX:+NoSuchOption").yaml(), small.yaml());
        }
    }

    /** The modules for S3 and for schedules are in no public repository. So the server lets these requests in, and refuses them then. */
    @Test
    void theCommandsForSnapshotsAndANewCertificate() throws IOException {
        GivenCluster.skipTest("it expects the build's own image, which lacks the S3 and scheduling modules");
        ElasticsearchStack search = StatefulStack.elasticsearch("search")
                .namespace("production")
                .replicas(1)
                .tls("search-tls")
                .adminPassword("search-elastic", "password")
                .config("cluster.remote.archive.seeds", "127.0.0.1:1")
                .secureSetting("cluster.remote.archive.credentials", "backup-s3", "access_key");
        try (Scenario scenario = new Scenario("elasticsearch")) {
            scenario.type(Pages.block("elasticsearch", "create secret"));
            secrets(scenario, search);
            scenario.start(search.yaml());
            assertThat(scenario.run(Pages.block("elasticsearch", "_snapshot")).out())
                    .contains("repository type [s3] does not exist");
            assertThat(scenario.run(Pages.block("elasticsearch", "_slm")).out())
                    .contains("no handler found for uri [/_slm/policy/nightly]");
            scenario.stage(
                    "a restart",
                    () -> scenario.type(Pages.block("elasticsearch", "statefulstack restart")
                                    .strip() + " --yes"));
            scenario.secrets("--renew", search.yaml(), "search-tls");
            scenario.awaitCertificate("search-0", 9200);
        }
    }

    static void secrets(Scenario scenario, ElasticsearchStack stack) {
        scenario.cannotAnswer(NOT_IN_IMAGE);
        scenario.knowsPassword("a-password");
        scenario.type("kubectl -n production create secret generic " + stack.name()
                + "-elastic --from-literal=password=$PASSWORD");
        scenario.secrets("--create", stack.yaml(), stack.name() + "-tls");
    }

    static Client client(Scenario scenario, String stack, int seconds) throws IOException {
        return client(scenario, stack, seconds, "elastic:" + scenario.secret(stack + "-elastic", "password"));
    }

    private static Client client(Scenario scenario, String stack, int seconds, String credentials) throws IOException {
        return scenario.client("http", "" + seconds, credentials, scenario.secret(stack + "-tls", "ca\\\\.crt"));
    }

    private static Client login(Scenario scenario, String name, int seconds) throws IOException {
        String secret = "elasticsearch-login-" + name;
        return client(
                scenario,
                "elasticsearch",
                seconds,
                scenario.secret(secret, "username") + ":" + scenario.secret(secret, "password"));
    }

    /** Port 8080 is for the readiness probe. The bootstrap gate listens only while a volume is empty. */
    private static void checkRefusals(Scenario scenario, Client orders, Client mailer) throws IOException {
        Client anonymous = client(scenario, "elasticsearch", 30, "");
        String count = SERVICE + "/orders/_count";
        String sent = SERVICE + "/mailer-sent/_doc/1";
        new Refusals(scenario, "elasticsearch")
                .clients(9200)
                .members(9300)
                .plain(8080)
                .unused(24680)
                .refuses(NO_PASSWORD, 9200, () -> orders.ask("GET", count), () -> anonymous.ask("GET", count), "401")
                .refuses(OTHER_USER, 9200, () -> mailer.ask("PUT", sent, "{}"), () -> orders.ask("GET", sent), "403")
                .refuses(
                        OTHER_USER,
                        9200,
                        () -> mailer.ask("GET", count),
                        () -> mailer.ask("PUT", SERVICE + "/orders/_doc/changed", "{}"),
                        "403")
                .encrypts(marker -> orders.ask("PUT", SERVICE + "/orders/_doc/" + marker, "{}"), 9200, 9300)
                .check();
    }

    private static Client start(Scenario scenario) throws IOException {
        return start(scenario, Golden.read("elasticsearch", "three-with-tls"), 1);
    }

    private static Client start(Scenario scenario, String yaml, int shardReplicas) throws IOException {
        scenario.cannotAnswer(NOT_IN_IMAGE);
        scenario.start(yaml);
        Client client = client(scenario, "elasticsearch", 30);
        CLUSTER.keepWriting(scenario, client, client, client(scenario, "elasticsearch", 5), shardReplicas);
        return client;
    }

    private static String master(Client client) {
        return client.insist("GET", SERVICE + "/_cat/master?h=node").strip();
    }
}
