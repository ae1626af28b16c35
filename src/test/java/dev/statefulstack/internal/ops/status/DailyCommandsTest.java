package dev.statefulstack.internal.ops.status;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.script.Processes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The arguments and streams of the commands, in a process whose kubectl runs a pod's program on this machine. */
@Tag("exhaustive")
class DailyCommandsTest {
    private static final String KUBECTL = """
            #!/bin/bash
            case " $* " in
              *" exec "*) while [ "$1" != -- ]; do shift; done; shift; exec "$@" ;;
              *" statefulsets,deployments"* | *" pods "*) [[ " $* " != *" --namespace=shop "* ]] || cat live.yaml ;;
              *" current-context "*) echo test ;;
            esac
            """;

    @TempDir
    Path folder;

    @BeforeEach
    void aSecureKafkaRuns() throws IOException {
        String kafka = StatefulStack.kafka("kafka").namespace("shop").secure().yaml();
        String pods = Shop.running(kafka).objects("pod/.*").stream()
                .map(pod -> "---\n" + pod + "\n")
                .collect(Collectors.joining());
        Files.writeString(folder.resolve("live.yaml"), kafka + pods);
        Files.writeString(folder.resolve("kubectl"), KUBECTL);
        // Its fourth argument is the client configuration.
        Files.writeString(
                folder.resolve("kafka-topics"),
                "#!/bin/bash\necho \"$1 $2 $3 ${*:5}\"; head -n 1 \"$4\"; cat; exit 9\n");
    }

    private Processes.Result type(String commands) throws Exception {
        String prelude = "chmod +x kubectl kafka-topics; PATH=$PWD:$PATH; exec 2>&1\n" + Processes.COMMAND;
        return Processes.run(folder, Map.of(), List.of("bash", "-c", prelude + commands));
    }

    @Test
    void aCommandGetsItsArgumentsAndInputAndReturnsItsExitCode() throws Exception {
        Processes.Result result =
                type("echo typed | statefulstack shell kafka -n shop -- kafka-topics.sh --help -n @live.yaml -- x");

        assertThat(result.out()).isEqualTo("""
                --bootstrap-server kafka-0.kafka-headless.shop.svc.cluster.local:9097 --command-config --help -n @live.yaml -- x
                security.protocol=SSL
                typed
                """);
        assertThat(result.exitCode()).isEqualTo(9);
    }

    @Test
    void manifestsSelectTheNamespaceAndShowWhatIsAbsentOrScaledDown() throws Exception {
        Files.writeString(
                folder.resolve("etcd.yaml"),
                StatefulStack.etcd("etcd").namespace("shop").yaml());

        assertThat(type("""
                statefulstack status etcd.yaml; echo "exits with $?"
                sed 's/^  replicas: 3/  replicas: 0/' live.yaml > stopped.yaml
                echo 'type -t kafka-acls.sh' | statefulstack shell kafka live.yaml
                mv live.yaml kafka.yaml; mv stopped.yaml live.yaml
                statefulstack status kafka.yaml; echo "exits with $?"
                statefulstack status; echo "exits with $?"
                """).out())
                .containsSubsequence(
                        "absent",
                        "etcd: it is in the manifests, but not in the cluster\nexits with 1\n",
                        "function\n",
                        "kafka: statefulset/kafka has 0 replicas, but the manifests declare 3",
                        "exits with 1",
                        "status: there is no stack in the namespace of the kubectl context",
                        "exits with 2");
    }
}
