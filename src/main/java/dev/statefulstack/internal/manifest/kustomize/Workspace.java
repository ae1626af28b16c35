package dev.statefulstack.internal.manifest.kustomize;

import dev.statefulstack.internal.manifest.kustomize.NotBuilt.Cause;
import dev.statefulstack.internal.text.files.FileNames;
import dev.statefulstack.internal.text.files.Subprocess;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.yaml.Source;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs Kustomize on a temporary copy of the files that a build needs. So a git revision is built like a working tree, and the
 * user's files stay untouched. Neither plugins nor Helm are enabled.
 */
final class Workspace implements AutoCloseable {
    /** Remote bases are cloned with a timeout of 27 seconds each. */
    private static final int SECONDS = 300;

    private static final String COPY = "files";
    private static final int MAX_MESSAGE = 400;

    /** Either the manifests or the reason why there are none. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Output(byte[] yaml, @Nullable NotBuilt failure) {}

    private final InputFiles files;
    private final List<String> programs;
    private final Map<Kustomization, Output> outputs = new ConcurrentHashMap<>();

    /** The copied files, by the path that an origin annotation has for them. */
    private final Map<String, Source> copies = new HashMap<>();

    private final Map<Kustomization, Path> wrappers = new HashMap<>();
    private final Thread onExit = new Thread(this::delete);
    private volatile @Nullable Path folder;

    Workspace(InputFiles files, List<String> programs) {
        this.files = files;
        this.programs = programs;
    }

    /** Builds in parallel those that are not built yet. */
    void build(Collection<Kustomization> kustomizations) {
        List<Kustomization> ready = new ArrayList<>();
        for (Kustomization each : kustomizations) {
            try {
                if (!outputs.containsKey(each) && !wrappers.containsKey(each)) {
                    wrappers.put(each, prepare(each));
                    ready.add(each);
                }
            } catch (IOException e) {
                outputs.put(each, failure(each, Cause.FAILED, "its files cannot be copied: " + e));
            }
        }
        ready.parallelStream().forEach(each -> outputs.put(each, run(each)));
    }

    Output output(Kustomization kustomization) {
        build(List.of(kustomization));
        return outputs.computeIfAbsent(kustomization, this::run);
    }

    /** Returns the file of an origin annotation, or null if it is in a remote base. */
    @Nullable
    Source source(String origin) {
        return copies.get(origin.replace('\\', '/'));
    }

    /** Returns the folder of a kustomization that includes this one, and has each object annotated with its origin. */
    private Path prepare(Kustomization kustomization) throws IOException {
        if (folder == null) {
            // Only its owner can read it: generators may have passwords.
            folder = Files.createTempDirectory("statefulstack-kustomize");
            Runtime.getRuntime().addShutdownHook(onExit);
        }
        Path wrapper = Files.createDirectory(Objects.requireNonNull(folder).resolve("build-" + wrappers.size()));
        for (Kustomization each : kustomization.withIncluded()) {
            for (Source file :
                    Stream.concat(each.inputs.stream(), each.resources.stream()).toList()) {
                String path = copy(files.path(file));
                if (copies.putIfAbsent(path, file) == null) {
                    Files.createDirectories(inside(wrapper, InputFiles.folder(path)));
                    Files.write(inside(wrapper, path), file.bytes());
                }
            }
        }
        MapNode root = new MapNode(
                List.of(list("resources", copy(kustomization.folder)), list("buildMetadata", "originAnnotations")));
        Files.writeString(wrapper.resolve("kustomization.yaml"), YamlWriter.write(List.of(root)));
        return wrapper;
    }

    private static Path inside(Path wrapper, String path) {
        return wrapper.resolve(FileNames.path(path)).normalize();
    }

    /** The path of a copy, as seen from a wrapper. A Windows drive becomes a folder. */
    private static String copy(String path) {
        return "../" + COPY + path.replaceFirst("^([A-Za-z]):", "/$1");
    }

    private static MapNode.Entry list(String key, String item) {
        return new MapNode.Entry(key, new ListNode(List.of(ScalarNode.string(item))));
    }

    private Output run(Kustomization kustomization) {
        for (String program : programs) {
            boolean isKustomize = program.matches("(.*[/\\\\])?kustomize[^/\\\\]*");
            List<String> command = new ArrayList<>(List.of(program, isKustomize ? "build" : "kustomize"));
            if (kustomization.isUnrestricted()) {
                // As Flux builds.
                command.add("--load-restrictor=LoadRestrictionsNone");
            }
            command.add(String.valueOf(wrappers.get(kustomization)));
            try {
                Subprocess run = Subprocess.run(command, SECONDS, "");
                return run.exitCode() == 0
                        ? new Output(run.out(), null)
                        : failure(kustomization, Cause.FAILED, message(run));
            } catch (IOException notInstalled) {
                // The next program may be.
            } catch (TimeoutException e) {
                return failure(kustomization, Cause.FAILED, program + " timed out after " + SECONDS + " seconds");
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return failure(kustomization, Cause.FAILED, program + " was interrupted");
            }
        }
        return failure(kustomization, Cause.NO_PROGRAM, String.join(" or ", programs));
    }

    /** Kustomize wraps an error once for each kustomization on the way to it; only the innermost part is the cause. */
    private static String message(Subprocess run) {
        String text = run.err()
                .lines()
                .filter(line -> !line.startsWith("# Warning"))
                .collect(Collectors.joining(" "))
                .replaceFirst("^.*(recursed accumulation of (path|component)|accumulating resources) ?('[^']*')?: ", "")
                .replaceAll("[^\\s'\"]*statefulstack-kustomize\\d+[/\\\\]" + COPY + "|\\.\\./" + COPY, "")
                .replaceFirst("goroutine \\d+ \\[running].*", "")
                // Go's addresses differ between runs.
                .replaceAll(" &\\{0x[^}]*}|\\\\", "")
                .replaceAll("resid\\.ResId\\{[^}]*Kind:\"(\\w*)\"[^}]*}, Name:\"([^\"]*)\"[^}]*}", "$1 $2")
                .strip();
        if (text.isEmpty()) {
            return "exit code " + run.exitCode();
        }
        // It quotes a whole patch or object after these, and with it any password.
        text = text.replaceFirst("(?s)(\\[patch:|map\\[|\\{\"|from \\[).*", "...");
        return text.length() <= MAX_MESSAGE ? text : text.substring(0, MAX_MESSAGE) + "...";
    }

    private static Output failure(Kustomization kustomization, Cause cause, String what) {
        return new Output(new byte[0], new NotBuilt(cause, kustomization.root.position(), what));
    }

    @Override
    public void close() {
        if (folder != null) {
            delete();
            try {
                Runtime.getRuntime().removeShutdownHook(onExit);
            } catch (IllegalStateException exiting) {
                // The hook runs already.
            }
        }
    }

    private synchronized void delete() {
        try (Stream<Path> all = Files.walk(Objects.requireNonNull(folder))) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        } catch (IOException | UncheckedIOException e) {
            // The results are complete, and the system cleans its temporary folder.
        }
    }
}
