package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ControlPlane.Result;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Runs {@code statefulstack apply} on a scenario's manifests, as a process. Its output is in the scenario's {@code apply.log}. */
final class Applies {
    private static final String APPLY = NamespaceAdmin.JAVA
            + "dev.statefulstack.Main apply --yes --prune --delete-data --end-rollback manifests.yaml";
    private static final int PAUSED = 3;
    private static final Pattern MANUAL_STEP =
            Pattern.compile("paused before step \\d+: it needs a person.* (--done \\w+)\\n.*\\n((?:    .*\\n)*)");

    private final Scenario scenario;

    Applies(Scenario scenario) {
        this.scenario = scenario;
    }

    /** At a manual step, it types the printed commands and continues. Returns the output of the last run. */
    String run() {
        StringBuilder done = new StringBuilder();
        while (true) {
            Result result = scenario.run(APPLY + done + " 2>&1 | tee -a apply.log");
            Matcher step = MANUAL_STEP.matcher(result.out());
            if (result.exitCode() != PAUSED || !step.find()) {
                assertThat(result.exitCode()).as(result.out()).isZero();
                return result.out();
            }
            scenario.type(step.group(2));
            done.append(' ').append(step.group(1));
        }
    }

    /** Sends SIGKILL as soon as a line of the progress matches the extended regular expression. */
    void killAt(String line) {
        scenario.type(killed(APPLY, line));
    }

    /** The shell commands that do so to any command with such a progress. */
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
