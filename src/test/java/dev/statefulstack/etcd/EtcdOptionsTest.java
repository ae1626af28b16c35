package dev.statefulstack.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.compat.LastRelease;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** etcd's corruption checks, and the note about a cluster that could bootstrap again. */
class EtcdOptionsTest {
    private static final EtcdStack ETCD = StatefulStack.etcd("etcd").namespace("production");
    private static final String OLD = "quay.io/coreos/etcd:v3.5.4";

    @Test
    void theFlagsFitTheVersion() {
        assertThat(ETCD.yaml()).contains("CompactHashCheck=true").doesNotContain("--experimental", "corrupt-check");
        assertThat(ETCD.image("quay.io/coreos/etcd:v3.5.32").yaml())
                .contains("--experimental-compact-hash-check-enabled=true")
                .doesNotContain("--feature-gates", "corrupt-check");
        assertThat(ETCD.image(OLD).yaml())
                .contains("--experimental-initial-corrupt-check=true", "--experimental-corrupt-check-time=10m");
    }

    @Test
    void aVariableReplacesItsFlag() {
        assertThat(ETCD.env("ETCD_FEATURE_GATES", "CompactHashCheck=true").yaml())
                .doesNotContain("--feature-gates");
        assertThat(ETCD.image(OLD)
                        .env("ETCD_EXPERIMENTAL_CORRUPT_CHECK_TIME", "1h")
                        .yaml())
                .doesNotContain("corrupt-check-time");
    }

    @Test
    void noVariableBypassesTheGate() {
        assertThat(ETCD.env("ETCD_INITIAL_CLUSTER_STATE", "new").findings().toString())
                .contains("ETCD_INITIAL_CLUSTER_STATE is computed");
    }

    @Test
    void planNotesARunningClusterWithoutTheGate() throws IOException {
        String former = LastRelease.manifests().get("etcd/three-members");

        assertThat(plan(3, former).hint())
                .contains("StatefulSet production/etcd is running: apply the manifests of this release");
        assertThat(plan(1, former).hint()).isEmpty();
        assertThat(plan(3, ETCD.yaml()).hint()).isEmpty();
    }

    private static Change plan(int ready, String applied) {
        String kind = "kind: StatefulSet\n";
        String stored = applied.replace(kind, kind + "status: {readyReplicas: " + ready + "}\n");
        return Changes.between(Snapshot.ofCluster(List.of(stored)), Snapshot.ofText("etcd.yaml", applied));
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
