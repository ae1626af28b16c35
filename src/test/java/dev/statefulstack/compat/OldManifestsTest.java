package dev.statefulstack.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Description;
import dev.statefulstack.internal.manifest.Document;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The first format of the manifests, of the index {@code .statefulstack} and of the description still opens. */
class OldManifestsTest {
    private static final String EVENTS =
            "StatefulStack.kafka(\"events\").image(\"apache/kafka:4.4.0\").label(\"team\", \"platform\")";

    /** The stacks of the directory that commit c81d2de generated, without staging's Cassandra. */
    private static final Map<String, String> SCRIPTS = Map.of("staging", """
            emit(%s.namespace("staging").replicas(1).storage("20Gi"));
            """, "production", """
            emit(%s.namespace("production").replicas(3).storage("200Gi").memory("8Gi"));
            emit(StatefulStack.cassandra("orders").image("cassandra:5.0.8").label("team", "shop")
                    .namespace("production").replicas(3).storage("500Gi").cpu("4").memory("16Gi"));
            """);

    private static final String OPTIONS =
            " --scripts=./scripts --output=./generated --kustomization --owner=com.example:platform";

    private Path generated;
    private Cli cli;

    @BeforeEach
    void copyDirectory(@TempDir Path folder) throws IOException {
        generated = folder.resolve("generated");
        cli = new Cli(folder);
        cli.copyFrom(Path.of("src/test/compat/c81d2de"));
        for (Map.Entry<String, String> script : SCRIPTS.entrySet()) {
            Path environment = Files.createDirectories(folder.resolve("scripts").resolve(script.getKey()));
            Files.writeString(
                    environment.resolve("platform.jsh"), script.getValue().formatted(EVENTS));
        }
    }

    @Test
    void generateDeletesOnlyTheObsoleteFilesOfTheIndex() throws IOException {
        Path own = Files.writeString(generated.resolve("staging/notes.txt"), "not in the index\n");
        String index = Files.readString(generated.resolve(".statefulstack"));
        Cli.Result stale = cli.run("check" + OPTIONS);
        assertThat(stale.exitCode()).isOne();
        assertThat(stale.out() + stale.err()).contains("staging/orders.yaml");

        Cli.Result result = cli.run("generate" + OPTIONS);

        assertThat(result.exitCode()).as(result.err()).isZero();
        assertThat(generated.resolve("staging/orders.yaml")).doesNotExist();
        assertThat(own).exists();
        assertThat(generated.resolve(".statefulstack")).hasContent(index.replace("staging/orders.yaml\n", ""));
        assertThat(cli.run("check" + OPTIONS).exitCode()).isZero();
    }

    @Test
    void planRecognizesItsStacks() {
        Cli.Result result = cli.run("plan --scripts=./scripts --environment=production --fail-on=rejected ./generated");

        assertThat(result.exitCode()).as(result.out() + result.err()).isZero();
        assertThat(result.out())
                .containsPattern("events\\W+statefulstack upgrade")
                .containsPattern("orders\\W+statefulstack upgrade");
    }

    @Test
    void planSaysToUpgradeThroughTheLastRelease() {
        Cli.Result result = cli.run("plan --scripts=./scripts --environment=production ./generated");

        assertThat(result.exitCode()).isOne();
        assertThat(result.out())
                .contains(
                        "production/events [manifests-too-old]",
                        "production/orders [manifests-too-old]",
                        "upgrade through 0.3.0");
    }

    @Test
    void otherManifestsNeedNoSuchUpgrade() throws IOException {
        String old = Files.readString(generated.resolve("production/events.yaml"));
        String today = StatefulStack.kafka("events")
                .namespace("production")
                .replicas(3)
                .yaml();

        assertThat(rules(old, today)).contains("manifests-too-old");
        assertThat(List.of(
                        rules(old, old.replace("replicas: 3", "replicas: 4")),
                        rules(old.replace("managed-by: statefulstack", "managed-by: Helm"), today),
                        rules(old.replaceAll(".*managed-by: statefulstack\n", ""), today)))
                .allSatisfy(rules -> assertThat(rules).isNotEmpty().doesNotContain("manifests-too-old"));
    }

    private static List<String> rules(String live, String manifests) {
        return Changes.between(Snapshot.ofCluster(List.of(live)), Snapshot.ofText("new", manifests)).verdicts().stream()
                .map(Verdict::id)
                .toList();
    }

    @Test
    void aDescriptionOfFormat1HasAllItsFacts() throws IOException {
        String yaml = StoredData.read("dd9d2910", "backups/ring.yaml.gz");

        assertThat(Snapshot.ofText("ring.yaml", yaml).documents())
                .filteredOn(document -> document.kind().equals("StatefulSet"))
                .extracting(Document::description)
                .singleElement()
                .satisfies(description -> {
                    assertThat(description)
                            .extracting(Description::stack, Description::system, Description::namespace)
                            .containsExactly("ring", "cassandra", "production");
                    assertThat(description.pods())
                            .isEqualTo(new Description.PodFacts("cluster.local", "cassandra", "cassandra", "data"));
                    assertThat(description.backup()).extracting("url").isEqualTo("s3://backups/eu1/production/ring");
                });
    }
}
