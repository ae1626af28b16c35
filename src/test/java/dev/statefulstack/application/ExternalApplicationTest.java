package dev.statefulstack.application;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Main;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodPatch;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.model.Framework;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.secrets.SecretPlan;
import dev.statefulstack.internal.ops.secrets.SecretStatus;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Requirement;
import dev.statefulstack.stack.ServerBase;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Applications that another tool deploys. */
class ExternalApplicationTest {
    private static final ApplicationStack ORDERS =
            StatefulStack.externalApplication("orders").namespace("shop");
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");

    private static List<Document> documents(String yaml) {
        return Snapshot.ofText("shop.yaml", yaml).documents();
    }

    private static Environment shop(ServerBase<?> server, ApplicationStack application) {
        return Environment.only(server, application.uses(server)).secure();
    }

    private static List<Document> withAllServers(ApplicationStack application) {
        ApplicationStack wired = application;
        for (ServerBase<?> server : Servers.ALL) {
            wired = wired.uses(server, Grant.read("billing"));
        }
        List<AnyStack> stacks = new ArrayList<>(Servers.ALL);
        stacks.add(wired.env("PLACEHOLDER", "${a:b} $$(DB_HOST) $$")
                .env("COMPOSED", "a,%2C\n${a:b} $(DB_PASSWORD) $(PLACEHOLDER)")
                .env("INDIRECT", "$(COMPOSED)")
                .env("POD", Env.Self.NAME)
                .envFromConfigMap("FLAG", "flags", "flag"));
        return documents(
                Servers.stack(Environment.only(stacks).secure(), "orders").yaml());
    }

    /** Returns the variables and files that the kubelet gives a container, with a Secret's name and key for its value. */
    private static Map<String, String> environment(MapNode container, List<MapNode> volumes, Document configMap) {
        Map<String, String> data = Nodes.strings(configMap.root(), "data");
        Map<String, String> all = new TreeMap<>();
        if (Nodes.texts(container.get("envFrom")).contains(configMap.name())) {
            all.putAll(data);
        }
        for (MapNode variable : Nodes.maps(container, "env")) {
            Node from = variable.get("valueFrom");
            String other = from == null
                    ? EnvReferences.expand(Nodes.text(variable, "value"), all)
                    : Nodes.texts(from).toString();
            all.put(
                    Nodes.text(variable, "name"),
                    Nodes.text(from, "configMapKeyRef", "name").equals(configMap.name())
                            ? data.get(Nodes.text(from, "configMapKeyRef", "key"))
                            : other);
        }
        for (MapNode mount : Nodes.maps(container, "volumeMounts")) {
            Node secret = Nodes.find(Nodes.named(volumes, Nodes.text(mount, "name")), "secret");
            if (secret != null) {
                all.put(Nodes.text(mount, "mountPath"), Nodes.texts(secret).toString());
            }
        }
        return all;
    }

    @ParameterizedTest
    @EnumSource(Framework.class)
    void everyPatchGivesTheEnvironmentOfADeploymentAndNoServersKey(Framework framework) {
        UnaryOperator<ApplicationStack> call =
                framework == Framework.QUARKUS ? ApplicationStack::quarkus : ApplicationStack::springBoot;
        Workload deployment = Workload.in(withAllServers(call.apply(Servers.application("orders"))))
                .getFirst();
        Document configMap = withAllServers(call.apply(ORDERS)).getFirst();
        Map<String, String> expected = environment(deployment.mainContainer(), deployment.volumes(), configMap);

        assertThat(expected).containsEntry("INDIRECT", "a,%2C\n${a:b} [db-login-orders, password] ${a:b} $(DB_HOST) $");
        for (PodPatch.Tool tool : PodPatch.Tool.values()) {
            MapNode patch = YamlReader.read("patch", PodPatch.of(configMap, tool, ""))
                    .documents()
                    .getFirst()
                    .root();
            Node pod = tool == PodPatch.Tool.HELM ? patch : Nodes.find(patch, "spec", "template", "spec");
            MapNode container = tool == PodPatch.Tool.HELM
                    ? patch
                    : Nodes.maps(pod, "containers").getFirst();
            List<MapNode> volumes = Nodes.maps(pod, "volumes");

            assertThat(environment(container, volumes, configMap))
                    .as(tool.name())
                    .isEqualTo(expected);
            assertThat(volumes)
                    .filteredOn(volume ->
                            !Nodes.text(volume, "secret", "secretName").endsWith("-login-orders"))
                    .hasSameSizeAs(Servers.ALL)
                    .allSatisfy(volume -> assertThat(Nodes.texts(Nodes.find(volume, "secret", "items")))
                            .containsOnly("ca.crt"));
        }
    }

