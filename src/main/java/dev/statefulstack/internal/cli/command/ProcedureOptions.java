package dev.statefulstack.internal.cli.command;

import picocli.CommandLine.Option;

/** The options that {@code apply} and {@code secrets --rotate} share. Unlike a restart, these change the objects of the manifests. */
final class ProcedureOptions extends DisruptionOptions {
    @Option(
            names = "--ignore-gitops",
            description = "Changes objects that Argo CD or Flux manage. Pause the tool first.")
    private boolean ignoreGitOps;

    @Override
    boolean ignoresGitOps() {
        return ignoreGitOps;
    }
}
