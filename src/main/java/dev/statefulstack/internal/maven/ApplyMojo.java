package dev.statefulstack.internal.maven;

import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.jspecify.annotations.Nullable;

/**
 * Shows the plan for the project's stacks, asks, and runs it with your kubectl. After an interruption, the same goal continues.
 * It also fails when it pauses for a person.
 */
@Mojo(name = "apply", requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME, threadSafe = true)
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public final class ApplyMojo extends ProcedureMojoBase {

    /** Also runs steps that delete data, such as the PVCs of removed members. */
    @Parameter(property = "statefulstack.deleteData", defaultValue = "false")
    private boolean deleteData;

    /** Also runs steps that make a rollback impossible, such as finalizing a Kafka upgrade. */
    @Parameter(property = "statefulstack.endRollback", defaultValue = "false")
    private boolean endRollback;

    /** The ids of steps that you have done by hand. */
    @Parameter(property = "statefulstack.done")
    private List<@Nullable String> done;

    /** The rules by which the change may be at risk, although no step removes the risk. */
    @Parameter(property = "statefulstack.acceptRisk")
    private List<@Nullable String> acceptRisk;

    /** Also shows each changed object and field in the plan. */
    @Parameter(property = "statefulstack.details", defaultValue = "false")
    private boolean details;

    /** How fast a Kafka broker copies reassigned partitions, in bytes per second. Default: 50Mi. */
    @Parameter(property = "statefulstack.throttle")
    private @Nullable String throttle;

    @Override
    void run(Library library) throws MojoExecutionException, MojoFailureException {
        List<String> command = clusterCommand("apply");
        command.addAll(List.of("--delete-data=" + deleteData, "--end-rollback=" + endRollback, "--details=" + details));
        items("done", done, "3fa9c1").forEach(id -> command.add("--done=" + id));
        items("acceptRisk", acceptRisk, "sts-even-voters").forEach(rule -> command.add("--accept-risk=" + rule));
        if (throttle != null) {
            command.add("--throttle=" + throttle);
        }
        runProcedure(library, command);
    }
}
