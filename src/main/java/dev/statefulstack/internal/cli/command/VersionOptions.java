package dev.statefulstack.internal.cli.command;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.cli.project.EnvironmentDirectories;
import dev.statefulstack.internal.cli.project.EnvironmentSelection;
import dev.statefulstack.internal.cli.project.FolderContexts;
import dev.statefulstack.internal.cli.project.GeneratedFiles;
import dev.statefulstack.internal.cli.project.Layout;
import dev.statefulstack.internal.cli.project.NamedContext;
import dev.statefulstack.internal.cli.project.Progress;
import dev.statefulstack.internal.cli.project.Project;
import dev.statefulstack.internal.cli.project.WrittenFiles;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.cluster.ClientPods;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.plan.SnapshotParts;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.input.SharedTrees;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.files.FileNames;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.stack.Environments;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The options that select what {@code plan} compares: two given versions, or the project's stacks and the applied version. */
@SuppressWarnings("NullAway.Init") // picocli sets the command
final class VersionOptions {
    /**
     * Two versions of an environment.
     *
     * @param heading the text to print before the plan
     * @param cluster the cluster that has the old version; null if it is in files
     * @param context the kubectl context of the printed commands; empty for none
     */
    record Comparison(
            String environment, String heading, @Nullable Cluster cluster, String context, Snapshot old, Snapshot now) {
        Comparison inContext(String name) {
            return new Comparison(environment, heading, cluster, name, old, now);
        }

        /** @param isWhole whether the user says that the new version holds whole stacks */
        Change change(KubernetesVersion from, KubernetesVersion to, boolean isWhole) {
            return cluster == null
                    ? Systems.change(old, now, from, to).inContext(context)
                    : ClientPods.addTo(
                                    Systems.change(cluster.stored(now), isWhole ? now.withWholeStacks() : now, from, to)
                                            .withDryRun(cluster.dryRun(now)),
                                    now.documents(),
                                    cluster.kube())
                            .inContext(context);
        }
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Parameters(
            index = "0",
            paramLabel = "OLD",
            description =
                    "The applied manifests: a directory, a file, a script, or a directory at a Git revision, such as HEAD:deploy.")
    private String old = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NEW",
            description =
                    "The manifests to apply, a .jsh script, or - for standard input. Default: the project's stacks")
    private @Nullable String now;

    @Option(
            names = "--layout",
            paramLabel = "LAYOUT",
            description = "How the project's manifests are split into files: ${COMPLETION-CANDIDATES}."
                    + " Default: ${DEFAULT-VALUE}")
    private Layout layout = Layout.STACK;

    @Option(
            names = "--against",
            paramLabel = "REVISION",
            description = "Compares with the directory OLD at the merge base of this branch and REVISION, such as"
                    + " origin/main. Omit NEW.")
    private @Nullable String against;

