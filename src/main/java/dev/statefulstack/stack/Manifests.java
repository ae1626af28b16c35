package dev.statefulstack.stack;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.generate.CustomObject;
import dev.statefulstack.internal.generate.ImageList;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.GeneralChecks;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.diagram.Diagram;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.SharedParts;
import dev.statefulstack.internal.text.values.Registries;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The generated manifests of one or more stacks, validated together. Immutable. */
@CheckReturnValue
public final class Manifests {
    private final List<Document> documents;
    private final List<Finding> findings;

    /** The source stacks, for requirements and image names that the documents do not show. */
    private final List<StackBase<?>> stacks;

    Manifests(List<Document> documents, List<Finding> findings, List<StackBase<?>> stacks) {
        this.documents = List.copyOf(documents);
        this.findings = List.copyOf(findings);
        this.stacks = List.copyOf(stacks);
    }

    /** Generates the manifests of several stacks. See {@link #of(Collection)}. */
    public static Manifests of(AnyStack... stacks) {
        return of(Arrays.asList(stacks));
    }

    /**
     * Generates the manifests of several stacks, and validates them together. These conflicts are errors: duplicate stack or object
     * names, overlapping selectors, PVCs that two StatefulSets would share, and addresses that point to a stack of the same name in
     * another namespace.
     *
     * @throws InvalidStackException if a stack has errors, or if stacks conflict with each other
     */
    public static Manifests of(Collection<? extends AnyStack> stacks) {
        StackGroup group = new StackGroup();
        for (AnyStack stack : Environments.resolve(stacks)) {
            group.add(Objects.requireNonNull(stack, "one of the stacks is null"), "");
        }
        return group.manifests();
    }

    /**
     * Combines manifests that were generated separately, and checks their objects for conflicts.
     *
     * @throws InvalidStackException if they conflict
     */
    public static Manifests join(List<Manifests> parts) {
        if (parts.size() == 1) {
            return parts.getFirst();
        }
        List<Finding> findings = new ArrayList<>();
        List<Document> documents = new ArrayList<>();
        List<StackBase<?>> stacks = new ArrayList<>();
        for (Manifests part : parts) {
            findings.addAll(part.findings);
            documents.addAll(part.documents);
            stacks.addAll(part.stacks);
        }
        Report together = new Report();
        GeneralChecks.runAcross(Document.reportingTo(together, documents));
        for (Finding finding : together.findings()) {
            if (!findings.contains(finding)) {
                findings.add(finding);
            }
        }
        if (!InvalidStackException.errors(findings).isEmpty()) {
            throw new InvalidStackException(findings);
        }
        return new Manifests(documents, findings, stacks);
    }

    /** Returns the warnings and infos. There are no errors, because a stack with errors generates no manifests. */
    public List<Finding> findings() {
        return findings;
    }

    /** Returns all manifests as one YAML string. */
    public String yaml() {
        return YamlWriter.write(roots());
    }

    /** Returns a Mermaid diagram of the Services, workloads and pods, and of the clients that can connect to them. */
    public String diagram() {
        return Diagram.of(documents);
    }

    /**
     * Returns the prerequisites that must exist before the manifests are applied, such as Secrets and their keys, StorageClasses and node
     * settings. They are sorted in the order in which to prepare them.
     */
    public List<Requirement> requirements() {
        return Requirements.of(documents, stacks);
    }

    /**
     * Returns the images of all pods, sorted by name, for example to fill a registry mirror. Each key is an image as it appears in the
     * manifests, such as {@code harbor.example.com/hub/apache/kafka:4.4.0}. Its value is the full upstream name, such as
     * {@code docker.io/apache/kafka:4.4.0}.
     */
    public SortedMap<String, String> images() {
        Map<String, String> sources = new HashMap<>();
        for (StackBase<?> stack : stacks) {
            ImageList list = new ImageList(new Settings(stack.options()));
            if (!list.isEmpty()) {
                for (String image : stack.declaredImages()) {
                    sources.put(list.pulled(image), Registries.normalize(list.upstream(image)));
                }
            }
        }
        SortedMap<String, String> images = new TreeMap<>();
        for (String image : images(documents)) {
            images.put(image, sources.getOrDefault(image, Registries.normalize(image)));
        }
        return Collections.unmodifiableSortedMap(images);
    }

