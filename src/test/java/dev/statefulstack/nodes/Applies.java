package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ControlPlane.Result;
import java.time.Duration;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@code statefulstack apply} on a scenario's manifests, as a process. Its output is in the scenario's {@code apply.log}. */
final class Applies {
    private static final int PAUSED = 3;
    private static final Pattern MANUAL_STEP =
            Pattern.compile("paused before step \\d+: it needs a person.* (--done \\w+)\\n.*\\n((?:    .*\\n)*)");

    private final Scenario scenario;
    private final String apply;

    Applies(Scenario scenario) {
        this(scenario, "--delete-data --end-rollback --accept-risk restore-leaves-later-data");
    }

    Applies(Scenario scenario, String flags) {
        this.scenario = scenario;
        apply = NamespaceAdmin.MAIN + "apply --yes --prune " + flags + " manifests.yaml";
    }

    /** At a manual step, it types the printed commands and continues. Returns the output of the last run. */
    String run() {
        return run(command -> command + " 2>&1 | tee -a apply.log");
    }

    private String run(UnaryOperator<String> script) {
        // It may run several rollouts, and has its own timeout for each.
        Result result =
                withManualSteps(scenario, done -> scenario.run(script.apply(apply + done), Duration.ofHours(1)));
        assertThat(result.exitCode()).as(result.out()).isZero();
        return result.out();
    }

    /**
     * Runs a command until it no longer pauses for a manual step, and types the commands of each such step.
     *
     * @param command takes the {@code --done} flags so far
     */
    static Result withManualSteps(Scenario scenario, Function<String, Result> command) {
        StringBuilder done = new StringBuilder();
        while (true) {
            Result result = command.apply(done.toString());
            Matcher step = MANUAL_STEP.matcher(result.out() + result.err());
            if (result.exitCode() != PAUSED || !step.find()) {
                return result;
            }
            scenario.type(step.group(2));
            done.append(' ').append(step.group(1));
        }
    }

    /** Sends SIGKILL as soon as a line of the progress matches the extended regular expression. */
    void killAt(String line) {
        scenario.type(killed(apply, line));
    }

    /** As {@link #run()}, but sends SIGKILL as soon as the waiting shell command ends. */
    void killAfter(String wait) {
        run(command -> """
                : >killed.log
                %s >killed.log 2>&1 &
                %s &
                status=0
                wait -n || status=$?
                kill -KILL $(jobs -pr) || true
                tee -a apply.log <killed.log
                exit $status
                """.formatted(command, wait));
    }

    /** Returns the shell commands that kill any command at a line of its progress. */
    static String killed(String command, String line) {
        return """
                : >killed.log
                %s >killed.log 2>&1 &
                until grep -qsE '^ *[0-9]+:[0-9]+ .*(%s)' killed.log; do
                  kill -0 $! || { cat killed.log; exit 1; }
                  sleep 0.2
                done
                kill -KILL $!
                cat killed.log >>apply.log
                """.formatted(command, line);
    }
}
