package dev.statefulstack.internal.ops.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.doctor.Question.Answer;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.nodes.TestedSystem;
import dev.statefulstack.script.Processes;
import dev.statefulstack.stack.AnyStack;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What programs in pods print, and what {@code doctor --ask-servers} makes of it. */
class AskServersTest {
    /** The stack as it is when all of its pods are ready. */
    private static String running(AnyStack stack) {
        StringBuilder yaml = new StringBuilder(stack.yaml());
        for (Workload set :
                Workload.statefulSetsIn(Snapshot.ofText("stack", stack.yaml()).documents())) {
            for (int i = 0; i < set.replicas(); i++) {
                yaml.append("""
                        ---
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: %1$s-%2$d, namespace: %3$s}
                        spec: {hostname: %1$s-%2$d, subdomain: %4$s}
                        status: {phase: Running, podIP: 10.1.0.%2$d, conditions: [{type: Ready, status: "True"}]}
                        ---
                        apiVersion: discovery.k8s.io/v1
                        kind: EndpointSlice
                        metadata: {name: %1$s-%2$d, namespace: %3$s, labels: {kubernetes.io/service-name: %4$s}}
                        endpoints: [{addresses: [10.1.0.%2$d], targetRef: {name: %1$s-%2$d}}]
                        ---
                        apiVersion: discovery.k8s.io/v1
                        kind: EndpointSlice
                        metadata: {name: clients-%1$s-%2$d, namespace: %3$s, labels: {kubernetes.io/service-name: %5$s}}
                        endpoints: [{addresses: [10.1.0.%2$d], targetRef: {name: %1$s-%2$d}}]
                        """.formatted(
                                set.name(),
                                set.firstOrdinal() + i,
                                set.namespace(),
                                set.serviceName(),
                                set.serviceName().replace("-headless", "")));
            }
        }
        return yaml.toString();
    }

    private static Doctor doctor(AnyStack stack) {
        return new Doctor(Snapshot.ofText("kubectl", running(stack)).documents(), List.of(), Systems.operations());
    }

    /** Names are right everywhere; the system's own program says what is given. */
    private static String ask(AnyStack stack, String program, UnaryOperator<String> said) {
        Doctor doctor = doctor(stack);
        assertThat(doctor.questions())
                .anyMatch(question -> String.join(" ", question.arguments()).endsWith(" " + program));
        return report(doctor, said);
    }

    private static String report(Doctor doctor, UnaryOperator<String> said) {
        return doctor.report(
                        List.of(),
                        doctor.questions().stream()
                                .map(question -> new Answer(question, answer(question, said)))
                                .toList())
                .text();
    }

    private static String answer(Question question, UnaryOperator<String> said) {
        List<String> words = question.arguments();
        String pod = words.get(words.indexOf("exec") + 1);
        String program = words.get(words.indexOf("--") + 1);
        return switch (program) {
            case "hostname" -> pod + "." + pod.replaceAll("-\\d+$", "") + "-headless.production.svc.cluster.local\n";
            case "getent" -> String.join("\n10.1.0.1 ", words) + "\n::1 localhost\n";
            default -> said.apply(pod);
        };
    }

    @Test
    void kafkaReportsItsQuorum() {
        AnyStack kafka = StatefulStack.kafka("kafka").namespace("production").replicas(3);
        String program = "bash -c KAFKA_OPTS= JMX_PORT= KAFKA_JMX_OPTS= KAFKA_HEAP_OPTS=-XX:MaxRAMPercentage=15"
                + " KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1'"
                + " /opt/kafka/bin/kafka-metadata-quorum.sh --bootstrap-server localhost:9091 describe --replication";
        String good = """
                NodeId  DirectoryId             LogEndOffset  Lag  LastFetchTimestamp  LastCaughtUpTimestamp  Status
                1       AAAAAAAAAAAAAAAAAAAAAA  912           0    1798281427000       1798281427000          Leader
                0       AAAAAAAAAAAAAAAAAAAAAA  911           1    1798281426900       1798281426500          Follower
                2       AAAAAAAAAAAAAAAAAAAAAA  912           0    1798281426900       1798281426900          Follower
                100     _jFbawpd6_gdujsMH7Q4qw  12            900  1798280000000       1798280000000          Observer
                """;
        assertThat(ask(kafka, program, pod -> good)).doesNotContain("cause:");
        for (String caughtUp : List.of("1798281400000", "-1")) {
            String behind = good.replace("1798281426500", caughtUp);
            for (String answer : List.of(behind, behind.replaceAll("A{22}|DirectoryId", ""))) {
                assertThat(ask(kafka, program, pod -> answer))
                        .containsPattern("cause: pod kafka-0: .*voter 0 \\(kafka-0\\) lags behind")
                        .containsOnlyOnce("lags behind");
            }
        }
        String stray = "/var/lib/kafka/data/kafka-log/orders-0.5d1f-stray\n";
        assertThat(ask(kafka, program, pod -> good + (pod.equals("kafka-2") ? stray + stray : "") + "checked\n"))
                .containsPattern("cause: pod kafka-2: .*not in the cluster metadata: " + stray)
                .contains("keep the volume");
        assertThat(ask(kafka, program, pod -> "Error: Timed out waiting for a node assignment."))
                .doesNotContain("cause:")
                .contains("no answer: pods kafka-0, kafka-1, kafka-2: ", "Timed out waiting for a node assignment.")
                .containsPattern("  asked: kubectl -n production exec kafka-0 -c kafka -- .*/kafka-topics.sh");
    }

