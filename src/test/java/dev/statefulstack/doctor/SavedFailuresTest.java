package dev.statefulstack.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** States that the severe failures left on real nodes, without the fields and log lines that do not matter here. */
class SavedFailuresTest {
    @ParameterizedTest
    @ValueSource(strings = {"cassandra"})
    void aFullVolumeIsNamedFromTheLogs(String system) {
        assertThat(SavedState.named(system + "-volumes-full").diagnosis())
                .containsPattern("cause: .*data-" + system + "-\\d is full")
                .doesNotContain("delete", "recover:");
    }

    @ParameterizedTest
    @ValueSource(strings = {"etcd", "rabbitmq"})
    void theSurvivorOfTwoLostDisksIsNamed(String system) {
        assertThat(SavedState.named(system + "-two-disks-lost").diagnosis())
                .contains("cause: 2 of 3 members are empty", "recover: rebuild the cluster from " + system + "-2")
                .doesNotContainPattern("delete .*" + system + "-2");
    }
}
