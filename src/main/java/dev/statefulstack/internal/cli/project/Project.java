package dev.statefulstack.internal.cli.project;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.generate.DeclaredEnvironment;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.PodPatch;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.internal.text.values.Registries;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.stack.InvalidStackException;
import dev.statefulstack.stack.Requirement;
import dev.statefulstack.stack.StackGroup;
import dev.statefulstack.stack.StackValues;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Generates, checks and prints the manifests of a project. */
public final class Project {
    /**
     * The output folder and its options.
     *
     * @param owner the project's name, or empty; a folder belongs to one project
     * @param kept patterns of the user's manifests in the folder
     * @param selection the environments to write or check
     * @param generate the command that writes the folder, without a selection; for messages
     */
    public record Target(
            Path folder,
            Layout layout,
            boolean kustomization,
            String owner,
            List<String> kept,
            EnvironmentSelection selection,
            String generate) {
        public Target {
            kept = List.copyOf(kept);
        }

        /** Creates one for all environments. */
        public Target(Path folder, Layout layout, boolean kustomization, String owner, List<String> kept) {
            this(folder, layout, kustomization, owner, kept, EnvironmentSelection.ALL, GENERATE);
        }
    }

    /**
     * What was written.
     *
     * @param summary one line, and then those about pending environments
     * @param origins the source lines that define the written files, by path in the folder
     */
    public record Written(String summary, Map<String, Object> origins) {}

    /**
     * The generated content of an environment's folder.
     *
     * @param texts the files' content, by path
     * @param origins the source lines that define the files, by path
     * @param context the kubectl context that the environment names
     */
    public record Folder(Map<String, String> texts, Map<String, Object> origins, NamedContext context) {}

    /** The command that writes a folder, without its options. */
    public static final String GENERATE = "statefulstack generate";

    public static final String NO_STACKS = "no stacks were found";

    private final StackSources sources;
    private final PrintStream err;
    private final boolean infos;
    private final Progress progress;

    /**
     * Nothing is read yet.
     *
     * @param err receives warnings, infos, and the output of providers and scripts
     * @param infos whether to print findings of severity info, and not only count them
     */
    public Project(StackSources sources, PrintStream err, boolean infos, Progress progress) {
        this.sources = sources;
        this.err = err;
        this.infos = infos;
        this.progress = progress;
    }

    /**
     * Updates the folder: writes changed files, and deletes the generated files of removed stacks.
     *
     * @throws UserError if the project has errors, also in an environment that is not selected, because some checks need all; nothing
     *     is written then
     */
    public Written generate(Target target) throws UserError, IOException {
        return generate(target, changing -> {});
    }

    /**
     * Updates the folder, and calls back before changing it.
     *
     * @param before receives the paths of the files that will be written or deleted
     */
    public Written generate(Target target, Consumer<Set<String>> before) throws UserError, IOException {
        Output output = output(target);
        PendingEnvironments pending =
                new PendingEnvironments(new OutputFolder(target.folder()), output, target.selection());
        pending.restrictGenerate();
        output.refuseClashes();
        if (output.isEmpty()) {
            return new Written(NO_STACKS, output.origins());
        }
        List<String> foreign = pending.selected(output.foreign());
        if (!foreign.isEmpty()) {
            err.println(Printable.text("warning  " + target.folder() + ": " + String.join(", ", foreign)
                    + (foreign.size() == 1 ? " is" : " are") + " not generated from a stack"
                    + "\n  why: applying the folder applies " + (foreign.size() == 1 ? "it" : "them") + " too"
                    + "\n  fix: " + output.fixForForeign(foreign)));
        }
        List<String> stale = output.obsoleteButKept();
        if (!stale.isEmpty()) {
            err.println(
                    Printable.text(
                            "warning  " + target.folder() + ": no longer generated, but not deleted, because"
                                    + " a pattern of --keep matches: " + String.join(", ", stale)
                                    + "\n  why: applying the folder still applies these objects"
                                    + "\n  fix: delete the files if you want to remove the objects, and narrow the pattern to your own files"));
        }
        List<String> left = output.obsolete();
        Set<String> changing = new TreeSet<>(output.different().keySet());
        changing.addAll(left);
        before.accept(changing);
        output.write();
        return new Written(
                target.folder() + ": " + files(output) + ", "
                        + output.different().size() + " written, " + left.size() + " deleted"
                        + pending.promotedText() + pending.text(target.generate()),
                output.origins());
    }