    @Test
    void aKafkaControllerWithoutAVoteIsToBeReplaced() {
        Doctor doctor =
                doctor(StatefulStack.kafka("kafka").namespace("production").replicas(3));
        String newVolume = """
                NodeId  DirectoryId             LogEndOffset  Lag  LastFetchTimestamp  LastCaughtUpTimestamp  Status
                0       0jFbawpd6_gdujsMH7Q4qw  912           0    1798281427000       1798281427000          Leader
                1       1jFbawpd6_gdujsMH7Q4qw  912           0    1798281426900       1798281426900          Follower
                2       2jFbawpd6_gdujsMH7Q4qw  12            900  1798280000000       1798280000000          Follower
                2       3jFbawpd6_gdujsMH7Q4qw  912           0    1798281426900       1798281426900          Observer
                described
                checked
                """;

        assertThat(report(doctor, pod -> newVolume))
                .contains("cause: pod kafka-2: controller 2 (kafka-2) only observes the KRaft quorum")
                .contains("statefulstack replace kafka-2 --repair -n production")
                .doesNotContain("--delete-data");
    }

    @Test
    void anUnansweredScriptIsShownAsItsShortCommand() {
        Doctor doctor =
                doctor(StatefulStack.postgresql("db").namespace("production").replicas(3));

        assertThat(report(doctor, pod -> "Connection refused"))
                .containsPattern("asked: the equivalent of kubectl -n production exec db-0 .* patronictl ")
                .doesNotContain("import ");
    }

    @Test
    void everyUnansweredQuestionIsShownInOneLine() {
        TestedSystem.allNamed("db")
                .<AnyStack>map(
                        stack -> stack.namespace("production").replicas(3).secure())
                .forEach(stack -> assertThat(doctor(stack).questions())
                        .isNotEmpty()
                        .allSatisfy(question -> assertThat(new Answer(question, "Connection refused")
                                        .missing()
                                        .next())
                                .hasLineCount(1)));
    }

    @Test
    void aCheckThatCannotWorkIsReportedAsUnanswered() {
        AnyStack zookeeper = StatefulStack.zookeeper("zookeeper").namespace("production");
        assertThat(ask(zookeeper, "sh -c printf srvr | nc localhost 2181", pod -> "sh: 1: nc: not found\n"))
                .contains("no answer: pods zookeeper-0, zookeeper-1, zookeeper-2: sh: 1: nc: not found")
                .doesNotContain("cause:");
    }

    @Test
    void aPodWithAnIpv6AddressIsNotAskedForItsHostname() {
        String pods = running(StatefulStack.kafka("kafka").namespace("production"));
        Snapshot state = Snapshot.ofText("kubectl", pods.replaceAll("10\\.1\\.0\\.(\\d)", "'fd00::1$1'"));
        assertThat(new Doctor(state.documents(), List.of(), Systems.operations()).questions())
                .anyMatch(question -> question.arguments().contains("getent"))
                .noneMatch(question -> question.arguments().contains("hostname"));
    }

    /** The configuration is handed over without a file. */
    @Test
    void kafkaWithCertificatesIsAskedWithTheBrokersOwn() {
        AnyStack kafka = StatefulStack.kafka("kafka").namespace("production").tls("kafka-tls");
        Doctor doctor =
                new Doctor(Snapshot.ofText("kubectl", running(kafka)).documents(), List.of(), Systems.operations());
        assertThat(doctor.questions())
                .map(question -> String.join(" ", question.arguments()))
                .anyMatch(
                        words -> words.contains(" /opt/kafka/bin/kafka-metadata-quorum.sh --bootstrap-server kafka-1.")
                                && words.contains(
                                        "--command-config <(printf '%s\\n' security.protocol=SSL config.providers=dir ")
                                && words.endsWith(") describe --replication"));
    }

