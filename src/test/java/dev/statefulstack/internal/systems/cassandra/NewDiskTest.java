package dev.statefulstack.internal.systems.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Resources;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.internal.model.BootstrapGate;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the start script makes of a disk, with stand-ins for the programs that it calls. CassandraNodesTest has real servers. */
@Tag("exhaustive")
class NewDiskTest {
    private static final String FIRST = "cassandra-0.cassandra-headless.production.svc.cluster.local";
    private static final String SECOND = "cassandra-1.cassandra-headless.production.svc.cluster.local";
    private static final String TAKES_PLACE = "Starts again, to take the place of ";

    private static final String HELD = " -Dcassandra.join_ring=false -Dcassandra.start_native_transport=false\n";
    private static final String JOINS = "nodetool join\n";

    private static final String THREE_AND_ONE_DOWN =
            ring("DN 10.0.0.1 rack1", "UN 10.0.0.2 rack1", "UN 10.0.0.3 rack1");

    @TempDir
    Path folder;

    private String gatePeer = "";
    private final Map<String, String> variables = new HashMap<>();

    /** What a pod meets. */
    private record Scene(String pod, List<String> up, List<String> addresses, String ring, String gossip) {}

    @Test
    void theFirstPodOfANewClusterIsASeed() throws IOException {
        assertThat(start(new Scene("cassandra-0", List.of(), List.of("10.0.0.9"), ring(), "")))
                .contains("seeds " + FIRST + "," + SECOND + "\n")
                .doesNotContain(TAKES_PLACE, HELD, JOINS);
    }

    @Test
    void onlyAnIpv6AddressSwitchesTheJvmToIpv6() throws IOException {
        Scene first = new Scene("cassandra-0", List.of(), List.of(), ring(), "");
        assertThat(start(first)).doesNotContain("preferIPv4Stack");
        assertThat(start(first, "fd00::9")).contains("options -Djava.net.preferIPv4Stack=false -XX:");
    }

    @Test
    void theSecondPodCopiesFromTheFirst() throws IOException {
        assertThat(start(second(ring("UN 10.0.0.1 rack1"))))
                .contains("seeds " + FIRST + "\n", HELD, JOINS + "nodetool enablebinary\n")
                .doesNotContain(TAKES_PLACE);
        assertThat(folder.resolve("disk/new-disk")).doesNotExist();
    }

    @Test
    void aFailedJoinStopsTheServerAndKeepsTheDiskNew() throws IOException {
        variables.put("FAILS", "join");
        assertThat(start(second(ring("UN 10.0.0.1 rack1"))))
                .contains(JOINS, "stopped\n")
                .doesNotContain("enablebinary");
        assertThat(folder.resolve("disk/new-disk")).isEmptyFile();
    }

    @Test
    void aNodeThatIsInTheRingWaitsForNoOther() throws IOException {
        assertThat(start(second(ring("DN 10.0.0.1 rack1", "UN 10.0.0.9 rack1"))))
                .contains(JOINS)
                .doesNotContain(TAKES_PLACE);
    }

    @Test
    void aServerJoinsByItselfIfNodetoolNeedsAPassword() throws IOException {
        Scene scene = second("error: java.lang.SecurityException: Authentication failed! Credentials required");
        assertThat(start(scene)).contains(HELD, "stopped\n").doesNotContain(JOINS);

        Files.writeString(folder.resolve("disk/new-disk"), "none\n");
        assertThat(start(scene)).doesNotContain(HELD, JOINS, "replace_address", "stopped\n");
    }

    @ParameterizedTest
    @CsvSource({
        "CASSANDRA_VERSION, 4.1.3",
        "JVM_EXTRA_OPTS, -Dcassandra.replace_address_first_boot=10.0.0.5",
        "JVM_EXTRA_OPTS, -Dcassandra.consistent.rangemovement=false",
        "JVM_EXTRA_OPTS, -Dcassandra.auto_bootstrap=false"
    })
    void someServersCannotWaitOutsideTheRing(String variable, String value) throws IOException {
        variables.put(variable, value);
        assertThat(start(second(ring("UN 10.0.0.1 rack1"))))
                .contains("seeds " + FIRST + "\n")
                .doesNotContain(HELD, JOINS);
    }

    private static Scene second(String ring) {
        return new Scene("cassandra-1", List.of(FIRST), List.of("10.0.0.1", "10.0.0.9"), ring, "");
    }

    @Test
    void anEmptySeedFormsNoRingWhileTheSurvivorStarts() throws IOException {
        gatePeer = "survivor";
        assertThat(start(new Scene("cassandra-0", List.of(), List.of("10.0.0.3", "10.0.0.9"), ring(), "")))
                .contains("seeds survivor\n");
    }

