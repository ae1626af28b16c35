package dev.statefulstack.internal.systems.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Peers;
import dev.statefulstack.plan.Port;
import dev.statefulstack.plan.Probe;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A stack, the lint and {@code plan} say the same about the same server. */
class OneServerTest {
    private static final CustomStack ETCD = StatefulStack.of("etcd")
            .namespace("production")
            .image("quay.io/coreos/etcd:v3.6.4")
            .port("client", 2379)
            .port("peer", 2380, Port.Role.PEER)
            .user(1000)
            .data("/var/lib/etcd")
            .storage("10Gi")
            .readiness(Probe.tcp("client"))
            .env("ETCD_INITIAL_CLUSTER", Peers.all("{name}=http://{host}:{port:peer}"));

    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka").namespace("production");

    private static List<String> ids(List<Finding> findings) {
        return findings.stream()
                .filter(finding -> finding.severity() != Severity.INFO)
                .map(finding -> finding.severity() + " " + finding.id())
                .toList();
    }

    private static List<Finding> lint(String manifest) {
        return StatefulStack.lint().text("x.yaml", manifest).run().findings();
    }

    @Test
    void twoVotersAreFoundWithoutMajority() {
        List<Finding> findings = ETCD.replicas(2).findings();
        assertThat(ids(findings)).containsExactly("error quorum-too-small");
        assertThat(findings.getFirst().toString())
                .startsWith("error  quorum-too-small  etcd: .replicas(2)  (OneServerTest.java:");

        String two =
                ETCD.replicas(3).yaml().replace("replicas: 3", "replicas: 2").replaceAll(",etcd-2=[^,\\s]*", "");
        assertThat(ids(lint(two))).contains("error quorum-too-small");
    }

    /** What is known of etcd is said of a stack without a name for it, too. */
    @Test
    void rulesOfASystemHoldInAnyStack() {
        CustomStack twice = ETCD.arg("--name=a").env("ETCD_NAME", "b");
        assertThat(ids(twice.findings())).containsExactly("error etcd-flag-and-variable");
        assertThat(twice.findings().getFirst().toString())
                .contains("etcd: .env(\"ETCD_NAME\", \"b\")  (OneServerTest.java:");
        assertThat(ids(twice.allow("etcd-flag-and-variable", "tried").findings()))
                .isEmpty();
    }

    @Test
    void aVerdictOnMajorityIsGivenOnce() {
        assertThat(ids(ETCD.replicas(2).majority().findings())).containsExactly("error quorum-too-small");
        assertThat(ids(KAFKA.replicas(2).findings())).containsExactly("error kafka-two-voters");
        assertThat(ids(KAFKA.replicas(4).findings())).containsExactly("warning kafka-even-voters");
        String four = KAFKA.replicas(4).yaml();
        assertThat(ids(lint(four))).containsExactly("warning kafka-even-voters");
        assertThat(ids(lint(
                        KAFKA.replicas(4).allow("kafka-even-voters", "moving").yaml())))
                .isEmpty();
    }

    /** Up to version 7, Elasticsearch had a setting for each role. */
    @Test
    void dataMembersOfAnOldElasticsearchAreNoMasters() {
        assertThat(verdicts(elasticsearch(4), elasticsearch(2))).containsExactly("at-risk es-data-scale-down");
    }

    private static String elasticsearch(int replicas) {
        return """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: data, namespace: production}
                spec:
                  serviceName: data-headless
                  replicas: %d
                  selector: {matchLabels: {app: data}}
                  template:
                    metadata: {labels: {app: data}}
                    spec:
                      containers:
                      - name: elasticsearch
                        image: docker.elastic.co/elasticsearch/elasticsearch:7.17.3
                        env:
                        - {name: node.master, value: "false"}
                        - {name: discovery.seed_hosts, value: masters}
                """.formatted(replicas);
    }

    /** Apache's and Bitnami's images have another name for the same setting. */
    @ParameterizedTest
    @ValueSource(strings = {"KAFKA_", "KAFKA_CFG_"})
    void moreVotersOfAStaticQuorumAreNeverApplied(String prefix) {
        Change change = change(kafka(prefix, 3), kafka(prefix, 5));
        assertThat(ids(change)).contains("at-risk kafka-voters-changed").doesNotContain("at-risk members-by-hand");
        assertThat(change.text()).contains("Do not apply this change.", "keep the number of controllers");
    }

    private static String kafka(String prefix, int replicas) {
        StringBuilder voters = new StringBuilder();
        for (int i = 0; i < replicas; i++) {
            voters.append(i == 0 ? "" : ",").append(i + "@kafka-" + i + ".kafka-headless.production.svc:9093");
        }
        return """
                apiVersion: apps/v1
                kind: StatefulSet
                metadata: {name: kafka, namespace: production}
                spec:
                  serviceName: kafka-headless
                  replicas: %d
                  selector: {matchLabels: {app: kafka}}
                  template:
                    metadata: {labels: {app: kafka}}
                    spec:
                      containers:
                      - name: kafka
                        image: registry.example.com/kafka:3.7.0
                        env:
                        - {name: %sPROCESS_ROLES, value: "controller,broker"}
                        - {name: %sCONTROLLER_QUORUM_VOTERS, value: "%s"}
                """.formatted(replicas, prefix, prefix, voters);
    }

    @Test
    void lintReportsEachClusterWithTheSameMistake() {
        String one = KAFKA.replicas(4).yaml().replaceAll("value: -XX:InitialRAMPercentage=50.*", "value: -Xmx3072m");

        assertThat(ids(lint(one + "---\n" + one.replace(KAFKA.namespace(), "other"))))
                .containsExactlyInAnyOrder(
                        "error kafka-heap-over-memory",
                        "error kafka-heap-over-memory",
                        "warning kafka-even-voters",
                        "warning kafka-even-voters");
    }

    @Test
    void aHeapOverTheMemoryIsFoundWhoeverWroteIt() {
        String rule = "error kafka-heap-over-memory";
        assertThat(ids(KAFKA.heap("3Gi").findings())).containsExactly(rule);
        assertThat(ids(KAFKA.edit(StatefulSet.class, "kafka", OneServerTest::enlargeHeap)
                        .findings()))
                .containsExactly(rule);
        assertThat(ids(lint(
                        KAFKA.yaml().replaceAll("value: -XX:InitialRAMPercentage=50.*", "value: -Xms3072m -Xmx3072m"))))
                .containsExactly(rule);
    }

    private static void enlargeHeap(StatefulSet set) {
        set.getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv().stream()
                .filter(variable -> variable.getName().equals("KAFKA_HEAP_OPTS"))
                .forEach(variable -> variable.setValue("-Xms3072m -Xmx3072m"));
    }

    @Test
    void oneMistakeHasOneFinding() {
        KafkaStack hidden = KAFKA.edit(
                Service.class, "kafka-headless", service -> service.getSpec().setPublishNotReadyAddresses(false));
        assertThat(ids(hidden.findings())).containsExactly("error kafka-voters-not-published");
        String manifest = KAFKA.yaml().replace("  publishNotReadyAddresses: true\n", "");
        assertThat(ids(lint(manifest))).containsExactly("error kafka-voters-not-published");
    }

    private static Change change(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static List<String> verdicts(String old, String now) {
        return ids(change(old, now));
    }

    private static List<String> ids(Change change) {
        return change.verdicts().stream()
                .map((Verdict verdict) -> verdict.effect().id() + " " + verdict.id())
                .toList();
    }
}
