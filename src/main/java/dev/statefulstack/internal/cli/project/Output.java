package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.stored.IndexText;
import dev.statefulstack.internal.text.files.FileNames;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.internal.text.yaml.SourceText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Compares a project's generated files with its output folder, and updates the folder. */
final class Output {
    /**
     * A generated file.
     *
     * @param text renders it; null if the folder has it with identical bytes
     * @param origin the source line that defines it, or empty; converted to a string lazily
     */
    record File(String name, @Nullable Supplier<String> text, Object origin) {
        static File compare(OutputFolder folder, String name, Supplier<String> text, Object origin) throws IOException {
            Optional<byte[]> there = folder.read(name);
            boolean isUpToDate =
                    there.isPresent() && Arrays.equals(there.get(), text.get().getBytes(StandardCharsets.UTF_8));
            return new File(name, isUpToDate ? null : text, origin);
        }
    }

    private static final List<String> MANIFESTS = List.of(".yaml", ".yml", ".json");

    private static final int RENDERED_AT_ONCE = 64;

    private final OutputFolder folder;
    private final Index before;
    private final Set<String> indexed;
    private final KeepPatterns kept;
    private final Set<String> wanted = new TreeSet<>();

    /** The files whose bytes differ. They are rendered again on demand, because thousands would not fit in memory. */
    private final Map<String, Supplier<String>> different = new TreeMap<>();

    private final Map<String, Object> origins = new TreeMap<>();
    private final Map<String, String> contexts = new TreeMap<>();
    private final Map<String, String> pending = new TreeMap<>();

    /** How many of the wanted files belong to environments that are left as they are. */
    private int leftAsTheyAre;

    /**
     * Reads the index of the previous run.
     *
     * @param kept patterns of the user's files in the folder
     */
    Output(OutputFolder folder, String owner, List<String> kept) throws UserError, IOException {
        this.folder = folder;
        before = Index.read(folder, owner);
        indexed = new HashSet<>(before.names());
        this.kept = new KeepPatterns(kept);
    }

    void add(File file) {
        wanted.add(file.name());
        Supplier<String> text = file.text();
        if (text != null) {
            different.put(file.name(), text);
            origins.put(file.name(), file.origin());
        }
    }

    void add(String name, String text) throws IOException {
        add(File.compare(folder, name, () -> text, ""));
    }

    /** @param context the kubectl context that the environment names; empty for none */
    void addEnvironment(String name, String context) {
        contexts.put(name, context);
    }

    /** The kubectl contexts that the index gets, by environment. */
    Map<String, String> contexts() {
        return contexts;
    }

    Set<String> wanted() {
        return wanted;
    }

    /**
     * Leaves some files, and their entries in the index, as they are. Call it once, after all files are added.
     *
     * @param checksums of the pending environments, for the index
     */
    void leave(Predicate<String> files, Map<String, String> checksums) {
        wanted.removeIf(files);
        different.keySet().removeIf(files);
        origins.keySet().removeIf(files);
        List<String> staying = before.names().stream().filter(files).toList();
        wanted.addAll(staying);
        leftAsTheyAre = staying.size();
        pending.putAll(checksums);
    }

    /** Whether neither this run nor the previous one has any files. */
    boolean isEmpty() {
        return wanted.isEmpty() && before.names().isEmpty() && pending.isEmpty();
    }

    int size() {
        return wanted.size() - leftAsTheyAre;
    }

    /** What has to be written, by name. */
    Map<String, Supplier<String>> different() {
        return different;
    }

    /** The source lines that define the files of {@link #different()}, by file name. */
    Map<String, Object> origins() {
        return origins;
    }

    /**
     * Checks that no file of the user has the name of a generated file.
     *
     * @throws UserError if writing would overwrite one
     */
    void refuseClashes() throws UserError, IOException {
        List<String> clashes = new ArrayList<>();
        for (String name : different.keySet()) {
            Optional<String> text = text(name);
            if (text.isPresent() && isUsers(name, text.get())) {
                String origin = String.valueOf(origins.get(name));
                clashes.add(folder.path().resolve(FileNames.path(name)) + " would be overwritten, and "
                        + (kept.matches(name) ? "--keep (in a POM, <keep>) protects it" : "it was not generated")
                        + (origin.isEmpty() ? "" : "  (" + origin + ")"));
            }
        }
        if (!clashes.isEmpty()) {
            throw UserError.wrong(String.join("\n", clashes)
                    + "\n  why: a stack, the objects of .with(...) or --kustomization generate a file with the same name;"
                    + " nothing was written"
                    + "\n  fix: rename your file, and add the new name to --keep; or, to get the generated file, move"
                    + " yours out of the folder and remove its name from --keep");
        }
    }

