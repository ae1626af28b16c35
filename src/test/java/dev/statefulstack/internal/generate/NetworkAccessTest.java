package dev.statefulstack.internal.generate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Finding;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.manifest.IngressPolicy;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.StackBase;
import dev.statefulstack.valkey.ValkeyStack;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A default stack lets no stranger in. {@code IsolationNodesTest} has the same on real nodes. */
class NetworkAccessTest {
    private static final EtcdStack ETCD = StatefulStack.etcd("db").namespace("shop");
    private static final KafkaStack KAFKA = StatefulStack.kafka("db").namespace("shop");
    private static final ValkeyStack VALKEY =
            StatefulStack.valkey("db").namespace("shop").login("a");

    static Stream<StackBase<?>> servers() {
        return Stream.<StackBase<?>>of(
                        KAFKA.dedicatedControllers(3),
                        StatefulStack.postgresql("db").pooler(),
                        StatefulStack.rabbitmq("db"),
                        VALKEY.proxy("haproxy:3.2.27"),
                        StatefulStack.cassandra("db"),
                        StatefulStack.elasticsearch("db").insecure(),
                        StatefulStack.zookeeper("db"),
                        ETCD.insecure(),
                        StatefulStack.of("db")
                                .image("registry.example.com/db:1")
                                .user(1000)
                                .port("sql", 26257))
                .map(stack -> stack.namespace("shop"));
    }

    /** Returns whether an undeclared pod with this instance label reaches any port of the stack {@code db}. */
    private static boolean reaches(Environment environment, String namespace, String instance) {
        var documents = Snapshot.ofText("", environment.yaml()).documents();
        var servers = Workload.in(documents).stream()
                .filter(each -> each.document().stack().equals("db"))
                .map(Workload::podLabels)
                .toList();
        return documents.stream()
                .filter(each -> each.kind().equals("NetworkPolicy"))
                .anyMatch(each -> new IngressPolicy(each.root())
                        .admits(namespace, List.of(Map.of("app.kubernetes.io/instance", instance)), Set.of(), servers));
    }

    private static List<String> admitted(Environment environment) {
        return Stream.of("shop", "named", "other")
                .filter(namespace -> reaches(environment, namespace, "x"))
                .toList();
    }

    @ParameterizedTest
    @MethodSource("servers")
    void onlyOneCallOpensAStackToAll(StackBase<?> server) {
        assertThat(admitted(Environment.only(server))).containsExactly("shop");
        assertThat(admitted(Environment.only(server.clientsFrom("named")))).containsExactly("named");
        assertThat(admitted(Environment.only(server.clientsFromAnywhere()))).hasSize(3);
        assertThat(admitted(Environment.only(server).clientsFromAnywhere())).hasSize(3);
        assertThat(admitted(Environment.only(server.clientsFrom("named")).clientsFromAnywhere()))
                .containsExactly("named");
        assertThat(admitted(
                        Environment.only(server.withoutClientsFromAnywhere()).clientsFromAnywhere()))
                .containsExactly("shop");
    }

    @Test
    void aSecureStackOpensOnlyWithACallAtItsOwnLevel() {
        assertThat(admitted(Environment.only(ETCD.secure()).clientsFromAnywhere()))
                .isEmpty();
        assertThat(admitted(Environment.only(ETCD.clientsFromAnywhere()).secure()))
                .hasSize(3);
        assertThat(admitted(Environment.only(ETCD.secure(Phase.SWITCH)))).containsExactly("shop");
    }

    @Test
    void anApplicationIsAdmittedAndStaysOpen() {
        var orders = StatefulStack.deployment("orders")
                .namespace("other")
                .image("registry.example.com/orders:1")
                .uses(ETCD);

        assertThat(reaches(Environment.only(ETCD, orders), "other", "orders")).isTrue();
        assertThat(admitted(Environment.only(ETCD, orders))).containsExactly("shop");
        assertThat(admitted(Environment.only(StatefulStack.deployment("db")
                        .namespace("shop")
                        .image("registry.example.com/db:1")
                        .port("http", 80))))
                .hasSize(3);
    }

    private static Environment withGrant(ServerBase<?> server) {
        return Environment.only(
                server,
                StatefulStack.deployment("app")
                        .namespace("shop")
                        .image("registry.example.com/app:1")
                        .uses(server, Grant.read("orders")));
    }

