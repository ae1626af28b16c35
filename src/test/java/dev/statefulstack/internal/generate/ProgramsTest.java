package dev.statefulstack.internal.generate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.compat.LastRelease;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Manifests;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.StackValues;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapVolumeSource;
import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Volume;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The library's programs stay apart from the user's data. */
class ProgramsTest {
    private static final KafkaStack KAFKA = StatefulStack.kafka("db").namespace("shop");

    static Stream<Arguments> settings() {
        return Stream.of(
                Arguments.of(KAFKA, KAFKA.topic("orders", 3).config("log.retention.hours", "5")),
                Arguments.of(
                        StatefulStack.postgresql("db"),
                        StatefulStack.postgresql("db").config("max_connections", "200")),
                Arguments.of(
                        StatefulStack.rabbitmq("db"),
                        StatefulStack.rabbitmq("db").config("heartbeat", "30")),
                Arguments.of(
                        StatefulStack.valkey("db"),
                        StatefulStack.valkey("db")
                                .config("replica-priority", "7")
                                .config("appendfilename", "a.aof")
                                .helperResources("sentinel", "100m", "256Mi")),
                Arguments.of(
                        StatefulStack.cassandra("db"),
                        StatefulStack.cassandra("db").config("concurrent_reads", "16")),
                Arguments.of(
                        StatefulStack.elasticsearch("db"),
                        StatefulStack.elasticsearch("db").config("search.max_buckets", "100")),
                Arguments.of(
                        StatefulStack.zookeeper("db"),
                        StatefulStack.zookeeper("db").config("maxClientCnxns", "20")),
                Arguments.of(StatefulStack.etcd("db"), StatefulStack.etcd("db").config("max-request-bytes", "20000")));
    }

    private static String programs(ServerBase<?> server, String bucket) {
        return half(
                Environment.only(server.namespace("shop").login("orders"))
                        .secure()
                        .backup(Backup.toS3(bucket, "keys"))
                        .manifests(),
                true);
    }

    @ParameterizedTest
    @MethodSource("settings")
    void programsHoldNoSettingOrDeclaration(ServerBase<?> plain, ServerBase<?> configured) {
        ServerBase<?> changed = configured.memory("16Gi").cpu("8").login("mailer", Grant.read("orders"));

        assertThat(programs(changed, "s3://second/b").lines())
                .isNotEmpty()
                .containsOnly(programs(plain, "s3://first/a").lines().toArray(String[]::new));
    }

    @Test
    void theFirstTopicShowsAReviewerNoProgram() {
        Manifests manifests = KAFKA.topic("orders", 3).manifests();

        assertThat(half(manifests, false)).contains("topic orders 3").doesNotContainPattern("\\.(sh|java): ");
        assertThat(half(manifests, true))
                .contains("Reconcile.java: ", "gate.sh: ")
                .doesNotContain("topic orders 3");
    }

    @Test
    void anEditedProgramIsTheUsersData() {
        Consumer<ConfigMap> edit =
                map -> map.getData().replaceAll((key, text) -> key.matches("(run|gate).sh") ? text + "# mine\n" : text);
        Manifests manifests = KAFKA.topic("orders", 3)
                .edit(ConfigMap.class, "db-reconcile", edit)
                .edit(ConfigMap.class, "db-gate", edit)
                .manifests();

        assertThat(half(manifests, false)).contains("run.sh: ", "gate.sh: ").doesNotContain("Reconcile.java: ");
        assertThat(half(manifests, true)).doesNotContain("# mine");
    }

    @Test
    void aCustomStacksScriptsAreTheUsersData() {
        assertThat(half(
                        StatefulStack.of("app")
                                .image("app:1")
                                .user(1000)
                                .port("http", 80)
                                .file("/a.sh", "true")
                                .manifests(),
                        true))
                .isEmpty();
    }

    @Test
    void anEditsVolumeKeepsItsFiles() {
        Volume shared = new Volume();
        shared.setName("mine");
        KeyToPath item = new KeyToPath();
        item.setKey("run.sh");
        item.setPath("a");
        shared.setConfigMap(new ConfigMapVolumeSource(365, null, List.of(item), "db-reconcile", null));

        String yaml = KAFKA.topic("orders", 3)
                .editPods(pod -> pod.getSpec().getVolumes().add(shared))
                .yaml();

        assertThat(yaml.split("- name: mine\n", -1)[1].split("---", -1)[0])
                .contains("name: db-reconcile-programs", "key: run.sh", "defaultMode: 365")
                .doesNotContain("name: db-reconcile\n");
        assertThat(shared.getProjected()).isNull();
    }

    /** Old pods run their programs from these until they restart. */
    @Test
    @Tag("exhaustive")
    void noConfigMapOfARunningServerLosesAFile() throws IOException {
        for (Map.Entry<String, String> old : LastRelease.manifests().entrySet()) {
            String[] place = old.getKey().split("/", -1);
            Documents before =
                    new Documents(Snapshot.ofText("old", old.getValue()).documents());
            Documents after = new Documents(
                    Snapshot.ofText("new", Golden.read(place[0], place[1])).documents());
            for (Workload set : Workload.statefulSetsIn(before.all())) {
                for (Document now : after.configMapsOf(set)) {
                    Document former = before.configMapsOf(set).stream()
                            .filter(each -> each.name().equals(now.name()))
                            .findFirst()
                            .orElseThrow();
                    assertThat(Nodes.strings(now.root(), "data").keySet())
                            .as("%s of %s", now, old.getKey())
                            .containsAll(Nodes.strings(former.root(), "data").keySet());
                }
            }
        }
    }

    /** Returns the YAML of the programs' ConfigMaps, or else of all other objects. */
    private static String half(Manifests manifests, boolean ofPrograms) {
        return YamlWriter.write(StackValues.documents(manifests).stream()
                .filter(each -> ConfigNames.hasPrograms(each) == ofPrograms)
                .map(Document::root)
                .toList());
    }
}
