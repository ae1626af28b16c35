package dev.statefulstack.internal.maven;

import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Parameter;

/** A goal that shows steps, asks, and runs them in a cluster. */
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
abstract class ProcedureMojoBase extends ClusterMojoBase {
    /** Does not ask. It does not cover steps that delete data or end rollback. */
    @Parameter(property = "statefulstack.yes", defaultValue = "false")
    private boolean yes;

    /** Disrupts a system even if it is unhealthy, because this change is the repair. */
    @Parameter(property = "statefulstack.repair", defaultValue = "false")
    private boolean repair;

    /** Assumes that ready pods are healthy, and runs no health check in them. For users without pods/exec. */
    @Parameter(property = "statefulstack.skipHealthChecks", defaultValue = "false")
    private boolean skipHealthChecks;

    /** Does not suspend or resume Argo CD or Flux. Suspend the tool yourself first. */
    @Parameter(property = "statefulstack.ignoreGitops", defaultValue = "false")
    private boolean ignoreGitops;

    /** For one command, and for a wait without progress, such as 90s or 6h. */
    @Parameter(property = "statefulstack.timeout", defaultValue = "15m")
    private String timeout;

    final void runProcedure(Library library, List<String> command) throws MojoExecutionException, MojoFailureException {
        command.addAll(List.of(
                "--yes=" + yes,
                "--repair=" + repair,
                "--skip-health-checks=" + skipHealthChecks,
                "--ignore-gitops=" + ignoreGitops,
                "--timeout=" + timeout));
        // The user must see the plan before the question, also with mvn -q.
        Library.Outcome outcome = library.run(command, new LineStream(line -> show(withProperties(line))));
        report(outcome, null);
    }

    private void show(String line) {
        try {
            GoalOutput.write(line + "\n", null, mavenVersion());
        } catch (MojoExecutionException e) {
            getLog().warn(e.getMessage());
        }
    }
}
