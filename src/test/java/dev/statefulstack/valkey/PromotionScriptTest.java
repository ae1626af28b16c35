package dev.statefulstack.valkey;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.script.Processes;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs promote.sh against the simulated Sentinels s0 to s2, and the servers old, a and b. */
class PromotionScriptTest {
    /** An answer is the first line whose key starts the request, with commas for line breaks. */
    private static final String SIMULATION = """
            sentinels='s0 s1 s2'
            servers() { echo old a b; }
            ask() {
              to=$1
              shift 2
              case $* in 'sentinel failover'* | '') echo "$to ${2:-renewed}" >>changes ;; esac
              grep -m 1 -E "^($to|any) $1${2:+ $2}=" answers | sed 's/^[^=]*=//' | tr , '\\n' | grep .
            }
            """;

    private static final String USUAL = """
            any sentinel master=ip,old,flags,s_down,config-epoch,1
            any sentinel replicas=ip,a,flags,slave,ip,b,flags,slave
            any sentinel failover=OK
            any =OK
            any info=loading:0,master_link_down_since_seconds:14
            any info replication=master_host:old
            """;

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        ''       | ''                                                                        | Sentinel has answered OK    | s0 failover
        lossless | ''                                                                        | Sentinel has answered OK    | s0 failover
        ''       | any sentinel master=                                                      | no Sentinel answers         | ''
        ''       | s2 sentinel master=ip,old,flags,failover_in_progress,config-epoch,1       | a failover is in progress   | ''
        ''       | s2 sentinel master=ip,a,flags,master,config-epoch,2                       | the primary is a            | ''
        ''       | any sentinel master=ip,old,flags,master,config-epoch,1                    | nothing was promoted        | ''
        ''       | s0 sentinel master=ip,old,flags,master,config-epoch,1                     | Sentinel has answered OK    | s1 failover
        ''       | s0 sentinel replicas=ip,a,flags,slave,ip,b,flags,s_down                   | Sentinel has answered OK    | s1 failover
        ''       | b info=                                                                   | Sentinel has answered OK    | s0 failover
        lossless | b info=                                                                   | b has not loaded its data   | ''
        lossless | b info=loading:1                                                          | b has not loaded its data   | ''
        lossless | b info=;b config get=dbfilename,empty-b                                   | Sentinel has answered OK    | s0 failover
        lossless | any sentinel replicas=ip,a,flags,slave,ip,b,flags,s_down                  | Sentinel does not reach b   | ''
        ''       | b info=loading:0,master_link_down_since_seconds:600                       | must see b as a candidate   | b renewed
        """)
    void itAsksOneSentinelOnlyOnEvidence(String mode, String unusual, String said, String changes) throws Exception {
        Files.writeString(folder.resolve("answers"), unusual.replace(';', '\n') + "\n" + USUAL);
        Files.writeString(folder.resolve("changes"), "");
        Files.writeString(folder.resolve("lib.sh"), Files.readString(Path.of("templates/valkey/lib.sh")) + SIMULATION);
        String script = Template.load("valkey/promote.sh").fill("folder", folder + "/", "name", "cache");

        Processes.Result shell =
                Processes.merged(new ProcessBuilder("sh", "-c", script, "sh", "old", mode).directory(folder.toFile()));

        assertThat(shell.out()).contains(said);
        assertThat(shell.exitCode() == 0).isEqualTo(said.startsWith("the primary is"));
        assertThat(Files.readString(folder.resolve("changes")).strip()).isEqualTo(changes);
    }
}
