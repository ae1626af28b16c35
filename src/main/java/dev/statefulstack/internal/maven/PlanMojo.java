package dev.statefulstack.internal.maven;

import dev.statefulstack.plan.KubernetesVersion;
import java.io.File;
import java.util.List;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.jspecify.annotations.Nullable;

/**
 * Shows what Kubernetes will do when the project's stacks are applied. Compares them with the output directory, a Git revision
 * or the live cluster. Changes no manifests. Fails if the change would be rejected, ignored or risky.
 */
@Mojo(name = "plan", requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME, threadSafe = true)
@SuppressWarnings("NullAway.Init") // Maven sets the parameters
public final class PlanMojo extends StacksMojoBase {
    /** GitHub's limit is 65,536 characters, and CI adds a line. */
    private static final int MAX_COMMENT_LENGTH = 65_000;

    /** The directory of the generated manifests, which contains the applied version. */
    @Parameter(
            property = "statefulstack.outputDirectory",
            defaultValue = "${project.build.directory}/generated-manifests")
    private File outputDirectory;

    /** Compares with a directory at a Git revision, such as HEAD:manifests, instead of outputDirectory. */
    @Parameter(property = "statefulstack.from")
    private @Nullable String from;

    /** Compares with outputDirectory at the merge base of this branch and a revision, such as origin/main. */
    @Parameter(property = "statefulstack.against")
    private @Nullable String against;

    /** Compares with the live cluster, and validates the change with a server-side dry run. Uses your kubectl. */
    @Parameter(property = "statefulstack.live", defaultValue = "false")
    private boolean live;

    /** The kubectl context of the live cluster. Default: the one that the environment names, or else the current one. */
    @Parameter(property = "statefulstack.context")
    private @Nullable String context;

    /** The tool that applies the manifests: kubectl, argocd or flux. Argo CD and Flux would revert some manual steps. */
    @Parameter(property = "statefulstack.appliedBy", defaultValue = "kubectl")
    private String appliedBy;

    /** Assumes that Argo CD or Flux deletes objects that were removed from the manifests. */
    @Parameter(property = "statefulstack.prune", defaultValue = "false")
    private boolean prune;

    /** The output format: text, json, or markdown (a pull request comment). */
    @Parameter(property = "statefulstack.plan.format", defaultValue = "text")
    private String format;

    /** Also shows each changed object and field in the plan. */
    @Parameter(property = "statefulstack.details", defaultValue = "false")
    private boolean details;

    /** How manifests are split into files; see the goal generate. */
    @Parameter(property = "statefulstack.layout", defaultValue = "stack")
    private String layout;

    /** The effects that fail the goal; "statefulstack plan --help" lists them. Default: rejected,at-risk,ignored. */
    @Parameter(property = "statefulstack.failOn")
    private @Nullable String failOn;

    /** Writes the plan to this file instead of Maven's log, even if the goal fails. */
    @Parameter(property = "statefulstack.output")
    private @Nullable File output;

    /** The Kubernetes version that the manifests are applied to. */
    @Parameter(property = "statefulstack.kubernetesVersion", defaultValue = KubernetesVersion.DEFAULT)
    private String kubernetesVersion;

    /** The kustomize or kubectl that builds kustomizations. Default: the first of them on the PATH. */
    @Parameter(property = "statefulstack.kustomize")
    private @Nullable String kustomize;

    /** Lets Kustomize download the bases and files that are URLs. */
    @Parameter(property = "statefulstack.remoteBases", defaultValue = "false")
    private boolean remoteBases;

    /** Properties are longer than flags, and a comment must fit. */
    @Override
    String inFile(String plan) {
        String rewritten = withProperties(plan);
        return format.equals("markdown") && rewritten.length() > MAX_COMMENT_LENGTH ? plan : rewritten;
    }

    @Override
    void run(Library library) throws MojoExecutionException, MojoFailureException {
        List<String> command = command("plan");
        command.addAll(List.of("--layout", layout, "--kubernetes-version", kubernetesVersion, "--format", format));
        command.addAll(List.of("--applied-by", appliedBy));
        command.addAll(kustomizeOptions(kustomize, remoteBases));
        if (prune) {
            command.add("--prune");
        }
        if (details) {
            command.add("--details");
        }
        if (live) {
            command.add("--live");
        }
        if (context != null) {
            command.addAll(List.of("--context", context));
        }
        if (against != null) {
            command.addAll(List.of("--against", against));
        }
        if (failOn != null) {
            command.addAll(List.of("--fail-on", failOn));
        }
        command.add(from == null ? outputDirectory.getPath() : from);
        report(library.run(command), output);
    }
}
