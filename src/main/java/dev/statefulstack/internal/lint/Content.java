package dev.statefulstack.internal.lint;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.manifest.Clusters;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.kustomize.Rendering;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.YamlProblem;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The parsed input files of one lint run. */
public final class Content {
    /** A YAML document with a kind and an apiVersion. */
    public record Manifest(MapNode root, Rendering.Item item) {
        String file() {
            return item.file().name();
        }
    }

    private final String namespace;
    private final boolean hasKustomization;

    /** YAML problems in documents that were parsed anyway, by file. */
    private final Map<String, List<Problem>> problems = new HashMap<>();

    /** YAML problems that belong to no manifest. */
    private final List<Problem> unparsed = new ArrayList<>();

    private final List<Manifest> manifests = new ArrayList<>();

    private record Problem(YamlProblem problem, Source source) {}

    /** @param namespace for manifests without one; empty to infer it from the others */
    public Content(Rendering rendering, String namespace) {
        this.namespace = namespace;
        hasKustomization = rendering.hasKustomization();
        for (Source source : rendering.unchanged()) {
            for (YamlProblem problem : rendering.parsed(source).problems()) {
                if (problem.isRead()) {
                    Groups.add(problems, source.name(), new Problem(problem, source));
                } else {
                    unparsed.add(new Problem(problem, source));
                }
            }
        }
        for (Rendering.Item item : rendering.items()) {
            unfold(item.content(), item, 0);
        }
    }

    private void unfold(MapNode root, Rendering.Item origin, int depth) {
        String kind = Nodes.text(root, "kind");
        if (kind.isEmpty() || Nodes.text(root, "apiVersion").isEmpty()) {
            return;
        }
        List<Node> items = kind.endsWith("List") ? Nodes.items(root, "items") : List.of();
        if ((items.isEmpty() || depth > 2) && !(origin.root().isEmpty() && isPatch(kind, root, origin.file()))) {
            manifests.add(new Manifest(root, origin));
        }
        for (Node item : items) {
            if (item instanceof MapNode map) {
                unfold(map, origin, depth + 1);
            }
        }
    }

    /** A patch that no kustomization lists looks like a manifest, but lacks a name, or both a selector and pod labels. */
    private boolean isPatch(String kind, MapNode root, Source file) {
        if (hasKustomization
                && !file.explicit()
                && Nodes.find(root, "metadata", "name") == null
                && Nodes.find(root, "metadata", "generateName") == null) {
            return true;
        }
        boolean ofPods = kind.equals("StatefulSet") || kind.equals("Deployment") || kind.equals("DaemonSet");
        return ofPods
                && Nodes.find(root, "spec", "selector") == null
                && Nodes.find(root, "spec", "serviceName") == null
                && Nodes.find(root, "spec", "template", "metadata", "labels") == null;
    }

    /** Returns the findings about input that could not be parsed. */
    public List<Finding> unparsed() {
        Report report = Report.unredacted();
        unparsed.forEach(each -> YamlRules.report(each.problem(), each.source(), null, report));
        return report.findings();
    }

    /** Groups the manifests by the Kubernetes cluster that they are applied to. */
    public List<Clusters.Cluster<Manifest>> clusters() {
        return new Clusters<Manifest>(
                        Manifest::file, manifest -> manifest.item().root(), Manifest::root)
                .add(manifests)
                .all();
    }

    /**
     * Returns the documents of a cluster, and reports the YAML problems of their files.
     *
     * @param edit applied to each manifest
     */
    public List<Document> documents(Clusters.Cluster<Manifest> cluster, UnaryOperator<MapNode> edit, Report report) {
        List<Manifest> own = cluster.versions().getFirst();
        String assumed = namespace.isEmpty() ? onlyNamespace(own) : namespace;
        List<Document> documents = new ArrayList<>();
        Map<String, List<Document>> byFile = new LinkedHashMap<>();
        for (Manifest manifest : own) {
            String named = Nodes.text(manifest.root(), "metadata", "namespace");
            Document document = new Document(
                            edit.apply(manifest.root().withoutNulls()),
                            manifest.item().template(),
                            named.isEmpty() ? assumed : named,
                            manifest.item().kustomized(),
                            manifest.item().root())
                    .reportingTo(report);
            documents.add(document);
            byFile.computeIfAbsent(manifest.file(), file -> new ArrayList<>()).add(document);
        }
        byFile.forEach((file, here) -> {
            for (Problem each : problems.getOrDefault(file, List.of())) {
                YamlRules.report(each.problem(), each.source(), enclosing(each.problem(), here), report);
            }
        });
        return documents;
    }

    /** Charts often set the namespace in only some templates. */
    private static String onlyNamespace(List<Manifest> manifests) {
        TreeSet<String> namespaces = new TreeSet<>();
        for (Manifest manifest : manifests) {
            namespaces.add(Nodes.text(manifest.root(), "metadata", "namespace"));
        }
        namespaces.remove("");
        return namespaces.size() == 1 && Names.isLabel(namespaces.first()) ? namespaces.first() : "";
    }

    /** The last manifest that begins before the problem. */
    private static @Nullable Document enclosing(YamlProblem problem, List<Document> documents) {
        Document found = null;
        for (Document document : documents) {
            if (document.root().position().line() <= problem.position().line()) {
                found = document;
            }
        }
        return found;
    }
}