    /**
     * Compares the folder with the current stacks. Writes nothing.
     *
     * @param fixHint the command that updates the folder
     * @return a line, and then those about pending environments
     * @throws UserError if the folder is out of date, or the project has errors
     */
    public String check(Target target, String fixHint) throws UserError, IOException {
        Output output = output(target);
        OutputFolder folder = new OutputFolder(target.folder());
        PendingEnvironments pending = new PendingEnvironments(folder, output, target.selection());
        pending.restrictCheck();
        output.refuseClashes();
        if (output.isEmpty()) {
            return NO_STACKS;
        }
        Staleness staleness = new Staleness(folder, output, pending.selected(output.foreign()));
        if (staleness.isStale()) {
            throw UserError.wrong(staleness.report(fixHint) + pending.staleText());
        }
        return target.folder() + ": " + files(output) + ", all up to date" + pending.text(target.generate());
    }

    /**
     * Returns all manifests as one YAML stream.
     *
     * @param environments the environments to include; all if empty
     * @throws UserError if the project has errors, or an environment does not exist
     */
    public String print(List<String> environments) throws UserError, IOException {
        StringBuilder all = new StringBuilder();
        for (StackGroup group : validated(planned(environments), environments).values()) {
            String yaml = group.joined().yaml();
            all.append(all.length() > 0 && !yaml.isEmpty() ? YamlWriter.SEPARATOR : "")
                    .append(yaml);
        }
        return all.toString();
    }

    /**
     * Returns a checklist of what must exist before the first apply.
     *
     * @param environments the environments to include; all if empty
     * @throws UserError if the project has errors, or an environment does not exist
     */
    public String requirements(List<String> environments) throws UserError, IOException {
        Map<String, List<Requirement>> all = new LinkedHashMap<>();
        for (Map.Entry<String, StackGroup> environment :
                validated(planned(environments), environments).entrySet()) {
            all.put(environment.getKey(), environment.getValue().joined().requirements());
        }
        return Printable.text(StackValues.checklist(all));
    }

    /**
     * Returns the images that Kubernetes nodes pull, one per line.
     *
     * @param pairs whether to list only mirrored images, each as its source followed by its name in the mirror
     * @param environments the environments to include; all if empty
     * @throws UserError if the project has errors, or an environment does not exist
     */
    public String images(boolean pairs, List<String> environments) throws UserError, IOException {
        Map<String, String> all = new TreeMap<>();
        for (StackGroup environment :
                validated(planned(environments), environments).values()) {
            all.putAll(environment.joined().images());
        }
        StringBuilder text = new StringBuilder();
        all.forEach((image, source) -> {
            if (!pairs) {
                text.append(image).append('\n');
            } else if (!source.equals(Registries.normalize(image))) {
                text.append(source).append(' ').append(image).append('\n');
            }
        });
        if (pairs && text.isEmpty() && !all.isEmpty()) {
            err.println("no image is mirrored; set a mirror with Environment.registry(...)");
        }
        return Printable.text(text.toString());
    }

    /**
     * Returns the patch of one external application.
     *
     * @param application {@code [NAMESPACE/]NAME}; empty for the only one
     * @throws UserError if the project has errors, or not exactly one application matches
     */
    public String patch(String application, PodPatch.Tool tool, String container, List<String> environments)
            throws UserError, IOException {
        List<String> choices = new ArrayList<>();
        List<Document> matching = new ArrayList<>();
        validated(planned(environments), environments).forEach((environment, group) -> {
            for (StackGroup.Member member : group.members()) {
                member.externalSettings().ifPresent(each -> {
                    choices.add("--application " + each.stackId()
                            + (environment.isEmpty() ? "" : " --environment " + environment));
                    if (List.of("", each.stack(), each.stackId()).contains(application)) {
                        matching.add(each);
                    }
                });
            }
        });
        if (matching.size() != 1) {
            throw UserError.wrong((matching.isEmpty()
                            ? "there is no external application"
                            : "there are several external applications")
                    + (application.isEmpty() ? "" : " named '" + application + "'") + "\n  fix: "
                    + (choices.isEmpty()
                            ? "declare one with StatefulStack.externalApplication(name)"
                            : "select one:\n    " + String.join("\n    ", choices)));
        }
        return PodPatch.of(matching.getFirst(), tool, container);
    }