    @Test
    void everyEnvironmentGivesItOneConfigMapAndNoWarning() {
        Environment shop = shop(DB, ORDERS.springBoot());
        for (Environment shape : List.of(
                shop.development(),
                shop.stopped(),
                shop.externalSecrets(),
                shop.monitoring(Prometheus.operator("release", "p"))
                        .registry("example.com/hub")
                        .editPods(pod -> pod.getSpec().setRuntimeClassName("x")))) {
            assertThat(documents(Servers.stack(shape, "orders").yaml()))
                    .hasToString("[ConfigMap shop/orders-connections]");
            assertThat(Stream.concat(
                            shape.manifests().findings().stream(),
                            StatefulStack.lint().text("shop.yaml", shape.yaml()).run().findings().stream()))
                    .filteredOn(finding -> finding.severity() != Severity.INFO)
                    .isEmpty();
        }
    }

    @Test
    void theServerHasTheLoginAndAdmitsTheSelectedPods() {
        assertThat(withoutCalls(Servers.stack(shop(DB, ORDERS), "db").yaml()))
                .isEqualTo(withoutCalls(DB.secure()
                        .login("orders")
                        .clientsFrom("shop", Labels.APPLICATION, "orders")
                        .yaml()));
        assertThat(withoutCalls(Servers.stack(
                                shop(DB, ORDERS.podSelector("tier", "web").podSelector("app", "x")), "db")
                        .yaml()))
                .containsPattern("app: x\\s+tier: web")
                .doesNotContain(Labels.APPLICATION);
    }

    @Test
    void anotherNamespaceGetsTheLoginAndOnlyTheCa() {
        Environment shop = shop(DB, ORDERS.namespace("web"));

        assertThat(SecretPlan.offline(documents(shop.yaml()), Systems.changes()).statuses())
                .allMatch(status -> status.state() == SecretStatus.State.MISSING)
                .filteredOn(status -> status.secret().namespace().equals("web"))
                .extracting(status -> status.secret().name() + " " + status.keys())
                .containsExactlyInAnyOrder("db-login-orders [password, username]", "db-tls [ca.crt]");
        assertThat(shop.requirements())
                .filteredOn(each -> each.namespace().equals("web"))
                .extracting(Requirement::name)
                .contains("db-login-orders", "db-tls");
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                Arguments.of(ORDERS.image("example.com/x:1"), "option-without-effect"),
                Arguments.of(ORDERS.port("http", 80), "option-without-effect"),
                Arguments.of(ORDERS.autoscaled(), "option-without-effect"),
                Arguments.of(Servers.application("orders").podSelector("app", "x"), "option-without-effect"),
                Arguments.of(ORDERS.podSelector("app", "a b"), "label-illegal"),
                Arguments.of(ORDERS.podSelector(null, "x"), "null-argument"),
                Arguments.of(ORDERS.uses(DB), "server-not-in-environment"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsReported(ApplicationStack stack, String rule) {
        assertThat(stack.findings()).extracting(Finding::id).contains(rule);
    }

    private static String plan(Environment after) {
        return Changes.between(
                        Snapshot.ofText(
                                "old.yaml", shop(DB, ORDERS.env("A", "1")).yaml()),
                        Snapshot.ofText("new.yaml", after.yaml()))
                .text()
                .replaceAll("\\s+", " ");
    }

    @Test
    void thePlanSaysWhatTheReadersNeed() {
        PostgreSqlStack empty = StatefulStack.postgresql("empty").namespace("shop");
        String pods = "the pods in shop with statefulstack.dev/application=orders";

        assertThat(plan(shop(DB, ORDERS.env("A", "2"))))
                .contains("restart " + pods)
                .doesNotContain("statefulstack patch");
        assertThat(plan(shop(DB, ORDERS.env("B", "1")))).contains("restart " + pods, "With Kustomize");
        assertThat(plan(shop(DB, ORDERS.env("A", "1").login("other"))))
                .contains("deploy " + pods, "patch --application shop/orders");
        assertThat(plan(shop(DB, ORDERS.env("A", "1").label("team", "x")))).doesNotContain(pods);
        assertThat(plan(Environment.only(DB).secure())).contains(pods + " cannot start");
        assertThat(plan(Environment.only(DB, empty, ORDERS.uses(empty)).secure()))
                .contains("clients-move-to-empty-stack");
    }

    @ParameterizedTest
    @Tag("exhaustive")
    @CsvSource(delimiter = '|', textBlock = """
            --application a --container main     | 0 | - name: main
            --application shop/b --tool helm     | 0 | podLabels:
            --tool jkube                         | 1 | --application shop/b
            --application c                      | 1 | no external application named 'c'
            --tool helm --container main         | 2 | a chart decides
            --container Main                     | 2 | is not a container
            """)
    void theCommandPrintsOnePatch(String options, int exitCode, String text, @TempDir Path folder) throws IOException {
        Path script = Files.writeString(folder.resolve("shop.jsh"), """
                emit(StatefulStack.externalApplication("a").namespace("shop"), StatefulStack.externalApplication("b").namespace("shop"));
                """);
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);

        assertThat(Main.run(
                        out,
                        out,
                        Stream.concat(Stream.of("patch", script.toString()), Stream.of(options.split(" ")))
                                .toArray(String[]::new)))
                .isEqualTo(exitCode);
        assertThat(printed.toString(StandardCharsets.UTF_8)).contains(text);
    }
}
