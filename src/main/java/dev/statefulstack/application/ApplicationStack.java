package dev.statefulstack.application;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.Autoscaled;
import dev.statefulstack.internal.generate.ExternalApplication;
import dev.statefulstack.internal.generate.ProcessValidator;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.StackModel;
import dev.statefulstack.stack.ApplicationBase;
import dev.statefulstack.stack.KnownRules;
import java.util.List;

/**
 * An application: a Deployment, a Job or a CronJob. A Deployment has a Service if it has a port. Only the image is required. The container
 * runs as user 1000 unless you call {@link #user}. An {@linkplain #external external} application has no workload, and needs no image.
 */
@CheckReturnValue
public final class ApplicationStack extends ApplicationBase<ApplicationStack> {
    /** The workload's kind. */
    enum Kind {
        DEPLOYMENT,
        JOB,
        CRON_JOB,
        EXTERNAL
    }

    static final Option<Kind> KIND = Option.of("deployment");
    static final Option<String> SCHEDULE = Option.of("cronJob");
    static final Option<Integer> DEADLINE = Option.of("deadline");

    private ApplicationStack(Options options) {
        super(options);
    }

    /** Creates a Deployment with this name. */
    public static ApplicationStack deployment(String name) {
        return named(name, Kind.DEPLOYMENT);
    }

    /** Creates a Job, whose name is this name with a checksum. */
    public static ApplicationStack onlyJob(String name) {
        return named(name, Kind.JOB);
    }

    /** Creates a CronJob with this name. */
    public static ApplicationStack cronJob(String name, String schedule) {
        return named(name, Kind.CRON_JOB).record(SCHEDULE, schedule, name, schedule);
    }

    /** Creates an application that another tool deploys. Its only object is the ConfigMap {@code <name>-connections}. */
    public static ApplicationStack external(String name) {
        return new ApplicationStack(
                options(name, "250m", "512Mi").orElse(KIND, Kind.EXTERNAL).orElse(ExternalApplication.OPTION, true));
    }

    private static ApplicationStack named(String name, Kind kind) {
        return new ApplicationStack(options(name, "250m", "512Mi").orElse(KIND, kind));
    }

    /** Fails a run of a Job or CronJob after this time, including its retries. Default: none, so a stuck run blocks its CronJob. */
    public ApplicationStack deadline(int seconds) {
        return set(DEADLINE, seconds);
    }

    /** Undoes {@link #deadline}. */
    public ApplicationStack withoutDeadline() {
        return unset(DEADLINE);
    }

    /** Omits {@code spec.replicas}, so that an autoscaler can set it. {@link #replicas} is then only the expected size. */
    public ApplicationStack autoscaled() {
        return record(Autoscaled.OPTION, true);
    }

    /** Undoes {@link #autoscaled}. */
    public ApplicationStack withoutAutoscaled() {
        return unset(Autoscaled.OPTION);
    }

    /**
     * Sets a label that the pods of an external application have already. Its servers admit the pods with all such labels. Default: a
     * label that the patch adds.
     */
    public ApplicationStack podSelector(String key, String value) {
        return put(ExternalApplication.POD_SELECTOR, entry(key, value), key, value);
    }

    /** Removes a label that {@link #podSelector} added. */
    public ApplicationStack withoutPodSelector(String key) {
        return unset(ExternalApplication.POD_SELECTOR, key, "withoutPodSelector");
    }

    @Override
    protected ApplicationStack copy(Options options) {
        return new ApplicationStack(options);
    }

    @Override
    protected boolean hasStatefulSets() {
        return false;
    }

    @Override
    protected List<Rule> rules() {
        List<Rule> rules = ProcessValidator.rulesWith(ApplicationValidator.class);
        rules.addAll(KnownRules.ofConnections());
        return rules;
    }

    @Override
    protected void check(Settings settings, Report report) {
        new ApplicationValidator(settings, report).run();
    }

    @Override
    protected StackModel model(Settings settings) {
        return settings.options().get(KIND) == Kind.EXTERNAL
                ? ExternalApplication.model(settings)
                : ApplicationModeler.model(settings);
    }

    @Override
    protected StackModel finish(StackModel model, Settings settings) {
        return switch (settings.options().get(KIND)) {
            case DEPLOYMENT -> model;
            case EXTERNAL -> ExternalApplication.withoutWorkload(model, settings);
            case JOB, CRON_JOB ->
                model.asTask(
                        settings.options().find(SCHEDULE), settings.options().find(DEADLINE));
        };
    }
}
