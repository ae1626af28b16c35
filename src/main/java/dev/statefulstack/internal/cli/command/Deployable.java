package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.cli.project.GeneratedFiles;
import dev.statefulstack.internal.cli.project.NamedContext;
import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.RightCluster;
import dev.statefulstack.internal.plan.input.SharedTrees;
import java.io.IOException;
import java.io.PrintStream;
import org.jspecify.annotations.Nullable;

/**
 * Manifests for a live cluster, with what their source knows about them.
 *
 * @param context the kubectl context that their environment names
 */
record Deployable(Snapshot manifests, NamedContext context) {
    static final String CONTEXT_DEFAULT = "Default: the one that the environment names, or else the current one";

    static Deployable of(String name, Project.Folder folder) {
        return new Deployable(manifests(name, folder, new SharedTrees()), folder.context());
    }

    /** A script or a project always has whole stacks. */
    static Snapshot manifests(String name, Project.Folder folder, SharedTrees trees) {
        return Snapshot.ofFiles(name, folder.texts(), folder.origins(), trees).withWholeStacks();
    }

    /** @param input the argument that the manifests were read from */
    static Deployable of(String input, Snapshot manifests) throws UserError, IOException {
        GeneratedFiles generated = new GeneratedFiles(input, manifests.documents());
        generated.requireBothHalves();
        return new Deployable(manifests.withWholeStacks(generated::isWhole), generated.context());
    }

    /**
     * Returns the context to use; null for the current one.
     *
     * @param given the value of {@code --context}
     */
    @Nullable
    String chooseContext(@Nullable String given, PrintStream err) {
        return RightCluster.context(
                new Cluster(null, err).kube(), given == null ? printedContext(null) : context.name(), given, err);
    }

    /** Returns the context for printed commands, without reading a kubeconfig; empty for none. */
    String printedContext(@Nullable String given) {
        return printedContext(context, given);
    }

    static String printedContext(NamedContext context, @Nullable String given) {
        try {
            return given == null ? context.ofAll() : given;
        } catch (UserError e) {
            throw new UnusableInputException(String.valueOf(e.getMessage()));
        }
    }
}
