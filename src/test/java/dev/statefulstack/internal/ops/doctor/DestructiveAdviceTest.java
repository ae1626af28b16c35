package dev.statefulstack.internal.ops.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.health.Advice;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.plan.KubernetesVersion;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** All advice that destroys data goes through {@link Advice}, which prints it only together with another copy. */
class DestructiveAdviceTest {
    private static final Pattern DESTROYS = Pattern.compile(
            "(?i)\\b(delete|wipe|erase)\\b[^.:;]{0,40}\\b(claim|PVC|volume|disk)s?\\b"
                    + "|\\b(start|begin)( again)? with (an )?empty volume|(?<!not run )patronictl reinit|force_boot|force_reset|rabbitmqctl reset");

    private static final Pattern LITERAL = Pattern.compile("\"(?:[^\"\\\\\\n]|\\\\.)*+\"");

    /** Statements that name the copy in their own words, or describe what happens and advise nothing. */
    private static final List<String> HARMLESS = List.of(
            "keep Retain, and delete a member's PVCs manually once its data is elsewhere",
            "If you delete the volumes, delete it too",
            "now that the new backup has its data",
            // Only after every member has answered that it is empty.
            "For an empty database, see",
            // Below recover:, which names the survivor.
            "# Then delete the PVCs and pods of those members",
            // The help of --delete-data.
            "Also runs steps that delete data",
            "new members start with empty volumes",
            // Why a stop is refused.
            "with whenScaled: Delete, Kubernetes deletes every PVC",
            // What a rule searches for in third-party manifests.
            "\"RABBITMQ_FORCE_BOOT\"",
            "\"rabbitmqctl force_boot\"");

    /** Reads the sources, because most advice is built only for the state that it is about. */
    @Test
    void noMessageAdvisesDestroyingDataWithoutNamingACopy() throws IOException {
        List<String> found = new ArrayList<>();
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                String code = Files.readString(file)
                        .replaceAll("(?m)^\\s*(//|/?\\*).*$", "")
                        .replaceAll("\"\\s*\\+\\s*(?:[\\w.()]+\\s*\\+\\s*)?\"", "");
                LITERAL.matcher(code)
                        .results()
                        .map(literal -> literal.group())
                        .filter(text -> DESTROYS.matcher(text).find() && !text.contains("{copy}"))
                        .filter(text -> HARMLESS.stream().noneMatch(text::contains))
                        .forEach(text -> found.add(file.getFileName() + ": " + text));
            }
        }
        assertThat(found).as("move these into .destructive(...), with {copy}").isEmpty();
    }

    @Test
    void whatIsAlwaysPrintedDestroysNothing() {
        assertThat(LastWordsTest.endings().map(ending -> ending.advice().text()))
                .noneMatch(text -> DESTROYS.matcher(text).find() || text.contains("{copy}"));
        assertThatIllegalArgumentException().isThrownBy(() -> new Advice("", "delete {pod} and its PVC"));
    }

    @Test
    void planNamesTheMembersThatMustHaveTheData() {
        assertThat(scalingDown("example.com/db:1", 2))
                .contains("Delete the PVCs of db-2 once their data is on db-1, db-0")
                .as("nothing in these steps moves the data")
                .doesNotContain("delete pvc");
        assertThat(scalingDown("hashicorp/vault:1.20.0", 2)).contains("once their data is on db-1, db-0");
        assertThat(scalingDown("example.com/db:1", 0)).doesNotContainPattern(DESTROYS);
    }

    private static String scalingDown(String image, int replicas) {
        String yaml = StatefulStack.of("db")
                .image("example.com/db:1")
                .port("db", 5000)
                .storage("1Gi")
                .data("/data")
                .replicas(3)
                .yaml()
                .replace("example.com/db:1", image);
        return steps(yaml, yaml.replace("replicas: 3", "replicas: " + replicas));
    }

    @Test
    void aPersistentVolumeIsRetainedBeforeItIsRecreated() {
        String volume = """
                apiVersion: v1
                kind: PersistentVolume
                metadata: {name: disk}
                spec: {persistentVolumeReclaimPolicy: Delete, csi: {driver: example.com, volumeHandle: a, fsType: ext4}}
                """;
        assertThat(steps(volume, volume.replace("ext4", "xfs")))
                .containsSubsequence("patch pv disk", "Retain", "delete persistentvolume disk");
    }

    private static String steps(String old, String now) {
        KubernetesVersion version = new KubernetesVersion(34);
        return Systems.change(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now), version, version)
                .procedure();
    }

    @Test
    void cassandraPodsThatSwappedAddressesStayInTheRing() {
        String report = SavedState.of(
                        States.SET.replace("x:1", "cassandra:5.0.9"),
                        States.ready(0),
                        States.ready(1),
                        States.crashing(2))
                .readAt(States.at("10:00:00"))
                .log(
                        "db-2",
                        "java.lang.RuntimeException: A node with address /10.1.0.2:7000 already exists, cancelling join.\n")
                .answer("db-0", "nodetool status", """
                        Status=Up/Down
                        UN  10.1.0.0  1 GiB  16  100%  a  rack1
                        UN  10.1.0.1  1 GiB  16  100%  b  rack1
                        DN  10.1.0.7  1 GiB  16  100%  c  rack1
                        """)
                .diagnosis();
        assertThat(report)
                .contains("swap addresses", "Delete only the pod", "DN 10.1.0.7")
                .doesNotContain("removenode", "assassinate");
    }
}