    /** A wildcard such as {@code *.yaml} also matches generated files, which are still updated. */
    private boolean isUsers(String name, String text) {
        if (kept.matches(name)) {
            return kept.names(name) || !indexed.contains(name) || !Layout.hasHeading(text);
        }
        return !indexed.contains(name) && !isGenerated(text) && !text.isBlank();
    }

    /** Generated files whose stack or object was removed. */
    List<String> obsolete() throws IOException {
        List<String> generated = new ArrayList<>();
        for (String name : before.names()) {
            if (!kept.matches(name) && isObsolete(name)) {
                generated.add(name);
            }
        }
        return generated;
    }

    /** Generated files that would be deleted if no pattern kept them. */
    List<String> obsoleteButKept() throws IOException {
        List<String> names = new ArrayList<>();
        for (String name : before.names()) {
            if (kept.matches(name) && !kept.names(name) && isObsolete(name)) {
                names.add(name);
            }
        }
        return names;
    }

    /** The file itself must be marked as generated, because the index could list any manifest. */
    private boolean isObsolete(String name) throws IOException {
        return !wanted.contains(name) && text(name).filter(Output::isGenerated).isPresent();
    }

    private Optional<String> text(String name) throws IOException {
        return folder.read(name).map(SourceText::lenient);
    }

    /** Custom objects have only the heading, and the output of {@code print} has only the label. */
    private static boolean isGenerated(String text) {
        return Layout.hasHeading(text) || text.contains(Labels.MANAGED_BY + ": " + Labels.MANAGER);
    }

    /** Manifests that this project did not generate. Applying the folder applies them too. */
    List<String> foreign() throws IOException {
        Set<String> left = new HashSet<>(obsolete());
        List<String> foreign = new ArrayList<>();
        for (String name : folder.list()) {
            if (isManifest(name) && !wanted.contains(name) && !left.contains(name) && !kept.matches(name)) {
                foreign.add(name);
            }
        }
        return foreign;
    }

    /** The fix for {@link #foreign()} files, with the options to type. */
    String fixForForeign(List<String> foreign) {
        String them = foreign.size() == 1 ? "it" : "them";
        return "delete " + them + ", or keep " + them + " with " + kept.adding(foreign);
    }

    /** Whether the index has to be written. */
    boolean indexDiffers() throws IOException {
        return !folder.hasContent(Index.FILE, index().text(contexts, pending));
    }

    /**
     * Writes changed files and deletes obsolete ones.
     *
     * <p>The index is written first, with old and new names, so that the next run can clean up after an interrupted one.
     */
    void write() throws UserError, IOException {
        List<String> left = obsolete();
        folder.removeDrafts();
        if (!different.isEmpty() || !left.isEmpty()) {
            Set<String> both = new TreeSet<>(wanted);
            both.addAll(left);
            // An environment stays pending until all its files are written, so check finds half a promotion.
            Map<String, String> unpromoted = IndexText.pending(Index.text(folder.path()));
            unpromoted.putAll(pending);
            write(Index.FILE, Index.of(before.owner(), both).text(contexts, unpromoted));
        }
        List<String> names = List.copyOf(different.keySet());
        for (int start = 0; start < names.size(); start += RENDERED_AT_ONCE) {
            List<String> some = names.subList(start, Math.min(start + RENDERED_AT_ONCE, names.size()));
            List<byte[]> texts = some.parallelStream()
                    .map(name ->
                            Objects.requireNonNull(different.get(name)).get().getBytes(StandardCharsets.UTF_8))
                    .toList();
            for (int i = 0; i < some.size(); i++) {
                write(some.get(i), texts.get(i));
            }
        }
        for (String name : left) {
            folder.delete(name);
        }
        write(Index.FILE, index().text(contexts, pending));
    }

    private void write(String name, byte[] bytes) throws UserError {
        try {
            if (!folder.hasContent(name, bytes)) {
                folder.write(name, bytes);
            }
        } catch (IOException e) {
            throw UserError.unreadable("cannot write " + e.getMessage()
                    + "\n  why: no file is half-written, but some may still be from the previous run"
                    + "\n  fix: fix the cause, and run generate again before you apply the folder");
        }
    }

    private Index index() {
        return Index.of(before.owner(), wanted);
    }

    static boolean isManifest(String name) {
        for (String extension : MANIFESTS) {
            if (name.endsWith(extension)) {
                return true;
            }
        }
        return false;
    }
}
