package dev.statefulstack.internal.plan.input;

import dev.statefulstack.internal.manifest.Clusters;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.kustomize.NotBuilt;
import dev.statefulstack.internal.manifest.kustomize.Rendering;
import dev.statefulstack.internal.plan.diff.Comparison;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.ParsedFile;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.SourceText;
import dev.statefulstack.internal.text.yaml.SplitFiles;
import dev.statefulstack.internal.text.yaml.YamlProblem;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** The contents of one version's files: manifests, and everything that is skipped. */
public final class VersionFiles {
    private static final int MAX_PROBLEMS = 10;

    private static final String TEMPLATE =
            "a Helm template; to see its effect, compare the output for both versions: helm template NAME CHART";

    private static final String COMPONENT =
            "a Kustomize component; to see its effect, compare an overlay that includes it";

    /**
     * Either a manifest or something else.
     *
     * @param kustomization the file of the one that applies it, or empty
     */
    private record Entry(
            String file,
            String kustomization,
            MapNode root,
            @Nullable Document document,
            @Nullable SkippedFile skipped) {}

    private static final MapNode NOTHING = new MapNode(List.of());

    private final String folder;
    private final List<Entry> entries = new ArrayList<>();
    private final List<String> problems = new ArrayList<>();

    /** The files that no kustomization applies, if others have one. They are often examples, so they never stop a plan. */
    private final Map<String, Source> strays = new HashMap<>();

    private boolean hasKustomization;

    /** Whether each kustomization was built completely, by its file. */
    private final Map<String, Boolean> built = new HashMap<>();

    /** @param folder the prefix of all file names */
    private VersionFiles(String folder) {
        this.folder = folder;
    }

    /** Wraps manifests that are already parsed. */
    public static VersionFiles of(String folder, List<Document> documents) {
        VersionFiles files = new VersionFiles(folder);
        documents.forEach(document -> files.add(document, ""));
        return files;
    }

    /**
     * Reads files.
     *
     * @param origins by file name, in the form that {@link Document} accepts
     * @throws InputException if an intended manifest is malformed
     */
    public static VersionFiles read(String folder, Rendering rendering, Map<String, Object> origins) {
        VersionFiles files = new VersionFiles(folder);
        if (rendering.hasKustomization()) {
            files.findStrays(rendering);
        }
        rendering.unchanged().forEach(source -> files.checkSyntax(source, rendering.parsed(source)));
        for (Rendering.Item item : rendering.items()) {
            Object origin = origins.getOrDefault(item.file().name(), "");
            files.add(item.content(), item, origin);
        }
        for (Source source : rendering.unlisted()) {
            files.skip(source, new Position(source.name(), 1, 1), "no kustomization lists it", false);
        }
        for (Source source : rendering.ofUnusedComponents()) {
            files.skip(source, new Position(source.name(), 1, 1), COMPONENT, true);
        }
        rendering.incomplete().forEach(files::skip);
        files.refuseProblems();
        return files;
    }

    private void findStrays(Rendering rendering) {
        hasKustomization = true;
        for (Source source : rendering.unchanged()) {
            if (!source.explicit()) {
                strays.put(relativePath(source.name()), source);
            }
        }
        for (Rendering.Item item : rendering.items()) {
            if (!item.root().isEmpty()) {
                built.put(relativePath(item.root()), true);
                strays.remove(relativePath(item.file().name()));
            }
        }
    }

