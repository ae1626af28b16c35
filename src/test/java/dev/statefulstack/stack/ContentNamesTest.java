package dev.statefulstack.stack;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.deployment.DeploymentStack;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapEnvSource;
import io.fabric8.kubernetes.api.model.ConfigMapProjection;
import io.fabric8.kubernetes.api.model.EnvFromSource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ProjectedVolumeSource;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** ConfigMaps that are named by their content. */
class ContentNamesTest {
    private static final CustomStack DB = StatefulStack.of("db")
            .namespace("production")
            .image("example/db:1.0")
            .port("sql", 5432)
            .file("/etc/db.conf", "a=1\n");

    private static final DeploymentStack APP = StatefulStack.headlessDeployment("app")
            .namespace("production")
            .image("example/app:1.0")
            .port("http", 8080);

    private static List<String> names(Manifests manifests, String kind) {
        return manifests.documents().stream()
                .filter(document -> document.kind().equals(kind))
                .map(Document::name)
                .toList();
    }

    private static List<String> configMaps(AnyStack stack) {
        return names(stack.manifests(), "ConfigMap");
    }

    private static Consumer<ConfigMap> adding(String key) {
        return map -> map.getData().put(key, "x");
    }

    @Test
    void theNameChangesWithTheContentAfterEdits() {
        assertThat(configMaps(DB)).singleElement().asString().matches("db-config-[0-9a-f]{10}");
        assertThat(List.of(
                        configMaps(DB),
                        configMaps(DB.file("/etc/db.conf", "a=2\n")),
                        configMaps(DB.edit(ConfigMap.class, "db-config", adding("more"))),
                        configMaps(DB.edit(
                                ConfigMap.class,
                                "db-config",
                                map -> map.getBinaryData().put("more", "eA=="))),
                        configMaps(DB.edit(ConfigMap.class, "db-config", map -> map.setImmutable(true)))))
                .doesNotHaveDuplicates();
        assertThat(configMaps(DB.replicas(5).annotation("team", "a"))).isEqualTo(configMaps(DB));
    }

    @Test
    void allReferencesFollow() {
        Volume shared = new Volume();
        shared.setName("again");
        VolumeProjection source = new VolumeProjection();
        source.setConfigMap(new ConfigMapProjection(List.of(), "db-config", true));
        shared.setProjected(new ProjectedVolumeSource(null, null, List.of(source)));
        CustomStack stack = DB.envFromConfigMap("CONF", "db-config", "etc.db.conf")
                .job("schema", "true")
                .beforeStart("prepare", "true")
                .edit(StatefulSet.class, "db", set -> {
                    PodSpec pod = set.getSpec().getTemplate().getSpec();
                    pod.getVolumes().add(shared);
                    pod.getInitContainers()
                            .getFirst()
                            .setEnvFrom(
                                    List.of(new EnvFromSource(new ConfigMapEnvSource("db-config", null), null, null)));
                });
        for (CustomStack each : List.of(stack, stack.file("/etc/db.conf", "a=2\n"))) {
            assertThat(Workload.in(each.manifests().documents()))
                    .hasSize(2)
                    .allSatisfy(pods ->
                            assertThat(ConfigNames.in(pods.template())).containsExactlyElementsOf(configMaps(each)));
            List<HasMetadata> resources = each.resources();
            assertThat(resources.getFirst().getMetadata().getName()).isIn(configMaps(each));
            assertThat(resources.subList(1, resources.size()).toString()).doesNotContain("name=db-config,");
        }
    }

    @Test
    void aJobGetsANewNameWithAnEditedConfigMap() {
        CustomStack stack = DB.job("schema", "true");
        assertThat(names(
                        stack.edit(ConfigMap.class, "db-config", adding("more")).manifests(), "Job"))
                .doesNotContainAnyElementsOf(names(stack.manifests(), "Job"));
    }

    @Test
    void scalingKeepsTheName() {
        RabbitMqStack rabbit = StatefulStack.rabbitmq("mq").replicas(3);
        RabbitMqStack edited = rabbit.edit(
                ConfigMap.class, "mq-config", map -> map.getData().replaceAll((key, text) -> text.replace(" = ", "=")));
        assertThat(configMaps(rabbit.replicas(5))).isEqualTo(configMaps(rabbit));
        assertThat(configMaps(edited.replicas(5))).isEqualTo(configMaps(edited)).isNotEqualTo(configMaps(rabbit));
        KafkaStack kafka = StatefulStack.kafka("kafka").replicas(3);
        assertThat(configMaps(kafka.moreBrokers(2))).isEqualTo(configMaps(kafka));
    }

