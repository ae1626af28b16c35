package dev.statefulstack.internal.generate.monitoring;

import static dev.statefulstack.internal.generate.monitoring.MonitoringGoldenTest.PROMETHEUS;
import static dev.statefulstack.internal.generate.monitoring.MonitoringGoldenTest.alerts;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.importer.Adoption;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.kafka.KafkaMetrics;
import dev.statefulstack.kube.Field;
import dev.statefulstack.kube.Manifests;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Requirement;
import dev.statefulstack.stack.StackBase;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import tools.jackson.databind.ObjectMapper;

class MonitoringTest {
    private static final StackBase<?> ETCD = StatefulStack.etcd("etcd").namespace("production");

    static List<StackBase<?>> systems() {
        List<StackBase<?>> all = new ArrayList<>(MonitoringGoldenTest.systems());
        all.add(StatefulStack.redis("redis")
                .namespace("production")
                .tls("redis-tls")
                .proxy("haproxy:3.2"));
        all.add(StatefulStack.postgresql("shop").namespace("production").leaderIn(ETCD.clientView()));
        return all;
    }

    @Test
    void noSystemIsLeftOut() {
        assertThat(systems())
                .extracting(StackBase::name)
                .containsAll(
                        Systems.WITH_STACKS.stream().map(Systems.Known::name).toList());
    }

    @ParameterizedTest
    @MethodSource("systems")
    void itHasFiveToTwelveAlertsAndTenPanelsOfItsOwn(StackBase<?> system) {
        AnyStack stack = system.monitoring(PROMETHEUS);

        assertThat(alerts(stack))
                .hasSizeBetween(5, 12)
                .allSatisfy(alert -> assertThat(
                                alert.get("annotations", "description").text())
                        .contains("statefulstack doctor -n production"));
        List<Field> dashboards = all(stack, "ConfigMap").stream()
                .filter(map ->
                        map.get("metadata", "labels", "grafana_dashboard").present())
                .toList();
        assertThat(dashboards).hasSize(1);
        String json = dashboards
                .getFirst()
                .get("data", "production." + stack.name() + ".json")
                .text();
        assertThat(new ObjectMapper().readTree(json).get("panels")).hasSize(12);
        assertThat(json).doesNotContain("${", Signals.OWN);
    }

    @ParameterizedTest
    @MethodSource("systems")
    void prometheusReachesEveryPortThatItReadsAndNoneIsOpenToAll(StackBase<?> system) {
        AnyStack stack = system.monitoring(Prometheus.operator().scrapedFrom("watch"));
        List<String> read = all(stack, "ServiceMonitor").getFirst().get("spec", "endpoints").items().stream()
                .map(each -> each.get("port").text())
                .toList();
        List<String> numbers = all(stack, "Service").stream()
                .flatMap(service -> service.get("spec", "ports").items().stream())
                .filter(port -> read.contains(port.get("name").text()))
                .map(port -> port.get("port").text())
                .toList();

        assertThat(numbers)
                .isNotEmpty()
                .allSatisfy(number -> assertThat(all(stack, "NetworkPolicy").stream()
                                .flatMap(policy -> policy.get("spec", "ingress").items().stream())
                                .filter(rule -> rule.get("ports").items().stream()
                                        .anyMatch(
                                                port -> port.get("port").text().equals(number)))
                                .map(rule -> rule.get("from").text()))
                        .contains("[{namespaceSelector={matchLabels={kubernetes.io/metadata.name=watch}}}]")
                        .doesNotContain(""));
    }

    @ParameterizedTest
    @MethodSource("systems")
    @Tag("exhaustive")
    void onlyServersThatLoadMoreRestartForIt(StackBase<?> system) {
        Change added = change(system, system.monitoring(PROMETHEUS));

        assertThat(added.of(List.of(Effect.REJECTED, Effect.AT_RISK, Effect.IGNORED)))
                .isEmpty();
        assertThat(added.has(List.of(Effect.ROLLS)))
                .isEqualTo(List.of("kafka", "cassandra", "zookeeper").contains(system.name()));
        Prometheus other = PROMETHEUS.scrapedFrom("watch").alertLabel("team", "data");
        assertThat(change(system.monitoring(PROMETHEUS), system.monitoring(other))
                        .of(List.of(Effect.ROLLS)))
                .isEmpty();
    }

