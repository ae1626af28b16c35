package dev.statefulstack.application;

import static dev.statefulstack.application.Servers.application;
import static dev.statefulstack.application.Servers.variables;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.model.SyncWave;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.valkey.ValkeyStack;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What differs between the systems and the frameworks. */
class ConnectionsTest {
    private static final ApplicationStack ORDERS = application("orders");
    private static final ValkeyStack CACHE =
            StatefulStack.valkey("cache").namespace("shop").replicas(3);

    private static List<Finding> findings(Environment environment, String rule) {
        return environment.manifests().findings().stream()
                .filter(finding -> finding.id().equals(rule))
                .toList();
    }

    private static void refuses(Environment environment, String rule) {
        assertThatExceptionOfType(InvalidStackException.class)
                .isThrownBy(environment::yaml)
                .satisfies(e -> assertThat(e.findings())
                        .filteredOn(finding -> finding.severity() == Severity.ERROR)
                        .extracting(Finding::id)
                        .containsOnly(rule));
    }

    @ParameterizedTest
    @CsvSource({
        "DB_, db-pooler.shop.svc.cluster.local:6432/reports?target_session_attrs=any",
        "DB_GRANT_ORDERS_, db-pooler.shop.svc.cluster.local:6432/orders?target_session_attrs=any",
        "DB_DIRECT_, db.shop.svc.cluster.local:5432/reports?target_session_attrs=read-write"
    })
    void eachDatabaseHasAUrlThatRefersToTheCredentials(String prefix, String target) {
        ServerBase<?> db = StatefulStack.postgresql("db").namespace("shop").pooler();
        Environment shop =
                Environment.only(db, ORDERS.uses(db), application("reports").uses(db, Grant.read("orders")));
        String variable = prefix + "URL_WITH_CREDENTIALS";
        String url = "postgresql://$(DB_USERNAME):$(DB_PASSWORD)@" + target;
        assertThat(variables(shop, "reports")).containsEntry(variable, url);
        assertThat(variables(shop.secure(), "reports"))
                .containsEntry(
                        variable, url + "&sslmode=verify-full&sslrootcert=/etc/statefulstack/servers/db/ca/ca.crt");
        assertThat(findings(shop, "env-password-as-text")).isEmpty();
    }

    @Test
    void anOpenServerGivesNoPropertiesForTlsOrCredentials() {
        ServerBase<?> kafka = Servers.named("kafka");
        ServerBase<?> ring = Servers.named("ring");
        ServerBase<?> search = Servers.open(Servers.named("search"));
        Map<String, String> variables = variables(
                Environment.only(
                        kafka,
                        ring,
                        search,
                        ORDERS.springBoot().uses(kafka).uses(ring).uses(search)),
                "orders");
        assertThat(variables)
                .containsEntry("SPRING_KAFKA_SECURITY_PROTOCOL", "PLAINTEXT")
                .containsEntry("SPRING_CASSANDRA_KEYSPACENAME", "orders")
                .containsEntry("SPRING_ELASTICSEARCH_URIS", "http://search.shop.svc.cluster.local:9200");
        assertThat(variables.keySet()).noneMatch(name -> name.matches(".*(SSL|SASL|USERNAME|PASSWORD|CA_FILE).*"));
    }

    @Test
    void valkeyIsReachedThroughSentinelsOrProxiesOrDirectly() {
        ApplicationStack orders = ORDERS.springBoot().uses(CACHE);
        assertThat(variables(Environment.only(CACHE, orders), "orders"))
                .containsEntry("SPRING_DATA_REDIS_SENTINEL_NODES", "cache-sentinel.shop.svc.cluster.local:26379")
                .containsEntry("SPRING_DATA_REDIS_SENTINEL_MASTER", "cache")
                .doesNotContainKey("SPRING_DATA_REDIS_HOST");
        assertThat(variables(Environment.only(CACHE.proxy("haproxy:3.2"), orders), "orders"))
                .containsEntry("SPRING_DATA_REDIS_HOST", "cache-proxy.shop.svc.cluster.local")
                .doesNotContainKey("CACHE_SENTINEL_MASTER");
        assertThat(variables(Environment.only(CACHE, orders).development(), "orders"))
                .containsEntry("SPRING_DATA_REDIS_HOST", "cache.shop.svc.cluster.local")
                .containsEntry("SPRING_DATA_REDIS_PORT", "6379")
                .doesNotContainKey("CACHE_SENTINEL_MASTER");
    }

