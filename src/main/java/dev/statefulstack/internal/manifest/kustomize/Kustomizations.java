package dev.statefulstack.internal.manifest.kustomize;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.kustomize.KustomizeReferences.Kind;
import dev.statefulstack.internal.manifest.kustomize.KustomizeReferences.Reference;
import dev.statefulstack.internal.manifest.kustomize.NotBuilt.Cause;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.yaml.ConflictMarkers;
import dev.statefulstack.internal.text.yaml.ParsedFile;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.YamlDocument;
import dev.statefulstack.internal.text.yaml.YamlProblem;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.tree.Position;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Follows the references of kustomizations, to find what a build would read, download or run before it does. */
final class Kustomizations {
    /** Source: kustomize 5.8 api/konfig/general.go. */
    private static final List<String> NAMES = List.of("kustomization.yaml", "kustomization.yml", "Kustomization");

    private final InputFiles files;
    private final boolean remoteBases;
    private final Map<String, Kustomization> byFolder = new LinkedHashMap<>();
    private final Set<Kustomization> included = new HashSet<>();
    private final Set<Kustomization> loading = new HashSet<>();

    Kustomizations(List<Source> sources, InputFiles files, boolean remoteBases) {
        this.files = files;
        this.remoteBases = remoteBases;
        for (Source source : sources) {
            if (isKustomization(source.name())) {
                load(source);
            }
        }
    }

    static boolean isKustomization(String file) {
        int start = Math.max(file.lastIndexOf(':'), Math.max(file.lastIndexOf('/'), file.lastIndexOf('\\'))) + 1;
        return NAMES.contains(file.substring(start));
    }

    Collection<Kustomization> all() {
        return byFolder.values();
    }

    /** Returns the kustomizations that no other includes. */
    List<Kustomization> roots() {
        return all().stream()
                .filter(each -> !included.contains(each) && !each.isComponent())
                .toList();
    }

    /** Returns null for a file that only has the name, such as a Flux Kustomization. */
    private @Nullable Kustomization load(Source file) {
        String folder = InputFiles.folder(files.path(file));
        Kustomization known = byFolder.get(folder);
        if (known != null) {
            return known;
        }
        ParsedFile parsed = files.parsed(file);
        MapNode root = parsed.documents().isEmpty()
                ? new MapNode(List.of(), new Position(file.name(), 1, 1))
                : parsed.documents().getFirst().root();
        if (root.get("spec") != null) {
            return null;
        }
        Kustomization kustomization = new Kustomization(file, folder, root);
        byFolder.put(folder, kustomization);
        loading.add(kustomization);
        requireReadable(kustomization, parsed);
        requireKustomization(kustomization, parsed);
        for (String field : List.of("helmCharts", "helmChartInflationGenerator")) {
            for (Node chart : KustomizeReferences.values(root, field)) {
                String name = Nodes.text(chart, "name") + Nodes.text(chart, "chartName");
                kustomization.obstacles.add(new NotBuilt(Cause.PLUGIN, chart.position(), "the chart " + name));
            }
        }
        KustomizeReferences.ofKustomization(root).forEach(reference -> follow(kustomization, reference));
        loading.remove(kustomization);
        return kustomization;
    }

    /** What cannot be parsed here may hide a URL. */
    private static void requireReadable(Kustomization owner, ParsedFile parsed) {
        for (YamlProblem problem : parsed.problems()) {
            if (problem.kind() != YamlProblem.Kind.LOOSE_JSON) {
                Cause cause = problem.what().equals(ConflictMarkers.PROBLEM) ? Cause.CONFLICT : Cause.FAILED;
                owner.obstacles.add(new NotBuilt(cause, problem.position(), problem.what()));
            }
        }
    }

    /** Kustomize rejects these, but is not run for a kustomization that only lists files. */
    private static void requireKustomization(Kustomization owner, ParsedFile parsed) {
        if (parsed.documents().isEmpty() && parsed.problems().isEmpty()) {
            owner.obstacles.add(new NotBuilt(Cause.FAILED, owner.root.position(), "the file is empty"));
        }
        Node kind = owner.root.get("kind");
        if (kind != null && !List.of("", "Kustomization", "Component").contains(Nodes.text(kind))) {
            String what = "the kind is '" + Nodes.text(kind) + "', but must be Kustomization or Component";
            owner.obstacles.add(new NotBuilt(Cause.FAILED, kind.position(), what));
        }
    }