    @Test
    void cassandraReportsItsRing() {
        AnyStack cassandra =
                StatefulStack.cassandra("cassandra").namespace("production").replicas(3);
        String ring = """
                Datacenter: dc1
                ===============
                Status=Up/Down
                |/ State=Normal/Leaving/Joining/Moving
                --  Address   Load        Tokens  Owns (effective)  Host ID                               Rack
                UN  10.1.0.0  119.84 KiB  16      100.0%            0c8b0e3c-5d3c-4c39-a3d0-4a5a6d1f3a0e  rack1
                UN  10.1.0.1  124.56 KiB  16      100.0%            5f0b5a3c-0d7e-4a43-8ad9-0a1f0a0d7f11  rack1
                UN  10.1.0.2  119.85 KiB  16      100.0%            91d0c9a2-58a5-4d0c-9d9b-6c9b6e0c2f5d  rack1
                """;
        String status = "nodetool status && if [ -e /var/lib/cassandra/new-disk ]; then echo This disk is new; fi";
        assertThat(ask(cassandra, status, pod -> ring)).doesNotContain("cause:");
        assertThat(ask(cassandra, status, pod -> ring.replace("UN  10.1.0.2", "DN  10.1.0.2")))
                .contains("nodetool: not up and normal (UN): DN 10.1.0.2 ");
        // Each one is its own seed.
        assertThat(ask(cassandra, status, pod -> ring.replaceAll("UN  10.1.0.[12].*\n", "")))
                .contains("nodetool: its ring has 1 of 3 nodes");
        // Other racks and datacenters do not make up for a node that has dropped out.
        for (String other : List.of(
                "UN  10.1.0.9  1 KiB  16  1%  a  rack2\n",
                "Datacenter: dc2\nUN  10.1.0.9  1 KiB  16  1%  a  rack1\n")) {
            assertThat(ask(cassandra, status, pod -> ring.replaceAll("UN  10.1.0.2.*\n", other)))
                    .contains("its ring has 2 of 3 nodes in the rack rack1");
        }
    }

    @Test
    void smallSystemsReportTheirQuorum() {
        AnyStack zookeeper = StatefulStack.zookeeper("zookeeper").namespace("production");
        String srvr = "sh -c printf srvr | nc localhost 2181";
        assertThat(ask(zookeeper, srvr, pod -> "Zookeeper version: 3.9.4\nMode: follower\nNode count: 5\n"))
                .doesNotContain("cause:");
        assertThat(ask(zookeeper, srvr, pod -> "This ZooKeeper instance is not currently serving requests\n"))
                .contains("zookeeper-2: sh: This ZooKeeper instance is not currently serving requests");

        AnyStack etcd = StatefulStack.etcd("etcd").namespace("production");
        String sick = """
                127.0.0.1:2379 is unhealthy: failed to commit proposal: context deadline exceeded
                Error: unhealthy cluster
                command terminated with exit code 1
                """;
        assertThat(ask(etcd, "etcdctl endpoint health", pod -> "127.0.0.1:2379 is healthy: successfully committed"))
                .doesNotContain("cause:");
        assertThat(ask(etcd, "etcdctl endpoint health", pod -> sick))
                .contains("is unhealthy: failed to commit proposal");
    }

