package dev.statefulstack.internal.systems.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the output of each system's health checks means for {@code apply}. */
class HealthChecksTest {
    private static final String THIRD_PARTY = """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: db, namespace: shop}
            spec: {replicas: 3, template: {spec: {containers: [{name: db, image: %s}]}}}
            """;

    /** Recorded from Kafka 4.4.0. */
    private static final String UNDER_REPLICATED =
            "\tTopic: orders\tPartition: 0\tLeader: 0\tReplicas: 0,1,2\tIsr: 0,1\tElr: \tLastKnownElr: \n";

    /** @param source a golden case, or the image and further fields of a third-party container */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        etcd/secure | endpoint health | 127.0.0.1:2379 is healthy: successfully committed proposal | healthy
        etcd/secure | endpoint health | 127.0.0.1:2379 is unhealthy: failed to commit proposal: context deadline exceeded~EXIT | degraded
        etcd/secure | endpoint health | 127.0.0.1:2379 is unhealthy: failed to commit proposal: etcdserver: authentication failed, invalid user ID or password~EXIT | unchecked
        etcd/secure | endpoint status | Error: etcdserver: authentication failed, invalid user ID or password~EXIT | unchecked
        etcd/secure | endpoint status | Error: context deadline exceeded~EXIT | no answer
        etcd/secure | endpoint status | [{"Status":{"raftIndex":9000,"raftAppliedIndex":8900}}] | healthy
        etcd/secure | endpoint status | [{"Status":{"raftIndex":9000,"raftAppliedIndex":100}}] | degraded: it has more than 5000
        etcd/secure | status --cluster | Error: context deadline exceeded~EXIT | unchecked
        etcd/secure | endpoint health | 127.0.0.1:2379 is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE NOSPACE ~EXIT | healthy
        etcd/secure | endpoint health | 127.0.0.1:2379 is unhealthy: failed to commit proposal: Active Alarm(s): NOSPACE CORRUPT ~EXIT | degraded
        bitnami/etcd:3.5.21 | endpoint health | 127.0.0.1:2379 is unhealthy: failed to commit proposal: etcdserver: user name is empty~EXIT | unchecked
        zookeeper/secure | srvr | Mode: follower | healthy
        zookeeper/secure | srvr | Mode: read-only | degraded: it is read-only
        zookeeper/secure | srvr | EXIT | no answer
        zookeeper/secure | srvr | sh: 1: nc: not found~EXIT | unchecked
        elasticsearch/secure | _cluster/health | {"error":{"type":"security_exception"},"status":401} | unchecked
        elasticsearch/secure | _cluster/state | {"error":{"type":"security_exception"},"status":401} | unchecked
        elasticsearch/secure | _cluster/health | {"error":{"type":"circuit_breaking_exception"},"status":429} | no answer
        elasticsearch/secure | _cluster/health | curl: (7) Failed to connect to localhost port 9200~EXIT | no answer
        opensearchproject/opensearch:2.19.1 | _cluster/health | Unauthorized | unchecked
        valkey/three-servers | -cli | NOAUTH Authentication required. | no answer
        bitnami/redis:7.2.5 | -cli | NOAUTH Authentication required. | unchecked
        bitnami/redis:7.2.5 | -cli | role:slave~master_link_status:down | degraded
        postgresql/secure | psql | psql: error: connection to server on socket "/tmp/.s.PGSQL.5432" failed: No such file or directory~EXIT | no answer
        postgresql/secure | python3 | ConnectionRefusedError: [Errno 111] Connection refused~EXIT | no answer
        ghcr.io/zalando/patroni:4.0.4 | python3 | ConnectionRefusedError: [Errno 111] Connection refused~EXIT | unchecked
        postgres:16.4 | pg_isready | /var/run/postgresql:5432 - no attempt~EXIT | unchecked
        rabbitmq/secure | cluster_status | Error: unable to perform an operation on node~EXIT | no answer
        rabbitmq/secure | eval | listed | healthy
        rabbitmq/secure | eval | 70 entries to copy in 1 of 9 queues, most in the queue 'a' in vhost '/'~listed | degraded: it has 70 entries
        rabbitmq/secure | eval | Error:~{:erpc, :timeout}~EXIT | no answer
        cassandra/secure | nodetool | nodetool: Failed to connect to '127.0.0.1:7199' - ConnectException: 'Connection refused'.~EXIT | no answer
        cassandra/three-nodes | nodetool | nodetool: Failed to connect to '127.0.0.1:7199' - SecurityException: 'Authentication failed! Credentials required'.~EXIT | unchecked
        kafka/secure | kafka-topics | described | healthy
        kafka/secure | kafka-topics | Error while executing topic command : Timed out waiting for a node assignment.~EXIT | no answer
        kafka/secure | kafka-topics | org.apache.kafka.common.errors.SaslAuthenticationException~EXIT | unchecked
        custom/consul | curl | EXIT | unchecked
        custom/mongodb | mongosh | SyntaxError in 'set ' + h.setName + ', primary ' + h.primary~EXIT | unchecked
        nats:2.14 | wget | error: Internal error occurred: exec: "wget": executable file not found in $PATH | unchecked
        """)
    void output(String source, String command, String output, String expected) throws IOException {
        String text = output.replace("~", "\n").replace("EXIT", "command terminated with exit code 1") + "\n";
        assertThat(verdict(check(source, command), text)).startsWith(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        Leader: 0 | Leader: 0    | degraded: 1 under-replicated partition, such as orders-0; not in sync: broker 2
        Isr: 0,1  | Isr: 0       | degraded: 1 under-replicated partition, such as orders-0; not in sync: brokers 1, 2
        Leader: 0 | Leader: none | degraded: 1 offline partition, such as orders-0
        Isr: 0,1  | Isr: 0,1,2   | degraded: 1 offline partition, such as orders-0
        described | ''           | no answer
        """)
    void kafkaPartitions(String recorded, String changed, String expected) throws IOException {
        String answer = (UNDER_REPLICATED + "described\n").replace(recorded, changed);
        assertThat(verdict(check("kafka/secure", "kafka-topics"), answer)).isEqualTo(expected);
    }

    /** Recorded from Patroni 4.1.5, in a replica whose replay was suspended. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        200 503                              | 200 503          | degraded: it lags behind the primary by more than 16 MB of WAL and 10 s
        503 28                               | 503 2            | healthy
        200 503                              | 200 200          | healthy
        200 503                              | 503 503          | healthy
        "lag": 0                             | "lag": "unknown" | degraded: its replication lag is unknown
        "streaming"                          | "running"        | degraded: it does not stream
        (?s)"streaming"(.*)4.1.5(.*)200 503  | "running"$13.0.2$2200 200 | healthy
        """)
    void postgreSqlLag(String recorded, String changed, String expected) throws IOException {
        String answer = Files.readString(Path.of("src/test/resources/doctor/postgresql-replica-lags.txt"));
        HealthCheck check = checks(
                        sets(THIRD_PARTY.formatted("patroni").replace("3", "2")).getFirst(), "db-1")
                .getFirst();
        assertThat(verdict(check, answer.replaceAll(recorded, changed))).startsWith(expected);
    }

    @Test
    void aMongoDbRouterHasNoCheck() {
        assertThat(checks(
                        sets(THIRD_PARTY.formatted("mongo, command: [mongos]")).getFirst(), "db-0"))
                .isEmpty();
    }

    @Test
    void noErrorOfKubectlIsAnAnswer() {
        List<String> errors = List.of(
                "",
                "Error from server (Forbidden): pods \"db-0\" is forbidden: User \"ci\" cannot create resource \"pods/exec\"\n",
                "Error from server (NotFound): pods \"db-0\" not found\n",
                "error: unable to upgrade connection: container not found (\"db\")\n",
                "error: You must be logged in to the server (Unauthorized)\n",
                "Error from server: error dialing backend: dial tcp 10.0.0.1:10250: connect: connection refused\n");
        int count = 0;
        for (String name : Golden.names()) {
            if (!name.matches(".*(secure|custom.).*")) {
                continue;
            }
            String manifests = Golden.read(name);
            List<Workload> sets = new ArrayList<>(sets(manifests));
            sets.addAll(sets(Golden.asThirdParty(manifests, "Helm")));
            for (Workload set : sets) {
                for (String pod : set.pods()) {
                    for (HealthCheck check : checks(set, pod)) {
                        assertThat(errors)
                                .as("%s: %s", name, check.program())
                                .allMatch(error -> verdict(check, error).equals("no answer"));
                        count++;
                    }
                }
            }
        }
        assertThat(count).isGreaterThan(50);
    }

    @Test
    void oneBrokerOfEachStatefulSetListsThePartitions() throws IOException {
        for (String name :
                List.of("secure", "more-brokers", "dedicated-confluent-8.2-mutual-tls", "one-for-development")) {
            for (Workload set : sets(Golden.read("kafka", name))) {
                List<String> commands = set.pods().stream()
                        .flatMap(pod -> checks(set, pod).stream())
                        .map(check -> String.join(" ", check.program()))
                        .toList();
                if (set.name().endsWith("-controller")) {
                    assertThat(commands).isEmpty();
                } else {
                    assertThat(commands)
                            .filteredOn(command -> command.contains("kafka-topics"))
                            .hasSize(1);
                    assertThat(commands).anyMatch(command -> command.contains("kafka-metadata-quorum"));
                }
            }
        }
    }

    private static String verdict(HealthCheck check, String output) {
        if (!check.answer().matcher(output).find()) {
            return "no answer";
        }
        String degraded = check.facts().apply(output).stream()
                .filter(fact -> fact.kind() == Fact.Kind.DEGRADED)
                .map(Fact::what)
                .collect(Collectors.joining("; "));
        return !check.isAnsweredBy(output) ? "unchecked" : degraded.isEmpty() ? "healthy" : "degraded: " + degraded;
    }

    private static HealthCheck check(String source, String command) throws IOException {
        Workload set = sets(source.contains(":") ? THIRD_PARTY.formatted('"' + source + '"') : Golden.read(source))
                .getFirst();
        return checks(set, set.firstPod()).stream()
                .filter(check -> String.join(" ", check.program()).contains(command))
                .findFirst()
                .orElseThrow();
    }

    private static List<HealthCheck> checks(Workload set, String pod) {
        return Systems.operations().stream()
                .filter(system -> system.spec().owns(set))
                .flatMap(system -> system.allHealthChecks(set, pod).stream())
                .toList();
    }

    private static List<Workload> sets(String manifests) {
        return Workload.statefulSetsIn(Snapshot.ofText("manifests", manifests).documents());
    }
}
