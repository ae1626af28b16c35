package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.cli.project.Layout;
import dev.statefulstack.internal.cli.project.Progress;
import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.script.UserCode;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.RightCluster;
import dev.statefulstack.internal.text.files.FileNames;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The manifests of one environment and the cluster that they are for, for a command that changes that cluster. */
final class ClusterInput {
    private PrintedContext printed = new PrintedContext();

    @Parameters(
            arity = "0..1",
            paramLabel = "MANIFESTS",
            description = "A .jsh script, a file, a directory, or - for standard input. Default: the project's stacks")
    private @Nullable String input;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "The kubectl context. " + Deployable.CONTEXT_DEFAULT)
    private @Nullable String context;

    @Option(
            names = "--environment",
            paramLabel = "NAME",
            description = "The project's environment that the cluster runs. Required if there are several.")
    private @Nullable String environment;

    @Mixin
    private final SourceOptions sources = new SourceOptions();

    /** Set by {@link #manifests}. */
    private @Nullable Deployable deployable;

    /** Lets a command's input report the context that it chooses. picocli gives mixins no parent command. */
    static void reportTo(PrintedContext printed, CommandSpec command) {
        for (CommandSpec mixin : command.mixins().values()) {
            if (mixin.userObject() instanceof ClusterInput input) {
                input.printed = printed;
            }
            reportTo(printed, mixin);
        }
    }

    /** Whether any argument names manifests, or an environment of them. */
    boolean isGiven() {
        return input != null || environment != null || sources.areGiven();
    }

    /** Sets MANIFESTS, for a command whose optional first argument was left out. */
    void name(String manifests) {
        if (input != null) {
            throw new UnusableInputException(
                    "'" + manifests + "' is not the name of a stack\n  fix: put the name first, then the manifests");
        }
        input = manifests;
    }

    /** Returns the cluster of {@code --context}, or else the current one. */
    Cluster clusterWithoutManifests(PrintStream err) {
        return connect(context, err);
    }

    private Cluster connect(@Nullable String chosen, PrintStream err) {
        Cluster cluster = chosen == null || chosen.isEmpty() ? Cluster.current(err) : new Cluster(chosen, err);
        printed.set(cluster.context());
        return cluster;
    }

    boolean hasContext() {
        return context != null;
    }

    /** Returns the cluster for the {@link #manifests}. */
    Cluster cluster(PrintStream err) {
        return connect(deployable().chooseContext(context, err), err);
    }

    /** The same for a command that changes it without a plan, which would notice another environment. */
    Cluster clusterToChange(PrintStream err) {
        Cluster cluster = cluster(err);
        RightCluster.requireEnvironment(cluster, deployable().manifests().documents(), err);
        return cluster;
    }

    private Deployable deployable() {
        return Objects.requireNonNull(deployable, "read the manifests first");
    }

    /** Only this runs the user's code, so a later Ctrl-C is not reported as a call of {@code System.exit}. */
    Snapshot manifests(PrintStream err) throws UserError {
        deployable = UserCode.run(err, ProjectCommand.JVM_EXITED, () -> {
            try {
                return read(err);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        printed.set(deployable.printedContext(context));
        return deployable.manifests();
    }

    private Deployable read(PrintStream err) throws UserError, IOException {
        if (input == null) {
            if (!sources.areGiven()) {
                throw new UnusableInputException("no manifests were named"
                        + "\n  fix: name a script, a file or a directory, or use --classes, --provider or --scripts");
            }
            return ofProject(sources.project(err, Progress.NONE));
        }
        sources.refuseWith(input);
        if (ScriptOptions.isScript(input)) {
            return ofProject(sources.project(FileNames.path(input), err));
        }
        if (environment != null) {
            throw new UnusableInputException("--environment: only a project has environments"
                    + "\n  fix: name the directory of '" + environment + "' instead");
        }
        Snapshot manifests = Snapshot.read(input);
        List<String> clusters = Snapshot.byCluster(Snapshot.ofFiles(input, Map.of()), manifests).stream()
                .map(Snapshot.InCluster::name)
                .toList();
        if (clusters.size() > 1) {
            throw new UnusableInputException(
                    input + " has manifests of several clusters\n  fix: name the directory of one: "
                            + String.join(" or ", clusters));
        }
        return Deployable.of(input, manifests);
    }

    private Deployable ofProject(Project project) throws UserError, IOException {
        Map<String, Project.Folder> all =
                project.files(Layout.STACK, environment == null ? List.of() : List.of(environment));
        String known = "'" + String.join("', '", all.keySet()) + "'";
        if (all.isEmpty()) {
            throw new UnusableInputException("no stacks were found");
        }
        if (environment == null ? all.size() > 1 : !all.containsKey(environment)) {
            throw new UnusableInputException("--environment: name the one that this cluster runs: " + known);
        }
        String name = environment == null ? all.keySet().iterator().next() : environment;
        return Deployable.of(name, Objects.requireNonNull(all.get(name)));
    }
}
