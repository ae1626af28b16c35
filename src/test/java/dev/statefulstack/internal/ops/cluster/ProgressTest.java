package dev.statefulstack.internal.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.doctor.Doctor;
import dev.statefulstack.internal.ops.doctor.StackFilter;
import java.io.OutputStream;
import java.io.PrintStream;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a wait shows, and which stacks it has diagnosed. */
class ProgressTest {
    private static String workload(String kind, String name, String stack, int desired, int pods, int ready) {
        return """
   ---
   apiVersion: apps/v1
   kind: %s
   metadata: {name: %s, namespace: shop, labels: {app.kubernetes.io/instance: %s}}
   spec: {replicas: %d, template: {spec: {containers: [{name: server}]}}}
   status: {replicas: %5$d, updatedReplicas: %5$d, readyReplicas: %6$d}
   """.formatted(kind, name, stack, desired, pods, ready);
    }

    @Test
    void itCountsMembersAndDiagnosesOnlyUnfinishedStacks() {
        String live = workload("StatefulSet", "db", "db", 3, 3, 3)
                + workload("Deployment", "db-pooler", "db", 2, 2, 2)
                + workload("StatefulSet", "kafka", "kafka", 0, 3, 3)
                + workload("StatefulSet", "etcd", "etcd", 3, 5, 5);
        List<Document> objects = Snapshot.ofText("live", live).documents();
        Waiter waiter = new Waiter(
                (timeout, input, arguments) -> new Kube.Result(0, live, ""),
                Timer.SYSTEM,
                new ProgressLog(new PrintStream(OutputStream.nullOutputStream()), Timer.SYSTEM),
                namespace -> {});

        assertThat(waiter.poll(objects, List.of(), WorkloadStatus::isComplete).status())
                .isEqualTo("ready: db 3/3, db-pooler 2/2, kafka stopping (3 pods left), etcd 3/3 (2 to be removed)");
        assertThat(new Doctor(StackFilter.only(waiter.stacksIn("shop"), objects), List.of(), List.of())
                        .report(List.of(), List.of())
                        .text())
                .contains("shop/kafka", "shop/etcd")
                .doesNotContain("shop/db");
    }
}
