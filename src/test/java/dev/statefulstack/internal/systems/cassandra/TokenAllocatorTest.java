package dev.statefulstack.internal.systems.cassandra;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Resources;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.script.Processes;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The factor that the gate gives the token allocator of an empty node. CassandraRacksNodesTest has real servers. */
class TokenAllocatorTest {
    private static final CassandraStack STACK = StatefulStack.cassandra("db")
            .namespace("production")
            .dataCenter("a", dc -> dc.replicas(8).racks("r1", "r1-x", "r3", "r4"))
            .dataCenter("b", dc -> dc.replicas(4).racks("r1", "r2"))
            .dataCenter("c", dc -> dc.replicas(3).rack("r1"));

    /** Without a factor, that of the image applies. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db-a-r1-0   |                                      | 1
            db-a-r1-1   | db-a-r1-0                            | 1
            db-a-r1-x-1 | db-a-r1-x-0 db-b-r1-0 db-b-r2-0      | 1
            db-a-r3-1   | db-a-r1-0 db-a-r1-1 db-a-r3-0        | 2
            db-a-r3-1   | db-a-r1-0 db-a-r3-0 db-a-r4-0        |
            db-b-r2-1   | db-a-r1-0 db-b-r1-0 db-b-r2-0        | 2
            db-c-r1-1   | db-c-r1-0                            |
            """)
    void itIsTheNumberOfRacksThatHaveData(String pod, String withData, String factor) throws IOException {
        String system =
                Resources.find(STACK, ConfigMap.class, "db-gate").getData().get(BootstrapGate.SYSTEM_FILE);
        String script = system + "POD_NAME=" + pod + " JVM_EXTRA_OPTS=-Down data=(" + (withData == null ? "" : withData)
                + ")\nbefore_first_start\necho \"$JVM_EXTRA_OPTS\"";
        assertThat(Processes.merged(new ProcessBuilder("bash", "-c", script)).out())
                .isEqualTo(
                        factor == null
                                ? "-Down\n"
                                : CassandraConfig.ALLOW_SETTINGS + " " + CassandraConfig.SETTING
                                        + CassandraConfig.ALLOCATOR_FACTOR + "=" + factor + " -Down\n");
    }
}