    @Option(
            names = "--live",
            description =
                    "Compares with the live cluster, and validates the change with a server-side dry run. Uses your"
                            + " kubectl. Pass only the new manifests.")
    private boolean live;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "The kubectl context for --live and for the printed commands. " + Deployable.CONTEXT_DEFAULT)
    private @Nullable String context;

    @Mixin
    private final EnvironmentOption environments = new EnvironmentOption();

    @Mixin
    private final KustomizeOptions kustomize = new KustomizeOptions();

    boolean isLive() {
        return live;
    }

    /** Returns whether both OLD and NEW are given. */
    boolean areNamed() {
        return now != null;
    }

    /** Whether the new version comes from the project's stacks, and its files still hold the old one. */
    boolean areFilesOld() {
        return now == null
                && against == null
                && !live
                && !ScriptOptions.isScript(old)
                && Files.exists(FileNames.path(old));
    }

    /**
     * Returns one comparison per environment, because environments may have objects with the same names. A project's environments are
     * parsed by their suppliers, so that they need not be in memory together.
     */
    List<Supplier<Comparison>> comparisons(SourceOptions sources, PrintStream err) throws UserError, IOException {
        List<Supplier<Comparison>> all = read(sources, err);
        if (live || context == null) {
            return all;
        }
        if (all.size() == 1) {
            return supplied(List.of(all.getFirst().get().inContext(context)));
        }
        err.println("warning: --context is not used, because the plan has several environments; select one");
        return all;
    }

    private static List<Supplier<Comparison>> supplied(List<Comparison> comparisons) {
        return comparisons.stream()
                .<Supplier<Comparison>>map(each -> () -> each)
                .toList();
    }

    private List<Supplier<Comparison>> read(SourceOptions sources, PrintStream err) throws UserError, IOException {
        if (now != null && (live || against != null)) {
            throw unusable("NEW", now, "with --live or --against, pass only one directory");
        }
        if (live && against != null) {
            throw unusable("--against", against, "use either --live or --against");
        }
        if (ScriptOptions.isScript(input()) || ScriptOptions.isScript(old)) {
            return supplied(List.of(withScript(sources, err)));
        }
        EnvironmentSelection selection = environments.selection();
        String place = live ? "" : against == null ? old : Snapshot.base(old, against);
        if (now != null || ((live || against != null) && !sources.areGiven())) {
            if (selection.isGiven()) {
                return supplied(ofDirectories(place, selection, err));
            }
            SharedTrees trees = new SharedTrees();
            Snapshot manifests = Snapshot.read(now == null ? old : now, kustomize.kustomize(), trees);
            new GeneratedFiles(input(), manifests.documents()).requireBothHalves();
            // The directory may be new on this branch. The live state is read later.
            Snapshot before = place.isEmpty() && (live || against != null)
                    ? Snapshot.ofFiles(old, Map.of())
                    : Snapshot.read(place, kustomize.kustomize(), trees);
            List<Comparison> clusters = new ArrayList<>();
            for (Snapshot.InCluster each : Snapshot.byCluster(before, manifests)) {
                clusters.add(new Comparison(each.name(), "", null, "", each.before(), each.after()));
            }
            if (live && clusters.size() > 1) {
                throw new UnusableInputException(manifests.name()
                        + " has manifests of several clusters; pass the directory of"
                        + " the one that kubectl reads: "
                        + String.join(
                                " or ",
                                clusters.stream().map(Comparison::environment).toList()));
            }
            return supplied(
                    live
                            ? List.of(live(
                                    clusters.getFirst().environment(),
                                    "",
                                    Deployable.of(old, clusters.getFirst().now()),
                                    err))
                            : byContext(
                                    clusters,
                                    new FolderContexts(place, before.documents(), Snapshot::texts),
                                    new FolderContexts(input(), manifests.documents(), Snapshot::texts)));
        }
        sources.requireSource("there is no NEW, and ");
        Map<String, Project.Folder> all = sources.project(err, Progress.NONE).files(layout, selection.values());
        String folder = Snapshot.folder(old);
        if (!live && !areFilesOld() && (against != null || old.indexOf(':') > 0)) {
            // A merge changes what is committed, whatever the stacks of a pending environment say.
            EnvironmentDirectories.pending(folder, all.keySet()).forEach((name, files) -> {
                all.put(name, files);
                if (selection.includes(name)) {
                    err.println("note: " + Environments.title(name)
                            + " is pending, so the plan has its generated files, and not its stacks");
                }
            });
        }
        String index = place.isEmpty() ? "" : generatedFileList(place);
        Map<String, List<String>> written = WrittenFiles.byEnvironment(index, WrittenFiles.withRemoved(index, all));
        written.entrySet().removeIf(each -> each.getValue().isEmpty() && !all.containsKey(each.getKey()));
        written.keySet().retainAll(selection.among(written.keySet(), "this project"));
        List<Supplier<Comparison>> comparisons = new ArrayList<>();
        for (Map.Entry<String, List<String>> environment : written.entrySet()) {
            String name = environment.getKey();
            Project.Folder made = all.getOrDefault(
                    name,
                    new Project.Folder(Map.of(), Map.of(), new NamedContext(FolderContexts.in(index, name), Set.of())));
            String path = Path.of(folder, name).toString().replace('\\', '/');
            String heading = written.size() > 1 ? heading(name, comparisons.isEmpty()) : "";
            if (live) {
                Comparison comparison = live(name, heading, Deployable.of(path, made), err);
                comparisons.add(() -> comparison);
            } else {
                String printed = Deployable.printedContext(made.context(), written.size() == 1 ? context : null);
                comparisons.add(() -> {
                    SharedTrees trees = new SharedTrees();
                    Snapshot after = Deployable.manifests(path, made, trees);
                    Map<String, String> texts = Snapshot.texts(place, environment.getValue());
                    return new Comparison(
                            name, heading, null, printed, Snapshot.ofFiles(place, texts, Map.of(), trees), after);
                });
            }
        }
        return List.copyOf(comparisons);
    }

    /** Compares the selected environments of directories that {@code generate} wrote. */
    private List<Comparison> ofDirectories(String place, EnvironmentSelection selection, PrintStream err)
            throws UserError, IOException {
        EnvironmentDirectories after = EnvironmentDirectories.of(input());
        EnvironmentDirectories before = EnvironmentDirectories.of(place);
        Set<String> known = new TreeSet<>(after.names());
        known.addAll(before.names());
        List<Comparison> all = new ArrayList<>();
        for (String name : selection.among(known, input())) {
            SharedTrees trees = new SharedTrees();
            Snapshot manifests = after.read(name, kustomize.kustomize(), trees);
            Deployable checked = Deployable.of(after.directory(name), manifests);
            all.add(
                    live
                            ? live(name, "", checked, err)
                            : new Comparison(
                                    name,
                                    "",
                                    null,
                                    (after.names().contains(name) ? after : before).context(name),
                                    before.read(name, kustomize.kustomize(), trees),
                                    manifests));
        }
        return all;
    }

    /** Gives each comparison its context, and splits one that has several: a step must not mix the commands of two clusters. */
    private static List<Comparison> byContext(List<Comparison> clusters, FolderContexts before, FolderContexts after) {
        after.replace(before);
        List<Comparison> all = new ArrayList<>();
        for (Comparison cluster : clusters) {
            Set<String> contexts = new TreeSet<>();
            cluster.old().documents().forEach(each -> contexts.add(before.of(each)));
            cluster.now().documents().forEach(each -> contexts.add(after.of(each)));
            // An overlay can take a generated environment to any cluster.
            if (cluster.now().documents().stream().anyMatch(each -> each.kustomized() != null)) {
                all.add(cluster);
            } else if (contexts.size() < 2) {
                all.add(cluster.inContext(String.join("", contexts)));
            } else {
                contexts.forEach(name -> all.add(new Comparison(
                        (cluster.environment() + (name.isEmpty() ? " without a context" : " in the context " + name))
                                .strip(),
                        "",
                        null,
                        name,
                        SnapshotParts.of(cluster.old(), each -> before.of(each).equals(name)),
                        SnapshotParts.of(cluster.now(), each -> after.of(each).equals(name)))));
            }
        }
        return all;
    }

    /** The argument that names the new version, if one does. */
    String input() {
        return now == null ? old : now;
    }

    private Comparison withScript(SourceOptions sources, PrintStream err) throws UserError, IOException {
        sources.refuseWith(ScriptOptions.isScript(old) ? old : input());
        if (now == null && !live) {
            throw new UnusableInputException(old + " is one version, and there is no other to compare it with"
                    + "\n  fix: add --live for the cluster, or name the old version first: statefulstack plan OLD "
                    + KubectlText.word(old));
        }
        if (environments.selection().isGiven()) {
            throw unusable(
                    "--environment", environments.selection().values().getFirst(), "a script has only one environment");
        }
        Deployable manifests = ScriptOptions.isScript(input())
                ? script(input(), sources, err)
                : Deployable.of(input(), Snapshot.read(input(), kustomize.kustomize()));
        if (live) {
            return live("", "", manifests, err);
        }
        Snapshot before = ScriptOptions.isScript(old)
                ? script(old, sources, err).manifests()
                : Snapshot.read(old, kustomize.kustomize());
        return new Comparison("", "", null, manifests.printedContext(context), before, manifests.manifests());
    }

    private Deployable script(String script, SourceOptions sources, PrintStream err) throws UserError, IOException {
        Project.Folder folder = sources.project(FileNames.path(script), err)
                .files(layout, List.of())
                .values()
                .iterator()
                .next();
        return Deployable.of(folderOf(script), folder);
    }

    /** Where the steps expect a script's manifests. It is not OLD, which generate might have to overwrite. */
    private static String folderOf(String script) {
        return script.replace('\\', '/').replaceFirst("(?i)\\.jsh$", "-manifests");
    }

    /** What the user must do before the steps work, as lines; empty for nothing. */
    String first() {
        return ScriptOptions.isScript(input())
                ? "Do this first, unless you use statefulstack apply:\n  statefulstack generate "
                        + KubectlText.word(input())
                        + " --output " + KubectlText.word(folderOf(input()))
                        + (layout == Layout.STACK ? "" : " --layout " + layout) + "\n\n"
                : "";
    }

    /** The command that generates the new version's Secrets; empty if no path names that version, or no stack made it. */
    String createSecrets(Comparison comparison) {
        boolean isNamed = ScriptOptions.isScript(input())
                || (comparison.heading().isEmpty()
                        && comparison.now().name().equals(input())
                        && Files.exists(FileNames.path(input())));
        if (!isNamed || comparison.now().documents().stream().noneMatch(Document::isGenerated)) {
            return "";
        }
        String named = comparison.context();
        return "statefulstack secrets --create " + (named.isEmpty() ? "" : "--context " + KubectlText.word(named) + " ")
                + KubectlText.word(input());
    }

    /** The old version is read when the comparison runs. */
    private Comparison live(String environment, String heading, Deployable now, PrintStream err) {
        Cluster cluster = new Cluster(now.chooseContext(context, err), err);
        return new Comparison(
                environment, heading, cluster, cluster.context(), Snapshot.ofCluster(List.of()), now.manifests());
    }

    /** Returns the list of generated files; other files are not the project's. Empty if nothing was generated yet. */
    private static String generatedFileList(String place) throws UserError {
        String list = Snapshot.texts(place, List.of(WrittenFiles.LIST)).get(WrittenFiles.LIST);
        if (list == null && (Files.exists(FileNames.path(place)) || place.indexOf(':') > 0)) {
            throw UserError.unreadable(place + " has no list of generated files, " + WrittenFiles.LIST
                    + "; run generate for this directory, or pass a directory as NEW");
        }
        return list == null ? "" : list;
    }

    private static String heading(String environment, boolean isFirst) {
        return (isFirst ? "" : "\n") + "== " + (environment.isEmpty() ? "the unnamed environment" : environment) + "\n";
    }

    private ParameterException unusable(String option, String text, String instead) {
        return new ParameterException(command.commandLine(), option + ": '" + text + "' is not valid here; " + instead);
    }
}
