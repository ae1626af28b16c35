package dev.statefulstack.command;

import dev.statefulstack.catalog.Systems;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Cluster;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.files.FileNames;
import dev.statefulstack.plan.KubernetesVersion;
import dev.statefulstack.project.Layout;
import dev.statefulstack.project.Progress;
import dev.statefulstack.project.Project;
import dev.statefulstack.project.WrittenFiles;
import dev.statefulstack.script.Problem;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Which versions {@code plan} compares: two that are named, or what the project gives now with what is applied today. */
@SuppressWarnings("NullAway.Init") // picocli sets the command
final class VersionOptions {
    /**
     * Two versions of an environment.
     *
     * @param heading what to say before them
     * @param cluster what has the old one; null where that is in files
     */
    record Comparison(
            String environment, String heading, @Nullable Cluster cluster, Snapshot old, Snapshot now) {
        Change change(KubernetesVersion from, KubernetesVersion to) {
            return cluster == null
                    ? Systems.change(old, now, from, to)
                    : Systems.change(cluster.stored(now), now, from, to)
                            .judgedByServer(cluster.judge(now))
                            .inContext(cluster.context());
        }
    }

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    @Parameters(
            index = "0",
            paramLabel = "OLD",
            description = "what is applied today: a folder, a file, or a folder of a git revision such as HEAD:deploy")
    private String old = "";

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "NEW",
            description = "what is to be applied; - reads it from standard input. Default: the project's stacks")
    private @Nullable String now;

    @Option(
            names = "--layout",
            paramLabel = "LAYOUT",
            description = "How the project's stacks are shared out to files: ${COMPLETION-CANDIDATES}."
                    + " Default: ${DEFAULT-VALUE}.")
    private Layout layout = Layout.STACK;

    @Option(
            names = "--against",
            paramLabel = "REVISION",
            description = "What is applied today is the folder OLD as it was where this branch left REVISION, such as"
                    + " origin/main. There is no NEW then.")
    private @Nullable String against;

    @Option(
            names = "--live",
            description =
                    "What is applied today is what the cluster has; your kubectl reads it, and asks the API server"
                            + " whether it takes the change. The only version that you name is the new one.")
    private boolean live;

    @Option(
            names = "--context",
            paramLabel = "NAME",
            description = "That of kubectl, for --live. Default: the current one")
    private @Nullable String context;

    @Option(
            names = "--environment",
            paramLabel = "NAME",
            description = "Looks at this one of the project's alone; may be said several times. Default: all.")
    private final List<String> environments = new ArrayList<>();

    /** Whether two versions are named. */
    boolean areNamed() {
        return now != null;
    }

    /** Whether the new version comes from the project's stacks, and its files still hold the old one. */
    boolean areFilesOld() {
        return now == null && against == null && !live && Files.exists(FileNames.path(old));
    }

    /** One, or one for each of the project's environments: those may have objects of the same names. */
    List<Comparison> comparisons(SourceOptions sources, PrintStream err) throws Problem, IOException {
        if (now != null && (live || against != null)) {
            throw unusable("NEW", now, "with --live or --against, give only one folder");
        }
        if (live && against != null) {
            throw unusable("--against", against, "--live says what is applied today");
        }
        Cluster cluster = live ? new Cluster(context, err) : null;
        String place = live ? "" : against == null ? old : Snapshot.base(old, against);
        if (now != null || ((live || against != null) && !sources.areGiven())) {
            Snapshot manifests = Snapshot.read(now == null ? old : now);
            // The branch may have made the folder; and what a cluster has is asked for later.
            Snapshot before = place.isEmpty() && (live || against != null)
                    ? Snapshot.ofFiles(old, Map.of())
                    : Snapshot.read(place);
            List<Comparison> clusters = new ArrayList<>();
            for (Snapshot.InCluster each : Snapshot.byCluster(before, manifests)) {
                clusters.add(new Comparison(each.name(), "", cluster, each.before(), each.after()));
            }
            if (live && clusters.size() > 1) {
                throw new UnusableInputException(manifests.name()
                        + " has manifests of several clusters; name the folder of"
                        + " the one that kubectl reads: "
                        + String.join(
                                " or ",
                                clusters.stream().map(Comparison::environment).toList()));
            }
            return clusters;
        }
        sources.refuseNone("there is no NEW, and ");
        Map<String, Project.Folder> all = sources.project(err, Progress.NONE).files(layout, environments);
        List<String> known = List.copyOf(all.keySet());
        if (!environments.isEmpty()) {
            refuseUnknown(all.keySet());
            all.keySet().retainAll(environments);
        }
        Map<String, List<String>> written =
                WrittenFiles.byEnvironment(place.isEmpty() ? "" : listOfWritten(place), known);
        if (!environments.isEmpty()) {
            written.keySet().retainAll(environments);
        }
        String folder = Snapshot.folder(old);
        List<Comparison> comparisons = new ArrayList<>();
        for (Map.Entry<String, List<String>> environment : written.entrySet()) {
            String name = environment.getKey();
            Project.Folder made = all.getOrDefault(name, new Project.Folder(Map.of(), Map.of()));
            Snapshot manifests =
                    Snapshot.ofFiles(Path.of(folder, name).toString().replace('\\', '/'), made.texts(), made.origins());
            comparisons.add(new Comparison(
                    name,
                    written.size() > 1 ? heading(name, comparisons.isEmpty()) : "",
                    cluster,
                    Snapshot.ofFiles(place, live ? Map.of() : Snapshot.texts(place, environment.getValue())),
                    manifests));
        }
        return comparisons;
    }

    /** Other files of the folder are not the project's. Empty where nothing was written yet. */
    private static String listOfWritten(String place) throws Problem {
        String list = Snapshot.texts(place, List.of(WrittenFiles.LIST)).get(WrittenFiles.LIST);
        if (list == null && (Files.exists(FileNames.path(place)) || place.indexOf(':') > 0)) {
            throw Problem.unreadable(place + " holds no list of the files that were written there, " + WrittenFiles.LIST
                    + "; let generate write the folder, or name a folder as NEW");
        }
        return list == null ? "" : list;
    }

    private static String heading(String environment, boolean isFirst) {
        return (isFirst ? "" : "\n") + "== " + (environment.isEmpty() ? "the environment without a name" : environment)
                + "\n";
    }

    private void refuseUnknown(Collection<String> known) {
        for (String environment : environments) {
            if (!known.contains(environment)) {
                throw unusable("--environment", environment, "there are '" + String.join("', '", known) + "'");
            }
        }
    }

    private ParameterException unusable(String option, String text, String instead) {
        return new ParameterException(command.commandLine(), option + ": '" + text + "' is unknown here; " + instead);
    }
}
