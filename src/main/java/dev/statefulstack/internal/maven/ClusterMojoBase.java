package dev.statefulstack.internal.maven;

import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** A goal that changes the cluster of the selected environment. */
public abstract class ClusterMojoBase extends StacksMojoBase {
    /** The kubectl context. Default: the one that the environment names, or else the current one. */
    @Parameter(property = "statefulstack.context")
    private @Nullable String context;

    /** The same as environments, and takes precedence. */
    @Parameter(property = "statefulstack.environment")
    private @Nullable String environment;

    @Override
    boolean signsCertificates() {
        return true;
    }

    @Override
    @Nullable
    String environment() {
        return environment;
    }

    @Override
    String parameter(String option) {
        return option.equals("environment") ? option : super.parameter(option);
    }

    /** Returns the command with the options that select the stacks and the cluster. */
    final List<String> clusterCommand(String name) throws MojoExecutionException {
        List<String> command = command(name);
        if (context != null) {
            command.add("--context=" + context);
        }
        return command;
    }
}