    static List<ServerBase<?>> secondServers() {
        return List.of(
                StatefulStack.kafka("other"),
                StatefulStack.postgresql("other"),
                StatefulStack.rabbitmq("other"),
                StatefulStack.valkey("other").replicas(1),
                StatefulStack.cassandra("other").replicas(3),
                StatefulStack.elasticsearch("other").replicas(3));
    }

    @ParameterizedTest
    @MethodSource("secondServers")
    void twoServersOfOneSystemNeedThePlainVariables(ServerBase<?> second) {
        ServerBase<?> first = Servers.ALL.stream()
                .filter(server -> server.getClass() == second.getClass())
                .findFirst()
                .orElseThrow();
        ApplicationStack orders = ORDERS.uses(first).uses(second);
        ServerBase<?> other = second.namespace("shop");
        assertThat(Environment.only(first, other, orders).secure().yaml()).contains("OTHER_PASSWORD");
        refuses(Environment.only(first, other, orders.springBoot()).secure(), "servers-share-variable");
        refuses(Environment.only(first, other, orders.quarkus()).secure(), "servers-share-variable");
    }

    @ParameterizedTest
    @CsvSource({"db, SPRING_DATASOURCE_URL, $(DB_GRANT_ORDERS_JDBC_URL)", "rabbit, SPRING_RABBITMQ_VIRTUALHOST, orders"
    })
    void anApplicationWithAGrantIsToldHowToReachIt(String name, String variable, String value) {
        ServerBase<?> server = Servers.named(name);
        ApplicationStack reports = application("reports").springBoot().uses(server, Grant.read("orders"));
        Environment shop = Environment.only(server, ORDERS.uses(server), reports);
        assertThat(variables(shop, "reports").get(variable)).contains("reports");
        assertThat(findings(shop, "framework-needs-configuration"))
                .singleElement()
                .satisfies(
                        finding -> assertThat(finding.fix()).contains(".env(\"" + variable + "\", \"" + value + "\")"));

        Environment fixed = Environment.only(server, ORDERS.uses(server), reports.env(variable, value));
        assertThat(findings(fixed, "framework-needs-configuration")).isEmpty();
        assertThat(fixed.manifests().findings()).allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(variables(fixed, "reports")).containsEntry(variable, value);
    }

    @Test
    void anOwnVariableInAnotherSpellingOverridesSpringBootsProperty() {
        ServerBase<?> kafka = Servers.named("kafka");
        ApplicationStack orders = ORDERS.springBoot().uses(kafka).env("SPRING_KAFKA_CONSUMER_GROUP_ID", "orders.web");
        assertThat(variables(Environment.only(kafka, orders), "orders"))
                .doesNotContainKey("SPRING_KAFKA_CONSUMER_GROUPID");
    }

    @Test
    void aVariableFollowsThoseThatItRefersTo() {
        ApplicationStack orders =
                ORDERS.env("CACHE", "$(CACHE_ADDRESS)").quarkus().uses(CACHE);
        assertThat(variables(Environment.only(CACHE, orders), "orders").keySet())
                .containsSubsequence("CACHE_ADDRESS", "CACHE")
                .containsSubsequence("CACHE_PASSWORD", "QUARKUS_REDIS_HOSTS");
    }