    /**
     * Returns the declarations of one environment.
     *
     * @throws UserError unless the selection, or else the project, has exactly one
     */
    public DeclaredEnvironment declared(List<String> environments) throws UserError, IOException {
        Map<String, PlannedEnvironment> planned = planned(environments);
        Set<String> names = new EnvironmentSelection(environments).among(planned.keySet(), "this project");
        if (names.size() != 1) {
            throw UserError.wrong(
                    names.isEmpty()
                            ? "there is nothing to run\n  fix: compile the project, and make its providers public"
                            : "only one environment can run\n  fix: select one:\n    "
                                    + names.stream()
                                            .map(name -> EnvironmentSelection.options(List.of(name)))
                                            .collect(Collectors.joining("\n    ")));
        }
        String name = names.iterator().next();
        PlannedEnvironment only = Objects.requireNonNull(planned.get(name));
        // It fails if a script emits several environments.
        var _ = only.context();
        return only.declared(name);
    }

    private Map<String, PlannedEnvironment> planned(List<String> environments) throws UserError, IOException {
        Map<String, PlannedEnvironment> planned = sources.read(err);
        try {
            new EnvironmentSelection(environments).among(planned.keySet(), "this project");
        } catch (UserError e) {
            // The commands that print text document exit code 1 for it.
            throw UserError.wrong(String.valueOf(e.getMessage()));
        }
        if (planned.isEmpty()) {
            err.println(NO_STACKS);
        }
        return planned;
    }

    /**
     * Returns the files that {@code generate} would write, without Kustomizations.
     *
     * @param environments the environments to include; all if empty
     * @return a folder for every environment; empty for those that are not included
     * @throws UserError if the project has errors
     */
    public Map<String, Folder> files(Layout layout, List<String> environments) throws UserError, IOException {
        Map<String, PlannedEnvironment> planned = sources.read(err);
        Map<String, Folder> all = new LinkedHashMap<>();
        for (Map.Entry<String, PlannedEnvironment> each : planned.entrySet()) {
            all.put(
                    each.getKey(),
                    new Folder(
                            new LinkedHashMap<>(),
                            new LinkedHashMap<>(),
                            each.getValue().context()));
        }
        Map<String, StackGroup> groups = validated(planned, environments);
        Map<String, Map<Planned, String>> names = new LinkedHashMap<>();
        for (String name : groups.keySet()) {
            names.put(
                    name, Layout.names(Objects.requireNonNull(planned.get(name)).stacks()));
            layout.validateNames(Objects.requireNonNull(names.get(name)));
        }
        names.entrySet().parallelStream()
                .forEach(environment -> render(
                        layout,
                        environment.getValue(),
                        Objects.requireNonNull(groups.get(environment.getKey())),
                        Objects.requireNonNull(all.get(environment.getKey()))));
        return all;
    }

    private static void render(Layout layout, Map<Planned, String> names, StackGroup group, Folder into) {
        Iterator<StackGroup.Member> members = group.members().iterator();
        names.forEach((stack, name) -> {
            StackGroup.Member member = members.next();
            layout.files(member.manifests(), name, stack.source()).forEach((file, text) -> {
                into.texts().put(file, text.get());
                into.origins().put(file, member.origin());
            });
        });
    }

