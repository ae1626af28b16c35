package dev.statefulstack.change;

import dev.statefulstack.files.FileText;
import dev.statefulstack.manifest.Clusters;
import dev.statefulstack.manifest.Document;
import dev.statefulstack.manifest.Inventory;
import dev.statefulstack.manifest.Kustomizations;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.tree.MapNode;
import dev.statefulstack.tree.Position;
import dev.statefulstack.yaml.ParsedFile;
import dev.statefulstack.yaml.Source;
import dev.statefulstack.yaml.YamlDocument;
import dev.statefulstack.yaml.YamlProblem;
import dev.statefulstack.yaml.YamlReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The contents of one version's files: manifests, and everything that is skipped. */
final class VersionFiles {
    private static final int MAX_PROBLEMS = 10;

    private static final String TEMPLATE =
            "a Helm template; to see its effect, compare the output for both versions: helm template NAME CHART";

    /** Either a manifest or something else. */
    private record Entry(
            String file,
            MapNode root,
            @Nullable Document document,
            @Nullable SkippedFile skipped) {}

    private static final MapNode NOTHING = new MapNode(List.of());

    private final String folder;
    private final List<Entry> entries = new ArrayList<>();
    private final Map<String, MapNode> roots = new HashMap<>();
    private final List<String> problems = new ArrayList<>();

    /** The paths of files in other folders, as seen from this one. */
    private final Map<String, String> elsewhere = new HashMap<>();

    private Kustomizations kustomizations = new Kustomizations(roots);

    /** @param folder the prefix of all file names */
    private VersionFiles(String folder) {
        this.folder = folder;
    }

    /** Wraps manifests that are already parsed. */
    static VersionFiles of(String folder, List<Document> documents) {
        VersionFiles files = new VersionFiles(folder);
        documents.forEach(files::add);
        return files;
    }

    /**
     * Reads files.
     *
     * @param origins by file name, in the form that {@link Document} accepts
     * @throws UnusableInputException if an intended manifest is malformed
     */
    static VersionFiles read(String folder, List<Source> sources, Map<String, Object> origins) {
        return read(folder, sources, origins, missing -> null);
    }

    /** A folder outside that of the version, with its files. */
    record ExternalFolder(String folder, List<Source> sources) {}

    /**
     * Reads files, and the bases in other folders that their kustomizations refer to.
     *
     * @param others loads a folder by its relative path; returns null if it has no kustomization
     */
    static VersionFiles read(
            String folder,
            List<Source> sources,
            Map<String, Object> origins,
            Function<String, @Nullable ExternalFolder> others) {
        VersionFiles files = new VersionFiles(folder);
        Map<Source, ParsedFile> texts = new LinkedHashMap<>();
        Set<String> asked = new HashSet<>();
        List<Source> more = new ArrayList<>(sources);
        while (!more.isEmpty()) {
            for (Source source : more) {
                ParsedFile text = YamlReader.read(source.name(), source.bytes());
                texts.put(source, text);
                text.documents()
                        .forEach(document -> files.roots.put(files.relativePath(source.name()), document.root()));
            }
            more.clear();
            files.kustomizations = new Kustomizations(files.roots);
            for (String missing : files.kustomizations.missing()) {
                ExternalFolder other = asked.add(missing) ? others.apply(missing) : null;
                if (other != null) {
                    for (Source source : other.sources()) {
                        String below = source.name().substring(other.folder().length());
                        files.elsewhere.put(source.name(), missing + (below.startsWith("/") ? "" : "/") + below);
                        more.add(source);
                    }
                }
            }
        }
        texts.forEach((source, text) -> files.read(source, text, origins.getOrDefault(source.name(), "")));
        files.refuseProblems();
        return files;
    }