    @Test
    void aServerWhoseVariablesTheFrameworkMisreadsIsAnError() {
        ValkeyStack server = StatefulStack.valkey("server").namespace("shop");
        refuses(Environment.only(server, ORDERS.springBoot().uses(server)), "server-name-clashes-with-framework");
    }

    @Test
    void customAuthenticationIsAWarning() {
        ServerBase<?> ring =
                StatefulStack.cassandra("ring").namespace("shop").config("authenticator", "PasswordAuthenticator");
        assertThat(findings(Environment.only(ring, ORDERS.uses(ring)), "server-access-not-wired"))
                .hasSize(1);
    }

    @Test
    void kafkaWithClientCertificatesIsAnErrorUntilItIsAllowed() {
        ServerBase<?> kafka =
                StatefulStack.kafka("kafka").namespace("shop").clientTls("tls").clientCertificates();
        String rule = "server-refuses-application";
        Environment shop = Environment.only(kafka, ORDERS.springBoot().uses(kafka));
        refuses(shop, "kafka-login-without-scram");
        refuses(shop.secure(), rule);
        ApplicationStack allowed = ORDERS.uses(kafka).allow(rule, "it mounts its own certificate");
        assertThat(variables(Environment.only(kafka, allowed).secure(), "orders"))
                .containsEntry("KAFKA_PROTOCOL", "SASL_SSL");
    }

    @ParameterizedTest
    @CsvSource({"ring, RING_CA_FILE", "search, SEARCH_CA_FILE"})
    void aQuarkusApplicationIsToldWhereItMustLoadTheCa(String name, String variable) {
        ServerBase<?> server = Servers.named(name);
        Environment shop = Environment.only(server, ORDERS.quarkus().uses(server));
        assertThat(findings(shop.secure(), "framework-needs-configuration"))
                .singleElement()
                .satisfies(finding -> assertThat(finding.fix()).contains(variable));
    }

    @Test
    void anApplicationJoinsTheLastSyncWaveOfItsServers() {
        ServerBase<?> ring = StatefulStack.cassandra("ring")
                .namespace("shop")
                .replicas(3)
                .racks("a", "b", "c")
                .syncWaves();
        Environment shop = Environment.only(ring, CACHE, ORDERS.uses(ring).uses(CACHE));
        int last = Servers.stack(shop, "ring").resources().stream()
                .filter(object -> object.getMetadata().getAnnotations() != null)
                .mapToInt(object -> SyncWave.of(object.getMetadata().getAnnotations()))
                .max()
                .orElseThrow();
        assertThat(last).isPositive();
        assertThat(Servers.stack(shop, "orders").resources())
                .allMatch(object -> SyncWave.of(object.getMetadata().getAnnotations()) == last);
    }

    @ParameterizedTest
    @CsvSource({
        "db, database order-mails, DROP DATABASE \"order-mails\"",
        "ring, keyspace order_mails, DROP KEYSPACE \"order_mails\"",
        "rabbit, virtual host order-mails, delete_vhost order-mails"
    })
    void planPrintsTheCommandForDataThatStaysAndNoStepRunsIt(String name, String data, String command) {
        ServerBase<?> server = Servers.named(name);
        Environment before = Environment.only(
                server, ORDERS.uses(server), application("order-mails").uses(server));
        for (Change change : List.of(
                change(before, Environment.only(server, ORDERS.uses(server))),
                change(before.secure(), Environment.only(server).secure()))) {
            assertThat(change.text()).contains("the " + data + " stays", command);
            assertThat(change.procedure()).doesNotContain(command);
        }
        assertThat(change(
                                before.secure(),
                                Environment.only(server, ORDERS.uses(server, Grant.read("order-mails")))
                                        .secure())
                        .text())
                .contains("the " + data + " stays", "keep it")
                .doesNotContain(command);
    }

    private static Change change(Environment before, Environment after) {
        return Changes.between(Snapshot.ofText("old.yaml", before.yaml()), Snapshot.ofText("new.yaml", after.yaml()));
    }
}