    @Test
    void aPodThatLostItsDiskTakesItsFormerPlace() throws IOException {
        Scene scene = new Scene(
                "cassandra-0", List.of(SECOND), List.of("10.0.0.2", "10.0.0.3", "10.0.0.9"), THREE_AND_ONE_DOWN, "");
        assertThat(start(scene))
                .contains("seeds " + SECOND + "\n", HELD, TAKES_PLACE + "10.0.0.1\n")
                .doesNotContain(JOINS);

        // As the container finds it at its next start.
        Files.writeString(folder.resolve("disk/new-disk"), "10.0.0.1\n");
        assertThat(start(scene))
                .contains("seeds " + SECOND + "\n")
                .contains("-Dcassandra.replace_address_first_boot=10.0.0.1\n")
                .doesNotContain(TAKES_PLACE, HELD, JOINS);
    }

    /** It has never been in the ring, and the node that is down will be back. */
    @Test
    void aNewPodReplacesNoNode() throws IOException {
        assertThat(start(new Scene(
                        "cassandra-3",
                        List.of(SECOND),
                        List.of("10.0.0.2", "10.0.0.3", "10.0.0.9"),
                        THREE_AND_ONE_DOWN,
                        "")))
                .contains("nodes are down: 10.0.0.1 in rack1\n")
                .doesNotContain(TAKES_PLACE, JOINS);
    }

    @Test
    void inDoubtNoNodeIsReplaced() throws IOException {
        List<String> three = List.of("10.0.0.2", "10.0.0.3", "10.0.0.9");
        List<Scene> scenes = List.of(
                // Two are down.
                new Scene(
                        "cassandra-0",
                        List.of(SECOND),
                        three,
                        ring("DN 10.0.0.1 rack1", "UN 10.0.0.2 rack1", "DN 10.0.0.3 rack1"),
                        ""),
                // Its former node was removed, so the one that is down is another pod's.
                new Scene(
                        "cassandra-0",
                        List.of(SECOND),
                        three,
                        THREE_AND_ONE_DOWN,
                        "  STATUS_WITH_PORT:9:removed,6d1d2f5a-0c4b-4a1c-8a5e-0c3f1b1f7a11,1790000000000"),
                // A pod has an address and no node.
                new Scene(
                        "cassandra-0",
                        List.of(SECOND),
                        List.of("10.0.0.2", "10.0.0.3", "10.0.0.8", "10.0.0.9"),
                        THREE_AND_ONE_DOWN,
                        ""),
                // Each rack has its own pods.
                new Scene(
                        "cassandra-0",
                        List.of(SECOND),
                        three,
                        ring("DN 10.0.0.1 rack2", "UN 10.0.0.2 rack1", "UN 10.0.0.3 rack1"),
                        ""));
        for (Scene scene : scenes) {
            assertThat(start(scene))
                    .as(scene.toString())
                    .contains(HELD, "nodes are down")
                    .doesNotContain(TAKES_PLACE, JOINS);
        }
    }

    @Test
    void aNodeWithDataIsItsOwnSeedToo() throws IOException {
        Files.createDirectories(folder.resolve("disk/data/system"));
        assertThat(start(new Scene(
                        "cassandra-0",
                        List.of(SECOND),
                        List.of("10.0.0.2", "10.0.0.3", "10.0.0.9"),
                        THREE_AND_ONE_DOWN,
                        "")))
                .startsWith("seeds " + FIRST + "," + SECOND + ",10.0.0.9\n")
                .doesNotContain("replace_address");
        assertThat(folder.resolve("disk/new-disk")).doesNotExist();
    }

    @Test
    void onlyTheStartAfterAWriteErrorSkipsTornCommitLogEntries() throws IOException {
        Files.createDirectories(folder.resolve("disk/data/system"));
        Files.createFile(folder.resolve("disk/write-error"));
        Scene scene = new Scene("cassandra-0", List.of(), List.of("10.0.0.9"), ring(), "");
        assertThat(start(scene)).contains("options -Dcassandra.commitlog.ignorereplayerrors=true -XX:");
        assertThat(start(scene)).contains("options -XX:").doesNotContain("ignorereplayerrors");
    }

    @Test
    void aShutdownThatHangsAfterAWriteErrorIsKilled() throws IOException {
        Files.createDirectories(folder.resolve("disk/data/system"));
        variables.put("HANGS", "yes");
        assertThat(start(new Scene("cassandra-0", List.of(), List.of("10.0.0.9"), ring(), "")))
                .containsSubsequence("the volume has room: restarting", "The flush has failed", "draining")
                .doesNotContain("still hangs");
        assertThat(folder.resolve("disk/write-error")).exists();
    }