    @ParameterizedTest
    @MethodSource("systems")
    void theEnvironmentsMonitoringIsTheDefaultOfItsStacks(StackBase<?> system) {
        assertThat(Environment.only(system).monitoring(PROMETHEUS).yaml())
                .isEqualTo(system.monitoring(PROMETHEUS).yaml());
        assertThat(Environment.only(system.withoutMonitoring())
                        .monitoring(PROMETHEUS)
                        .yaml())
                .isEqualTo(system.yaml());
        assertThat(Environment.only(system)
                        .monitoring(PROMETHEUS)
                        .registry("mirror.example.com")
                        .manifests()
                        .images()
                        .keySet())
                .allMatch(image -> image.startsWith("mirror.example.com/"));
    }

    @Test
    void aCustomStackGetsTheKubernetesAlerts() {
        var app = StatefulStack.of("app")
                .namespace("production")
                .image("app:1")
                .port("http", 8080)
                .monitoring(PROMETHEUS);

        assertThat(names(app))
                .containsExactly("StackDown", "StackMembersMissing", "StackMetricsMissing", "StackDrainsBlocked");
        assertThat(all(app, "ServiceMonitor")).isEmpty();
        assertThat(all(app.port("stats", 9000, Port.Role.METRICS), "ServiceMonitor")
                        .getFirst()
                        .get("spec", "endpoints")
                        .text())
                .isEqualTo("[{port=stats}]");
    }

    @Test
    void agentsAndExportersOfOnesOwnStay() {
        AnyStack kafka = StatefulStack.kafka("kafka")
                .monitoring(PROMETHEUS)
                .metrics(KafkaMetrics.agent("agent:1", "/agent.jar")
                        .port(7071)
                        .serviceMonitor("team", "data")
                        .scrapedFrom("old"));

        assertThat(kafka.yaml())
                .contains("agent.jar=7071", "metadata.name: old", "metadata.name: monitoring")
                .doesNotContain("quay.io");
        assertThat(all(kafka, "ServiceMonitor"))
                .singleElement()
                .satisfies(monitor ->
                        assertThat(monitor.get("metadata", "labels").entries()).containsKeys("team", "release"));
        assertThat(StatefulStack.valkey("cache")
                        .metrics("own/redis_exporter:v1")
                        .monitoring(PROMETHEUS)
                        .yaml())
                .contains("own/redis_exporter:v1")
                .doesNotContain("oliver006");
    }

    @Test
    void exportersGetPastClientsFromAndHaveNoToken() {
        AnyStack shop = StatefulStack.postgresql("shop").clientsFrom("apps").monitoring(PROMETHEUS);

        assertThat(all(shop, "NetworkPolicy").getFirst().get("spec", "ingress").items())
                .anyMatch(rule -> rule.text().matches(".*5432.*name=postgresql-metrics.*"));
        assertThat(all(shop, "Deployment")
                        .getFirst()
                        .get("spec", "template", "spec", "automountServiceAccountToken")
                        .flag(true))
                .isFalse();
    }

    @Test
    void importReportsThatItIsMissing() throws Exception {
        List<Document> objects = StatefulStack.lint()
                .text("old.yaml", ETCD.monitoring(PROMETHEUS).yaml())
                .run()
                .documents();

        assertThat(Adoption.script(objects, List.of(), Systems.imports())).contains("call .monitoring(");
    }

    @Test
    void requirementsNameTheCustomResources() {
        assertThat(customResources(PROMETHEUS)).containsExactly("PrometheusRule", "ServiceMonitor");
        assertThat(customResources(Prometheus.withoutOperator())).isEmpty();
    }

