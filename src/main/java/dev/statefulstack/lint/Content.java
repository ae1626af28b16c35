package dev.statefulstack.lint;

import dev.statefulstack.check.Report;
import dev.statefulstack.manifest.Clusters;
import dev.statefulstack.manifest.Document;
import dev.statefulstack.manifest.Groups;
import dev.statefulstack.manifest.Kustomizations;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.plan.Names;
import dev.statefulstack.tree.MapNode;
import dev.statefulstack.tree.Node;
import dev.statefulstack.yaml.ParsedFile;
import dev.statefulstack.yaml.Source;
import dev.statefulstack.yaml.YamlDocument;
import dev.statefulstack.yaml.YamlProblem;
import dev.statefulstack.yaml.YamlReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** The parsed input files of one lint run. */
final class Content {
    /** A YAML document with a kind and an apiVersion. */
    record Manifest(MapNode root, String template, Source source) {}

    private final String namespace;

    /** YAML problems in documents that were parsed anyway, by file. */
    private final Map<String, List<Problem>> problems = new HashMap<>();

    /** YAML problems that belong to no manifest and are not reported yet. */
    private final List<Problem> unreported = new ArrayList<>();

    private final List<Manifest> manifests = new ArrayList<>();
    private final Kustomizations kustomizations;

    private record Problem(YamlProblem problem, Source source) {}

    /** @param namespace for manifests without one; empty to infer it from the others */
    Content(List<Source> sources, String namespace) {
        this.namespace = namespace;
        Map<String, MapNode> roots = new HashMap<>();
        for (Source source : sources) {
            ParsedFile text = YamlReader.read(source.name(), source.bytes());
            for (YamlProblem problem : text.problems()) {
                if (problem.isRead()) {
                    Groups.add(problems, source.name(), new Problem(problem, source));
                } else {
                    unreported.add(new Problem(problem, source));
                }
            }
            for (YamlDocument document : text.documents()) {
                unfold(document.root(), document.template(), source, 0, manifests);
                roots.put(source.name(), document.root());
            }
        }
        kustomizations = new Kustomizations(roots);
        manifests.removeIf(manifest -> kustomizations.isPatch(manifest.source().name()));
    }

    private static void unfold(MapNode root, String template, Source source, int depth, List<Manifest> manifests) {
        String kind = Nodes.text(root, "kind");
        if (kind.isEmpty() || Nodes.text(root, "apiVersion").isEmpty()) {
            return;
        }
        List<Node> items = kind.endsWith("List") ? Nodes.items(root, "items") : List.of();
        if ((items.isEmpty() || depth > 2) && !isPatch(kind, root)) {
            manifests.add(new Manifest(root, template, source));
        }
        for (Node item : items) {
            if (item instanceof MapNode map) {
                unfold(map, template, source, depth + 1, manifests);
            }
        }
    }

    /** Kustomize patches look like manifests, but have neither a selector nor pod labels. */
    private static boolean isPatch(String kind, MapNode root) {
        boolean ofPods = kind.equals("StatefulSet") || kind.equals("Deployment") || kind.equals("DaemonSet");
        return ofPods
                && Nodes.find(root, "spec", "selector") == null
                && Nodes.find(root, "spec", "serviceName") == null
                && Nodes.find(root, "spec", "template", "metadata", "labels") == null;
    }

    /** Returns the directories that kustomizations refer to and that were not read. */
    List<String> missing() {
        return kustomizations.missing();
    }

    /** Groups the manifests by the Kubernetes cluster that they are applied to. */
    List<Clusters.Cluster<Manifest>> clusters() {
        return new Clusters<Manifest>(manifest -> manifest.source().name(), Manifest::root)
                .add(manifests, kustomizations)
                .all();
    }

    /**
     * Returns the documents of a cluster, and reports the YAML problems of their files. Unparsable input is reported with
     * the first cluster.
     */
    List<Document> documents(Clusters.Cluster<Manifest> cluster, Report report) {
        List<Manifest> own = cluster.versions().get(0);
        String assumed = namespace.isEmpty() ? onlyNamespace(own) : namespace;
        List<Document> documents = new ArrayList<>();
        Map<String, List<Document>> byFile = new LinkedHashMap<>();
        for (Manifest manifest : own) {
            String named = Nodes.text(manifest.root(), "metadata", "namespace");
            Document document = new Document(
                            manifest.root().withoutNulls(), manifest.template(), named.isEmpty() ? assumed : named)
                    .reportingTo(report);
            documents.add(document);
            byFile.computeIfAbsent(manifest.source().name(), file -> new ArrayList<>())
                    .add(document);
        }
        unreported.forEach(each -> YamlRules.report(each.problem(), each.source(), null, report));
        unreported.clear();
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
