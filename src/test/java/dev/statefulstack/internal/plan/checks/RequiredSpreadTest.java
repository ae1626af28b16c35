package dev.statefulstack.internal.plan.checks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.manifest.Workload;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequiredSpreadTest {
    private static final EtcdStack ETCD = StatefulStack.etcd("etcd").namespace("shop");

    private static List<String> risks(Snapshot before, String after) {
        return Changes.between(before, Snapshot.ofText("new.yaml", after)).of(List.of(Effect.AT_RISK)).stream()
                .filter(verdict -> verdict.id().equals("sts-spread-may-block"))
                .map(verdict -> verdict.what() + "; " + verdict.remedy().fix())
                .toList();
    }

    private static List<String> risks(EtcdStack before, String after) {
        return risks(Snapshot.ofText("old.yaml", before.yaml()), after);
    }

    /** Returns a cluster with a pod on each of these nodes; a dash stands for one that is not scheduled. */
    private static Snapshot running(String... nodes) {
        Workload set = Workload.statefulSetsIn(Snapshot.ofText("", ETCD.yaml()).documents())
                .getFirst();
        String labels = set.podLabels().toString().replace("=", ": ");
        String pod =
                "{apiVersion: v1, kind: Pod, metadata: {name: %s, namespace: %s, labels: %s}, spec: {nodeName: '%s'}}";
        List<String> printed = new ArrayList<>(List.of(
                ETCD.yaml(),
                pod.formatted("orders", "shop", "{app: orders}", "a"),
                pod.formatted("etcd-0", "staging", labels, "b")));
        for (int i = 0; i < nodes.length; i++) {
            printed.add(pod.formatted("etcd-" + i, "shop", labels, nodes[i].replace("-", "")));
        }
        return Snapshot.ofCluster(printed);
    }

    @Test
    void manifestsAloneCannotRuleItOut() {
        assertThat(risks(ETCD, ETCD.requireNodeSpread().yaml()))
                .singleElement()
                .asString()
                .contains("plan --live", ".preferNodeSpread()");
        assertThat(risks(ETCD, ETCD.yaml().replace("ScheduleAnyway", "DoNotSchedule")))
                .hasSize(1);
    }

    @Test
    void onlyANewRequirementForSeveralRunningMembersIsARisk() {
        assertThat(risks(ETCD, ETCD.cpu("2").yaml())).isEmpty();
        assertThat(risks(ETCD, ETCD.requireZoneSpread().yaml())).isEmpty();
        assertThat(risks(ETCD.requireNodeSpread(), ETCD.yaml())).isEmpty();
        assertThat(risks(
                        ETCD.requireNodeSpread(),
                        ETCD.requireNodeSpread().cpu("2").yaml()))
                .isEmpty();
        assertThat(risks(ETCD.replicas(1), ETCD.requireNodeSpread().yaml())).isEmpty();
    }

    @Test
    void membersThatAreApartHaveNoRisk() {
        assertThat(risks(running("a", "b", "c"), ETCD.requireNodeSpread().yaml()))
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
                    a b a | etcd-0, etcd-2 share the node a
                    a b - | the node of etcd-2 is unknown
                    a b   | the node of etcd-2 is unknown
                    """)
    void aSharedOrUnknownNodeIsARisk(String nodes, String fact) {
        assertThat(risks(running(nodes.split(" ", -1)), ETCD.requireNodeSpread().yaml()))
                .singleElement()
                .asString()
                .contains(fact, ".preferNodeSpread()");
    }
}