    @Test
    void alertsAreLeftOutByEitherName() {
        assertThat(names(ETCD.monitoring(PROMETHEUS.withoutAlert("Down").withoutAlert("EtcdNoLeader"))))
                .contains("EtcdMembersMissing")
                .doesNotContain("EtcdDown", "EtcdNoLeader");
    }

    @Test
    void aLabelIsNoTemplate() {
        assertThat(alerts(ETCD.monitoring(PROMETHEUS.alertLabel("team", "{{ a }}")))
                        .getFirst()
                        .get("labels", "team")
                        .text())
                .isEqualTo("{{ \"{{\" }} a }}");
    }

    @Test
    void mistakesAreFindings() {
        assertThat(found(ETCD.monitoring(null))).containsExactly("null-argument");
        assertThat(found(ETCD.monitoring(PROMETHEUS.scrapedFrom(null)))).containsExactly("null-argument");
        assertThat(found(ETCD.monitoring(PROMETHEUS.scrapedFrom("Watch")))).containsExactly("name-illegal");
        assertThat(found(ETCD.monitoring(Prometheus.operator("release", "a b"))))
                .containsExactly("label-illegal");
        assertThat(found(ETCD.monitoring(PROMETHEUS.alertLabel("on-call", "a"))))
                .containsExactly("alert-label-illegal");
        assertThat(found(ETCD.monitoring(PROMETHEUS.withoutAlert("NoLeeder"))))
                .containsExactly("option-without-effect");
        assertThat(found(StatefulStack.kafka("kafka").clientPort(9404).monitoring(PROMETHEUS)))
                .contains("port-duplicate");
        assertThat(found(StatefulStack.kafka("kafka")
                        .metrics(KafkaMetrics.agent("agent:1", "/a.jar").rules("rules: []"))
                        .monitoring(PROMETHEUS)))
                .containsExactly("kafka-monitoring-own-rules");
        var search = StatefulStack.elasticsearch("search").tls("search-tls").monitoring(PROMETHEUS);
        assertThat(found(search)).contains("es-monitoring-without-password");
        assertThat(search.monitoringPassword("watch", "password").yaml()).contains("value: remote_monitoring_user");
    }

    private static Stream<String> customResources(Prometheus prometheus) {
        return ETCD.monitoring(prometheus).requirements().stream()
                .filter(each -> each.kind() == Requirement.Kind.CUSTOM_RESOURCE)
                .map(Requirement::name);
    }

    private static Stream<String> found(AnyStack stack) {
        return stack.findings().stream()
                .filter(finding -> finding.severity() != Severity.INFO)
                .map(finding -> finding.rule().id());
    }

    private static Change change(AnyStack old, AnyStack now) {
        return Changes.between(Snapshot.ofText("old.yaml", old.yaml()), Snapshot.ofText("new.yaml", now.yaml()));
    }

    private static Stream<String> names(AnyStack stack) {
        return alerts(stack).stream().map(alert -> alert.get("alert").text());
    }

    private static List<Field> all(AnyStack stack, String kind) {
        return Manifests.read(stack.yaml()).all(kind);
    }

    /** Argo CD's label tracking overwrites this label on each object, but not in selectors. */
    @Test
    void serviceMonitorsFindTheirServicesUnderLabelTracking() {
        for (StackBase<?> stack : MonitoringGoldenTest.systems()) {
            String yaml = stack.monitoring(MonitoringGoldenTest.PROMETHEUS).yaml();
            String tracked =
                    yaml.replaceAll("(?m)^(  labels:\n    app.kubernetes.io/instance:) .*", "$1 an-application");
            assertThat(tracked).isNotEqualTo(yaml).doesNotContain("jobLabel: app.kubernetes.io/instance");
            assertThat(StatefulStack.lint().text("tracked.yaml", tracked).run().findings())
                    .as(stack.name())
                    .noneMatch(finding -> finding.id().startsWith("monitor-"));
        }
    }
}