    private void read(Source source, ParsedFile text, Object origin) {
        for (YamlProblem problem : text.problems()) {
            boolean isTemplate = problem.kind() == YamlProblem.Kind.TEMPLATE;
            // Kubernetes uses the last of two duplicate keys, and so does the reader.
            if (problem.isRead()) {
                continue;
            }
            if (!source.explicit()
                    && (isTemplate || problem.kind() == YamlProblem.Kind.NO_MAP || !source.isMeantAsManifest())) {
                skip(source, problem.position(), isTemplate ? TEMPLATE : "", isTemplate);
            } else {
                problems.add(problem.toString());
            }
        }
        if (kustomizations.isPatch(relativePath(source.name()))) {
            skip(source, new Position(source.name(), 1, 1), "a Kustomize patch", true);
            return;
        }
        for (YamlDocument document : text.documents()) {
            add(document.root(), source, origin);
        }
    }

    /** Adds an object, or the items of a List. */
    private void add(MapNode root, Source source, Object origin) {
        String kind = Nodes.text(root, "kind");
        String version = Nodes.text(root, "apiVersion");
        boolean isNamed = !Nodes.text(root, "metadata", "name").isEmpty();
        if (kind.endsWith("List") && root.get("items") != null) {
            for (MapNode item : Nodes.maps(root, "items")) {
                add(item, source, origin);
            }
        } else if (Kustomizations.isKustomization(source.name()) || (kind.equals("Kustomization") && !isNamed)) {
            kustomization(root, source);
        } else if (kind.isEmpty() || version.isEmpty()) {
            if (source.explicit() || root.get("metadata") != null) {
                problems.add(root.position() + ": this is not a manifest: it lacks apiVersion or kind");
            } else {
                skip(source, root.position(), "", false);
            }
        } else if (isNamed) {
            add(new Document(root, origin));
        } else if (!Nodes.text(root, "metadata", "generateName").isEmpty()) {
            skip(
                    source,
                    root.position(),
                    "a " + kind + " with generateName, which creates a new object each time",
                    false);
        } else if (!source.explicit() && root.get("metadata") == null && !Inventory.isBuiltIn(version)) {
            skip(source, root.position(), "", false);
        } else {
            problems.add(root.position() + ": a " + kind + " without metadata.name; set a name");
        }
    }

    private void add(Document document) {
        entries.add(new Entry(relativePath(document.root().position().file()), document.root(), document, null));
    }

    /** A kustomization that only lists files changes nothing, so it is not reported. */
    private void kustomization(MapNode root, Source source) {
        String file = relativePath(source.name());
        String outside = kustomizations.outside(file);
        String place = source.name().substring(0, Math.max(0, source.name().lastIndexOf('/')));
        String build = "to see its effect, compare the output for both versions: kubectl kustomize "
                + (place.isEmpty() ? "." : place);
        List<String> changes = Kustomizations.changes(root);
        if (!outside.isEmpty()) {
            boolean isHidden = outside.indexOf(':') < 0;
            String what = "it refers to " + outside + ", which is outside of " + path("")
                    + (isHidden ? "; specify a folder that contains both" : "; " + build);
            add(new SkippedFile(file, root.position(), what, text(source), isHidden));
        } else if (!changes.isEmpty()) {
            String what = String.join(", ", changes);
            skip(source, root.position(), "Kustomize transforms the manifests with " + what + "; " + build, true);
        }
    }

    /** @param what empty for a file that is not a manifest */
    private void skip(Source source, Position position, String what, boolean isPart) {
        String description = what.isEmpty() ? "not a manifest" : what;
        add(new SkippedFile(relativePath(source.name()), position, description, isPart ? text(source) : "", false));
    }

    private static String text(Source source) {
        return FileText.of(source.bytes()).text() + "\n";
    }

    private void add(SkippedFile aside) {
        entries.add(new Entry(aside.file(), NOTHING, null, aside));
    }

