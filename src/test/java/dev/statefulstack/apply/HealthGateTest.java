package dev.statefulstack.apply;

import static dev.statefulstack.apply.FakeCluster.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.etcd.EtcdStack;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An unhealthy system blocks further disruption, but not its own repair. */
class HealthGateTest {
    private static final EtcdStack ETCD = StatefulStack.etcd("etcd")
            .namespace("shop")
            .bootstrapped()
            .memory("1Gi")
            .storage("10Gi");

    /** @param pods by ordinal: R is ready, x is not, and X is not ready at the revision of an unfinished rollout */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            setting      | RRR  | apply -f         | false | passes
            setting      | xRR  | apply -f         | false | blocked
            setting      | xRR  | apply -f         | true  | passes
            setting      | RRx  | apply -f         | false | passes
            setting      | RXR  | apply -f         | false | passes
            setting      | xxx  | apply -f         | false | passes
            more memory  | xRR  | apply -f         | false | passes
            less memory  | xRR  | apply -f         | false | blocked
            larger disks | xRR  | patch pvc        | false | passes
            larger disks | xRR  | --cascade=orphan | false | passes
            one less     | RxRR | member remove    | false | blocked
            one less     | RRRx | apply -f         | false | passes
            one less     | RxR  | delete pvc       | true  | blocked
            """)
    void gate(String change, String pods, String step, boolean isRepair, String expected) {
        String old = change.equals("one less")
                ? ETCD.replicas(4).allow("quorum-even", "a test").yaml()
                : ETCD.yaml();
        EtcdStack now = switch (change) {
            case "setting" -> ETCD.env("TZ", "UTC");
            case "more memory" -> ETCD.memory("2Gi");
            case "less memory" -> ETCD.memory("512Mi");
            case "larger disks" -> ETCD.storage("20Gi");
            default -> ETCD;
        };
        Plans plan = Plans.between(old, now.yaml());
        FakeCluster cluster = new FakeCluster()
                .answers("statefulset/etcd", ok(set(old, pods)))
                .answers(" pods ", ok(pods(pods)));
        Options options = new Options(Plans.TIMEOUT, true, true, List.of(), List.of(), isRepair, false);
        HealthGate gate = new HealthGate(cluster, cluster.waiter, cluster.log, options);

        String outcome = "passes";
        try {
            new Disruptions(plan.change(), plan.schedule(), plan.target())
                    .before(plan.step(step))
                    .forEach(gate::pass);
        } catch (StoppedException e) {
            assertThat(e).hasMessageContaining("statefulset/etcd: ");
            outcome = "blocked";
        }
        assertThat(outcome).isEqualTo(expected);
    }

    private static String set(String manifests, String pods) {
        String set = List.of(manifests.split("---\n", -1)).stream()
                .filter(document -> document.contains("\nkind: StatefulSet\n"))
                .findFirst()
                .orElseThrow();
        return set
                + "status: {replicas: %d, updatedReplicas: %d, readyReplicas: %d, currentRevision: a, updateRevision: %s}\n"
                        .formatted(
                                pods.length(),
                                pods.length(),
                                pods.chars().filter(state -> state == 'R').count(),
                                pods.contains("X") ? "b" : "a");
    }

    private static String pods(String states) {
        StringBuilder yaml = new StringBuilder();
        for (int i = 0; i < states.length(); i++) {
            yaml.append(
                    """
                    ---
                    {apiVersion: v1, kind: Pod, metadata: {name: etcd-%d, labels: {controller-revision-hash: %s}},
                     status: {conditions: [{type: Ready, status: "%s"}]}}
                    """.formatted(i, states.charAt(i) == 'X' ? "b" : "a", states.charAt(i) == 'R' ? "True" : "False"));
        }
        return yaml.toString();
    }
}
