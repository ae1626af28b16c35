package dev.statefulstack.internal.maven;

import java.util.List;
import java.util.Objects;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;
import org.jspecify.annotations.Nullable;

/** Prints what an external application's Kustomize, JKube or Helm files must add to its pods. */
@Mojo(name = "patch", requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME, threadSafe = true)
public final class PatchMojo extends TextMojoBase {
    /** The external application, as NAME or NAMESPACE/NAME. Default: the only one. */
    @Parameter(property = "statefulstack.application")
    private @Nullable String application;

    /** The tool that deploys the application: kustomize, jkube or helm. */
    @Parameter(property = "statefulstack.tool", defaultValue = "kustomize")
    private @Nullable String tool;

    /** The container to patch. Default: the application's name, or JKube's own container. */
    @Parameter(property = "statefulstack.container")
    private @Nullable String container;

    /** Called by Maven. */
    public PatchMojo() {
        super("patch");
    }

    @Override
    List<String> extraOptions() {
        return List.of(
                "--tool",
                String.valueOf(tool),
                "--application",
                Objects.requireNonNullElse(application, ""),
                "--container",
                Objects.requireNonNullElse(container, ""));
    }
}
