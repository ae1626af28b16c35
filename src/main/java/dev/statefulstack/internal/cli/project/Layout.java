package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Pruning;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.yaml.ChartFiles;
import dev.statefulstack.internal.text.yaml.ConflictMarkers;
import dev.statefulstack.internal.text.yaml.SplitFiles;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.stack.Manifests;
import dev.statefulstack.stack.StackValues;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** How manifests are split into files. In every layout, each named environment has a separate folder. */
public enum Layout {
    /** {@code kafka.yaml}: one file per stack. */
    STACK,
    /** {@code kafka/kafka.statefulset.yaml}: one folder per stack, with one file per object. */
    RESOURCE,
    /** Like {@link #STACK}, but the library's programs are in {@code kafka.programs.yaml}, which sorts first. */
    SPLIT,
    /** {@code files/kafka.yaml}: like {@link #STACK}, in a {@link HelmChart}. */
    HELM;

    private static final String YAML = ".yaml";

    /** The file that Kustomize, Argo CD and Flux look for. */
    private static final String KUSTOMIZATION = "kustomization";

    /** Returns the value of {@code --layout}. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns one stack's files by name, in apply order. Each is rendered on demand.
     *
     * @param source the class or script that defines the stack
     */
    Map<String, Supplier<String>> files(Manifests manifests, String name, String source) {
        Map<String, List<Document>> contents = new LinkedHashMap<>();
        List<Document> all = StackValues.documents(manifests);
        switch (this) {
            case STACK -> contents.put(name + YAML, all);
            case HELM -> contents.put(ChartFiles.MANIFESTS + "/" + name + YAML, all);
            case RESOURCE ->
                StackValues.documentsByFile(manifests)
                        .forEach((file, document) -> contents.put(name + "/" + file, List.of(document)));
            case SPLIT -> {
                Map<Boolean, List<Document>> halves =
                        all.stream().collect(Collectors.partitioningBy(ConfigNames::hasPrograms));
                List<Document> programs = halves.getOrDefault(true, List.of());
                if (!programs.isEmpty()) {
                    contents.put(name + SplitFiles.PROGRAMS, programs);
                }
                contents.put(name + YAML, halves.getOrDefault(false, List.of()));
            }
        }
        Map<String, Supplier<String>> files = new LinkedHashMap<>();
        contents.forEach((file, documents) -> files.put(
                file,
                () -> heading(source)
                        + YamlWriter.write(documents.stream()
                                .map(each -> this == HELM ? Pruning.inChart(each) : each.root())
                                .toList())));
        return files;
    }

    /**
     * The first line of each file, which warns against editing. It has no line numbers, versions or local paths, because
     * a change to those would change every file.
     */
    private static String heading(String source) {
        return SplitFiles.HEADING + Printable.line(source)
                + ". Do not edit: change the source, then run \"generate\" again.\n";
    }

    /** Whether the text begins with the heading of generated files. */
    static boolean hasHeading(String text) {
        return ConflictMarkers.withoutOpening(text).startsWith(SplitFiles.HEADING);
    }

    /** The file or the folder that holds the manifests of a stack. */
    Path path(Path folder, String prefix, String name) {
        return folder.resolve(prefix
                + switch (this) {
                    case STACK, SPLIT -> name + YAML;
                    case RESOURCE -> name;
                    case HELM -> ChartFiles.MANIFESTS + "/" + name + YAML;
                });
    }

    /**
     * Validates the names of all environments, and the choice of a Kustomization.
     *
     * @throws UserError if the layout cannot have them
     */
    void validateFolders(Collection<String> environments, boolean kustomization) throws UserError {
        if (this == HELM) {
            HelmChart.validate(environments, kustomization);
        }
    }

    /**
     * Returns each stack's file name: the stack's name, followed by its namespace if stacks in several namespaces share
     * the name.
     */
    static Map<Planned, String> names(List<Planned> stacks) {
        Map<String, Integer> uses = new HashMap<>();
        for (Planned planned : stacks) {
            uses.merge(planned.stack().name(), 1, Integer::sum);
        }
        Map<Planned, String> names = new LinkedHashMap<>();
        for (Planned planned : stacks) {
            String name = planned.stack().name();
            boolean shared = uses.getOrDefault(name, 0) > 1;
            String namespace = planned.stack().namespace();
            names.put(planned, shared && !namespace.isEmpty() ? name + "." + namespace : name);
        }
        return names;
    }

    /**
     * Validates the file names of stacks that have no errors.
     *
     * @throws UserError if two stacks have the same file name, or a name is reserved
     */
    void validateNames(Map<Planned, String> names) throws UserError {
        Map<String, Planned> owners = new HashMap<>();
        for (Map.Entry<Planned, String> named : names.entrySet()) {
            Planned planned = named.getKey();
            if (named.getValue().equals(KUSTOMIZATION)) {
                throw UserError.wrong("the stack name '" + KUSTOMIZATION + "' is reserved  (" + planned.line() + ")"
                        + "\n  why: Kustomize, Argo CD and Flux read " + kustomizationFile() + " as their configuration"
                        + "\n  fix: rename the stack");
            }
            if (this == SPLIT && (named.getValue() + YAML).endsWith(SplitFiles.PROGRAMS)) {
                throw UserError.wrong(
                        "a stack would be written to " + named.getValue() + YAML + "  (" + planned.line() + ")"
                                + "\n  why: reviewers skip such files, which are for the library's programs"
                                + "\n  fix: rename the stack or its namespace, or use another layout");
            }
            Planned twin = owners.put(named.getValue(), planned);
            if (twin != null) {
                throw UserError.wrong("two stacks would be written to " + named.getValue() + YAML + "  (" + twin.line()
                        + ", " + planned.line() + ")"
                        + "\n  why: the second would overwrite the first"
                        + "\n  fix: rename one, or put them in separate environments");
            }
        }
    }

    static String kustomizationFile() {
        return KUSTOMIZATION + YAML;
    }

    /**
     * Returns a Kustomization that lists the files in apply order.
     *
     * @param sources the classes and scripts that define the stacks
     */
    static String kustomization(Iterable<String> files, Set<String> sources) {
        List<Node> resources = new ArrayList<>();
        for (String file : files) {
            resources.add(ScalarNode.string(file));
        }
        String source = sources.size() == 1 ? sources.iterator().next() : "the sources of the files below";
        return heading(source)
                + YamlWriter.write(List.of(new MapNode(List.of(
                        new MapNode.Entry("apiVersion", ScalarNode.string("kustomize.config.k8s.io/v1beta1")),
                        new MapNode.Entry("kind", ScalarNode.string("Kustomization")),
                        new MapNode.Entry("resources", new ListNode(resources))))));
    }
}
