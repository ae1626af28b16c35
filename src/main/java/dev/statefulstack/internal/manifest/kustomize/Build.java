package dev.statefulstack.internal.manifest.kustomize;

import dev.statefulstack.internal.manifest.Kustomized;
import dev.statefulstack.internal.manifest.Kustomized.State;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.ParsedFile;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.YamlDocument;
import dev.statefulstack.internal.text.yaml.YamlReader;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The objects of one kustomization that no other includes. If it cannot be built, its bases are built one by one, and its own
 * resources are taken as they are.
 */
final class Build {
    private final Kustomization root;
    private final InputFiles files;
    private final Workspace workspace;

    final List<Rendering.Item> items = new ArrayList<>();

    /** The resource files that Kustomize did not read. */
    final List<Source> unchanged = new ArrayList<>();

    final Set<NotBuilt> reasons = new LinkedHashSet<>();

    private final Set<Kustomization> visited = new HashSet<>();

    Build(Kustomization root, InputFiles files, Workspace workspace) {
        this.root = root;
        this.files = files;
        this.workspace = workspace;
        add(root, null);
        // Without their transformations, the copies of a base have the same name.
        Set<String> seen = new HashSet<>();
        items.removeIf(item -> item.kustomized() != null && !seen.add(identity(item.content())));
    }

    private static String identity(MapNode object) {
        return String.join(
                " ",
                Nodes.text(object, "apiVersion"),
                Nodes.text(object, "kind"),
                Nodes.text(object, "metadata", "namespace"),
                Nodes.text(object, "metadata", "name"));
    }

    /** Collects the outermost kustomizations for which Kustomize will run. */
    static void outermost(Kustomization kustomization, Set<Kustomization> found, Set<Kustomization> seen) {
        if (!seen.add(kustomization)) {
            return;
        }
        if (runsKustomize(kustomization)) {
            found.add(kustomization);
        } else {
            kustomization.bases.forEach(base -> outermost(base, found, seen));
        }
    }

    private static boolean runsKustomize(Kustomization kustomization) {
        List<Kustomization> all = kustomization.withIncluded();
        return !kustomization.isComponent()
                && all.stream().allMatch(each -> each.obstacles.isEmpty())
                && all.stream().anyMatch(each -> !each.onlyLists() || each.isRemote);
    }

    /** @param pending the outermost kustomization above this one whose transformations are missing; null if there is none */
    private void add(Kustomization kustomization, @Nullable Kustomized pending) {
        if (!visited.add(kustomization)) {
            return;
        }
        NotBuilt failure = null;
        if (runsKustomize(kustomization)) {
            Workspace.Output output = workspace.output(kustomization);
            failure = output.failure() == null ? addOutput(kustomization, output.yaml(), pending) : output.failure();
            if (failure == null) {
                return;
            }
        }
        int known = reasons.size();
        Kustomized next = pending(kustomization, pending);
        kustomization.bases.forEach(base -> add(base, next));
        // If a base fails, that is the cause.
        if (failure != null && reasons.size() == known) {
            reasons.add(failure);
        }
        reasons.addAll(kustomization.obstacles);
        kustomization.plugins.forEach(plugin -> plugin.withIncluded().forEach(each -> reasons.addAll(each.obstacles)));
        for (Source file : kustomization.resources) {
            unchanged.add(file);
            for (YamlDocument document : files.parsed(file).documents()) {
                // Kustomize leaves these out. Source: kustomize 5.8 api/internal/target/kusttarget.go IgnoreLocal.
                String local =
                        Nodes.text(document.root(), "metadata", "annotations", "config.kubernetes.io/local-config");
                if (local.isEmpty() || local.equals("false")) {
                    items.add(new Rendering.Item(document.root(), document.template(), file, root.file.name(), next));
                }
            }
        }
    }

    private @Nullable Kustomized pending(Kustomization kustomization, @Nullable Kustomized above) {
        if (kustomization.onlyLists()) {
            return above;
        }
        State state = kustomization.mayPatch() ? State.NOT_PATCHED : State.NOT_BUILT;
        if (above == null) {
            return kustomized(kustomization, state);
        }
        return state == State.NOT_BUILT ? above : new Kustomized(above.folder(), above.isUnrestricted(), state);
    }

    private Kustomized kustomized(Kustomization kustomization, State state) {
        return new Kustomized(files.name(kustomization.folder), kustomization.isUnrestricted(), state);
    }

    /** Returns null, or why the output is unusable. */
    private @Nullable NotBuilt addOutput(Kustomization kustomization, byte[] yaml, @Nullable Kustomized pending) {
        ParsedFile output = YamlReader.read(kustomization.file.name(), yaml);
        if (!output.problems().isEmpty()) {
            String what =
                    "its output cannot be read: " + output.problems().getFirst().what();
            return new NotBuilt(NotBuilt.Cause.FAILED, kustomization.root.position(), what);
        }
        Origins origins = new Origins(kustomization, files, workspace);
        Kustomized kustomized = pending == null ? kustomized(kustomization, State.BUILT) : pending;
        for (YamlDocument document : output.documents()) {
            items.add(new Rendering.Item(
                    origins.traced(document.root()),
                    root.file.name(),
                    kustomization.file,
                    root.file.name(),
                    kustomized));
        }
        return null;
    }
}
