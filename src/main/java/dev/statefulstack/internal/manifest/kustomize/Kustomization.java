package dev.statefulstack.internal.manifest.kustomize;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.Source;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** One kustomization file, and the files and kustomizations that it refers to. {@link Kustomizations} fills the lists. */
final class Kustomization {
    /** Fields that change no object. */
    private static final List<String> LISTING = List.of("apiVersion", "kind", "metadata", "resources", "bases");

    /** Fields that add objects, or change only names, namespaces, labels, annotations, images and replicas. */
    private static final List<String> NOT_PATCHING = List.of(
            "namespace",
            "namePrefix",
            "nameSuffix",
            "commonLabels",
            "labels",
            "commonAnnotations",
            "images",
            "replicas",
            "configMapGenerator",
            "secretGenerator",
            "generatorOptions",
            "generators",
            "helmCharts",
            "helmGlobals");

    final Source file;
    final String folder;
    final MapNode root;

    /** The manifests that it lists. */
    final List<Source> resources = new ArrayList<>();

    /** The bases and components that it lists. */
    final List<Kustomization> bases = new ArrayList<>();

    /** The kustomizations that build the configuration of its generators and transformers. */
    final List<Kustomization> plugins = new ArrayList<>();

    final List<Source> patches = new ArrayList<>();

    /** All its files except the resources, including {@link #file}. */
    final List<Source> inputs = new ArrayList<>();

    /** What prevents a build, apart from the obstacles of the kustomizations that it includes. */
    final List<NotBuilt> obstacles = new ArrayList<>();

    boolean loadsOutsideOfFolder;

    /** Whether it refers to a URL. */
    boolean isRemote;

    /** @param folder its path */
    Kustomization(Source file, String folder, MapNode root) {
        this.file = file;
        this.folder = folder;
        this.root = root;
        inputs.add(file);
    }

    /** Whether it changes no object itself. Its bases may. */
    boolean onlyLists() {
        return fields().allMatch(LISTING::contains);
    }

    /** Whether it may change any field of an object. */
    boolean mayPatch() {
        return fields().anyMatch(field -> !LISTING.contains(field) && !NOT_PATCHING.contains(field));
    }

    private Stream<String> fields() {
        return root.entries().stream().map(entry -> entry.key().text());
    }

    /** A component changes the objects of the kustomization that includes it, and cannot be built alone. */
    boolean isComponent() {
        return Nodes.text(root, "kind").equals("Component");
    }

    /** Returns this kustomization and all that it includes, directly or not. */
    List<Kustomization> withIncluded() {
        Set<Kustomization> all = new LinkedHashSet<>();
        addTo(all);
        return List.copyOf(all);
    }

    private void addTo(Set<Kustomization> all) {
        if (all.add(this)) {
            bases.forEach(base -> base.addTo(all));
            plugins.forEach(plugin -> plugin.addTo(all));
        }
    }

    /** Whether the build loads a file from outside the folder of the kustomization that names it. */
    boolean isUnrestricted() {
        return withIncluded().stream().anyMatch(each -> each.loadsOutsideOfFolder);
    }
}