    @Test
    void rabbitMqValkeyAndElasticsearchReportTheirNodes() {
        AnyStack rabbit = StatefulStack.rabbitmq("rabbitmq").namespace("production");
        String status =
                "{\"disk_nodes\":[\"rabbit@a\",\"rabbit@b\",\"rabbit@c\"],\"partitions\":{},\"running_nodes\":[%s]}";
        assertThat(ask(
                        rabbit,
                        "rabbitmqctl cluster_status --formatter json",
                        pod -> status.formatted("\"a\",\"b\",\"c\"")))
                .doesNotContain("cause:");
        assertThat(ask(rabbit, "rabbitmqctl cluster_status --formatter json", pod -> status.formatted("\"rabbit@a\"")))
                .contains("rabbitmqctl: it sees 1 of 3 nodes running: [rabbit@a]");
        // The others notice nothing.
        String alone = "{\"disk_nodes\":[\"rabbit@rabbitmq-0.rabbitmq-headless\"],\"partitions\":{},"
                + "\"running_nodes\":[\"rabbit@rabbitmq-0.rabbitmq-headless\"]}";
        assertThat(ask(
                        rabbit,
                        "rabbitmqctl cluster_status --formatter json",
                        pod -> pod.equals("rabbitmq-0") ? alone : status.formatted("\"a\",\"b\",\"c\"")))
                .contains(
                        "rabbitmqctl: rabbitmq-0 has formed a separate cluster: its clients do not see the other nodes' queues");

        AnyStack valkey = StatefulStack.valkey("cache").namespace("production");
        String lost = "# Sentinel\r\nmaster0:name=cache,status=odown,address=cache-0:6379,slaves=2,sentinels=3\r\n";
        assertThat(ask(
                        valkey,
                        "valkey-cli -p 26379 info sentinel",
                        pod -> pod.contains("sentinel")
                                ? lost
                                : "# Replication\r\nrole:slave\r\nmaster_link_status:down\r\n"))
                .contains("valkey-cli: master_link_status:down", "valkey-cli: master0:name=cache,status=odown");

        AnyStack elasticsearch =
                StatefulStack.elasticsearch("search").namespace("production").insecure();
        assertThat(ask(
                        elasticsearch,
                        "curl -sSk http://localhost:9200/_cluster/health?master_timeout=5s",
                        pod -> "{\"cluster_name\":\"search\",\"status\":\"red\"}"))
                .contains("cause: the cluster's health is red");
    }

    @Test
    void elasticsearchGetsThePasswordOfItsPodAndNoArgumentHasIt(@TempDir Path folder) throws Exception {
        AnyStack search = StatefulStack.elasticsearch("search")
                .namespace("production")
                .tls("search-tls")
                .adminPassword("search", "password");
        List<String> words = new Doctor(
                        Snapshot.ofText("kubectl", running(search)).documents(), List.of(), Systems.operations())
                .questions().stream()
                        .map(Question::arguments)
                        .filter(each -> each.contains("sh"))
                        .findFirst()
                        .orElseThrow();
        Path curl = Files.writeString(folder.resolve("curl"), "#!/bin/sh\necho \"$*\"; cat\n");
        assertThat(curl.toFile().setExecutable(true)).isTrue();
        String password = "a %s \"$b\" \\n".repeat(10);

        Processes.Result result = Processes.run(
                folder,
                Map.of("PATH", folder + File.pathSeparator + System.getenv("PATH"), "ELASTIC_PASSWORD", password),
                words.subList(words.indexOf("--") + 1, words.size()));

        assertThat(result.out().lines())
                .containsExactly(
                        "-sSk -H @- https://localhost:9200/_cluster/health?master_timeout=5s",
                        "Authorization: Basic "
                                + Base64.getEncoder()
                                        .encodeToString(("elastic:" + password).getBytes(StandardCharsets.UTF_8)));
    }

    /** With a program in the place of kubectl: one question hangs, one has no program, and one is answered. */
    @Test
    @Tag("exhaustive")
    void aServerThatHangsIsLeftBehind(@TempDir Path folder) throws Exception {
        AnyStack etcd = StatefulStack.etcd("etcd").namespace("production").replicas(1);
        Files.writeString(folder.resolve("state.yaml"), running(etcd));
        Path kubectl = Files.writeString(folder.resolve("kubectl"), """
                #!/bin/sh
                case "$*" in
                  *kube-system*|*cronjobs*) ;;
                  get*) cat state.yaml ;;
                  *hostname*) echo etcd-0.other.production.svc.cluster.local ;;
                  *getent*) echo 'exec: "getent": executable file not found in $PATH' >&2; exit 126 ;;
                  *) sleep 1000; echo too late ;;
                esac
                """);
        assertThat(kubectl.toFile().setExecutable(true)).isTrue();
        Processes.Result result = Processes.run(
                folder,
                Map.of("PATH", folder + File.pathSeparator + System.getenv("PATH")),
                List.of(
                        Processes.tool("java"),
                        "-cp",
                        Processes.CLASS_PATH,
                        "dev.statefulstack.Main",
                        "doctor",
                        "--ask-servers",
                        "--timeout=10"));
        assertThat(result.err()).isEmpty();
        assertThat(result.out())
                .contains(
                        "cause: pod etcd-0: hostname: the pod's hostname is etcd-0.other.production.svc.cluster.local")
                .contains("asked: 4 commands in running pods; answers: 1\n")
                .contains("DNS names of etcd, whose image lacks ")
                .contains("no answer: pod etcd-0: kubectl timed out after 10 seconds");
        assertThat(result.exitCode()).isEqualTo(1);
    }
}