    private static String ring(String... nodes) {
        StringBuilder ring = new StringBuilder("Datacenter: dc1\n===============\nStatus=Up/Down\n");
        for (String node : nodes) {
            String[] words = node.split(" ", -1);
            ring.append("%s  %s  75.1 KiB  16  100.0%%  0c8b0e3c-5d3c-4c39-a3d0-4a5a6d1f3a0e  %s \n"
                    .formatted(words[0], words[1], words[2]));
        }
        return ring.append('\n').toString();
    }

    /** What the pod writes until its server is up, or has ended. */
    private String start(Scene scene) throws IOException {
        return start(scene, "10.0.0.9");
    }

    private String start(Scene scene, String podIp) throws IOException {
        Files.createDirectories(folder.resolve("disk"));
        Path programs = Files.createDirectories(folder.resolve("programs"));
        Files.deleteIfExists(folder.resolve("slept"));
        Files.write(folder.resolve("up"), scene.up);
        Files.writeString(folder.resolve("status"), scene.ring);
        Files.writeString(folder.resolve("gossipinfo"), scene.gossip);
        StringBuilder addresses = new StringBuilder();
        for (String address : scene.addresses) {
            addresses.append("%s STREAM cassandra-headless%n%s DGRAM %n".formatted(address, address));
        }
        Files.writeString(folder.resolve("addresses"), addresses);
        program(
                programs,
                "nodetool",
                "cat \"$FOLDER/$1\" 2>/dev/null || { echo \"nodetool $1\"; [ \"$1\" != \"$FAILS\" ]; }");
        program(programs, "getent", "cat \"$FOLDER/addresses\"");
        program(programs, "sleep", """
                [ "$1" != 5 ] || echo >>"$FOLDER/slept"
                for _ in {1..200}; do [ "$1" != 60 ] || [ -e "$FOLDER/draining" ] || /bin/sleep 0.05; done
                exec /bin/sleep 0.1
                """);
        program(programs, "timeout", "host=${4#*/dev/tcp/}; grep -qxF \"${host%/9042}\" \"$FOLDER/up\"");
        // Up after the script has looked, which it does between two pauses of five seconds.
        program(programs, "docker-entrypoint.sh", """
                trap 'echo stopped; echo "$POD_IP" >>"$FOLDER/up"; exit' TERM
                echo "seeds $CASSANDRA_SEEDS"
                echo "options $JVM_EXTRA_OPTS"
                if [ -n "$HANGS" ]; then
                  trap 'echo draining; touch "$FOLDER/draining"' TERM
                  echo 'Stopping gossiper' >"$FOLDER/storage-errors.log"
                  for _ in {1..400}; do /bin/sleep 0.05; done
                  echo 'still hangs'
                fi
                while [ -e "$FOLDER/disk/new-disk" ] && [ "$(cat "$FOLDER/slept" 2>/dev/null | wc -l)" -lt 2 ]; do
                  /bin/sleep 0.05
                done
                echo "$POD_IP" >>"$FOLDER/up"
                for _ in {1..200}; do [ ! -e "$FOLDER/disk/write-error" ] || /bin/sleep 0.05; done
                """);

        CassandraStack stack =
                StatefulStack.cassandra("cassandra").namespace("production").replicas(3);
        for (HasMetadata object : stack.resources()) {
            if (object instanceof ConfigMap map && map.getMetadata().getName().startsWith("cassandra-scripts")) {
                for (Map.Entry<String, String> file : map.getData().entrySet()) {
                    Files.writeString(
                            programs.resolve(file.getKey()),
                            file.getValue()
                                    .replace(CassandraDistribution.LOGS, folder.toString())
                                    .replace(
                                            CassandraDistribution.DATA,
                                            folder.resolve("disk").toString()));
                }
            }
        }
        Container container = Resources.container(Resources.only(stack, StatefulSet.class));
        List<String> command = new ArrayList<>();
        List<String> words = container.getCommand();
        for (String word : words.subList(BootstrapGate.COMMAND.size(), words.size())) {
            command.add(word.replace(CassandraModeler.SCRIPTS, programs.toString())
                    .replace(CassandraDistribution.DATA, folder.resolve("disk").toString()));
        }
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        Map<String, String> environment = builder.environment();
        container.getEnv().stream()
                .filter(variable -> variable.getValue() != null)
                .forEach(variable -> environment.put(variable.getName(), variable.getValue()));
        environment.putAll(variables);
        environment.put("POD_NAME", scene.pod);
        environment.put("BOOTSTRAP_GATE_PEER", gatePeer);
        environment.put("POD_IP", podIp);
        environment.put("FOLDER", folder.toString());
        environment.put("PATH", programs + ":" + System.getenv("PATH"));
        // Ends when the part in the background has ended, too.
        return new String(builder.start().getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    }

    private static void program(Path folder, String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.writeString(file, "#!/usr/bin/env bash\n" + text + "\n");
        assertThat(file.toFile().setExecutable(true)).isTrue();
    }
}
