package dev.statefulstack.internal.manifest;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.YamlReader;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** How people lay out repositories, and what is applied together then. */
class ClustersTest {
    private static final String KAFKA = "apiVersion: apps/v1\nkind: StatefulSet\nmetadata: {name: kafka}\n";
    private static final String ZOOKEEPER = KAFKA.replace("kafka", "zookeeper");
    private static final String NAMESPACE = "apiVersion: v1\nkind: Namespace\nmetadata: {name: production}\n";

    private record File(String name, MapNode root) {
        /** In these tests, the output of a kustomization has its name. */
        String kustomization() {
            return name.endsWith("kustomization.yaml") ? name : "";
        }
    }

    private final Clusters<File> clusters = new Clusters<>(File::name, File::kustomization, File::root);

    /** Adds a version: names of files and their texts, in turn. */
    private void version(String... files) {
        List<File> manifests = new ArrayList<>();
        for (int i = 0; i < files.length; i += 2) {
            byte[] text = files[i + 1].getBytes(StandardCharsets.UTF_8);
            MapNode root =
                    YamlReader.read(files[i], text).documents().getFirst().root();
            manifests.add(new File(files[i], root));
        }
        clusters.add(manifests);
    }

    /** The files of each cluster in the last version. */
    private Map<String, List<String>> found() {
        Map<String, List<String>> found = new TreeMap<>();
        for (Clusters.Cluster<File> cluster : clusters.all()) {
            List<File> last = cluster.versions().getLast();
            found.put(cluster.name(), last.stream().map(File::name).toList());
        }
        return found;
    }

    @Test
    void oneObjectInTwoFoldersMakesTwoClusters() {
        version(
                "all.yaml",
                NAMESPACE,
                "clusters/eu/a.yaml",
                KAFKA,
                "clusters/us/b.yaml",
                KAFKA,
                "clusters/x.yaml",
                ZOOKEEPER);
        assertThat(found())
                .containsOnly(
                        Map.entry("clusters/eu", List.of("all.yaml", "clusters/eu/a.yaml", "clusters/x.yaml")),
                        Map.entry("clusters/us", List.of("all.yaml", "clusters/us/b.yaml", "clusters/x.yaml")));
    }

    @Test
    void withoutSuchAnObjectAllIsForOneCluster() {
        version(
                "kafka/a.yaml",
                KAFKA,
                "zookeeper/a.yaml",
                ZOOKEEPER,
                "kafka/n.yaml",
                NAMESPACE,
                "zookeeper/n.yaml",
                NAMESPACE);
        assertThat(found())
                .containsOnly(
                        Map.entry("", List.of("kafka/a.yaml", "zookeeper/a.yaml", "kafka/n.yaml", "zookeeper/n.yaml")));
    }

    @Test
    void oneObjectTwiceInAFolderOrItsParentIsNoSecondCluster() {
        version("eu/a.yaml", KAFKA, "eu/b.yaml", KAFKA);
        assertThat(found()).containsOnlyKeys("");
        version("a.yaml", KAFKA, "eu/b.yaml", KAFKA);
        assertThat(found()).containsOnlyKeys("");
    }

    @Test
    void aFolderBesideThemIsAClusterTooUnlessItsNameSaysOtherwise() {
        version("ap/a.yaml", ZOOKEEPER, "common/a.yaml", NAMESPACE, "eu/a.yaml", KAFKA, "us/a.yaml", KAFKA);
        assertThat(found())
                .containsOnly(
                        Map.entry("ap", List.of("ap/a.yaml", "common/a.yaml")),
                        Map.entry("eu", List.of("common/a.yaml", "eu/a.yaml")),
                        Map.entry("us", List.of("common/a.yaml", "us/a.yaml")));
    }

    @Test
    void eachSystemMayHaveItsOwnFoldersForTheSameClusters() {
        version(
                "kafka/eu/a.yaml",
                KAFKA,
                "kafka/us/a.yaml",
                KAFKA,
                "zookeeper/eu/a.yaml",
                ZOOKEEPER,
                "zookeeper/us/a.yaml",
                ZOOKEEPER);
        assertThat(found())
                .containsOnly(
                        Map.entry("kafka/eu, zookeeper/eu", List.of("kafka/eu/a.yaml", "zookeeper/eu/a.yaml")),
                        Map.entry("kafka/us, zookeeper/us", List.of("kafka/us/a.yaml", "zookeeper/us/a.yaml")));
    }

    @Test
    void clustersMayBeInRegions() {
        version("eu/a/k.yaml", KAFKA, "eu/b/k.yaml", KAFKA, "eu/z.yaml", ZOOKEEPER, "us/k.yaml", KAFKA);
        assertThat(found())
                .containsOnly(
                        Map.entry("eu/a", List.of("eu/a/k.yaml", "eu/z.yaml")),
                        Map.entry("eu/b", List.of("eu/b/k.yaml", "eu/z.yaml")),
                        Map.entry("us", List.of("us/k.yaml")));
    }

    @Test
    void aKustomizationIsAppliedWithoutThoseBelowIt() {
        version("db/kustomization.yaml", KAFKA, "db/variants/small/kustomization.yaml", KAFKA);
        assertThat(found())
                .containsOnly(
                        Map.entry("db", List.of("db/kustomization.yaml")),
                        Map.entry("db/variants", List.of("db/variants/small/kustomization.yaml")));
    }

    @Test
    void aKustomizationAboveTheClustersAppliesToAll() {
        version("kustomization.yaml", ZOOKEEPER, "eu/kustomization.yaml", KAFKA, "us/kustomization.yaml", KAFKA);
        assertThat(found())
                .containsOnly(
                        Map.entry("eu", List.of("kustomization.yaml", "eu/kustomization.yaml")),
                        Map.entry("us", List.of("kustomization.yaml", "us/kustomization.yaml")));
    }

    @Test
    void renderedOutputAboveAKustomizationIsNoDuplicate() {
        version("all.yaml", KAFKA, "eu/kustomization.yaml", KAFKA);
        assertThat(found()).containsOnlyKeys(".", "eu");
    }

    @Test
    void aVersionWithOneClusterIsDividedAsTheOther() {
        version("eu/a.yaml", KAFKA);
        version("eu/a.yaml", KAFKA, "us/a.yaml", KAFKA);
        List<Clusters.Cluster<File>> all = clusters.all();
        assertThat(all).extracting(Clusters.Cluster::name).containsExactly("eu", "us");
        assertThat(all.get(0).versions()).allSatisfy(files -> assertThat(files).hasSize(1));
        assertThat(all.get(1).versions().getFirst()).isEmpty();
    }
}
