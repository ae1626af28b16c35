package dev.statefulstack.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

/** etcd's corruption checks, and the note about {@code .bootstrapped()}. */
class EtcdOptionsTest {
    private static final EtcdStack ETCD = StatefulStack.etcd("etcd").namespace("production");

    @Test
    void theFlagsFitTheVersion() {
        assertThat(ETCD.yaml()).contains("InitialCorruptCheck=true").doesNotContain("--experimental");
        assertThat(ETCD.image("quay.io/coreos/etcd:v3.5.32").yaml())
                .contains("--experimental-initial-corrupt-check=true", "--experimental-corrupt-check-time=10m")
                .doesNotContain("--feature-gates");
    }

    @Test
    void aVariableReplacesItsFlag() {
        assertThat(ETCD.env("ETCD_FEATURE_GATES", "CompactHashCheck=true").yaml())
                .contains("--corrupt-check-time")
                .doesNotContain("--feature-gates");
        assertThat(ETCD.env("ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME", "1h").yaml())
                .doesNotContain("--corrupt-check-time");
    }

    @Test
    void planSuggestsBootstrappedOnceTheClusterRuns() {
        assertThat(plan(3, ETCD).hint()).contains("StatefulSet production/etcd is running: add .bootstrapped()");
        assertThat(plan(1, ETCD).hint()).isEmpty();
        assertThat(plan(3, ETCD.bootstrapped()).hint()).isEmpty();
    }

    private static Change plan(int ready, EtcdStack now) {
        String kind = "kind: StatefulSet\n";
        String applied = ETCD.yaml();
        String stored = applied.replace(kind, kind + "status: {readyReplicas: " + ready + "}\n");
        return Changes.between(Snapshot.ofCluster(List.of(stored)), Snapshot.ofText("etcd.yaml", now.yaml()));
    }

    @Test
    void aBootstrappedClusterNeverHashesItsWholeDatabase() {
        assertThat(ETCD.bootstrapped().yaml())
                .contains("--feature-gates=CompactHashCheck=true")
                .doesNotContainIgnoringCase("corrupt");
        assertThat(ETCD.bootstrapped().image("quay.io/coreos/etcd:v3.5.21").yaml())
                .contains("--experimental-compact-hash-check-enabled=true")
                .doesNotContainIgnoringCase("corrupt");
        assertThat(ETCD.bootstrapped()
                        .config("feature-gates", "InitialCorruptCheck=true")
                        .yaml())
                .contains("CompactHashCheck=true,InitialCorruptCheck=true");
    }
}
