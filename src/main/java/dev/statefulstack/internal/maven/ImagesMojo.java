package dev.statefulstack.internal.maven;

import java.util.List;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/** Lists the container images in the project's manifests, one per line. */
@Mojo(name = "images", requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME, threadSafe = true)
public final class ImagesMojo extends TextMojoBase {
    /**
     * Prints SOURCE TARGET for each image that Environment.registry(...) redirects, as input for a tool that mirrors images.
     */
    @Parameter(property = "statefulstack.pairs", defaultValue = "false")
    private boolean pairs;

    /** Called by Maven. */
    public ImagesMojo() {
        super("images");
    }

    @Override
    List<String> extraOptions() {
        return pairs ? List.of("--pairs") : List.of();
    }
}
