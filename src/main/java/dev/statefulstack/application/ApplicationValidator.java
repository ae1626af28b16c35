package dev.statefulstack.application;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.Autoscaled;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.Connections;
import dev.statefulstack.internal.generate.ExternalApplication;
import dev.statefulstack.internal.generate.ProcessValidator;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Group;
import dev.statefulstack.internal.text.values.CronSchedule;
import dev.statefulstack.plan.Env;
import org.jspecify.annotations.Nullable;

/** Validates the options of an application. */
final class ApplicationValidator extends ChecksBase {
    private static final Rule NOT_APPLICABLE = Rule.fatal(
            "application-option-unfit",
            "an application's pods have no identity or volume, and those of a Job run to completion without serving",
            "Kubernetes documentation: Deployments, Jobs");
    private static final Rule SCHEDULE = Rule.fatal(
            "schedule-illegal",
            "the API server rejects the CronJob",
            "Kubernetes documentation: CronJob, schedule syntax");

    private static final Rule DEADLINE = Rule.fatal("deadline-illegal", "a run needs time to finish", "statefulstack");

    ApplicationValidator(Settings settings, Report report) {
        super(settings, report);
    }

    void run() {
        Connections connections = new Connections(settings);
        connections.check(report);
        if (settings.options().get(ApplicationStack.KIND) == ApplicationStack.Kind.EXTERNAL) {
            checkExternal();
            return;
        }
        reportNoEffect(
                settings.options().setting(ExternalApplication.POD_SELECTOR),
                "the stack generates its pods and their labels",
                "remove the call, or use StatefulStack.externalApplication(\"" + settings.name() + "\")");
        ProcessValidator process = new ProcessValidator(settings, report, Group.Kind.STATELESS);
        process.runForApplication(connections.env());

        String stateful = "use StatefulStack.of(\"" + settings.name() + "\")";
        refuse(settings.storageSetting(), "an application has no PVCs", stateful + ", or .scratch(path)");
        if (settings.firstOrdinal() != 0) {
            refuse(settings.firstOrdinalSetting(), "an application's pods have no ordinal", stateful);
        }
        for (Setting<Env> env : settings.envSettings()) {
            if (env.get().source() == Env.Self.ORDINAL) {
                refuse(env, "an application's pods have no ordinal", stateful);
            }
        }
        if (settings.options().get(ApplicationStack.KIND) != ApplicationStack.Kind.DEPLOYMENT) {
            job(process);
            checkDeadline();
        } else {
            refuse(
                    settings.options().setting(ApplicationStack.DEADLINE),
                    "a Deployment's pods run without end",
                    "remove the call");
        }
    }

    private void checkExternal() {
        for (Setting<?> call : ExternalApplication.callsWithoutEffect(settings)) {
            reportNoEffect(
                    call,
                    "another tool deploys the application",
                    "remove the call, and set this in the application's own manifests");
        }
    }

    private void job(ProcessValidator process) {
        String fix = "remove the call, or use StatefulStack.deployment(\"" + settings.name() + "\")";
        for (Setting<?> setting : process.servingOptions()) {
            refuse(setting, "a Job has no ports, probes, init containers or grace period", fix);
        }
        if (settings.replicas() != 1) {
            refuse(settings.explicitReplicas(), "a Job runs one pod", fix);
        }
        refuse(settings.options().setting(Autoscaled.OPTION), "a Job runs one pod", fix);
        Setting<String> schedule = settings.options().setting(ApplicationStack.SCHEDULE);
        String text = schedule == null ? null : schedule.value();
        CronSchedule.Mistake mistake = text == null ? null : CronSchedule.mistakeIn(text);
        if (mistake != null) {
            add(SCHEDULE, schedule, "'" + text + "' is not a cron schedule: " + mistake.what(), mistake.fix());
        }
    }

    private void checkDeadline() {
        for (Setting<Integer> deadline : settings.options().given(ApplicationStack.DEADLINE)) {
            if (deadline.get() < 1) {
                add(
                        DEADLINE,
                        deadline,
                        "the deadline is " + deadline.get() + " s",
                        "use a positive number, or remove the call");
            }
        }
    }

    private void refuse(@Nullable Setting<?> setting, String what, String fix) {
        if (setting != null) {
            add(NOT_APPLICABLE, setting, what, fix);
        }
    }
}
