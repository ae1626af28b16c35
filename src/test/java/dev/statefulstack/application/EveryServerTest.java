package dev.statefulstack.application;

import static dev.statefulstack.application.Servers.application;
import static dev.statefulstack.application.Servers.variables;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.importer.Adoption;
import dev.statefulstack.internal.ops.doctor.Doctor;
import dev.statefulstack.internal.ops.secrets.SecretPlan;
import dev.statefulstack.internal.ops.secrets.SecretStatus;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.lint.LintResult;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;

/** What {@code uses} promises for every system. */
@Tag("exhaustive")
class EveryServerTest {
    private static final ApplicationStack ORDERS = application("orders");
    private static final ApplicationStack MAILER = application("mailer");

    static Stream<Named<ServerBase<?>>> servers() {
        return Servers.ALL.stream().map(server -> Named.of(server.name(), server));
    }

    private static Environment shop(ServerBase<?> server) {
        return Environment.only(
                server,
                ORDERS.springBoot().uses(server),
                MAILER.replicas(1).quarkus().uses(server, Grant.read("orders")));
    }

    /** TLS turns Elasticsearch's authentication on. */
    private static ServerBase<?> withTls(ServerBase<?> server) {
        return (server.name().equals("search") ? server.adminPassword("elastic", "password") : server).tls("own-tls");
    }

    /** A grant needs authentication, or the decision against it. */
    private static ServerBase<?> decided(ServerBase<?> server) {
        return List.of("db", "rabbit", "cache", "search").contains(server.name()) ? server : server.insecure();
    }

    private static LintResult lint(Environment environment) {
        return StatefulStack.lint().text("shop.yaml", environment.yaml()).run();
    }

    private static Change change(Environment before, Environment after) {
        return Changes.between(Snapshot.ofText("old.yaml", before.yaml()), Snapshot.ofText("new.yaml", after.yaml()));
    }

