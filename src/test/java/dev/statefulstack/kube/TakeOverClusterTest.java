package dev.statefulstack.kube;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the commands of the pages on migration and on charts with Helm and a real control plane. */
class TakeOverClusterTest {
    private static final String NAMESPACE = "moving";

    private final ControlPlane cluster = ControlPlane.get();

    @Test
    void kafkaMigratesAndRollsBackAndMigrates(@TempDir Path folder) throws Exception {
        migrate("kafka", folder);
    }

    @ParameterizedTest
    @ValueSource(strings = {"zookeeper", "etcd", "cassandra", "elasticsearch", "rabbitmq"})
    @Tag("extended")
    void aReleaseMovesAndGoesBackAndMoves(String system, @TempDir Path folder) throws Exception {
        migrate(system, folder);
    }

    @Test
    void aGeneratedChartIsInstalledAndUpgraded(@TempDir Path folder) throws Exception {
        Session session = new Session(cluster, folder);
        String deliver = commands(Files.readString(Path.of("src/doc/repository/helm.md")), "chart")
                .strip()
                .replace("shop", "charted");
        String script =
                "emit(StatefulStack.valkey(\"cache\").namespace(\"charted\").replicas(1).config(\"hz\", \"%d\"));";
        String configMaps = "kubectl -n charted get configmaps -o name -l app.kubernetes.io/instance=cache";
        Files.writeString(folder.resolve("charted.jsh"), script.formatted(20));
        session.run(deliver);
        List<String> first = session.run(configMaps).lines().toList();

        Files.writeString(folder.resolve("charted.jsh"), script.formatted(30));
        session.run(deliver + " --take-ownership --force-conflicts");
        List<String> both = session.run(configMaps).lines().toList();
        assertThat(both).containsAll(first).hasSizeGreaterThan(first.size());

        session.run("helm uninstall charted --namespace charted");
        assertThat(session.run(configMaps).lines()).containsExactlyElementsOf(both);
        session.run("kubectl delete namespace charted --wait=false");
    }

    private void migrate(String system, Path folder) throws Exception {
        String page = Files.readString(Path.of("src/doc/migrate/bitnami.md"));
        Session session = new Session(cluster, folder);
        Path chart = Files.createDirectories(folder.resolve("chart/templates"));
        Path from = Path.of("src/test/charts", system);
        Files.copy(from.resolve("Chart.yaml"), folder.resolve("chart/Chart.yaml"));
        Files.writeString(
                chart.resolve("release.yaml"),
                Files.readString(from.resolve("templates/release.yaml")).replace("production", NAMESPACE));
        session.run("helm -n " + NAMESPACE + " install --create-namespace " + system + " chart");
        String volumes = "kubectl -n " + NAMESPACE + " get pvc -o jsonpath='{.items[*].spec.volumeName}' -l"
                + " app.kubernetes.io/name=" + system;
        session.run("kubectl -n " + NAMESPACE + " rollout status --timeout=20m statefulset -l app.kubernetes.io/name="
                + system);
        String before = session.run(volumes);
        assertThat(before.split(" ")).hasSize(3);

        // The guide shows these two steps once, for Kafka.
        session.run(commands(page, "import").replace("kafka", system));
        session.run(commands(page, "review").replace("kafka", system));
        session.run(commands(page, system + " cutover"));
        String images =
                "kubectl -n " + NAMESPACE + " get pods -o jsonpath='{.items[*].metadata.labels.helm\\.sh/chart}' -l"
                        + " app.kubernetes.io/name=" + system;
        assertThat(session.run(images)).isEmpty();
        assertThat(session.run(volumes)).isEqualTo(before);

        session.run(commands(page, system + " rollback"));
        session.run("kubectl -n " + NAMESPACE + " rollout status --timeout=20m statefulset -l app.kubernetes.io/name="
                + system);
        assertThat(session.run(images).split(" ")).hasSize(3);
        assertThat(session.run(volumes)).isEqualTo(before);

        session.run(commands(page, system + " cutover"));
        session.run(commands(page, system + " cleanup"));
        assertThat(session.run("helm -n " + NAMESPACE + " list --short --filter '^" + system + "$'"))
                .isEmpty();
        assertThat(session.run("kubectl diff -f " + system + ".yaml")).isEmpty();
        assertThat(session.run(volumes)).isEqualTo(before);
    }

    private static String commands(String page, String step) {
        Matcher block = Pattern.compile("(?s)<!-- run by TakeOverClusterTest: " + step + " -->\n```sh\n(.*?)```")
                .matcher(page);
        assertThat(block.find()).as("the step %s", step).isTrue();
        return block.group(1).replace("production", NAMESPACE);
    }

    private record Session(ControlPlane cluster, Path folder) {
        String run(String commands) {
            ControlPlane.Result result = cluster.run("cd '" + folder + "'\n" + commands);
            assertThat(result.exitCode())
                    .as("%s\n%s%s", commands, result.out(), result.err())
                    .isZero();
            return result.out();
        }
    }
}
