package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.manifest.kustomize.Kustomize;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options for building kustomizations. */
final class KustomizeOptions {
    @Option(
            names = "--kustomize",
            paramLabel = "PROGRAM",
            description = "The kustomize or kubectl that builds kustomizations. Default: the first of them on the PATH")
    private @Nullable String program;

    @Option(names = "--remote-bases", description = "Lets Kustomize download the bases and files that are URLs.")
    private boolean remoteBases;

    Kustomize kustomize() {
        return new Kustomize(program == null ? Kustomize.DEFAULT.programs() : List.of(program), remoteBases);
    }
}
