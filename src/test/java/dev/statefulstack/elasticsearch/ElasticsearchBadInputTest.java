package dev.statefulstack.elasticsearch;

import static dev.statefulstack.BadInput.error;
import static dev.statefulstack.BadInput.info;
import static dev.statefulstack.BadInput.warning;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.BadInput;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.lint.checks.AmountRules;
import dev.statefulstack.internal.lint.checks.NameRules;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Prometheus;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.EnvVarBuilder;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.ProbeBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One row for each mistake: the rule that finds it, and the values that its finding names. */
class ElasticsearchBadInputTest {
    private static final ElasticsearchStack UNDECIDED =
            StatefulStack.elasticsearch("es").namespace("production").replicas(3);

    private static final ElasticsearchStack GOOD = UNDECIDED.insecure();

    private static final ElasticsearchStack SPLIT = GOOD.dedicatedMasters(3);

    private static final String IMAGES = "docker.elastic.co/elasticsearch/elasticsearch:";

    private static ElasticsearchStack pod(Consumer<PodSpec> edit) {
        return pod(GOOD, "es", edit);
    }

    private static ElasticsearchStack pod(ElasticsearchStack stack, String set, Consumer<PodSpec> edit) {
        return stack.edit(
                StatefulSet.class,
                set,
                sts -> edit.accept(sts.getSpec().getTemplate().getSpec()));
    }

    private static ElasticsearchStack server(Consumer<Container> edit) {
        return pod(spec -> edit.accept(spec.getContainers().getFirst()));
    }

    private static ElasticsearchStack env(String name, String value) {
        return env(GOOD, "es", name, value);
    }

    /** Sets or adds a variable behind the back of the options. */
    private static ElasticsearchStack env(ElasticsearchStack stack, String set, String name, String value) {
        return pod(stack, set, spec -> {
            List<EnvVar> env = spec.getContainers().getFirst().getEnv();
            env.removeIf(variable -> variable.getName().equals(name));
            env.add(new EnvVar(name, value, null));
        });
    }

    private static ElasticsearchStack withoutEnv(String name) {
        return server(container ->
                container.getEnv().removeIf(variable -> variable.getName().equals(name)));
    }

    private static ElasticsearchStack initContainer(Long user, Boolean privileged, Boolean nonRoot) {
        return pod(spec -> spec.getInitContainers()
                .add(new ContainerBuilder()
                        .withName("sysctl")
                        .withImage("busybox:1.37")
                        .withCommand("sysctl", "-w", "vm.max_map_count=1048576")
                        .withNewSecurityContext()
                        .withRunAsUser(user)
                        .withPrivileged(privileged)
                        .withRunAsNonRoot(nonRoot)
                        .endSecurityContext()
                        .build()));
    }

    private static ElasticsearchStack mounted(String volume, String path) {
        return pod(spec -> {
            spec.getVolumes()
                    .add(new VolumeBuilder()
                            .withName(volume)
                            .withNewConfigMap()
                            .withName(volume)
                            .endConfigMap()
                            .build());
            spec.getContainers()
                    .getFirst()
                    .getVolumeMounts()
                    .removeIf(mount -> mount.getMountPath().equals(path));
            spec.getContainers()
                    .getFirst()
                    .getVolumeMounts()
                    .add(new VolumeMountBuilder()
                            .withName(volume)
                            .withMountPath(path)
                            .build());
        });
    }

