package dev.statefulstack.change;

import com.google.errorprone.annotations.CheckReturnValue;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.kustomize.DiskTree;
import dev.statefulstack.internal.manifest.kustomize.FileTree;
import dev.statefulstack.internal.manifest.kustomize.Kustomize;
import dev.statefulstack.internal.manifest.kustomize.Rendering;
import dev.statefulstack.internal.plan.KubectlOutput;
import dev.statefulstack.internal.plan.RolloutHold;
import dev.statefulstack.internal.plan.diff.StoredObject;
import dev.statefulstack.internal.plan.input.Git;
import dev.statefulstack.internal.plan.input.InputException;
import dev.statefulstack.internal.plan.input.RevisionTree;
import dev.statefulstack.internal.plan.input.SharedTrees;
import dev.statefulstack.internal.plan.input.SkippedFile;
import dev.statefulstack.internal.plan.input.VersionFiles;
import dev.statefulstack.internal.text.files.FileNames;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.SourceText;
import dev.statefulstack.internal.text.yaml.Sources;
import dev.statefulstack.internal.text.yaml.SplitFiles;
import dev.statefulstack.internal.text.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One version of the manifests: from files, a git revision, a string or a live cluster. */
@CheckReturnValue
public final class Snapshot {
    /** The name of the snapshot for the argument {@code -}. */
    public static final String STANDARD_INPUT = "standard input";

    private static final int MAX_SKIPPED_FILES = 10;

    /** The length of an abbreviated commit id that is unambiguous in practice. */
    private static final int SHORT_ID = 12;

    private final String name;
    private final List<Document> documents;
    private final boolean revision;
    private final boolean complete;
    private final boolean part;
    private final List<SkippedFile> skippedFiles;

    /** Whether the stacks of a file have no objects outside the snapshot. */
    private final Predicate<String> whole;

    /** Null for the snapshot of one of several clusters, which cannot be split further. */
    private final @Nullable VersionFiles files;

    private Snapshot(
            String name,
            VersionFiles.Content content,
            @Nullable VersionFiles files,
            boolean revision,
            boolean complete,
            boolean part,
            Predicate<String> whole) {
        this.whole = whole;
        this.name = name;
        this.documents = List.copyOf(content.documents());
        this.skippedFiles = content.skippedFiles();
        this.files = files;
        this.revision = revision;
        this.complete = complete;
        this.part = part;
    }

    private Snapshot(String name, VersionFiles files, boolean revision, boolean complete) {
        this(name, files.all(), files, revision, complete, false, file -> false);
    }

    /**
     * Reads a command-line argument: a folder, a file, a path in a git revision such as {@code HEAD:deploy}, or {@code -} for
     * standard input. An existing path takes precedence over a git revision.
     *
     * @throws UnusableInputException if it cannot be read, or holds no manifests
     */
    public static Snapshot read(String argument) {
        return read(argument, Kustomize.DEFAULT);
    }

    /** Like {@link #read(String)}, with other settings for Kustomize. */
    public static Snapshot read(String argument, Kustomize kustomize) {
        return read(argument, kustomize, new SharedTrees());
    }

    /** Like {@link #read(String, Kustomize)}, but does not parse the files again that the other version has too. */
    @Internal
    public static Snapshot read(String argument, Kustomize kustomize, SharedTrees trees) {
        if (argument.isEmpty()) {
            throw new UnusableInputException("the path of a version is empty; check for an unset shell variable");
        }
        if (argument.equals("-")) {
            return ofStandardInput(System.in);
        }
        Path path;
        try {
            path = FileNames.path(argument);
        } catch (java.nio.file.InvalidPathException e) {
            throw new UnusableInputException(argument + ": " + e.getReason());
        }
        if (Files.isRegularFile(path) && argument.toLowerCase(Locale.ROOT).endsWith(".jsh")) {
            throw new UnusableInputException(
                    argument + " is a script, and only manifests can be compared"
                            + "\n  fix: write its manifests to a file with statefulstack run, or pass the new version with --scripts");
        }
        if (Files.exists(path)) {
            return of(path, kustomize, trees);
        }
        if (argument.indexOf(':') > 0) {
            return ofRevision(Path.of("."), argument, kustomize, trees);
        }
        throw new UnusableInputException("there is no file or folder '" + argument
                + "'; for a folder in a git revision, write HEAD:" + argument);
    }