    private void checkSyntax(Source source, ParsedFile text) {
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
                refuse(source, problem.position(), problem.what() + "; " + problem.fix());
            }
        }
    }

    private void refuse(Source source, Position position, String what) {
        if (strays.containsKey(relativePath(source.name()))) {
            skip(source, position, what, true);
        } else {
            problems.add(position + ": " + what);
        }
    }

    /** Adds an object, or the items of a List. */
    private void add(MapNode root, Rendering.Item item, Object origin) {
        Source source = item.file();
        String kind = Nodes.text(root, "kind");
        String version = Nodes.text(root, "apiVersion");
        boolean isNamed = !Nodes.text(root, "metadata", "name").isEmpty();
        if (kind.endsWith("List") && root.get("items") != null) {
            for (MapNode each : Nodes.maps(root, "items")) {
                add(each, item, origin);
            }
        } else if (kind.equals("Kustomization") && !isNamed) {
            skip(source, root.position(), "Kustomize reads only a file that is named kustomization.yaml", true);
        } else if (kind.isEmpty() || version.isEmpty()) {
            if (source.explicit() || root.get("metadata") != null) {
                refuse(source, root.position(), "this is not a manifest: it lacks apiVersion or kind");
            } else {
                skip(source, root.position(), "", false);
            }
        } else if (isNamed) {
            add(new Document(root, origin, Nodes.text(root, "metadata", "namespace"), item.kustomized()), item.root());
        } else if (!Nodes.text(root, "metadata", "generateName").isEmpty()) {
            skip(
                    source,
                    root.position(),
                    "a " + kind + " with generateName, which creates a new object each time",
                    false);
        } else if (!source.explicit() && root.get("metadata") == null && !Inventory.isBuiltIn(version)) {
            skip(source, root.position(), "", false);
        } else {
            refuse(source, root.position(), "a " + kind + " without metadata.name; set a name");
        }
    }

    private void add(Document document, String kustomization) {
        String file = relativePath(document.root().position().file());
        entries.add(new Entry(file, relativePath(kustomization), document.root(), document, null));
    }

    private void skip(Rendering.Incomplete kustomization) {
        String file = relativePath(kustomization.root().name());
        NotBuilt reason = kustomization.reasons().getFirst();
        String what = "not built: " + reason.message() + "; " + reason.cause().fix();
        StringBuilder inputs = new StringBuilder();
        kustomization.inputs().forEach(input -> inputs.append(text(input)));
        built.put(file, false);
        entries.add(new Entry(
                file, file, NOTHING, null, new SkippedFile(file, reason.position(), what, inputs.toString(), true)));
    }

    /** Returns a copy without the objects of kustomizations that only one version could build; null if there are none. */
    public @Nullable VersionFiles comparableWith(VersionFiles other) {
        Set<String> uneven = new HashSet<>(built.keySet());
        uneven.removeIf(file -> Objects.equals(built.get(file), other.built.getOrDefault(file, built.get(file))));
        if (uneven.isEmpty()) {
            return null;
        }
        VersionFiles rest = new VersionFiles(folder);
        rest.hasKustomization = true;
        rest.strays.putAll(strays);
        rest.entries.addAll(entries);
        rest.entries.removeIf(entry -> entry.document() != null && uneven.contains(entry.kustomization()));
        return rest;
    }

    /** @param what empty for a file that is not a manifest */
    private void skip(Source source, Position position, String what, boolean isPart) {
        String description = what.isEmpty() ? "not a manifest" : what;
        add(new SkippedFile(relativePath(source.name()), position, description, isPart ? text(source) : "", false));
    }

    private static String text(Source source) {
        return SourceText.lenient(source.bytes()) + "\n";
    }

    private void add(SkippedFile skipped) {
        entries.add(new Entry(skipped.file(), "", NOTHING, null, skipped));
    }

    /** The path of a file below the folder of the version. */
    private String relativePath(String file) {
        if (file.equals(SplitFiles.otherHalf(folder))) {
            return "";
        }
        if (folder.isEmpty() || !file.startsWith(folder)) {
            return file;
        }
        String below = file.substring(folder.length());
        return below.startsWith("/") ? below.substring(1) : below;
    }

    /** The path of a subfolder as the user would type it. */
    public String path(String below) {
        boolean isWhole = folder.isEmpty() || folder.endsWith(":") || folder.endsWith("/");
        return below.isEmpty() || below.equals(".")
                ? (folder.isEmpty() ? "." : folder)
                : isWhole ? folder + below : folder + "/" + below;
    }

    private void refuseProblems() {
        for (Part cluster : parts(List.of(this))) {
            checkDuplicates(cluster.versions().getFirst().documents(), problems);
        }
        if (!problems.isEmpty()) {
            int more = problems.size() - MAX_PROBLEMS;
            throw new InputException(String.join("\n", problems.subList(0, Math.min(MAX_PROBLEMS, problems.size())))
                    + (more > 0 ? "\n... and " + more + " more" : ""));
        }
    }

    private static void checkDuplicates(List<Document> documents, List<String> problems) {
        Map<String, Document> seen = new HashMap<>();
        for (Document document : documents) {
            Document first = seen.putIfAbsent(document.key(), document);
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
    public record Part(List<String> folders, List<Content> versions) {}

    /** What is compared, and what is not. */
    public record Content(List<Document> documents, List<SkippedFile> skippedFiles) {}

    /** Splits the versions of a repository by Kubernetes cluster. */
    public static List<Part> parts(List<VersionFiles> versions) {
        Clusters<Entry> clusters = new Clusters<>(Entry::file, Entry::kustomization, Entry::root);
        versions.forEach(version -> clusters.add(version.entries));
        List<Part> parts = new ArrayList<>();
        for (Clusters.Cluster<Entry> cluster : clusters.all()) {
            List<Content> contents = new ArrayList<>();
            for (int i = 0; i < versions.size(); i++) {
                contents.add(versions.get(i).content(cluster.versions().get(i)));
            }
            parts.add(new Part(cluster.folders(), contents));
        }
        return parts;
    }

    /** The contents for all clusters together. */
    public Content all() {
        return content(entries);
    }

    private Content content(List<Entry> entries) {
        Set<SkippedFile> skippedFiles = new LinkedHashSet<>();
        List<Document> documents = new ArrayList<>();
        Map<String, Entry> namespaces = new HashMap<>();
        Set<String> seen = new HashSet<>();
        for (Entry entry : entries) {
            Document document = entry.document();
            if (entry.skipped() != null) {
                skippedFiles.add(entry.skipped());
            }
            if (document == null || isKnown(entry, document, namespaces)) {
                continue;
            }
            boolean isFirst = !hasKustomization || seen.add(document.key());
            Source stray = strays.get(entry.file());
            if (!isFirst && stray != null) {
                String what = document + " appears twice";
                skippedFiles.add(new SkippedFile(entry.file(), entry.root().position(), what, text(stray), false));
            } else if (isFirst || !document.kind().equals("Namespace")) {
                documents.add(document);
            }
        }
        return new Content(
                documents,
                skippedFiles.stream()
                        .sorted(Comparator.comparing(SkippedFile::file))
                        .toList());
    }

    /** Whether it repeats an identical Namespace of another file, as the folders of several systems often do. */
    private static boolean isKnown(Entry entry, Document document, Map<String, Entry> namespaces) {
        if (!document.kind().equals("Namespace")) {
            return false;
        }
        Entry first = namespaces.putIfAbsent(document.key(), entry);
        return first != null
                && first.document() != null
                && !first.file().equals(entry.file())
                && Comparison.of(first.document(), document).found().isEmpty();
    }
}
