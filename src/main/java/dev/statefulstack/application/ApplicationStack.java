package dev.statefulstack.application;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.plan.Plan;
import dev.statefulstack.stack.ApplicationBase;
import dev.statefulstack.stack.Connections;
import dev.statefulstack.stack.Option;
import dev.statefulstack.stack.Options;
import dev.statefulstack.stack.ProcessValidator;
import dev.statefulstack.stack.Settings;
import java.util.List;

/**
 * An application: a Deployment, a Job or a CronJob. A Deployment has a Service if it has a port. Only the image is required. The container
 * runs as user 1000 unless you call {@link #user}.
 */
@CheckReturnValue
public final class ApplicationStack extends ApplicationBase<ApplicationStack> {
    /** The workload's kind. */
    enum Kind {
        DEPLOYMENT,
        JOB,
        CRON_JOB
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
        rules.addAll(Connections.rules());
        return rules;
    }

    @Override
    protected void check(Settings settings, Report report) {
        new ApplicationValidator(settings, report).run();
    }

    @Override
    protected Plan plan(Settings settings) {
        return ApplicationPlanner.plan(settings);
    }

    @Override
    protected Plan finish(Plan plan, Settings settings) {
        return settings.options().get(KIND) == Kind.DEPLOYMENT
                ? plan
                : plan.asTask(
                        settings.options().find(SCHEDULE), settings.options().find(DEADLINE));
    }
}
