package dev.statefulstack.stack;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.monitoring.Alert;
import dev.statefulstack.internal.generate.monitoring.BackupAlerts;
import dev.statefulstack.internal.generate.monitoring.Monitoring;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.PrometheusSettings;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.internal.model.Task;
import dev.statefulstack.internal.model.backup.BackupSettings;
import java.util.List;
import java.util.Objects;

/** Adds monitoring to a model, and reports disabled alerts that do not exist. */
final class Monitored extends ChecksBase {
    private Monitored(Settings settings, Report report) {
        super(settings, report);
    }

    static StackModel model(
            StackBase<?> stack, StackModel model, PrometheusSettings watcher, Settings settings, Report report) {
        Monitoring monitoring = monitoring(stack, model, watcher, settings);
        new Monitored(settings, report).check(watcher, monitoring);
        return monitoring.model(settings.isStopped());
    }

    static Monitoring monitoring(StackBase<?> stack, StackModel model, PrometheusSettings watcher, Settings settings) {
        // The certificate probe is a pod per stack, which takes too much of a laptop's memory.
        boolean probesTls = settings.options().find(CommonOptions.DEVELOPMENT) == null;
        return new Monitoring(
                model,
                watcher,
                stack.signals(settings).with(backupAlerts(model, settings)),
                port -> probesTls && stack.clientNeeds(settings, port).encrypted());
    }

    private static List<Alert> backupAlerts(StackModel model, Settings settings) {
        BackupSettings backup = settings.backup();
        List<String> cronJobs = model.parts().tasks().stream()
                .filter(Task::isBackup)
                .map(task -> JobNames.ofCronJob(Task.name(settings.name(), task.purpose())))
                .toList();
        return backup == null || cronJobs.isEmpty()
                ? List.of()
                : BackupAlerts.of(backup, model.target().namespace(), cronJobs);
    }

    private void check(PrometheusSettings watcher, Monitoring monitoring) {
        Setting<?> call = Objects.requireNonNull(settings.monitoring());
        for (String name : watcher.disabledAlerts()) {
            // An environment may name the alerts of its other stacks: see UnmatchedNames.
            if (!call.isShared() && !monitoring.hasAlert(name)) {
                add(
                        NO_EFFECT,
                        call,
                        "the stack has no alert '" + name + "'",
                        "use one of " + String.join(", ", monitoring.alertNames()));
            }
        }
    }
}
