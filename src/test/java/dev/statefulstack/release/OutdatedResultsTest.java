package dev.statefulstack.release;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Which changes outdate which results. */
@Tag("exhaustive")
class OutdatedResultsTest {
    private static Checkout checkout;

    @BeforeAll
    static void passAll(@TempDir Path folder) throws Exception {
        checkout = new Checkout(folder);
        checkout.run(0, "tests --extended; commit; git tag passed");
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            src/doc/systems/valkey.md, ''
            README.md, ''
            src/test/java/nodes/Unused.java, ''
            src/test/java/nodes/EtcdNodesTest.java, etcd
            src/test/java/kube/Helper.java, etcd
            templates/valkey/start.sh, valkey simulator
            golden/redis/a.approved.yaml, valkey simulator
            golden/monitoring/valkey.approved.yaml, valkey simulator
            src/nodes/images/files/valkey/a.sh, valkey simulator
            src/nodes/images/etcd-layout.sh, etcd simulator
            src/main/java/dev/statefulstack/etcd/A.java, etcd simulator
            src/main/java/dev/statefulstack/kafka/A.java, simulator
            src/main/java/dev/statefulstack/stack/A.java, etcd valkey simulator
            src/main/java/dev/statefulstack/internal/ops/apply/A.java, etcd valkey simulator
            src/nodes/images/client.sh, etcd valkey simulator
            unknown/kafka.txt, etcd valkey simulator
            """)
    void aChangeOutdatesOnlyTheTestsThatDependOnIt(String file, String outdated) throws Exception {
        String status = checkout.run(
                outdated.isEmpty() ? 0 : 1,
                "git reset -q --hard passed; change " + file + "; tests --status --extended");

        var methods =
                status.lines().filter(line -> line.startsWith("outdated")).map(line -> line.replaceFirst(".*#", ""));
        assertThat(String.join(" ", methods.toList())).isEqualTo(outdated);
    }

    @Test
    void aTestWithAnUnknownImageDependsOnAllSystems(@TempDir Path folder) throws Exception {
        String script = "etcd='echo new >>$record/images' tests etcd; change templates/kafka/a; tests --status etcd";

        assertThat(new Checkout(folder).run(1, script)).contains("outdated");
    }
}
