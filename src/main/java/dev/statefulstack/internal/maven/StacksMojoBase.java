package dev.statefulstack.internal.maven;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugins.annotations.Parameter;
import org.jspecify.annotations.Nullable;

/** A goal that works on the stacks of a project. */
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public abstract class StacksMojoBase extends LibraryMojoBase {
    /**
     * The StackProvider classes that define the stacks. Default: all public classes of the project that implement
     * StackProvider.
     */
    @Parameter(property = "statefulstack.providers")
    private List<@Nullable String> providers;

    /**
     * The environments to select: names, or patterns such as staging-*. Default: all, but a goal that changes a cluster needs it if there
     * are several.
     */
    @Parameter(property = "statefulstack.environments")
    private List<@Nullable String> environments;

    /** A jshell script, or a directory of scripts. Each subdirectory is an environment of the same name. */
    @Parameter(property = "statefulstack.scripts", defaultValue = "${project.basedir}/src/main/statefulstack")
    private File scripts;

    /** Also skips aggregator projects, which have no code. */
    @Override
    boolean isSkipped() {
        return super.isSkipped() || project().getPackaging().equals("pom");
    }

    @Override
    final boolean usesClasses() {
        return true;
    }

    /** Returns the selection in the singular, which takes precedence. If a goal ignored it, that goal would work on all environments. */
    @Nullable
    String environment() {
        return session().getUserProperties().getProperty("statefulstack.environment");
    }

    /** Returns the command with the options that select the sources of stacks, and the environments. */
    final List<String> command(String name) throws MojoExecutionException {
        List<String> command = new ArrayList<>(List.of(name));
        if (providers.isEmpty()) {
            command.addAll(List.of("--classes", project().getBuild().getOutputDirectory()));
        }
        for (String provider : items("providers", providers, "com.example.Platform")) {
            command.addAll(List.of("--provider", provider));
        }
        if (!scripts.exists() && !scripts.equals(new File(project().getBasedir(), "src/main/statefulstack"))) {
            throw new MojoExecutionException("there is no " + scripts + "\n  fix: set <scripts> or"
                    + " -Dstatefulstack.scripts to a script or a directory of scripts");
        }
        command.addAll(List.of("--scripts", scripts.getPath()));
        String named = environment();
        for (String each :
                named == null ? items("environments", environments, "production") : List.of(named.split(",", -1))) {
            command.add("--environment=" + each);
        }
        command.addAll(infos());
        if (session().getRequest().isShowErrors()) {
            command.add("--stack-traces");
        }
        return command;
    }
}