    @ParameterizedTest
    @MethodSource("servers")
    void noShapeHasAWarning(ServerBase<?> server) {
        Environment secure = shop(server).secure();
        for (Environment shape : List.of(
                shop(decided(Servers.open(server))), shop(decided(withTls(server))), secure, secure.development())) {
            assertThat(Stream.concat(shape.manifests().findings().stream(), lint(shape).findings().stream()))
                    .filteredOn(finding -> finding.severity() != Severity.INFO)
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("servers")
    void anOpenServerGetsOnlyWhatTheLoginsNeed(ServerBase<?> declared) {
        ServerBase<?> server = decided(Servers.open(declared));
        String used = Servers.stack(shop(server), server.name()).yaml();
        boolean keepsData = List.of("db", "rabbit", "cache", "ring").contains(server.name());
        assertThat(Golden.withoutCalls(used))
                .isEqualTo(Golden.withoutCalls(
                        (keepsData ? server.login("orders").login("mailer", Grant.read("orders")) : server).yaml()));
        if (server instanceof CassandraStack) {
            assertThat(used).contains("\"keyspace\": \"orders\"").doesNotContain("PasswordAuthenticator");
        }
        if (!server.name().equals("cache")) {
            assertThat(restarted(change(Environment.only(server), shop(server))))
                    .isEmpty();
        }
    }

    @ParameterizedTest
    @MethodSource("servers")
    void aSecureServerHasTheLoginsAndAdmitsTheApplications(ServerBase<?> server) {
        Environment shop = shop(server).secure();
        ServerBase<?> byHand = server.login("orders").login("mailer", Grant.read("orders"));
        assertThat(Golden.withoutCalls(Servers.stack(shop, server.name()).yaml()))
                .isEqualTo(Golden.withoutCalls(
                        Environment.only(byHand.clientsFrom(MAILER).clientsFrom(ORDERS))
                                .secure()
                                .yaml()));

        String prefix = server.name().toUpperCase(Locale.ROOT);
        assertThat(variables(shop, "orders")).containsKeys(prefix + "_ADDRESS", prefix + "_CA_FILE");
        assertThat(Servers.stack(shop, "orders").yaml())
                .contains(server.name() + "-login-orders")
                .doesNotContain("login-mailer", "-admin", "tls.key");
    }

    @ParameterizedTest
    @MethodSource("servers")
    void anotherNamespaceGetsCopiesOfTheLoginAndTheCa(ServerBase<?> server) {
        Environment shop =
                Environment.only(server, ORDERS.namespace("web").uses(server)).secure();
        assertThat(shop.manifests().findings()).allMatch(finding -> finding.severity() == Severity.INFO);

        String keys = server.name().equals("zk") ? "[tls-combined.pem]" : "[password, username]";
        assertThat(SecretPlan.offline(lint(shop).documents(), Systems.changes()).statuses())
                .allMatch(status -> status.state() == SecretStatus.State.MISSING)
                .filteredOn(status -> status.secret().namespace().equals("web"))
                .extracting(status -> status.secret().name() + " " + status.keys())
                .containsExactlyInAnyOrder(server.name() + "-login-orders " + keys, server.name() + "-tls [ca.crt]");

        Environment copied = shop.externalSecrets();
        LintResult linted = lint(copied);
        assertThat(Stream.concat(copied.manifests().findings().stream(), linted.findings().stream()))
                .allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(SecretPlan.offline(linted.documents(), Systems.changes()).statuses())
                .filteredOn(status -> status.secret().namespace().equals("web"))
                .extracting(status -> status.secret().name() + " " + status.state())
                .containsExactlyInAnyOrder(server.name() + "-login-orders PROVIDED", server.name() + "-tls PROVIDED");
    }

    /** One system only, because generating keys is slow. */
    @Test
    void theCopiesHaveTheValuesOfTheOriginals() {
        ServerBase<?> cache = Servers.named("cache");
        Environment shop =
                Environment.only(cache, ORDERS.namespace("web").uses(cache)).secure();
        Map<String, Map<?, ?>> secrets = new HashMap<>();
        String printed =
                SecretPlan.offline(lint(shop).documents(), Systems.changes()).print(line -> {});
        for (Object document : new Yaml().loadAll(printed)) {
            Map<?, ?> secret = (Map<?, ?>) document;
            Map<?, ?> metadata = (Map<?, ?>) secret.get("metadata");
            secrets.put(metadata.get("namespace") + "/" + metadata.get("name"), (Map<?, ?>) secret.get("data"));
        }
        assertThat(secrets.get("web/cache-tls"))
                .isEqualTo(Map.of("ca.crt", secrets.get("shop/cache-tls").get("ca.crt")));
        assertThat(secrets.get("web/cache-login-orders")).hasSize(2).isEqualTo(secrets.get("shop/cache-login-orders"));
    }

    @ParameterizedTest
    @MethodSource("servers")
    void aNewApplicationOrGrantRestartsNoServerButValkey(ServerBase<?> server) {
        Environment before = Environment.only(server, ORDERS.uses(server)).secure();
        Environment upgraded = Environment.only(
                server, ORDERS.image("registry.example.com/app:2.1.0").uses(server));
        assertThat(restarted(change(before, upgraded.secure()))).isEmpty();
        assertThat(restarted(change(before, shop(server).secure())))
                .isEqualTo(server.name().equals("cache") ? List.of("cache", "cache-sentinel") : List.of());
    }

    private static List<String> restarted(Change change) {
        return change.of(List.of(Effect.ROLLS)).stream()
                .map(verdict -> verdict.spot().object())
                .filter(object -> object.kind().equals("StatefulSet"))
                .map(object -> object.name())
                .distinct()
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @MethodSource("servers")
    void aRunningApplicationIsUpdatedWhenItsLoginExists(ServerBase<?> server) {
        Change change = change(
                Environment.only(server, ORDERS).secure(),
                Environment.only(server, ORDERS.uses(server)).secure());
        assertThat(change.has(Effect.FAILING)).as(change.text()).isFalse();
        String commands = String.join(
                "\n",
                change.steps().stream()
                        .map(Step::commands)
                        .flatMap(List::stream)
                        .toList());
        assertThat(commands)
                .containsSubsequence(
                        "instance notin (orders)",
                        server.name().equals("cache") ? "rollout status statefulset/cache" : "wait job/",
                        "instance in (orders)",
                        "rollout status deployment/orders");
    }

    @ParameterizedTest
    @MethodSource("servers")
    void aNewApplicationIsCreatedWhenItsLoginExists(ServerBase<?> server) {
        ApplicationStack other = application("other");
        Environment withoutServer = Environment.only(other).secure();
        Environment after = Environment.only(other, server, ORDERS.uses(server)).secure();
        for (Environment before : List.of(Environment.only(other, server).secure(), withoutServer)) {
            assertThat(change(before, after).procedure())
                    .containsSubsequence(
                            "instance notin (orders)",
                            server.name().equals("cache") ? "Apply the clients" : "wait job/",
                            "instance in (orders)");
        }
        long objects = Environment.only(server, ORDERS.uses(server))
                .secure()
                .yaml()
                .lines()
                .filter(line -> line.startsWith("kind: "))
                .count();
        assertThat(change(withoutServer, after).summary()).isEqualTo(objects + " created");
    }

    @ParameterizedTest
    @MethodSource("servers")
    void theDiagramShowsWhoUsesTheServer(ServerBase<?> server) {
        String diagram = shop(server).secure().manifests().diagram();
        String orders = box(diagram, "Deployment<br>orders");
        String service = box(diagram, "Service<br>" + server.name() + "(-sentinel|-dc1)?\"");
        assertThat(diagram.lines().filter(line -> line.startsWith("  " + orders + " -->")))
                .as(diagram)
                .singleElement()
                .asString()
                .endsWith(" " + service);
        assertThat(diagram).doesNotContain("-reconcile", "-resync");
    }

    private static String box(String diagram, String text) {
        return diagram.replaceFirst("(?s).*? (n\\d+)\\[\"" + text + ".*", "$1");
    }

    @ParameterizedTest
    @MethodSource("servers")
    void importAndDoctorReadTheManifests(ServerBase<?> server) {
        LintResult shop = lint(shop(server).secure());
        assertThat(Adoption.script(shop.documents(), List.of(), Systems.imports()))
                .contains("(\"" + server.name());
        assertThat(new Doctor(shop.documents(), List.of(), Systems.operations())
                        .report(List.of(), List.of())
                        .text())
                .contains(server.name());
    }
}