    static Stream<Object[]> errors() {
        var external = KAFKA.external(ExternalAccess.loadBalancers("{name}.example.com"));
        var search = StatefulStack.elasticsearch("shop").secure();
        return Stream.of(
                new Object[] {withGrant(KAFKA), "login-without-authentication"},
                new Object[] {withGrant(KAFKA.scram("users", "old")), "login-without-authentication"},
                new Object[] {Environment.only(ETCD.login("app")), "login-without-authentication"},
                new Object[] {Environment.only(external.insecure()), "kafka-external-plaintext"},
                new Object[] {Environment.only(external.secure(Phase.PREPARE)), "kafka-external-plaintext"},
                new Object[] {
                    Environment.only(ETCD.edit(
                            Service.class, "db", service -> service.getSpec().setType("NodePort"))),
                    "external-without-authentication"
                },
                new Object[] {
                    Environment.only(ETCD.envFromSecret("ETCD_ROOT_PASSWORD", "root", "password")), "etcd-secret-logged"
                },
                new Object[] {Environment.only(search, StatefulStack.postgresql("shop-admin")), "secret-name-collides"},
                new Object[] {Environment.only(search, StatefulStack.valkey("shop-ca")), "secret-name-collides"},
                new Object[] {Environment.only(search, StatefulStack.rabbitmq("shop-members")), "secret-name-collides"},
                new Object[] {
                    Environment.only(
                            search.login("a-admin"),
                            StatefulStack.etcd("shop-login-a").secure()),
                    "secret-name-collides"
                });
    }

    @ParameterizedTest(name = "{index}: {1}")
    @MethodSource("errors")
    void aLeakIsAnError(Environment environment, String rule) {
        assertThatThrownBy(environment::yaml)
                .isInstanceOfSatisfying(
                        InvalidStackException.class,
                        e -> assertThat(e.findings()).extracting(Finding::id).contains(rule));
    }

    @Test
    void aDecisionIsNoError() {
        var search = StatefulStack.elasticsearch("shop").secure().adminPassword("shop-admin", "password");

        assertThat(List.of(
                        withGrant(KAFKA.insecure()),
                        withGrant(KAFKA).development(),
                        withGrant(KAFKA).secure(),
                        withGrant(VALKEY),
                        Environment.only(search, StatefulStack.postgresql("shop-admin"))))
                .allSatisfy(environment -> assertThat(environment.yaml()).isNotEmpty());
    }

    private static List<Verdict> risks(String before, AnyStack after) {
        return Changes.between(Snapshot.ofText("old", before), Snapshot.ofText("new", after.yaml()))
                .of(List.of(Effect.AT_RISK));
    }

    @Test
    void planStopsWhereTheDefaultTakesAccessAway() {
        for (var open : List.of(ETCD.clientsFromAnywhere(), ETCD.withoutNetworkPolicy())) {
            assertThat(risks(open.yaml(), ETCD)).singleElement().satisfies(risk -> {
                assertThat(risk.id()).isEqualTo("network-closes-by-default");
                assertThat(risk.remedy().fix()).contains(".clientsFrom(\"shop\")", ".clientsFromAnywhere()");
            });
            assertThat(risks(open.yaml(), ETCD.clientsFrom("shop"))).isEmpty();
        }
    }

    @Test
    void planNamesTheLoginsThatLoseCommands() {
        assertThat(risks(VALKEY.yaml(), VALKEY.login("b")))
                .singleElement()
                .satisfies(risk -> assertThat(risk.what()).startsWith("a can no longer run KEYS"));
        assertThat(risks(VALKEY.yaml(), VALKEY.login("b").login("a", Grant.listKeys())))
                .isEmpty();

        var writer = VALKEY.login("a", Grant.permission("+@write"));
        String former = writer.yaml().replace("+@write ", "").replace("+script|exists", "+script|exists +@write");
        assertThat(risks(former, writer))
                .singleElement()
                .satisfies(risk -> assertThat(risk.what()).startsWith("+@write no longer gives a "));
        assertThat(risks(former, writer.login("a", Grant.permission("+flushdb"))))
                .isEmpty();
    }
}
