package dev.statefulstack.internal.ops.doctor;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import java.util.List;
import org.junit.jupiter.api.Test;

class BackupProblemsTest {
    private static final String CONTAINERS =
            "containers: [{name: %s, command: [busybox, sh, /etc/statefulstack/backup/backup.sh]}]";
    private static final String FAILED = """
            {phase: Failed, containerStatuses: [{state: {terminated: {exitCode: 1, message: "testing\\nerror: there is no bucket\\n"}}}]}""";

    private static String pod(String purpose, String hour, String status) {
        return """
                ---
                apiVersion: v1
                kind: Pod
                metadata: {name: db-%s-%s, namespace: shop, creationTimestamp: "2026-12-26T%2$s:00:00Z", labels: {app.kubernetes.io/instance: db}}
                spec: {%s}
                status: %s
                """.formatted(purpose, hour, CONTAINERS.formatted(purpose), status);
    }

    private static String cronJob(String purpose, String hour) {
        return """
                ---
                apiVersion: batch/v1
                kind: CronJob
                metadata: {name: db-%s, namespace: shop, labels: {app.kubernetes.io/instance: db}}
                spec: {jobTemplate: {spec: {template: {metadata: {labels: {app.kubernetes.io/instance: db}}, spec: {%s}}}}}
                status: {lastSuccessfulTime: "2026-12-26T%s:00:00Z"}
                """.formatted(purpose, CONTAINERS.formatted(purpose), hour);
    }

    private static Doctor.DoctorReport report(String yaml) {
        return new Doctor(Snapshot.ofText("kubectl", yaml).documents(), List.of(), List.of())
                .report(List.of(), List.of());
    }

    @Test
    void itExplainsTheLastRun() {
        Doctor.DoctorReport report =
                report(pod("first-backup", "01", "{phase: Succeeded}") + pod("backup", "02", FAILED));

        assertThat(report.text()).isEqualTo("""
                backup of shop/db: the last run has failed
                  cause: there is no bucket
                  next:  kubectl -n shop logs pod/db-backup-02
                """);
        assertThat(report.isHealthy()).isFalse();
    }

    @Test
    void aLaterSuccessEndsTheProblem() {
        assertThat(report(pod("backup", "02", FAILED) + pod("backup", "03", "{phase: Succeeded}"))
                        .text())
                .isEmpty();
        assertThat(report(pod("restore-test", "02", FAILED) + cronJob("restore-test", "03"))
                        .text())
                .isEmpty();
        assertThat(report(pod("restore-test", "02", FAILED) + cronJob("backup", "03"))
                        .text())
                .startsWith("restore test of shop/db");
    }

    @Test
    void aJobMayFailWhileItsServersStart() {
        String retrying =
                "{phase: Running, containerStatuses: [{restartCount: %d, lastState: {terminated: {exitCode: 1, message: not yet}}}]}";

        assertThat(report(pod("restore", "01", retrying.formatted(1))).text()).isEmpty();
        assertThat(report(pod("restore", "01", retrying.formatted(3))).text())
                .contains("restore of shop/db", "cause: not yet");
    }
}
