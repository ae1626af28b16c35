package dev.statefulstack.internal.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.plan.checks.StopAndStartTest;
import dev.statefulstack.stack.ServerBase;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The advice for a stack that moves to another namespace. */
class RelocationTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            kafka         | true  | MirrorMaker 2  | .clusterId(
            cassandra     | true  | .restoredFrom  | .clusterName("db")
            elasticsearch | true  | .restoredFrom  | .bootstrapped()
            zookeeper     | true  | .restoredFrom  | the same server ids
            rabbitmq      | false | shovels        | node names
            etcd          | false | .restoredFrom  | peer URLs
            postgresql    | false | .restoredFrom  | scope
            valkey        | false | .restoredFrom  | Sentinel
            redis         | false | .restoredFrom  | Sentinel
            """)
    void eachSystemSaysWhatItNeeds(String system, boolean reusesVolumes, String copy, String volumes) {
        ServerBase<?> stack = StopAndStartTest.stack(system);
        Change change = Changes.between(
                Snapshot.ofText("old.yaml", stack.yaml()),
                Snapshot.ofText("new.yaml", stack.namespace("store").yaml()));
        assertThat(change.isApplicable()).isFalse();
        assertThat(change.verdicts())
                .filteredOn(Verdict::id, "sts-renamed")
                .isNotEmpty()
                .allSatisfy(verdict -> {
                    String fix = verdict.remedy().fix();
                    assertThat(fix).contains(copy, volumes);
                    assertThat(fix.contains("bind the new PVC")).isEqualTo(reusesVolumes);
                    assertThat(fix.contains("restore")).isEqualTo(copy.equals(".restoredFrom"));
                });
    }
}
