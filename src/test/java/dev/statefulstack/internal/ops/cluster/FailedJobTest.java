package dev.statefulstack.internal.ops.cluster;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.change.Snapshot;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailedJobTest {
    @ParameterizedTest
    @CsvSource({"Never, kubectl -n shop logs job/logins", "OnFailure, has deleted its pod with the log"})
    void theErrorSaysWhetherThereIsALog(String policy, String advice) {
        String job =
                "{apiVersion: batch/v1, kind: Job, metadata: {name: logins, namespace: shop}, spec: {template: {spec: {restartPolicy: "
                        + policy + "}}}, status: {conditions: [{type: Failed, status: 'True'}]}}";
        Waiter waiter = new Waiter(
                (timeout, input, words) -> new Kube.Result(0, job, ""),
                Timer.SYSTEM,
                new ProgressLog(System.out, Timer.SYSTEM),
                namespace -> {});

        assertThatThrownBy(() -> waiter.poll(Snapshot.ofText("", job).documents(), List.of(), status -> true))
                .hasMessageContainingAll(advice, "delete the Job");
    }
}