    static Stream<BadInput> mistakes() {
        return Stream.of(
                // security
                error(
                        UNDECIDED,
                        "es-security-undecided",
                        "neither .secure(), .tls(secret) nor .insecure()",
                        ".tls(\"es-tls\")",
                        "Transport SSL must be enabled"),
                error(UNDECIDED.replicas(1), "es-security-undecided", ".insecure()"),
                error(UNDECIDED.tls("My_Secret"), "name-illegal", "the name of the Secret is not valid"),
                error(UNDECIDED.tls(null), "null-argument", ".tls(null)"),
                info(UNDECIDED.tls("es-tls"), "es-password-missing", ".adminPassword(\"es-elastic\", \"password\")"),
                error(
                        UNDECIDED.tls("t").monitoring(Prometheus.operator()),
                        "es-monitoring-without-password",
                        ".monitoringPassword(secret, key)"),
                error(GOOD.adminPassword("p", "password"), "es-password-without-tls", "protects nothing"),
                error(UNDECIDED.tls("t").adminPassword("A", "k"), "name-illegal", "not the password"),
                error(UNDECIDED.tls("t").adminPassword("a", ""), "name-illegal", "'' is not a valid key"),
                error(UNDECIDED.tls("t").adminPassword(null, "k"), "null-argument", ".adminPassword(null, \"k\")"),
                error(withoutEnv("xpack.security.enabled"), "es-security-undecided", "no certificate"),
                // names
                error(StatefulStack.elasticsearch("Es").insecure(), "name-illegal", "'Es'"),
                error(
                        StatefulStack.elasticsearch("e".repeat(46))
                                .dedicatedMasters(3)
                                .insecure(),
                        "sts-name-too-long",
                        "53 characters"),
                error(StatefulStack.elasticsearch("null").insecure(), "es-cluster-name-illegal", "'null'"),
                error(GOOD.clusterName("a:b"), "es-cluster-name-illegal", "'a:b'"),
                error(GOOD.clusterName(""), "es-cluster-name-illegal", "''"),
                error(GOOD.clusterName("*"), "es-cluster-name-illegal", "'*'"),
                error(GOOD.clusterName(null), "null-argument", ".clusterName(null)"),
                // image
                error(GOOD.image("example.com/search:1.0"), "es-image-unknown", "'example.com/search:1.0'"),
                error(GOOD.image("elasticsearch"), "es-image-unknown", "no tag", "ElasticsearchImage.official"),
                error(GOOD.image("elasticsearch:latest"), "es-image-unknown", "latest"),
                error(GOOD.image("bitnami/elasticsearch:9.1.2"), "es-image-unknown", "is Bitnami's"),
                error(GOOD.image("bitnamilegacy/elasticsearch:8.1.2"), "es-image-unknown", "is Bitnami's"),
                error(GOOD.image("x/y:1", ElasticsearchImage.official("nine")), "es-image-unknown", "nine"),
                error(GOOD.image("x/y:1", null), "null-argument", "null"),
                error(GOOD.image(IMAGES + "7.17.28"), "es-version-too-old", "7.17.28"),
                warning(GOOD.image(IMAGES + "9.6.0"), "es-version-untested", "9.6.0"),
                warning(GOOD.image(IMAGES + "8.1.3"), "es-readiness-without-master", "8.1.3 is older than 8.2.0"),
                // members
                info(GOOD.replicas(1), "es-single-node", "one node"),
                warning(GOOD.replicas(2), "es-two-masters", "two masters", ".replicas(3)"),
                warning(GOOD.dedicatedMasters(2), "es-two-masters", ".dedicatedMasters(3)"),
                warning(GOOD.replicas(4), "es-even-masters", "4 masters, of which 3 vote"),
                warning(GOOD.dedicatedMasters(4), "es-even-masters", ".dedicatedMasters(3)"),
                warning(GOOD.replicas(9), "es-many-masters", "9 masters", ".dedicatedMasters(3)"),
                warning(GOOD.dedicatedMasters(9), "es-many-masters", "9 masters"),
                warning(GOOD.dedicatedMasters(1), "es-single-master", "one master"),
                warning(SPLIT.replicas(1), "es-one-data-node", "there is only one data node"),
                error(GOOD.dedicatedMasters(0), "es-masters-out-of-range", "0 masters"),
                error(GOOD.dedicatedMasters(1001), "es-masters-out-of-range", "1001 masters"),
                error(GOOD.replicas(0), "replicas-out-of-range", "replica count is 0"),
                error(GOOD.initialReplicas(0), "es-initial-masters-unknown", "0 masters"),
                error(GOOD.initialReplicas(4), "es-initial-masters-unknown", "3 masters", "would list 4"),
                error(SPLIT.replicas(9).initialReplicas(5), "es-initial-masters-unknown", "3 masters"),
                warning(GOOD.initialReplicas(1), "es-single-initial-master", ".bootstrapped()", "es-bootstrap"),
                warning(GOOD.dedicatedMasters(1), "es-single-initial-master", "alone"),
                warning(
                        GOOD.bootstrapped()
                                .restoredFrom(Backup.toS3("s3://backups", "s3-keys")
                                        .of("shop", "es")
                                        .at("2026-12-26T07:44:13Z")),
                        "es-restore-bootstrapped",
                        "remove .bootstrapped()"),
                error(
                        GOOD.initialReplicas(3).bootstrapped().replicas(1),
                        "es-masters-scale-down",
                        "bootstrapped by 3 masters, of which 1 is left",
                        "voting_config_exclusions"),
                error(GOOD.dataRoles("data", "master"), "es-roles-illegal", "[master]"),
                error(SPLIT.dataRoles("date"), "es-roles-illegal", "[date]"),
                error(SPLIT.dataRoles("ingest"), "es-roles-illegal", "[ingest] lacks the data roles"),
                error(SPLIT.dataRoles("data_hot"), "es-roles-illegal", "both data_content and data_hot"),
                error(SPLIT.dataRoles(), "es-roles-illegal", "[] lacks the data roles"),
                error(SPLIT.dataRoles("data", null), "null-argument", "null"),
                error(SPLIT.dataRoles((String[]) null), "null-argument", "null"),
                warning(GOOD.masterMemory("4Gi"), "es-option-without-masters", ".masterMemory(\"4Gi\")"),
                warning(GOOD.masterCpu("1"), "es-option-without-masters", ".dedicatedMasters(3)"),
                warning(GOOD.masterStorage("20Gi"), "es-option-without-masters", "no dedicated masters"),
                warning(GOOD.dataRoles("data"), "es-option-without-masters", "no dedicated masters"),
                // amounts
                error(SPLIT.masterMemory("big"), "quantity-illegal", "'big'"),
                error(SPLIT.masterCpu("0"), "quantity-illegal", "'0'"),
                error(SPLIT.masterStorage("1 Gi"), "quantity-illegal", "'1 Gi'"),
                error(SPLIT.masterStorage("1Gi", "Fast"), "name-illegal", "'Fast'"),
                error(SPLIT.masterStorage(null), "null-argument", ".masterStorage(null)"),
                error(GOOD.memory("200Mi"), "es-heap-too-small", "half of 200Mi"),
                error(SPLIT.masterMemory("1Mi"), "es-heap-too-small", "half of 1Mi"),
                error(GOOD.heap("100Mi"), "es-heap-too-small", "100Mi"),
                error(GOOD.heap("big"), "quantity-illegal", "'big'"),
                error(GOOD.heap("3Gi"), "es-heap-over-half", "heap is 3Gi", "memory 4Gi"),
                error(GOOD.memory("64Gi").heap("32Gi"), "es-heap-over-half", "heap is 32Gi", "31Gi"),
                warning(GOOD.memory("128Gi"), "es-memory-over-64gi", "128Gi"),
                warning(SPLIT.masterMemory("65Gi"), "es-memory-over-64gi", "65Gi"),
                // settings
                error(GOOD.config("cluster.name", "x"), "es-config-computed", ".clusterName(name)"),
                error(
                        GOOD.config("cluster.initial_master_nodes", "es-0"),
                        "es-config-computed",
                        ".initialReplicas(n) or .bootstrapped()"),
                error(GOOD.config("discovery.seed_hosts", "x"), "es-config-computed", "headless Service"),
                error(GOOD.config("discovery.type", "single-node"), "es-config-computed", ".replicas(1)"),
                error(GOOD.config("node.roles", "[]"), "es-config-computed", ".dataRoles(names)"),
                error(GOOD.config("node.store.allow_mmap", "false"), "es-config-computed", ".withoutMemoryMap()"),
                error(GOOD.config("http.port", "9201"), "es-config-computed", "http.port"),
                error(GOOD.config("xpack.security.enabled", "false"), "es-config-computed", ".insecure()"),
                error(GOOD.config("xpack.security.http.ssl.keystore.path", "x"), "es-config-computed", ".tls(secret)"),
                error(GOOD.env("network.host", "x"), "es-config-computed", "network.host"),
                error(GOOD.env("ES_SETTING_NODE_NAME", "x"), "es-config-computed", "the pod's name"),
                error(GOOD.env("ES_JAVA_OPTS", "-Xmx1g"), "es-config-computed", ".heap(size)"),
                error(
                        GOOD.envFromSecret("ELASTIC_PASSWORD", "s", "k"),
                        "es-config-computed",
                        ".adminPassword(secret, key)"),
                error(GOOD.jvmOption("-Xmx1g"), "jvm-option-illegal", ".heap(size)"),
                error(
                        GOOD.secureSetting("bootstrap.password", "s", "k"),
                        "es-config-computed",
                        ".adminPassword(secret, key)"),
                error(
                        GOOD.secureSetting("s3.client.default.access key", "s", "k"),
                        "es-secure-setting-illegal",
                        "'s3.client.default.access key'"),
                error(GOOD.secureSetting("--stdin", "s", "k"), "es-secure-setting-illegal", "'--stdin'"),
                error(GOOD.secureSetting("a.b", "My_Secret", "k"), "name-illegal", "'My_Secret'"),
                error(GOOD.secureSetting("a.b", "s", ""), "name-illegal", "'' is not a valid key"),
                error(GOOD.secureSetting("a.b", "s", null), "null-argument", ".secureSetting(\"a.b\", \"s\", null)"),
                warning(
                        GOOD.secureSetting("a.b", "s", "k").withoutSecureSetting("a.c"),
                        "option-without-effect",
                        ".withoutSecureSetting(\"a.c\")"),
                error(
                        GOOD.config("indices.memory.index_bufer_size", "20%"),
                        "setting-misspelt",
                        "did you mean indices.memory.index_buffer_size?"),
                error(GOOD.config("client.type", "node"), "setting-of-another-version", "it exists until 8.19"),
                error(GOOD.config("http.max_content_length", "200Mi"), "setting-value-invalid", "200mb"),
                info(GOOD.config("plugin.of.mine", "1"), "setting-unknown", "plugin.of.mine"),
                error(GOOD.config("index.number_of_replicas", "2"), "es-setting-of-indices", "index template"),
                error(
                        GOOD.config("s3.client.default.secret_key", "x"),
                        "setting-secret-as-text",
                        ".secureSetting(\"s3.client.default.secret_key\", \"my-secret\", \"secret_key\")"),
                error(GOOD.config("indices.a", ""), "es-env-empty-setting", "indices.a is ''", "\"[]\""),
                error(GOOD.config("indices.a", "null"), "es-env-empty-setting", "'null'"),
                error(GOOD.env("indices.a", " "), "es-env-empty-setting", "null-valued setting found"),
                error(GOOD.config("indices.a", "b: c"), "es-config-value-illegal", "a colon makes it a map"),
                error(GOOD.config("http.cors.allow-origin", "*"), "es-config-value-illegal", "a leading '*'"),
                error(GOOD.config("indices.a", "b\nc: d"), "es-config-value-illegal", "more than one line"),
                error(GOOD.config("indices.a", "b #c"), "es-config-value-illegal", "comment"),
                error(GOOD.config("indices", "1"), "es-config-key-illegal", "'indices'"),
                error(GOOD.config("Indices.a", "1"), "es-config-key-illegal", "'Indices.a'"),
                error(GOOD.config("a..b", "1"), "es-config-key-illegal", "'a..b'"),
                error(GOOD.config(null, "1"), "null-argument", ".config(null, \"1\")"),
                error(GOOD.config("a.b", "1").env("a.b", "2"), "env-duplicate-name", "a.b"),
                error(GOOD.config("bootstrap.memory_lock", "true"), "es-memory-lock", "true"),
                error(
                        GOOD.config("discovery.zen.minimum_master_nodes", "2"),
                        "es-zen-settings",
                        "discovery.zen.minimum_master_nodes"),
                // what an edit of the discovery can break
                error(
                        env("discovery.seed_hosts", "es.production.svc.cluster.local"),
                        "es-seed-hosts-not-headless",
                        "one random ready node"),
                error(
                        env("discovery.seed_hosts", "es-headless.staging.svc.cluster.local:9300"),
                        "peer-wrong-namespace",
                        "es and its Service are in the namespace production",
                        "es-headless.production.svc"),
                error(env("discovery.seed_hosts", "elsewhere:9300"), "es-seed-hosts-not-headless", "elsewhere:9300"),
                error(
                        withoutEnv("discovery.seed_hosts"),
                        "es-seed-hosts-not-headless",
                        "discovery.seed_hosts is not set"),
                error(
                        GOOD.edit(
                                Service.class,
                                "es-headless",
                                service -> service.getSpec().setPublishNotReadyAddresses(null)),
                        "es-seed-hosts-not-headless",
                        "hides nodes",
                        "publishNotReadyAddresses"),
                error(
                        env(SPLIT, "es-master", "discovery.seed_hosts", "es-data-headless"),
                        "es-seed-hosts-data-only",
                        "es-data-headless has no masters"),
                error(
                        GOOD.edit(
                                ConfigMap.class,
                                "es-bootstrap",
                                map -> map.getData().put("initial-master-nodes", "es-0,es-3,es-1.es-headless")),
                        "es-initial-masters-unknown",
                        "'es-3' is not a master in these manifests",
                        "such as es-0, without a domain"),
                error(
                        GOOD.edit(StatefulSet.class, "es", set -> set.getSpec().setReplicas(2)),
                        "es-initial-masters-unknown",
                        "'es-2'"),
                error(
                        env("cluster.initial_master_nodes", "es-0.es-headless.production.svc.cluster.local"),
                        "es-initial-masters-unknown",
                        "without a domain"),
                error(
                        pod(
                                SPLIT,
                                "es-data",
                                spec -> spec.getContainers()
                                        .getFirst()
                                        .getEnv()
                                        .add(new EnvVarBuilder()
                                                .withName("cluster.initial_master_nodes")
                                                .withNewValueFrom()
                                                .withNewConfigMapKeyRef("initial-master-nodes", "es-bootstrap", true)
                                                .endValueFrom()
                                                .build())),
                        "es-initial-masters-on-joiner",
                        "roles are data,ingest"),
                error(env("discovery.type", "single-node"), "es-initial-masters-and-single-node", "single-node"),
                error(env("node.name", "es-0"), "es-node-name-shared", "3 nodes would all be named es-0"),
                error(
                        GOOD.edit(StatefulSet.class, "es", set -> set.getSpec().setPodManagementPolicy("OrderedReady")),
                        "es-ordered-ready",
                        "'OrderedReady'",
                        "use Parallel"),
                error(
                        env(SPLIT, "es-data", "cluster.name", "other"),
                        "es-cluster-name-differs",
                        "other",
                        "that of es-data"),
                error(
                        SPLIT.edit(
                                Service.class,
                                "es-master-headless",
                                service -> service.getSpec().getSelector().remove("app.kubernetes.io/component")),
                        "es-component-missing-in-selector",
                        "also selects the pods of es-data"),
                warning(
                        SPLIT.edit(
                                Service.class,
                                "es",
                                service -> service.getSpec().getSelector().remove("app.kubernetes.io/component")),
                        "es-client-selects-masters",
                        "es-master"),
                // what an edit of the settings can break
                error(env("node.roles", ""), "es-roles-empty-string", "''", "[]"),
                error(env("indices.a", ""), "es-env-empty-setting", "env indices.a"),
                error(env("bootstrap.memory_lock", "true"), "es-memory-lock", "env bootstrap.memory_lock"),
                error(env("discovery.zen.ping.unicast.hosts", "x"), "es-zen-settings", "discovery.zen.ping"),
                warning(GOOD.env("JAVA_OPTS", "-Xmx1g"), "es-java-opts-ignored", "JAVA_OPTS", ".jvmOption(option)"),
                warning(
                        GOOD.env("ELASTIC_PASSWORD_FILE", "/secret/password"),
                        "es-password-file-with-fsgroup",
                        "fsGroup",
                        ".adminPassword(secret, key)"),
                error(
                        server(container -> container.setCommand(List.of("sh", "-c", "exec eswrapper"))),
                        "es-dotted-env-through-sh",
                        "started by sh",
                        "docker-entrypoint.sh eswrapper"),
                // what an edit of the pod can break
                info(GOOD, "es-max-map-count", ".withoutMemoryMap()", "vm.max_map_count=1048576"),
                error(initContainer(null, true, null), "es-sysctl-init-not-root", "runAsUser: 0"),
                error(initContainer(0L, null, false), "es-sysctl-init-not-root", "privileged: true"),
                error(initContainer(0L, true, null), "es-sysctl-init-not-root", "runAsNonRoot: false"),
                error(pod(spec -> spec.getSecurityContext().setFsGroup(null)), "es-no-fsgroup", "fsGroup: 1000"),
                warning(
                        GOOD.edit(StatefulSet.class, "es", set -> {
                            set.getSpec().setVolumeClaimTemplates(List.of());
                            set.getSpec()
                                    .getTemplate()
                                    .getSpec()
                                    .getVolumes()
                                    .add(new VolumeBuilder()
                                            .withName("data")
                                            .withNewEmptyDir()
                                            .endEmptyDir()
                                            .build());
                        }),
                        "es-masters-without-volume",
                        "3 masters keep the cluster state",
                        "/usr/share/elasticsearch/data"),
                info(
                        pod(spec -> spec.setEnableServiceLinks(null)),
                        "service-link-collision",
                        "enableServiceLinks: false"),
                error(
                        server(container -> container.setReadinessProbe(new ProbeBuilder()
                                .withNewExec()
                                .withCommand(
                                        "curl", "-f", "http://localhost:9200/_cluster/health?wait_for_status=green")
                                .endExec()
                                .build())),
                        "es-readiness-needs-green",
                        "the health of the whole cluster"),
                error(
                        server(container -> container.setReadinessProbe(new ProbeBuilder()
                                .withNewHttpGet()
                                .withPath("/_cluster/health")
                                .withNewPort(9200)
                                .endHttpGet()
                                .build())),
                        "es-readiness-needs-green",
                        "readiness.port"),
                error(
                        pod(
                                UNDECIDED.tls("t"),
                                "es",
                                spec -> spec.getContainers()
                                        .getFirst()
                                        .setReadinessProbe(new ProbeBuilder()
                                                .withNewHttpGet()
                                                .withPath("/")
                                                .withNewPort("https")
                                                .endHttpGet()
                                                .build())),
                        "es-http-probe-with-security",
                        "the port https without credentials"),
                warning(
                        server(container -> container.setLivenessProbe(container.getStartupProbe())),
                        "es-liveness",
                        "remove it"),
                error(
                        mounted("settings", "/usr/share/elasticsearch/config"),
                        "es-config-mount-shadows",
                        "'settings' hides all of /usr/share/elasticsearch/config"),
                error(
                        mounted("keystore", "/usr/share/elasticsearch/config/elasticsearch.keystore"),
                        "es-config-mount-shadows",
                        "elasticsearch.keystore"),
                error(
                        server(container -> container
                                .getVolumeMounts()
                                .removeIf(mount -> mount.getName().equals("config"))),
                        "es-config-mount-shadows",
                        "read-only"),
                // what an edit of the memory can break
                warning(
                        server(container -> {
                            container.getResources().getLimits().remove("memory");
                            container
                                    .getEnv()
                                    .removeIf(variable -> variable.getName().equals("ES_JAVA_OPTS"));
                        }),
                        "es-heap-unset",
                        "ES_JAVA_OPTS is not set"),
                error(env("ES_JAVA_OPTS", "-Xms1g -Xmx2g"), "es-heap-uneven", "1073741824", "2147483648"),
                error(env("ES_JAVA_OPTS", "-Xms3g -Xmx3g"), "es-heap-over-half", "3072 MiB", "memory 4Gi"),
                error(
                        server(container -> container.getEnv().stream()
                                .filter(variable -> variable.getName().equals("ES_JAVA_OPTS"))
                                .forEach(variable -> variable.setValue("-Xms32g -Xmx32g"))),
                        "es-heap-over-half",
                        "32768 MiB"),
                warning(
                        server(container -> container.getResources().getLimits().remove("memory")),
                        "es-memory-limit-missing",
                        "no memory limit"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsFoundWithItsValuesAndWhatToTypeInstead(BadInput mistake) {
        mistake.isFoundAt("ElasticsearchBadInputTest\\.java:\\d+");
    }

    @Test
    void allMistakesAreToldAtOnce() {
        ElasticsearchStack stack = StatefulStack.elasticsearch("Es")
                .replicas(0)
                .image("unknown")
                .dedicatedMasters(0)
                .heap("x")
                .config("node.name", "1")
                .config("a.b", "");
        assertThat(stack.findings())
                .extracting(Finding::id)
                .contains(
                        "name-illegal",
                        "replicas-out-of-range",
                        "es-image-unknown",
                        "es-security-undecided",
                        "es-masters-out-of-range",
                        "quantity-illegal",
                        "es-config-computed",
                        "es-env-empty-setting");
    }

    @Test
    void oneMistakeIsToldOnce() {
        assertThat(GOOD.heap("3Gi").findings())
                .extracting(Finding::id)
                .containsExactlyInAnyOrder("es-heap-over-half", "es-max-map-count");
    }

    @Test
    void anInitContainerThatPreparesTheNodeAnswersTheQuestionOfTheMemoryMap() {
        // A namespace that enforces the restricted profile refuses it, which is all that is left to say.
        assertThat(initContainer(0L, true, false).findings())
                .extracting(Finding::id)
                .containsExactly("restricted-violation");
        assertThat(GOOD.withoutMemoryMap().findings()).isEmpty();
    }

    @Test
    void secureSettingsReachAllMembersInAnyOrderOfCalls() {
        ElasticsearchStack one = SPLIT.secureSetting("a.b", "s", "k");
        assertThat(one.secureSetting("c.d", "t", "k").yaml())
                .isEqualTo(SPLIT.secureSetting("c.d", "t", "k")
                        .secureSetting("a.b", "s", "k")
                        .yaml())
                .containsSubsequence("name: make-keystore", "name: make-keystore");
        assertThat(one.withoutSecureSetting("a.b").yaml()).isEqualTo(SPLIT.yaml());
    }

    @Test
    void aBootstrappedClusterMayListInitialMastersThatAreGone() {
        assertThat(GOOD.initialReplicas(5).bootstrapped().findings())
                .extracting(Finding::id)
                .containsExactly("es-max-map-count");
    }

    @Test
    void everyRuleCanBeFoundByName() {
        List<String> ids = Stream.concat(mistakes(), ElasticsearchSecurityTest.mistakes())
                .map(BadInput::rule)
                .toList();
        Stream.concat(GOOD.rules().stream(), GOOD.checks().stream().flatMap(check -> check.rules().stream()))
                .forEach(rule -> assertThat(ids).contains(rule.id()));
        assertThat(ids).contains(NameRules.ILLEGAL.id(), AmountRules.ILLEGAL.id());
    }
}
