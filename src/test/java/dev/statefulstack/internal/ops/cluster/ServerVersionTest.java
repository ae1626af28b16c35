package dev.statefulstack.internal.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ServerVersionTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "Client Version: v1.29.4\nServer Version: v1.28.9-gke.1",
                "Kustomize Version: v5.0.1\nServer Version: version.Info{Major:\"1\", Minor:\"28\", GitVersion:\"v1.28.9\"}"
            })
    void everySupportedKubectlTellsIt(String printed) {
        Kube kube = (_, _, _) -> new Kube.Result(0, printed, "");

        assertThat(new Cluster(kube, Timer.SYSTEM, "", System.err).version()).hasToString("1.28");
    }
}
