package dev.statefulstack.internal.systems.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the gate of etcd-0. A script stands in for BusyBox's network programs, and ends the gate when that begins to wait. */
@EnabledOnOs(OS.LINUX)
class EtcdGateTest {
    /** The file with a peer's name has its state. The gate of a "stale" peer answers for another pod. */
    private static final String BUSYBOX = """
            #!/bin/bash
            [[ $* =~ etcd-[1-9] ]] && peer=$BASH_REMATCH state=$(<"$BASH_REMATCH")
            case $1:${state-} in
              wget:empty) echo "empty $peer" ;;
              wget:stale) echo 'empty other-0' ;;
              nc:data | nc:stale) ;;
              wget:* | nc:*) exit 1 ;;
              httpd:*) ;;
              sleep:*) kill -KILL $PPID ;;
              *) exec "$@" ;;
            esac
            """;

    @TempDir
    Path folder;

    /** The outcome is the flags that the gate adds after the state's own, or its last line. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            empty empty               |            | server
            data empty                |            | server existing
            data data                 |            | server existing
            data data data down       |            | server existing
            data data empty down      |            | waiting for etcd-4; has data: etcd-1, etcd-2
            data down                 |            | waiting for etcd-2; has data: etcd-1
            empty down                |            | waiting for etcd-2; has data: none
            empty stale               |            | waiting for etcd-2; has data: none
            data down                 | skip       | server existing
            down down                 | wal        | server
            down down                 | wal marker | server
            empty empty               | only-joins | Delete this pod, so that it reads the backup store again
            data empty                | only-joins | server existing
            empty empty               | forbidden  | server existing
            data data                 | forbidden  | server existing
            """)
    void anEmptyMemberBootstrapsOnlyIfAllAreEmpty(String peers, String own, String outcome)
            throws IOException, InterruptedException {
        String facts = String.valueOf(own);
        StringJoiner cluster = new StringJoiner(",", "--initial-cluster=", "").add("etcd-0=http://etcd-0.x:2380");
        String[] states = peers.split(" ", -1);
        for (int i = 1; i <= states.length; i++) {
            Files.writeString(folder.resolve("etcd-" + i), states[i - 1]);
            cluster.add("etcd-%1$d=http://etcd-%1$d.x:2380".formatted(i));
        }
        createIf(facts.contains("wal"), "volume/data/member/wal/0.wal");
        createIf(facts.contains("marker"), "volume/bootstrap-gate/state");
        createIf(facts.contains("skip"), "volume/bootstrap-gate/start");
        createIf(facts.contains("only-joins"), "only-joins");

        String log = run(cluster.toString(), facts.contains("forbidden"));

        assertThat(log.replace("--initial-cluster-state=", "").strip()).endsWith(outcome);
        assertThat(Files.exists(folder.resolve("volume/bootstrap-gate/state")))
                .as("it answers that it is empty until its server is ready")
                .isEqualTo(!facts.equals("wal"));
    }

    private void createIf(boolean isWanted, String file) throws IOException {
        if (isWanted) {
            Files.createDirectories(folder.resolve(file).getParent());
            Files.writeString(folder.resolve(file), "");
        }
    }

    private String run(String cluster, boolean isBootstrapped) throws IOException, InterruptedException {
        String yaml = StatefulStack.etcd("etcd").namespace("shop").yaml();
        String script = Nodes.text(
                        Snapshot.ofText("etcd.yaml", yaml)
                                .documents()
                                .getFirst()
                                .root(),
                        "data",
                        "gate.sh")
                .replace("/opt/statefulstack/gate/", "./")
                .replace("/var/lib/etcd", "volume")
                .replace(BackupPaths.ONLY_JOINS, "only-joins");
        Files.writeString(folder.resolve("gate.sh"), script);
        assertThat(Files.writeString(folder.resolve("busybox"), BUSYBOX)
                        .toFile()
                        .setExecutable(true))
                .isTrue();
        // As in a container, the gate's background processes end with the server.
        List<String> command =
                new ArrayList<>(List.of("setsid", "-w", "sh", "-c", "sh gate.sh \"$@\"; kill -9 0", "-"));
        command.addAll(List.of("sh", "-c", "echo server \"$@\"", cluster));
        if (isBootstrapped) {
            command.add("--initial-cluster-state=existing");
        }
        ProcessBuilder builder = new ProcessBuilder(command).directory(folder.toFile());
        builder.environment().put("POD_NAME", "etcd-0");
        return Processes.run(builder).out();
    }
}