    @Test
    void whatChangesInPlaceHasAFixedName() {
        assertThat(configMaps(StatefulStack.elasticsearch("search").insecure())).contains("search-bootstrap");
        assertThat(configMaps(StatefulStack.kafka("kafka").monitoring(Prometheus.withoutOperator())))
                .contains("kafka-metrics", "kafka-dashboard", "kafka-prometheus");
    }

    @Test
    void itIsExemptFromPruningAndKeepsOtherSyncOptions() {
        assertThat(DB.annotation("argocd.argoproj.io/sync-options", "ServerSideApply=true")
                        .manifests()
                        .files()
                        .get("db-config.configmap.yaml"))
                .contains(
                        "argocd.argoproj.io/sync-options: ServerSideApply=true,Prune=false",
                        "argocd.argoproj.io/compare-options: IgnoreExtraneous",
                        "kustomize.toolkit.fluxcd.io/prune: disabled");
    }

    @Test
    void anEditFindsItByItsFinalNameToo() {
        assertThat(withoutCalls(DB.edit(ConfigMap.class, configMaps(DB).getFirst(), adding("more"))
                        .yaml()))
                .isEqualTo(withoutCalls(
                        DB.edit(ConfigMap.class, "db-config", adding("more")).yaml()));
    }

    @Test
    void theLongestStackNameHasRoomForTheHash() {
        CustomStack longest = StatefulStack.of("d".repeat(Names.STATEFUL_SET))
                .image("example/db:1.0")
                .port("sql", 5432)
                .file("/etc/db.conf", "");
        assertThat(configMaps(longest)).singleElement().asString().startsWith(longest.name() + "-config-");
    }

    @Test
    void aNameFromAnEditStays() {
        assertThat(configMaps(DB.edit(
                        ConfigMap.class, "db-config", map -> map.getMetadata().setName("mine"))))
                .containsExactly("mine");
    }

    @Test
    void anotherStackThatReadsItGetsACopy() {
        DeploymentStack reader = APP.envFromConfigMap("CONF", "db-config", "etc.db.conf");
        List<String> both = List.of("db-config", configMaps(DB).getFirst());
        assertThat(names(Manifests.of(DB, reader), "ConfigMap")).isEqualTo(both);
        assertThat(names(Environment.only(DB, reader).label("team", "a").manifests(), "ConfigMap"))
                .isEqualTo(both);
        assertThat(names(Manifests.of(DB, reader.namespace("other")), "ConfigMap"))
                .isEqualTo(configMaps(DB));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "apiVersion: v1, kind: Pod, spec: {containers: [{name: a, image: 'a:1', envFrom: [{configMapRef: {name: db-config}}]}]}",
                "apiVersion: rbac.authorization.k8s.io/v1, kind: Role, rules: [{apiGroups: [''], resources: [configmaps], verbs: [get], resourceNames: [db-config]}]",
                "apiVersion: example.com/v1, kind: Backup, spec: {from: {kind: ConfigMap, name: db-config}}"
            })
    void aCustomObjectThatReadsItGetsACopy(String fields) {
        Environment environment = Environment.only(DB).with("{metadata: {name: reader}, " + fields + "}");
        assertThat(names(environment.manifests(), "ConfigMap")).contains("db-config");
    }

    @Test
    void aReaderInAnEditOfAnotherStackIsReported() {
        DeploymentStack reader = APP.edit(
                Deployment.class,
                "app",
                app -> app.getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst()
                        .setEnvFrom(List.of(new EnvFromSource(new ConfigMapEnvSource("db-config", null), null, null))));
        assertThat(Manifests.of(DB, reader).findings()).extracting(Finding::id).contains("config-map-named-by-content");
        assertThat(Manifests.of(DB.keepConfigMap("db-config"), reader).findings())
                .extracting(Finding::id)
                .doesNotContain("config-map-named-by-content");
        assertThat(DB.keepConfigMap("db-conf").findings())
                .extracting(Finding::id)
                .contains("keep-config-map-matches-nothing");
    }
}
