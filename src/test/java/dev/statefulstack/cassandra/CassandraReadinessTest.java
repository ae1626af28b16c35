package dev.statefulstack.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.script.Processes;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the generated readiness probe with stand-ins for DNS, ports and nodetool. */
class CassandraReadinessTest {
    /** Only 10.0.0.3 has a closed port. */
    private static final String TOOLS = """
            getent() { if [[ $2 == db-headless.* ]]; then printf '%s STREAM\\n' $PODS; else echo "${2/:0:0:0:0:0:0:/::} STREAM"; fi; }
            timeout() { if [[ $2 == nodetool ]]; then echo "$RING"; else [[ $4 != */10.0.0.3/* ]]; fi; }
            """;

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            all are up            | 10.0.0.1 10.0.0.2 | ~UN 10.0.0.2 a           | latched
            a peer seems down     | 10.0.0.1 10.0.0.2 | ~DN 10.0.0.2 a           | has not caught up: 1 of the running nodes
            IPv6                  | fd00::1 fd00::2   | ~DN fd00:0:0:0:0:0:0:2 a | has not caught up: 1 of the running nodes
            a peer is down        | 10.0.0.1 10.0.0.3 | ~DN 10.0.0.3 a           | latched
            a reused address      | 10.0.0.1 10.0.0.2 | ~DN 10.0.0.9 a           | latched
            the only pod          | 10.0.0.1          | ''                       | latched
            no answer             | 10.0.0.1 10.0.0.2 | Connection refused       | has not caught up: nodetool
            no DNS                | ''                | ~UN 10.0.0.2 a           | has not caught up: the pods'
            JMX needs a password  | 10.0.0.1 10.0.0.2 | SecurityException        | latched
            the gate holds it     | 10.0.0.1 10.0.0.2 | Connection refused       | ready for now
            """)
    void probe(String name, String pods, String ring, String expected, @TempDir Path folder) throws Exception {
        StatefulSet set = (StatefulSet) StatefulStack.cassandra("db").namespace("shop").resources().stream()
                .filter(StatefulSet.class::isInstance)
                .findFirst()
                .orElseThrow();
        String script = set.getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getReadinessProbe()
                .getExec()
                .getCommand()
                .get(2)
                .replace("/dev/tcp/$POD_IP/", "")
                .replace("/dev/shm/", "")
                .replace("/proc/1/fd/1", "log")
                .replaceAll("/var/lib/cassandra/\\S*/ready", "gated");
        if (name.contains("gate")) {
            Files.createFile(folder.resolve("gated"));
        }

        Processes.Result result = Processes.run(
                folder,
                Map.of("POD_IP", "10.0.0.1", "PODS", pods, "RING", ring.replace("~", "Status=Up/Down\n")),
                List.of("bash", "-c", TOOLS + script));

        String ready = Files.exists(folder.resolve("caught-up")) ? "latched" : "ready for now";
        assertThat(result.exitCode() == 0 ? ready : result.out() + result.err()).startsWith(expected);
    }
}
