package dev.statefulstack.internal.ops.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.sweep.SimulatedCluster;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** A backup Job completes after an hour, and the wait allows ten minutes without progress. */
class JobWatchTest {
    private static final String SPEC =
            "{containers: [{name: first-backup, command: [busybox, sh, " + BackupPaths.SCRIPT + "]}]}";
    private static final String JOB =
            "{apiVersion: batch/v1, kind: Job, metadata: {name: db-first-backup, namespace: shop},"
                    + " spec: {template: {spec: " + SPEC
                    + "}}, status: {conditions: [{type: Complete, status: '%s'}]}}";
    private static final String POD =
            "{apiVersion: v1, kind: Pod, metadata: {name: run, namespace: shop, labels: {app.kubernetes.io/instance: db}},"
                    + " spec: " + SPEC + ", status: {containerStatuses: [{name: first-backup, %s}]}}";
    private static final String RUNNING = "state: {running: {startedAt: '1'}}";

    private final Timer timer = new SimulatedCluster();
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    /** The status of a member's init container in each minute. */
    private LongFunction<String> check = minute -> RUNNING;

    private String job = JOB;

    /** Both functions get the minute. */
    private void await(LongFunction<String> container, LongFunction<String> log) {
        Kube kube = (timeout, input, words) -> {
            long minute = timer.now().toMinutes();
            if (words.contains("--selector=app.kubernetes.io/instance=db")) {
                return new Kube.Result(0, member(check.apply(minute)), "");
            }
            String answer = words.contains("logs")
                    ? log.apply(minute)
                    : words.contains("pods")
                            ? POD.formatted(container.apply(minute))
                            : job.formatted(minute < 60 ? "False" : "True");
            return new Kube.Result(0, answer, "");
        };
        new Waiter(
                        kube,
                        timer,
                        new ProgressLog(new PrintStream(output, true, StandardCharsets.UTF_8), timer),
                        namespace -> {})
                .untilAll(
                        Duration.ofMinutes(10),
                        Snapshot.ofText("job.yaml", JOB.formatted("False")).documents(),
                        WorkloadStatus::isComplete);
    }

    private static String member(String status) {
        return "{apiVersion: v1, kind: Pod, metadata: {name: db-0, namespace: shop, uid: member},"
                + " status: {initContainerStatuses: [{name: backup-check, " + status + "}]}}";
    }

    private static String failed(long attempt, String exitCode) {
        return "restartCount: %d, state: {terminated: {startedAt: '%1$03d', exitCode: %s, message: 'error: there is no bucket'}}"
                .formatted(attempt, exitCode);
    }

    @Test
    void aBackupMayTakeAsLongAsItCopies() {
        await(minute -> RUNNING, minute -> "progress: " + minute + " MiB copied\n");

        assertThat(output.toString(StandardCharsets.UTF_8)).contains("59 MiB copied)");
    }

    @Test
    void itsProgressAndItsErrorAreRedacted() {
        String url = "s3:https://key:q739155@store";
        assertThatThrownBy(() -> await(
                        minute -> failed(minute, BackupPaths.MISCONFIGURED).replace("bucket", url), minute -> ""))
                .hasMessageContaining("there is no s3:https://key:***@store");
        await(minute -> RUNNING, minute -> "progress: " + minute + " MiB copied to " + url + "\n");

        assertThat(output.toString(StandardCharsets.UTF_8)).contains("59 MiB copied to s3:https://key:***@store");
    }

    @Test
    void oneThatStallsTimesOut() {
        assertThatThrownBy(
                        () -> await(minute -> RUNNING, minute -> "progress: " + Math.min(minute, 20) + " MiB copied\n"))
                .hasMessageContaining("no progress for 600 s");
        assertThat(timer.now().toMinutes()).isEqualTo(30);
    }

    @Test
    void aWrongStoreEndsTheWaitAfterTwoRetries() {
        assertThatThrownBy(() -> await(minute -> failed(minute, BackupPaths.MISCONFIGURED), minute -> ""))
                .hasMessageContaining("cannot use the backup store: there is no bucket");
        assertThat(timer.now().toMinutes()).isEqualTo(2);
    }

    @Test
    void aStackThatWaitsForARestoreEndsTheWait() {
        check = minute -> failed(minute, "1").replace("there is no bucket", BackupPaths.WOULD_START_EMPTY);

        assertThatThrownBy(() -> await(minute -> RUNNING, minute -> ""))
                .hasMessageContaining("Pod shop/db-0 waits for a restore: this stack would start empty");
        assertThat(timer.now().toMinutes()).isEqualTo(2);
    }

    @Test
    void itsPodsGetTimeToNoticeThatItMayStartEmpty() {
        check = minute -> failed(minute, "1").replace("there is no bucket", BackupPaths.WOULD_START_EMPTY);
        job = JOB.replace("command:", "env: [{name: STARTS_EMPTY, value: 'yes'}], command:");

        await(minute -> RUNNING, minute -> "progress: " + minute + " MiB copied\n");

        assertThat(timer.now().toMinutes()).isEqualTo(60);
    }

    @Test
    void anOlderOrAnotherFailureDoesNot() {
        await(
                minute -> minute < 4 ? failed(7, BackupPaths.MISCONFIGURED) : minute < 8 ? failed(8, "1") : RUNNING,
                minute -> "progress: " + minute + " MiB copied\n");

        assertThat(timer.now().toMinutes()).isEqualTo(60);
    }
}
