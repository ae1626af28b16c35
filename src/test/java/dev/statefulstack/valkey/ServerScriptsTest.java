package dev.statefulstack.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.script.Processes;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the scripts of the server "self" against simulated answers of itself and of "peer". */
class ServerScriptsTest {
    private static final String REPLICA =
            "role:slave master_host:peer master_port:6379 maxmemory:104857600 slave_repl_offset:5"
                    + " loading_total_bytes:10485760 loading_loaded_bytes:1 master_sync_read_bytes:5242881 ";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        1 | 0 | down | ''                         | 1 210 MiB
        0 | 1 | down | ''                         | 1 195 MiB
        1 | 1 | down | ''                         | 1 10 MiB
        0 | 0 | up   | master_repl_offset:3000000 | 1 3 MiB
        0 | 0 | up   | master_repl_offset:900     | 0
        0 | 0 | up   | NOAUTH                     | 0 the primary rejects
        0 | 0 | up   | ''                         | 1 its lag
        0 | 0 | down | ''                         | 1 it has no link
        """)
    void aReplicaCatchesUpWithAShrinkingAmount(int loading, int syncing, String link, String primary, String result)
            throws Exception {
        String own =
                REPLICA + "loading:" + loading + " master_sync_in_progress:" + syncing + " master_link_status:" + link;
        assertThat(run(script("ready.sh"), own, primary)).startsWith(result);
    }

    @ParameterizedTest
    @CsvSource({
        "role:master loading:0, 0",
        "role:master loading:1 loading_total_bytes:9 loading_loaded_bytes:1, 1 1 MiB",
        "'', 1 the server does not answer"
    })
    void aPrimaryMustHaveLoadedItsData(String own, String result) throws Exception {
        assertThat(run(script("ready.sh"), own, "")).startsWith(result);
    }

    @ParameterizedTest
    @CsvSource({
        "seconds:1, seconds:0, 0 peer",
        "link_down_since_seconds, last_io_seconds_ago, 0 peer",
        "slave master_host:self, master, 0 peer",
        "seconds:1, seconds:45, 1",
        "seconds:1, seconds:-1, 1",
        "loading:0, loading:1, 1",
        "progress:0, progress:1, 1",
        "priority:100, priority:0, 1"
    })
    void aRestartedPrimaryYieldsOnlyToAReplicaInSync(String usual, String changed, String result) throws Exception {
        String peer =
                "role:slave master_host:self loading:0 master_sync_in_progress:0 slave_priority:100 master_link_down_since_seconds:1";
        assertThat(run(script("successor.sh"), "", peer.replace(usual, changed)))
                .isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        up   | ip=third,port=6379,state=wait_bgsave,offset=0 | 0 waits
        up   | ip=third,port=6379,state=online,offset=0      | 0 waits
        up   | ip=third,port=6379,state=online,offset=7      | 0
        up   | ip=backup,port=0,state=wait_bgsave,offset=0   | 0
        up   | ip=self,port=6379,state=online,offset=0       | 0
        down | ip=third,port=6379,state=wait_bgsave,offset=0 | 0
        """)
    void aStoppingReplicaWaitsForTheResyncOfAnother(String link, String replica, String result) throws Exception {
        String hook = Template.load("valkey/before-stop.sh").fill("folder", folder + "/", "name", "cache");
        assertThat(run(hook, REPLICA + "master_link_status:" + link, "slave0:" + replica))
                .isEqualTo(result);
    }

    @ParameterizedTest
    @CsvSource({"aof_rewrite_in_progress", "aof_rewrite_scheduled"})
    void aReplicaMustHaveItsCopyOnDisk(String field) throws Exception {
        String own = REPLICA + "loading:0 master_sync_in_progress:0 master_link_status:up " + field + ":1";
        assertThat(run(script("ready.sh"), own, "master_repl_offset:5"))
                .isEqualTo("1 it is writing its append-only file");
    }

    @ParameterizedTest
    @CsvSource({"100, true", "0, false"})
    void aStoppingPrimaryDoesNotHandOverToAStoppingReplica(int priority, boolean handsOver) throws Exception {
        String hook = Template.load("valkey/before-stop.sh").fill("folder", folder + "/", "name", "cache");
        run(
                hook,
                "role:master connected_slaves:1 slave0:ip=peer,state=online,offset=7,lag=0 master_repl_offset:7",
                "slave_priority:" + priority);

        assertThat(Files.readString(folder.resolve("asked")).contains("sentinel failover"))
                .isEqualTo(handsOver);
    }

    @Test
    void aStoppingPrimarySendsNothingToItsReplicasDuringTheFailover() throws Exception {
        run(
                Template.load("valkey/before-stop.sh").fill("folder", folder + "/", "name", "cache"),
                "role:master connected_slaves:2",
                "");

        assertThat(Files.readString(folder.resolve("asked")))
                .containsSubsequence("config set repl-ping-replica-period", "client pause", "sentinel replicas");
    }

    private String script(String name) {
        return Template.load("valkey/" + name).fill("folder", folder + "/");
    }

    /** Returns the exit code and the output. */
    private String run(String script, String own, String peer) throws Exception {
        Files.writeString(folder.resolve("127.0.0.1"), own.replace(" ", "\r\n") + "\r\n");
        Files.writeString(folder.resolve("peer"), peer.replace(" ", "\r\n") + "\r\n");
        Files.writeString(folder.resolve("lib.sh"), Files.readString(Path.of("templates/valkey/lib.sh")) + """
                SELF=self sentinels=sentinel
                ask() { echo "$*" >>asked; cat "$1"; }
                servers() { echo self peer; }
                sleep() { [ "$1" != 1 ] || { echo waits; exit; }; }
                """);
        Files.writeString(folder.resolve("sentinel"), "ip\npeer\nflags\nslave\n");
        Files.writeString(folder.resolve("aof"), "");
        Processes.Result shell =
                Processes.merged(new ProcessBuilder("sh", "-c", script, "sh", "aof").directory(folder.toFile()));
        return (shell.exitCode() + " " + shell.out()).strip();
    }
}
