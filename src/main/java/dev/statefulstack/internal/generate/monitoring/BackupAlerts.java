package dev.statefulstack.internal.generate.monitoring;

import dev.statefulstack.internal.model.backup.BackupSchedule;
import dev.statefulstack.internal.model.backup.BackupSettings;
import java.util.List;

/** The alerts about a stack's backups. They need only kube-state-metrics. */
public final class BackupAlerts {
    private BackupAlerts() {}

    /** Takes the final names of the CronJobs for the backup and for its test. */
    public static List<Alert> of(BackupSettings backup, String namespace, List<String> cronJobs) {
        return List.of(
                Alert.critical(
                        "BackupTooOld",
                        10,
                        olderThan(backup.schedule().period(), namespace, cronJobs.get(0)),
                        "The last successful backup is overdue.",
                        "A restore would lose more data than planned."),
                Alert.warning(
                        "RestoreTestTooOld",
                        10,
                        olderThan(backup.schedule().testPeriod(), namespace, cronJobs.get(1)),
                        "The last successful restore test is overdue.",
                        "The backups may be unusable, and none expires."));
    }

    /** The time of the last success is missing until there is one. Source: kubernetes/kubernetes issue 102642. */
    private static String olderThan(BackupSchedule.Period period, String namespace, String cronJob) {
        String labels = "{namespace=\"" + namespace + "\",cronjob=\"" + cronJob + "\"}";
        return "time() - (kube_cronjob_status_last_successful_time" + labels + "\nor kube_cronjob_created" + labels
                + ") > " + period.overdueHours + " * 3600";
    }
}
