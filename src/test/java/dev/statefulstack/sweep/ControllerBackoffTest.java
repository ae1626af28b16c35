package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.ops.cluster.Kube;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** After a long hold, the StatefulSet controller creates no pod until something changes. */
class ControllerBackoffTest {
    @Test
    void replaceWakesTheControllerAndLeavesNoAnnotation() {
        Procedure replace = Procedure.replace(
                "", StatefulStack.postgresql("db").namespace("shop").yaml(), "db-2");
        SimulatedCluster cluster = replace.start();
        AtomicBoolean sleeps = new AtomicBoolean();
        List<String> patches = new ArrayList<>();
        Kube kube = (timeout, input, words) -> {
            String line = String.join(" ", words);
            if (sleeps.get()) {
                cluster.store.objects.remove("pod/db-2");
            }
            if (line.contains("delete pod db-2")) {
                sleeps.set(true);
            } else if (line.contains("patch statefulset/db")) {
                sleeps.set(false);
                patches.add(line);
            }
            return cluster.run(timeout, input, words);
        };

        Procedure.Outcome outcome = replace.run(kube, cluster);

        assertThat(outcome.isSuccess()).as(outcome.output()).isTrue();
        assertThat(patches).hasSize(2);
        assertThat(cluster.store.objects.get("statefulset/db").toString()).doesNotContain("statefulstack.dev/wake");
    }
}