    static Set<String> images(List<Document> documents) {
        Set<String> images = new TreeSet<>();
        for (Workload workload : Workload.in(documents)) {
            for (MapNode container : workload.allContainers()) {
                images.add(Nodes.text(container, "image"));
            }
            String probe = workload.document().description().network().probeImage();
            if (!probe.isEmpty()) {
                images.add(probe);
            }
        }
        return images;
    }

    /** Returns a copy with additional findings. */
    Manifests with(List<Finding> more) {
        if (more.isEmpty()) {
            return this;
        }
        List<Finding> all = new ArrayList<>(findings);
        all.addAll(more);
        return new Manifests(documents, all, stacks);
    }

    List<Document> documents() {
        return documents;
    }

    /** Returns equivalent manifests that share their identical parts with {@code others}, to save memory. */
    public Manifests sharing(Manifests others) {
        List<Document> shared = new ArrayList<>(documents.size());
        for (int i = 0; i < documents.size(); i++) {
            Document document = documents.get(i);
            shared.add(
                    i < others.documents.size()
                            ? new Document(
                                    SharedParts.of(
                                            document.root(),
                                            others.documents.get(i).root()),
                                    document.origin(),
                                    document.namespace())
                            : document);
        }
        return new Manifests(shared, findings, stacks);
    }

    private List<MapNode> roots() {
        List<MapNode> roots = new ArrayList<>(documents.size());
        for (Document document : documents) {
            roots.add(document.root());
        }
        return roots;
    }

    /**
     * Returns one file per object, as a map from file name to YAML, in the order of {@link #yaml()}.
     *
     * <p>Files are named {@code <name>.<kind>.yaml}. If the objects are in several namespaces, each namespace gets a directory. A
     * ConfigMap's file name omits the content hash, and an object without a name uses its {@code generateName}. If two file names
     * collide, as for the same kind in two API groups, the second is {@code <name>.<kind>.2.yaml}.
     */
    public Map<String, String> files() {
        Map<String, String> files = new LinkedHashMap<>();
        documentsByFile().forEach((file, document) -> files.put(file, YamlWriter.write(List.of(document.root()))));
        return Collections.unmodifiableMap(files);
    }

    Map<String, Document> documentsByFile() {
        boolean folders = namespaces() > 1;
        Map<String, Document> files = new LinkedHashMap<>();
        Map<String, Integer> uses = new HashMap<>();
        for (Document document : documents) {
            String name = ConfigNames.hasHash(document) ? ConfigNames.baseName(document) : CustomObject.name(document);
            String file = name + "." + document.kind().toLowerCase(Locale.ROOT);
            String path = folders && !document.namespace().isEmpty() ? document.namespace() + "/" + file : file;
            int use = uses.merge(path, 1, Integer::sum);
            files.put(path + (use == 1 ? "" : "." + use) + ".yaml", document);
        }
        return files;
    }

    /**
     * Writes {@link #files()} to a directory. Unchanged files are not touched, changed files are replaced atomically, and other files in
     * the directory are kept.
     *
     * @throws IllegalArgumentException if a file name points outside the directory; nothing is written in that case
     * @throws IOException if a file cannot be read or written
     */
    public void writeTo(Path folder) throws IOException {
        OutputFolder output = new OutputFolder(folder);
        Map<String, byte[]> files = new LinkedHashMap<>();
        for (Map.Entry<String, String> file : files().entrySet()) {
            output.requireInside(file.getKey());
            files.put(file.getKey(), file.getValue().getBytes(StandardCharsets.UTF_8));
        }
        for (Map.Entry<String, byte[]> file : files.entrySet()) {
            if (!output.hasContent(file.getKey(), file.getValue())) {
                output.write(file.getKey(), file.getValue());
            }
        }
    }

    private int namespaces() {
        TreeSet<String> namespaces = new TreeSet<>();
        for (Document document : documents) {
            namespaces.add(document.namespace());
        }
        return namespaces.size();
    }
}
