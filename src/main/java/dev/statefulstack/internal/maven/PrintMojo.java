package dev.statefulstack.internal.maven;

import org.apache.maven.plugins.annotations.Mojo;
import org.apache.maven.plugins.annotations.ResolutionScope;

/**
 * Prints the manifests of the project's stacks. Use <code>mvn -q</code>, or set an output file: Maven also writes to standard
 * output, and prints its errors there even with -q.
 */
@Mojo(name = "print", requiresDependencyResolution = ResolutionScope.COMPILE_PLUS_RUNTIME, threadSafe = true)
public final class PrintMojo extends TextMojoBase {
    /** Called by Maven. */
    public PrintMojo() {
        super("print");
    }
}
