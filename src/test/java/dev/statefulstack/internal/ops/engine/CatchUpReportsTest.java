package dev.statefulstack.internal.ops.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.CatchUp;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.sweep.SimulatedCluster;
import java.util.List;
import org.junit.jupiter.api.Test;

class CatchUpReportsTest {
    @Test
    void onlyANewMinimumIsProgress() {
        Workload set = Workload.statefulSetsIn(Snapshot.ofText(
                                "db.yaml", StatefulStack.kafka("db").replicas(3).yaml())
                        .documents())
                .getFirst();
        Document pod = Snapshot.ofText(
                        "pod.yaml",
                        "{apiVersion: v1, kind: Pod, metadata: {name: db-0}, status: {containerStatuses: [{name: %s, state: {running: {}}}]}}"
                                .formatted(Nodes.text(set.mainContainer(), "name")))
                .documents()
                .getFirst();
        List<String> lines = List.of(
                "it is fenced",
                "9 partitions",
                "12 partitions",
                "9 partitions",
                "it is fenced",
                "4 partitions",
                "4 partitions, and 80 KiB",
                "4 partitions, and 90 KiB",
                "5 partitions, and 1 KiB",
                "4 partitions, and 70 KiB",
                "3 partitions, and 99 KiB");
        CatchUpReports reports = new CatchUpReports(new SimulatedCluster()
                .answers(
                        "cat " + CatchUp.REPORT,
                        lines.stream()
                                .map(line -> SimulatedCluster.ok(CatchUp.PREFIX + line + "\n"))
                                .toArray(Kube.Result[]::new)));

        assertThat(lines.stream().flatMap(line -> reports.advance(new LiveStack.Member(set, "db-0", pod)).stream()))
                .containsExactly(
                        "db-0 has not caught up: it is fenced",
                        "db-0 has not caught up: 9 partitions",
                        "db-0 has not caught up: 4 partitions",
                        "db-0 has not caught up: 4 partitions, and 80 KiB",
                        "db-0 has not caught up: 4 partitions, and 70 KiB",
                        "db-0 has not caught up: 3 partitions, and 99 KiB");
    }
}