    /**
     * Builds and checks the stacks of each environment, and keeps all manifests in memory.
     *
     * @param environments the environments to include; all if empty
     * @throws UserError if one has errors
     */
    private Map<String, StackGroup> validated(Map<String, PlannedEnvironment> planned, List<String> environments)
            throws UserError {
        Map<String, StackGroup> groups = new LinkedHashMap<>();
        ProjectFindings errors = new ProjectFindings(planned.size() > 1);
        Remarks remarks = new Remarks(planned.size() > 1, infos);
        WholeEnvironments whole = new WholeEnvironments(environments.isEmpty());
        EnvironmentSelection selection = new EnvironmentSelection(environments);
        List<Map.Entry<String, PlannedEnvironment>> selected = planned.entrySet().stream()
                .filter(environment -> selection.includes(environment.getKey()))
                .toList();
        EnvironmentBuilder builder = new EnvironmentBuilder(progress);
        Iterator<EnvironmentBuilder.Built> results = selected.parallelStream()
                .map(environment -> builder.build(environment.getValue().stacks()))
                .toList()
                .iterator();
        for (Map.Entry<String, PlannedEnvironment> environment : selected) {
            String name = environment.getKey();
            EnvironmentBuilder.Built built = results.next();
            errors.add(name, environment.getValue().errors());
            errors.add(name, built.errors());
            remarks.add(name, built.group().remarks(), false);
            groups.put(name, built.group());
            whole.add(name, environment.getValue(), built.links());
        }
        whole.check(errors, remarks);
        remarks.print(err);
        refuse(errors.all());
        return groups;
    }

    private Output output(Target target) throws UserError, IOException {
        OutputFolder folder = new OutputFolder(target.folder());
        Output output = new Output(folder, target.owner(), target.kept());
        List<Map<Planned, String>> allNames = new ArrayList<>();
        WholeEnvironments whole = new WholeEnvironments(true);
        Map<String, PlannedEnvironment> environments = sources.read(err);
        if (environments.isEmpty() && !output.isEmpty()) {
            throw UserError.wrong("no stacks were found, but " + target.folder() + " contains generated manifests"
                    + "\n  why: all of them would be deleted"
                    + "\n  fix: compile the project, and make its providers public; if you removed the stacks on"
                    + " purpose, delete the folder");
        }
        target.layout().validateFolders(environments.keySet(), target.kustomization());
        ProjectFindings errors = new ProjectFindings(environments.size() > 1);
        Remarks remarks = new Remarks(environments.size() > 1, infos);
        Iterator<EnvironmentFiles> results =
                compared(environments, target.layout(), folder).iterator();
        for (Map.Entry<String, PlannedEnvironment> environment : environments.entrySet()) {
            PlannedEnvironment planned = environment.getValue();
            String name = environment.getKey();
            String prefix = prefix(name);
            errors.add(name, planned.errors());
            output.addEnvironment(name, planned.context().ofAll());
            allNames.add(Layout.names(planned.stacks()));
            EnvironmentFiles result = results.next();
            errors.add(name, result.errors());
            if (target.selection().includes(name)) {
                result.limits().report(err);
                result.remarks().forEach(remark -> remarks.add(name, remark.findings(), remark.isNew()));
            }
            List<String> files = new ArrayList<>();
            for (Output.File file : result.files()) {
                output.add(file);
                files.add(file.name().substring(prefix.length()));
            }
            whole.add(name, planned, result.links());
            if (target.kustomization() && !files.isEmpty()) {
                output.add(prefix + Layout.kustomizationFile(), Layout.kustomization(files, planned.sources()));
            }
        }
        whole.check(errors, remarks);
        remarks.print(err);
        refuse(errors.all());
        for (Map<Planned, String> names : allNames) {
            target.layout().validateNames(names);
        }
        return output;
    }

    private List<EnvironmentFiles> compared(
            Map<String, PlannedEnvironment> environments, Layout layout, OutputFolder folder) throws IOException {
        EnvironmentBuilder builder = new EnvironmentBuilder(progress);
        try {
            return List.copyOf(environments.entrySet()).parallelStream()
                    .map(each -> EnvironmentFiles.of(each.getValue(), builder, layout, prefix(each.getKey()), folder))
                    .toList();
        } catch (UncheckedIOException e) {
            throw e.getCause();
        }
    }

    private static String prefix(String environment) {
        return environment.isEmpty() ? "" : environment + "/";
    }

    private static void refuse(List<Finding> errors) throws UserError {
        if (!errors.isEmpty()) {
            throw UserError.wrong(String.valueOf(new InvalidStackException(errors).getMessage()));
        }
    }

    private static String files(Output output) {
        return Counts.of(output.size(), "file");
    }
}