    private void follow(Kustomization owner, Reference reference) {
        Position position = reference.node().position();
        if (reference.kind() == Kind.PLUGIN && reference.text().contains("apiVersion")) {
            byte[] inline = reference.text().getBytes(StandardCharsets.UTF_8);
            plugins(owner, YamlReader.read(position.file(), inline));
            return;
        }
        if (reference.isRemote()) {
            if (!remoteBases) {
                owner.obstacles.add(new NotBuilt(Cause.REMOTE, position, reference.text()));
            }
            owner.isRemote = true;
            return;
        }
        String path = InputFiles.resolve(owner.folder, reference.text());
        boolean mayBeFolder = reference.kind() == Kind.RESOURCE || reference.kind() == Kind.PLUGIN;
        Source file = path == null ? null : mayBeFolder ? fileOrKustomization(path) : files.find(path);
        if (path == null || file == null) {
            Cause cause = reference.kind() == Kind.DATA ? Cause.MISSING_DATA : Cause.MISSING_MANIFEST;
            owner.obstacles.add(new NotBuilt(cause, position, reference.text()));
        } else if (!files.path(file).equals(path)) {
            include(owner, file, reference);
        } else {
            owner.loadsOutsideOfFolder |= !path.startsWith(owner.folder + "/");
            (reference.kind() == Kind.RESOURCE ? owner.resources : owner.inputs).add(file);
            if (reference.kind() == Kind.PATCH) {
                owner.patches.add(file);
            } else if (reference.kind() == Kind.PLUGIN) {
                plugins(owner, files.parsed(file));
            }
        }
    }

    private @Nullable Source fileOrKustomization(String path) {
        List<String> candidates = new ArrayList<>(List.of(path));
        NAMES.forEach(name -> candidates.add(path + "/" + name));
        for (String candidate : candidates) {
            if (files.isKnown(candidate)) {
                return files.find(candidate);
            }
        }
        for (String candidate : candidates) {
            Source file = files.find(candidate);
            if (file != null) {
                return file;
            }
        }
        return null;
    }

    private void include(Kustomization owner, Source file, Reference reference) {
        Kustomization other = load(file);
        if (other == null || loading.contains(other)) {
            String what = reference.text() + (other == null ? " has no kustomization" : " includes itself");
            owner.obstacles.add(new NotBuilt(Cause.FAILED, reference.node().position(), what));
            return;
        }
        included.add(other);
        if (reference.kind() == Kind.RESOURCE) {
            owner.bases.add(other);
            return;
        }
        owner.plugins.add(other);
        for (Kustomization each : other.withIncluded()) {
            // A patch could turn the path in a configuration into a URL.
            if (each.mayPatch() && !remoteBases) {
                owner.obstacles.add(new NotBuilt(
                        Cause.PLUGIN, reference.node().position(), reference.text() + " patches its configuration"));
            }
            List.copyOf(each.resources).forEach(resource -> plugins(owner, files.parsed(resource)));
        }
    }

    /** Built-in generators and transformers are a part of Kustomize, except for the one that runs Helm. */
    private void plugins(Kustomization owner, ParsedFile configuration) {
        requireReadable(owner, configuration);
        for (YamlDocument document : configuration.documents()) {
            String kind = Nodes.text(document.root(), "kind");
            boolean isBuiltin = Nodes.text(document.root(), "apiVersion").equals("builtin")
                    && !kind.startsWith("Helm")
                    && !kind.endsWith("List");
            if (!isBuiltin) {
                owner.obstacles.add(new NotBuilt(Cause.PLUGIN, document.root().position(), "the plugin " + kind));
            }
            for (Reference reference : KustomizeReferences.ofPlugin(document.root())) {
                // A plan has to notice when the files of a plugin such as KSOPS change.
                if (isBuiltin || reference.kind() == Kind.DATA) {
                    follow(owner, reference);
                }
            }
        }
    }
}
