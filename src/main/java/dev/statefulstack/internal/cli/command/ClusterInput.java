package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.cli.project.EnvironmentDirectories;
import dev.statefulstack.internal.cli.project.EnvironmentSelection;
import dev.statefulstack.internal.cli.project.Layout;
import dev.statefulstack.internal.cli.project.Progress;
import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.script.UserCode;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.manifest.kustomize.Kustomize;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.RightCluster;
import dev.statefulstack.internal.plan.input.SharedTrees;
import dev.statefulstack.internal.text.files.FileNames;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The manifests of the selected environments and their clusters, for a command that changes a cluster. */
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

    @Mixin
    private final EnvironmentOption environments = new EnvironmentOption();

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
        return input != null || environments.selection().isGiven() || sources.areGiven();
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

    /** Reads the manifests of the one environment that the command works on. */
    Snapshot manifests(PrintStream err) throws UserError {
        Map<String, Deployable> selected = selected(err);
        if (selected.size() > 1) {
            throw notOne(selected.keySet());
        }
        return deployable().manifests();
    }

    /**
     * Reads the selected environments, in their order. If there is one, {@link #cluster} is for it. Only this runs the user's code, so a
     * later Ctrl-C is not reported as a call of {@code System.exit}.
     */
    Map<String, Deployable> selected(PrintStream err) throws UserError {
        Map<String, Deployable> selected = UserCode.run(err, ProjectCommand.JVM_EXITED, () -> {
            try {
                return read(err);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        if (selected.size() == 1) {
            deployable = selected.values().iterator().next();
            printed.set(deployable.printedContext(context));
        }
        return selected;
    }

    /** Returns the cluster of each of several environments. None is contacted before all contexts are known. */
    Map<String, Cluster> clusters(Map<String, Deployable> selected, PrintStream err) throws UserError {
        Set<String> named = new TreeSet<>();
        Set<String> without = new TreeSet<>();
        selected.forEach((name, each) -> {
            named.add(each.context().name());
            if (each.context().name().isEmpty()) {
                without.add(name);
            }
        });
        if (named.size() > 1 && context != null) {
            throw new UnusableInputException(
                    "--context: it names one cluster, but the environments name different contexts"
                            + "\n  fix: leave out --context, and give each environment its .context(...)");
        }
        if (named.size() > 1 && !without.isEmpty()) {
            throw UserError.unreadable(
                    "some of the environments name a kubectl context, but not " + String.join(", ", without)
                            + "\n  why: the current context may be another environment's cluster"
                            + "\n  fix: give each environment its .context(...)");
        }
        Map<String, Cluster> byContext = new HashMap<>();
        Map<String, Cluster> clusters = new LinkedHashMap<>();
        selected.forEach((name, each) -> clusters.put(
                name,
                byContext.computeIfAbsent(each.context().name(), _ -> connect(each.chooseContext(context, err), err))));
        return clusters;
    }

    /** Gives the commands in later output the context of this cluster. */
    void printFor(Cluster cluster) {
        printed.set(cluster.context());
    }

    private Map<String, Deployable> read(PrintStream err) throws UserError, IOException {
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
        if (environments.selection().isGiven()) {
            EnvironmentDirectories directories = EnvironmentDirectories.of(input);
            Map<String, Deployable> selected = new LinkedHashMap<>();
            for (String name : environments.selection().among(directories.names(), input)) {
                Snapshot manifests = directories.read(name, Kustomize.DEFAULT, new SharedTrees());
                selected.put(name, Deployable.of(directories.directory(name), manifests));
            }
            return Collections.unmodifiableMap(selected);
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
        return Map.of("", Deployable.of(input, manifests));
    }

    private Map<String, Deployable> ofProject(Project project) throws UserError, IOException {
        EnvironmentSelection selection = environments.selection();
        Map<String, Project.Folder> all = project.files(Layout.STACK, selection.values());
        if (all.isEmpty()) {
            throw new UnusableInputException("no stacks were found");
        }
        if (!selection.isGiven() && all.size() > 1) {
            throw notOne(all.keySet());
        }
        Map<String, Deployable> selected = new LinkedHashMap<>();
        for (String name : selection.among(all.keySet(), "this project")) {
            selected.put(name, Deployable.of(name, Objects.requireNonNull(all.get(name))));
        }
        return selected;
    }

    private static UnusableInputException notOne(Set<String> names) {
        return new UnusableInputException(
                "--environment: name the one that this cluster runs: '" + String.join("', '", names) + "'");
    }
}
