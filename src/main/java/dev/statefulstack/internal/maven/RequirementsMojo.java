package dev.statefulstack.internal.maven;

import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Lists the prerequisites of the first apply: Secrets and their keys, StorageClasses, and node settings. Does not contact a
 * cluster.
 */
@Mojo(name = "requirements", requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME, threadSafe = true)
public final class RequirementsMojo extends TextMojoBase {
    /** Called by Maven. */
    public RequirementsMojo() {
        super("requirements");
    }
}
