package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Main;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.kafka.KafkaStack;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.Yaml;

/** Whole repositories as people keep them: several clusters, kustomize, and files that are no manifests. */
class RepositoryTest {
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("production").replicas(3);
    private static final String MORE_MEMORY = KAFKA.memory("4Gi").yaml();

    @TempDir
    Path folder;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private void write(String file, String text) throws IOException {
        Path path = folder.resolve(file);
        Files.createDirectories(path.getParent());
        Files.writeString(path, text);
    }

    /** What it prints about {@code old} and {@code new}, without the name of the test's folder. */
    private String plan(int exitCode, String... options) {
        out.reset();
        String[] all = new String[options.length + 4];
        all[0] = "plan";
        all[1] = "--details";
        System.arraycopy(options, 0, all, 2, options.length);
        all[all.length - 2] = folder + "/old";
        all[all.length - 1] = folder + "/new";
        int ended = Main.run(
                new PrintStream(out, false, StandardCharsets.UTF_8),
                new PrintStream(err, false, StandardCharsets.UTF_8),
                all);
        assertThat(ended).as(() -> out + "\n" + err).isEqualTo(exitCode);
        return out.toString(StandardCharsets.UTF_8).replace(folder + "/", "");
    }

    private void threeClusters() throws IOException {
        for (String cluster : List.of("ap", "eu", "us")) {
            write("old/" + cluster + "/kafka.yaml", KAFKA.yaml());
            write("new/" + cluster + "/kafka.yaml", cluster.equals("us") ? MORE_MEMORY : KAFKA.yaml());
        }
    }

    @Test
    void eachClusterIsComparedWithItself() throws IOException {
        threeClusters();
        assertThat(plan(0))
                .startsWith("== new/ap, new/eu\nnothing changes\n\n== new/us\nIn namespace production:\n~ kafka ")
                .contains("\nDetails:\nStatefulSet production/kafka\n")
                .contains("kubectl apply -f new/us/kafka.yaml")
                .endsWith("\n1 rolls 3 pods\n");
        assertThat(plan(0, "--format", "markdown"))
                .contains("### new/us: 1 rolls 3 pods\n")
                .endsWith("Nothing changes in new/ap, new/eu.\n");
        assertThat(Changes.byCluster(Snapshot.of(folder.resolve("old")), Snapshot.of(folder.resolve("new"))))
                .hasSize(3);
    }

    @Test
    void theJsonOfSeveralClustersHasTheFieldsOfOne() throws IOException {
        threeClusters();
        Map<String, Object> report = new Yaml().load(plan(0, "--format", "json"));
        assertThat(report).containsEntry("summary", "1 rolls 3 pods").containsEntry("applicable", true);
        assertThat((List<?>) report.get("verdicts")).hasSize(1);
        assertThat((List<?>) report.get("environments"))
                .extracting(each -> ((Map<?, ?>) each).get("environment"), each -> ((Map<?, ?>) each).get("summary"))
                .containsExactly(
                        org.assertj.core.api.Assertions.tuple("new/ap", "nothing changes"),
                        org.assertj.core.api.Assertions.tuple("new/eu", "nothing changes"),
                        org.assertj.core.api.Assertions.tuple("new/us", "1 rolls 3 pods"));
    }

    @Test
    void aSecondClusterIsNewAndTheFirstStaysAsItIs() throws IOException {
        write("old/eu/kafka.yaml", KAFKA.yaml());
        write("new/eu/kafka.yaml", KAFKA.yaml());
        write("new/us/kafka.yaml", KAFKA.yaml());
        assertThat(plan(0))
                .startsWith("== new/eu\nnothing changes\n\n== new/us\n")
                .endsWith("\n7 created\n");
    }

