package dev.statefulstack.internal.maven;

import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.jspecify.annotations.Nullable;

/** Lists the backups of the project's stacks with their restore tests, and prints the call that restores the most data. */
@Mojo(name = "backups", requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME, threadSafe = true)
public final class BackupsMojo extends ClusterMojoBase {
    /** Takes a backup first, and waits for it. */
    @Parameter(property = "statefulstack.backups.now", defaultValue = "false")
    private boolean now;

    /** Runs the restore test first, and waits for it. Old backups expire if it passes. */
    @Parameter(property = "statefulstack.backups.test", defaultValue = "false")
    private boolean test;

    /** Only this stack, as NAME or NAMESPACE/NAME. Default: all that have backups. */
    @Parameter(property = "statefulstack.backups.stack")
    private @Nullable String stack;

    /** How long to wait for each Job, such as 90s or 6h. Default: 24h. */
    @Parameter(property = "statefulstack.backups.timeout")
    private @Nullable String timeout;

    @Override
    void run(Library library) throws MojoExecutionException, MojoFailureException {
        List<String> command = clusterCommand("backups");
        command.addAll(List.of("--now=" + now, "--test=" + test));
        if (stack != null) {
            command.add("--stack=" + stack);
        }
        if (timeout != null) {
            command.add("--timeout=" + timeout);
        }
        report(library.run(command), null);
    }
}
