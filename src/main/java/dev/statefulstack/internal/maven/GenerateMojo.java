package dev.statefulstack.internal.maven;

import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.plugin.MojoFailureException;
import org.apache.maven.plugins.annotations.LifecyclePhase;
import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.Parameter;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Writes the manifests of the project's stacks, and deletes the files of removed stacks. Does not touch unchanged files.
 * Writes nothing if there is an error.
 */
@Mojo(
        name = "generate",
        defaultPhase = LifecyclePhase.PROCESS_CLASSES,
        requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME,
        threadSafe = true)
public final class GenerateMojo extends FolderMojoBase {
    /** Skips this goal. */
    @Parameter(property = "statefulstack.generate.skip", defaultValue = "false")
    private boolean skipGenerate;

    @Override
    boolean isSkipped() {
        return super.isSkipped() || skipGenerate;
    }

    @Override
    void run(Library library) throws MojoExecutionException, MojoFailureException {
        summarize(run(library, folderCommand("generate")));
    }
}