    @Test
    void aSharedChangeIsReportedOnce() throws IOException {
        threeClusters();
        write("new/us/kafka.yaml", KAFKA.yaml());
        String map =
                "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: all, namespace: production}\ndata: {a: \"%s\"}\n";
        write("old/all.yaml", map.formatted("1"));
        write("new/all.yaml", map.formatted("2"));
        assertThat(plan(0))
                .startsWith("== new/ap, new/eu, new/us\nIn namespace production:\n~ all ")
                .containsOnlyOnce("\nConfigMap production/all")
                .contains("1 -> 2");
    }

    @Test
    void oneObjectTwiceInAClusterStaysAMistake() throws IOException {
        threeClusters();
        write("new/us/more.yaml", KAFKA.yaml());
        plan(2);
        assertThat(err.toString(StandardCharsets.UTF_8))
                .contains("us/more.yaml:", "StatefulSet production/kafka appears twice")
                .doesNotContain("eu/kafka.yaml");
    }

    @Test
    void aRunningClusterIsComparedWithOneFolder() throws IOException {
        threeClusters();
        assertThat(Main.run(
                        new PrintStream(out, false, StandardCharsets.UTF_8),
                        new PrintStream(err, false, StandardCharsets.UTF_8),
                        "plan",
                        "--live",
                        folder + "/new"))
                .isEqualTo(2);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("pass the directory of the one", "new/us");
    }

    @Test
    void aBaseIsComparedInEachOverlay() throws IOException {
        for (String version : List.of("old/", "new/")) {
            write(version + "base/kustomization.yaml", "resources: [kafka.yaml]\n");
            write(version + "base/kafka.yaml", version.equals("new/") ? MORE_MEMORY : KAFKA.yaml());
            for (String overlay : List.of("eu", "us")) {
                write(version + "overlays/" + overlay + "/kustomization.yaml", "resources: [../../base]\n");
            }
        }
        assertThat(plan(0)).contains("new/overlays/eu", "new/overlays/us", "1 rolls 3 pods\n");
        // The base is read with a single overlay too.
        assertThat(Changes.between(folder.resolve("old/overlays/eu"), folder.resolve("new/overlays/eu"))
                        .summary())
                .isEqualTo("1 rolls 3 pods");
    }

    @Test
    void whatIsNoManifestIsListed() throws IOException {
        String job = "apiVersion: batch/v1\nkind: Job\nmetadata: {generateName: migrate-}\n";
        for (String version : List.of("old/", "new/")) {
            write(version + "kafka.yaml", version.equals("new/") ? MORE_MEMORY : KAFKA.yaml());
            write(version + "values.yaml", "replicas: 3\n");
            write(version + "Chart.yaml", "apiVersion: v2\nname: kafka\nversion: 1.0.0\n");
            write(version + "dashboard.json", "{\"title\": \"Kafka\", \"panels\": []}\n");
            write(version + "tsconfig.json", "// for the build\n{\"a\": 1,}\n");
            write(version + "list.yaml", "- a\n- b\n");
            write(version + "job.yaml", job);
        }
        assertThat(plan(0)).endsWith("""

                Not compared:
                  new/Chart.yaml:1: not a manifest
                  new/dashboard.json:1: not a manifest
                  new/job.yaml:1: a Job with generateName, which creates a new object each time
                  new/list.yaml:1: not a manifest
                  new/tsconfig.json:2: not a manifest
                  new/values.yaml:1: not a manifest

                Plan: 0 to add, 1 to change, 0 to remove.
                1 rolls 3 pods
                """);
    }

    /** Each system often brings it along. */
    @Test
    void eachSystemsFolderMayRepeatTheNamespace() throws IOException {
        String namespace = "apiVersion: v1\nkind: Namespace\nmetadata: {name: production}\n";
        for (String version : List.of("old/", "new/")) {
            write(version + "kafka/kafka.yaml", version.equals("new/") ? MORE_MEMORY : KAFKA.yaml());
            write(version + "kafka/namespace.yaml", namespace);
            write(version + "cache/namespace.yaml", namespace);
        }
        assertThat(plan(0))
                .contains("\nDetails:\nStatefulSet production/kafka\n")
                .endsWith("\n1 rolls 3 pods\n");
    }
}