    /**
     * Reads a file, or all {@code .yaml}, {@code .yml} and {@code .json} files in a folder and its subfolders.
     * Kustomizations are built with the kustomize or kubectl on the PATH.
     *
     * @throws UnusableInputException if one cannot be read, or there are no manifests
     */
    public static Snapshot of(Path path) {
        return of(path, Kustomize.DEFAULT, new SharedTrees());
    }

    private static Snapshot of(Path path, Kustomize kustomize, SharedTrees trees) {
        List<Source> files = files(path);
        String folder = slashes(path.startsWith(".") ? path.normalize() : path);
        VersionFiles read = parse(folder, files, new DiskTree(List.of(slashes(path))), kustomize, trees);
        Snapshot all = required(new Snapshot(path.toString(), read, false, false));
        return Files.isDirectory(path) ? all : all.asPart();
    }

    private static List<Source> files(Path path) {
        Sources sources = new Sources();
        sources.named(path.toString().isEmpty() ? "." : path.toString());
        if (!sources.failures().isEmpty()) {
            throw new UnusableInputException("cannot read " + String.join("\ncannot read ", sources.failures()));
        }
        List<Source> files = new ArrayList<>();
        for (Source source : sources.sources()) {
            files.add(new Source(source.name().replace('\\', '/'), source.bytes(), source.explicit()));
        }
        return files;
    }

    /**
     * Reads a folder or file of a git revision.
     *
     * @param repository a directory in the repository
     * @param place as {@code git show} takes it: {@code HEAD:deploy} from the top of the repository,
     *     {@code HEAD:./deploy} from the directory
     * @throws UnusableInputException if git cannot find it, or it holds no manifests
     */
    public static Snapshot ofRevision(Path repository, String place) {
        return ofRevision(repository, place, Kustomize.DEFAULT);
    }

    /** Like {@link #ofRevision(Path, String)}, with other settings for Kustomize. */
    public static Snapshot ofRevision(Path repository, String place, Kustomize kustomize) {
        return ofRevision(repository, place, kustomize, new SharedTrees());
    }

    private static Snapshot ofRevision(Path repository, String place, Kustomize kustomize, SharedTrees trees) {
        Git git = new Git(repository);
        List<Source> files = reading(() -> files(git, place));
        boolean isFile = !files.isEmpty() && files.getFirst().explicit();
        VersionFiles read = parse(place, files, new RevisionTree(git, place), kustomize, trees);
        Snapshot all = required(new Snapshot(place, read, true, false));
        return isFile ? all.asPart() : all;
    }

    private static List<Source> files(Git git, String place) {
        List<Source> files = new ArrayList<>();
        git.read(place).forEach((name, bytes) -> files.add(new Source(below(place, name), bytes, name.isEmpty())));
        String other = files.size() == 1 && files.getFirst().explicit() ? SplitFiles.otherHalf(files.getFirst()) : null;
        if (other != null && git.has(other)) {
            int position = other.endsWith(SplitFiles.PROGRAMS) ? 0 : 1;
            git.read(other).values().forEach(bytes -> files.add(position, new Source(other, bytes, true)));
        }
        return files;
    }

    /**
     * Returns the argument for {@link #read} that names the folder at the merge base of HEAD and a revision. It is empty if the
     * folder did not exist at that commit.
     *
     * @param folder in the working directory, or an absolute path
     * @param revision such as {@code origin/main}
     * @throws UnusableInputException if git cannot find the revision, or the clone is too shallow
     */
    public static String base(String folder, String revision) {
        Git git = new Git(Path.of("."));
        Path relative = Path.of("").toAbsolutePath().relativize(Path.of(folder).toAbsolutePath());
        String place = reading(() -> git.base(revision)).substring(0, SHORT_ID) + ":./"
                + relative.toString().replace('\\', '/');
        return git.has(place) ? place : "";
    }

