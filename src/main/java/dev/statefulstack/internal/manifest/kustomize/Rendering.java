package dev.statefulstack.internal.manifest.kustomize;

import dev.statefulstack.internal.manifest.Kustomized;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.ChartFiles;
import dev.statefulstack.internal.text.yaml.ParsedFile;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.YamlDocument;
import dev.statefulstack.internal.text.yaml.YamlReader;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The YAML documents that a set of files stands for. Each kustomization that no other includes is built, and files that belong
 * to no kustomization are taken as they are.
 */
public final class Rendering {
    /**
     * One YAML document.
     *
     * @param template the chart template or the kustomization that produced it, or empty
     * @param file the file that has it, or the kustomization that Kustomize built
     * @param root the kustomization file that applies it; empty if there is none
     * @param kustomized null if its file can be applied as it is
     */
    public record Item(
            MapNode content,
            String template,
            Source file,
            String root,
            @Nullable Kustomized kustomized) {}

    /**
     * A kustomization that was not built, or only in part.
     *
     * @param inputs its kustomizations, patches and generator files, whose effect is unknown
     */
    public record Incomplete(Source root, List<NotBuilt> reasons, List<Source> inputs) {}

    private final InputFiles files;
    private final List<Item> items = new ArrayList<>();
    private final List<Source> unchanged = new ArrayList<>();
    private final List<Source> unlisted = new ArrayList<>();
    private final List<Source> ofUnusedComponents = new ArrayList<>();
    private final List<Source> others = new ArrayList<>();
    private final List<Incomplete> incomplete = new ArrayList<>();
    private final Set<Source> isUnchanged = identitySet();
    private final boolean hasKustomization;

    /** @param tree has the files that kustomizations refer to, if they are not among the sources */
    public Rendering(List<Source> sources, FileTree tree, Kustomize kustomize) {
        this(sources, tree, kustomize, YamlReader::read);
    }

    /** Like the other constructor, with a parser that may reuse earlier results. */
    public Rendering(
            List<Source> found, FileTree tree, Kustomize kustomize, Function<List<Source>, List<ParsedFile>> parser) {
        List<Source> sources =
                found.stream().filter(source -> !ChartFiles.isWrapper(source)).toList();
        hasKustomization = sources.stream().anyMatch(source -> isKustomization(source.name()));
        files = new InputFiles(hasKustomization ? sources : List.of(), tree, parser);
        if (!hasKustomization) {
            addAlone(sources);
            return;
        }
        Kustomizations kustomizations = new Kustomizations(sources, files, kustomize.remoteBases());
        Set<Source> used = build(kustomizations.roots(), kustomize);
        Set<Source> named = identitySet();
        Set<String> governed = new HashSet<>();
        for (Kustomization each : kustomizations.all()) {
            for (Source file : filesOf(each)) {
                named.add(file);
                String path = files.path(file);
                if (path.startsWith(each.folder + "/")) {
                    governed.add(InputFiles.folder(path));
                }
            }
        }
        List<Source> alone = new ArrayList<>();
        for (Source source : sources) {
            if (used.contains(source)) {
                continue;
            }
            // Flux and kubectl apply a folder of which no kustomization uses anything.
            boolean isBeside = !source.explicit() && governed.contains(InputFiles.folder(files.path(source)));
            if (named.contains(source)) {
                ofUnusedComponents.add(source);
            } else if (isBeside) {
                unlisted.add(source);
            } else {
                alone.add(source);
            }
        }
        addAlone(alone);
        files.all().stream().filter(file -> !isUnchanged.contains(file)).forEach(others::add);
    }

    /** Whether Kustomize reads the file by its name. */
    public static boolean isKustomization(String file) {
        return Kustomizations.isKustomization(file);
    }

    /** Returns the files that the builds use. */
    private Set<Source> build(List<Kustomization> roots, Kustomize kustomize) {
        Set<Source> used = identitySet();
        Set<Kustomization> outermost = new LinkedHashSet<>();
        Set<Kustomization> seen = new HashSet<>();
        roots.forEach(root -> Build.outermost(root, outermost, seen));
        try (Workspace workspace = new Workspace(files, kustomize.programs())) {
            workspace.build(outermost);
            for (Kustomization root : roots) {
                Build build = new Build(root, files, workspace);
                items.addAll(build.items);
                build.unchanged.forEach(this::addUnchanged);
                List<Source> inputs = new ArrayList<>();
                for (Kustomization each : root.withIncluded()) {
                    used.addAll(filesOf(each));
                    inputs.addAll(each.inputs);
                }
                if (!build.reasons.isEmpty()) {
                    incomplete.add(new Incomplete(root.file, List.copyOf(build.reasons), inputs));
                }
            }
        }
        return used;
    }

    private static List<Source> filesOf(Kustomization kustomization) {
        List<Source> all = new ArrayList<>(kustomization.inputs);
        all.addAll(kustomization.resources);
        return all;
    }

    private void addAlone(List<Source> sources) {
        files.parse(sources);
        for (Source source : sources) {
            addUnchanged(source);
            for (YamlDocument document : files.parsed(source).documents()) {
                items.add(new Item(document.root(), document.template(), source, "", null));
            }
        }
    }

    private void addUnchanged(Source source) {
        if (isUnchanged.add(source)) {
            unchanged.add(source);
        }
    }

    private static Set<Source> identitySet() {
        return Collections.newSetFromMap(new IdentityHashMap<>());
    }

    public boolean hasKustomization() {
        return hasKustomization;
    }

    /** A file that several kustomizations list has its documents here once for each. */
    public List<Item> items() {
        return items;
    }

    /** Returns the files whose documents are taken as they are. Only their YAML problems matter. */
    public List<Source> unchanged() {
        return unchanged;
    }

    /** Returns the files beside a kustomization that no build uses. */
    public List<Source> unlisted() {
        return unlisted;
    }

    /** Returns the files of components that no kustomization includes. Flux or an overlay elsewhere may. */
    public List<Source> ofUnusedComponents() {
        return ofUnusedComponents;
    }

    /** Returns all files except the {@link #unchanged} ones, including those outside the named folders. */
    public List<Source> others() {
        return others;
    }

    public List<Incomplete> incomplete() {
        return incomplete;
    }

    public ParsedFile parsed(Source file) {
        return files.parsed(file);
    }
}
