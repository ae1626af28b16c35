package dev.statefulstack.internal.cli.command;

import picocli.CommandLine.Option;

/** The options that {@code apply} and {@code secrets --rotate} share. Unlike a restart, these change the objects of the manifests. */
final class ProcedureOptions extends DisruptionOptions {
    @Option(
            names = "--ignore-gitops",
            description = "Does not suspend or resume Argo CD or Flux. Suspend the tool yourself first.")
    private boolean ignoreGitOps;

    @Override
    boolean ignoresGitOps() {
        return ignoreGitOps;
    }
}