    /** The path of a file below the folder of the version. */
    private String relativePath(String file) {
        String other = elsewhere.get(file);
        if (other != null) {
            return other;
        }
        if (folder.isEmpty() || !file.startsWith(folder)) {
            return file;
        }
        String below = file.substring(folder.length());
        return below.startsWith("/") ? below.substring(1) : below;
    }

    /** The path of a subfolder as the user would type it. */
    String path(String below) {
        boolean isWhole = folder.isEmpty() || folder.endsWith(":") || folder.endsWith("/");
        return below.isEmpty() ? (folder.isEmpty() ? "." : folder) : isWhole ? folder + below : folder + "/" + below;
    }

    private void refuseProblems() {
        for (Part cluster : parts(List.of(this))) {
            checkDuplicates(cluster.versions().get(0).documents(), problems);
        }
        if (!problems.isEmpty()) {
            int more = problems.size() - MAX_PROBLEMS;
            throw new UnusableInputException(String.join(
                            "\n", problems.subList(0, Math.min(MAX_PROBLEMS, problems.size())))
                    + (more > 0 ? "\n... and " + more + " more" : ""));
        }
    }

    private static void checkDuplicates(List<Document> documents, List<String> problems) {
        Map<String, Document> seen = new HashMap<>();
        for (Document document : documents) {
            Document first = seen.putIfAbsent(Matching.key(document), document);
            if (first != null) {
                problems.add(document.root().position() + ": " + document + " appears twice, first at "
                        + first.root().position() + "; remove one of them");
            }
        }
    }

    /**
     * One Kubernetes cluster's manifests in each version.
     *
     * @param folders its folders, relative to those of the versions; empty if there is only one cluster
     */
    record Part(List<String> folders, List<Content> versions) {}

    /**
     * What is compared, and what is not.
     *
     * @param builds the folder that Kustomize builds, by the name of each file that the build transforms
     */
    record Content(List<Document> documents, List<SkippedFile> skippedFiles, Map<String, String> builds) {}

    /** Splits the versions of a repository by Kubernetes cluster. */
    static List<Part> parts(List<VersionFiles> versions) {
        Clusters<Entry> clusters = new Clusters<>(Entry::file, Entry::root);
        versions.forEach(version -> clusters.add(version.entries, version.kustomizations));
        List<Part> parts = new ArrayList<>();
        for (Clusters.Cluster<Entry> cluster : clusters.all()) {
            List<Content> contents = new ArrayList<>();
            for (int i = 0; i < versions.size(); i++) {
                contents.add(versions.get(i).content(cluster.versions().get(i), cluster.folders()));
            }
            parts.add(new Part(cluster.folders(), contents));
        }
        return parts;
    }

    /** The contents for all clusters together. */
    Content all() {
        return content(entries, List.of());
    }

    private Content content(List<Entry> entries, List<String> cluster) {
        Map<String, String> builds = new HashMap<>();
        Set<SkippedFile> asides = new LinkedHashSet<>();
        List<Document> documents = new ArrayList<>();
        Map<String, Entry> namespaces = new HashMap<>();
        for (Entry entry : entries) {
            if (entry.skipped() != null) {
                asides.add(entry.skipped());
            }
            if (entry.document() != null && !isKnown(entry, entry.document(), namespaces)) {
                documents.add(entry.document());
                String build = kustomizations.build(entry.file(), cluster);
                if (build != null) {
                    builds.put(entry.root().position().file(), path(build));
                }
            }
        }
        return new Content(documents, List.copyOf(asides), builds);
    }

    /** Whether it repeats an identical Namespace of another file, as the folders of several systems often do. */
    private static boolean isKnown(Entry entry, Document document, Map<String, Entry> namespaces) {
        if (!document.kind().equals("Namespace")) {
            return false;
        }
        Entry first = namespaces.putIfAbsent(Matching.key(document), entry);
        return first != null
                && first.document() != null
                && !first.file().equals(entry.file())
                && Comparison.of(first.document(), document).found().isEmpty();
    }
}