    /**
     * Returns the path of a folder without its git revision, relative to the working directory where possible.
     *
     * @param place a folder, or one of a git revision
     */
    public static String folder(String place) {
        int colon = place.indexOf(':');
        if (colon > 0 && !Files.exists(Path.of(place))) {
            String path = place.substring(colon + 1);
            // Without a leading dot, git resolves the path from the repository's root. Source: gitrevisions(7),
            // <rev>:<path>.
            boolean isRelative = path.startsWith("./") || path.startsWith("../");
            Path start = Path.of(isRelative ? "" : reading(new Git(Path.of("."))::prefix));
            return slashes(start.relativize(Path.of(path).normalize()));
        }
        Path working = Path.of("").toAbsolutePath();
        Path folder = Path.of(place);
        return slashes(folder.startsWith(working) ? working.relativize(folder) : folder);
    }

    private static String slashes(Path path) {
        return path.toString().replace('\\', '/');
    }

    /** The name of a file in a folder, which may be one of a git revision, such as {@code HEAD:} or {@code HEAD:./}. */
    private static String below(String folder, String file) {
        return folder.isEmpty() || file.isEmpty() || folder.endsWith(":") || folder.endsWith("/")
                ? folder + file
                : folder + "/" + file;
    }

    /**
     * Reads the named files from a folder, which may be in a git revision.
     *
     * @param names paths relative to the folder
     * @return the contents of the files that exist; empty if the folder does not exist
     * @throws UnusableInputException if a file cannot be read, or git cannot find the folder
     */
    public static Map<String, String> texts(String folder, Collection<String> names) {
        Map<String, String> texts = new LinkedHashMap<>();
        Path path = FileNames.path(folder);
        if (!Files.exists(path) && folder.indexOf(':') > 0) {
            Set<String> wanted = new HashSet<>(names);
            reading(() -> new Git(Path.of(".")).read(folder, wanted::contains))
                    .forEach((name, bytes) -> texts.put(name, SourceText.lenient(bytes)));
            return texts;
        }
        for (String name : names) {
            Path file = path.resolve(FileNames.path(name));
            try {
                if (Files.isRegularFile(file)) {
                    texts.put(name, SourceText.lenient(Files.readAllBytes(file)));
                }
            } catch (IOException e) {
                throw new UnusableInputException(file + ": cannot be read: " + e.getMessage());
            }
        }
        return texts;
    }

    /**
     * Parses file contents, such as those of {@code Manifests.files()}. The map may be empty.
     *
     * @param name the name in reports, such as the folder that the files would be written to
     * @param files contents by file name
     * @throws UnusableInputException if a file is not a manifest
     */
    public static Snapshot ofFiles(String name, Map<String, String> files) {
        return ofFiles(name, files, Collections.emptyMap());
    }

    /**
     * Parses file contents, and records the lines of the user's code that generated them.
     *
     * @param origins by file name, in the form that {@link Document} accepts
     * @throws UnusableInputException if a file is not a manifest
     */
    public static Snapshot ofFiles(String name, Map<String, String> files, Map<String, Object> origins) {
        return ofFiles(name, files, origins, new SharedTrees());
    }

    /** Like {@link #ofFiles(String, Map, Map)}, but does not parse the files again that the other version has too. */
    @Internal
    public static Snapshot ofFiles(
            String name, Map<String, String> files, Map<String, Object> origins, SharedTrees trees) {
        List<Source> sources = new ArrayList<>();
        Map<String, Object> lines = new HashMap<>();
        for (Map.Entry<String, String> file : files.entrySet()) {
            String path = below(name, file.getKey());
            sources.add(new Source(path, file.getValue().getBytes(StandardCharsets.UTF_8), true));
            lines.put(path, origins.getOrDefault(file.getKey(), ""));
        }
        return inMemory(name, sources, lines, trees);
    }

    /**
     * Parses a string with all manifests. It may be empty.
     *
     * @param name the file name in reports
     * @throws UnusableInputException if it is not valid YAML, or a document is not a manifest
     */
    public static Snapshot ofText(String name, String yaml) {
        return ofBytes(name, yaml.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * Reads manifests from a stream, up to its end.
     *
     * @throws UnusableInputException if it cannot be read, or holds no manifests
     */
    public static Snapshot ofStandardInput(InputStream stream) {
        try {
            return required(ofBytes(STANDARD_INPUT, stream.readNBytes(YamlReader.maxBytes() + 1)))
                    .asPart();
        } catch (IOException e) {
            throw new UnusableInputException(STANDARD_INPUT + ": cannot be read: " + e.getMessage());
        }
    }

    /** Wraps manifests that are already parsed. */
    public static Snapshot of(String name, List<Document> documents) {
        return new Snapshot(name, VersionFiles.of(name, documents), false, false);
    }

    /**
     * Parses the output of {@code kubectl get} for all objects of the new version, except Secrets.
     *
     * @param printed the outputs; an object may appear in several of them
     * @throws UnusableInputException if an output is not valid YAML
     */
    public static Snapshot ofCluster(List<String> printed) {
        Map<String, Document> documents = new LinkedHashMap<>();
        for (String yaml : printed) {
            KubectlOutput.documents(yaml).forEach(each -> documents.putIfAbsent(each.key(), RolloutHold.hidden(each)));
        }
        return new Snapshot("the cluster", VersionFiles.of("", List.copyOf(documents.values())), false, true);
    }

    private static Snapshot required(Snapshot snapshot) {
        if (snapshot.documents.isEmpty() && !snapshot.isTransformed()) {
            StringBuilder others = new StringBuilder();
            for (SkippedFile skipped :
                    snapshot.skippedFiles.subList(0, Math.min(MAX_SKIPPED_FILES, snapshot.skippedFiles.size()))) {
                others.append("\n  ").append(skipped.position()).append(": ").append(skipped.what());
            }
            throw new UnusableInputException(snapshot.name + ": no manifests found" + others);
        }
        return snapshot;
    }

    /** Runs a reader, and translates its failure to the API's exception. It gets no cause, which a script's error would print. */
    @Internal
    public static <T> T reading(Supplier<T> reader) {
        try {
            return reader.get();
        } catch (InputException e) {
            throw new UnusableInputException(String.valueOf(e.getMessage()));
        }
    }

    /** Builds the kustomizations, which may read more files from the tree, and parses the result. */
    private static VersionFiles parse(
            String folder, List<Source> files, FileTree tree, Kustomize kustomize, SharedTrees trees) {
        return reading(() ->
                VersionFiles.read(folder, new Rendering(files, tree, kustomize, trees::parse), Collections.emptyMap()));
    }

    private static Snapshot inMemory(
            String name, List<Source> sources, Map<String, Object> origins, SharedTrees trees) {
        Rendering rendering = new Rendering(sources, new DiskTree(List.of()), Kustomize.DEFAULT, trees::parse);
        return new Snapshot(name, reading(() -> VersionFiles.read(name, rendering, origins)), false, false);
    }

    private static Snapshot ofBytes(String name, byte[] bytes) {
        return inMemory(name, List.of(new Source(name, bytes, true)), Collections.emptyMap(), new SharedTrees());
    }

    /**
     * Both versions of one Kubernetes cluster's manifests.
     *
     * @param name the folder in the new version; empty where there is only one cluster
     */
    public record InCluster(String name, Snapshot before, Snapshot after) {}

    /**
     * Splits two versions of a repository that has one folder per Kubernetes cluster. Shared manifests are included in each
     * cluster.
     *
     * @throws UnusableInputException if the old version is a live cluster, and the new one covers several clusters
     */
    public static List<InCluster> byCluster(Snapshot old, Snapshot now) {
        Snapshot before = old.comparableWith(now);
        Snapshot after = now.comparableWith(old);
        if (before.files == null || after.files == null) {
            return List.of(new InCluster("", before, after));
        }
        List<VersionFiles.Part> parts = VersionFiles.parts(List.of(before.files, after.files));
        if (parts.size() == 1 || !isRelated(before, after)) {
            return List.of(new InCluster("", before, after));
        }
        List<InCluster> clusters = new ArrayList<>();
        for (VersionFiles.Part part : parts) {
            List<String> folders = new ArrayList<>();
            part.folders().forEach(folder -> folders.add(after.files.path(folder)));
            clusters.add(new InCluster(
                    String.join(", ", folders),
                    before.only(part.versions().get(0)),
                    after.only(part.versions().get(1))));
        }
        if (before.isCluster()) {
            throw new UnusableInputException(after.name + " has manifests of several clusters; name the folder of one: "
                    + String.join(" or ", clusters.stream().map(InCluster::name).toList()));
        }
        return List.copyOf(clusters);
    }

    /** One plan covers one Kubernetes cluster. */
    @Internal
    public static void refuseSeveral(Snapshot before, Snapshot after) {
        List<InCluster> clusters = byCluster(before, after);
        if (clusters.size() > 1) {
            throw new UnusableInputException(after.name + " has manifests of several clusters: "
                    + String.join(
                            " and ", clusters.stream().map(InCluster::name).toList())
                    + "; use Changes.byCluster to compare each cluster separately");
        }
    }

    /** Whether the versions have an object in common, in any folder. */
    private static boolean isRelated(Snapshot before, Snapshot after) {
        Set<String> keys = new HashSet<>();
        before.documents.forEach(document -> keys.add(document.key()));
        return keys.isEmpty()
                || after.documents.isEmpty()
                || after.documents.stream().anyMatch(document -> keys.contains(document.key()));
    }

    @Internal
    public Snapshot only(VersionFiles.Content content) {
        return new Snapshot(name, content, null, revision, complete, part, whole);
    }

    /** Marks the snapshot as a single file, next to which there may be others. */
    private Snapshot asPart() {
        return new Snapshot(
                name, new VersionFiles.Content(documents, skippedFiles), files, revision, complete, true, whole);
    }

    /**
     * Returns a copy that is known to hold every object of its stacks. Only then does a comparison with a
     * {@linkplain #ofCluster live cluster} delete the objects that it lacks.
     */
    public Snapshot withWholeStacks() {
        return withWholeStacks(file -> true);
    }

    /**
     * Like {@link #withWholeStacks()}, for some stacks.
     *
     * @param isWhole gets the name of the file that has a stack's StatefulSet or Deployment
     */
    public Snapshot withWholeStacks(Predicate<String> isWhole) {
        return new Snapshot(
                name, new VersionFiles.Content(documents, skippedFiles), files, revision, complete, part, isWhole);
    }

    /** Returns a copy with other documents from the same files. */
    @Internal
    public Snapshot with(List<Document> others) {
        return new Snapshot(
                name, new VersionFiles.Content(others, skippedFiles), null, revision, complete, part, whole);
    }

    @Internal
    public boolean hasWholeStackOf(Document workload) {
        return whole.test(workload.root().position().file());
    }

    /** Whether it is a single file, beside which there may be others. */
    @Internal
    public boolean isPart() {
        return part;
    }

    /** The name that the user gave, such as a path. */
    public String name() {
        return name;
    }

    public List<Document> documents() {
        return documents;
    }

    /** What is not compared. */
    @Internal
    public List<SkippedFile> skippedFiles() {
        return skippedFiles;
    }

    /** Whether Kustomize changes what is applied in a way that the documents do not show, because it could not be run. */
    public boolean isTransformed() {
        return skippedFiles.stream().anyMatch(SkippedFile::isKustomization);
    }

    /** Leaves out the kustomizations that are built in only one version: source files and output would differ everywhere. */
    @Internal
    public Snapshot comparableWith(Snapshot other) {
        VersionFiles rest = files == null || other.files == null ? null : files.comparableWith(other.files);
        return rest == null ? this : new Snapshot(name, rest.all(), rest, revision, complete, part, whole);
    }

    /** Whether it is one of several clusters, so that its folder determines its counterpart. */
    @Internal
    public boolean isOneOfSeveral() {
        return files == null;
    }

    /** Whether it was read from a live cluster. */
    @Internal
    public boolean isCluster() {
        return complete || documents.stream().anyMatch(StoredObject::isStored);
    }

    /** Whether an object that it lacks is also absent from the cluster. */
    @Internal
    public boolean isComplete() {
        return complete;
    }

    /** Whether it is a commit, which is never newer than the working tree. */
    @Internal
    public boolean isRevision() {
        return revision;
    }
}
