package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.stored.IndexText;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.internal.text.yaml.ConflictMarkers;
import dev.statefulstack.internal.text.yaml.SourceText;
import dev.statefulstack.stack.Environments;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Restricts an {@link Output} to some environments. One that is left out, and differs from its stacks, is <i>pending</i>.
 *
 * <p>{@code generate} records a pending environment in the index, with a checksum of its files. An older library may have written those,
 * so nothing else can tell later whether they were edited. The checksum ignores the stacks, so that branches do not conflict in it.
 */
final class PendingEnvironments {
    private static final int CHECKSUM_BYTES = 8;

    private final OutputFolder folder;
    private final Output output;
    private final EnvironmentSelection selection;
    private final Map<String, String> recordedContexts;

    /** The checksums in the index, by environment. */
    private final Map<String, String> recorded;

    /** The declared environments, and the removed ones that the folder still has. */
    private final Set<String> all = new LinkedHashSet<>();

    private final Map<String, Set<String>> indexed = new TreeMap<>();

    /** What differs from the stacks, in a few words, by environment. */
    private final Map<String, String> differences = new TreeMap<>();

    private final Set<String> left = new TreeSet<>();

    /** The recorded environments whose files have another checksum. */
    private final Set<String> edited = new TreeSet<>();

    /**
     * Compares each environment with the folder.
     *
     * @param output of all environments
     * @throws UserError if a part of the selection matches nothing
     */
    PendingEnvironments(OutputFolder folder, Output output, EnvironmentSelection selection)
            throws UserError, IOException {
        this.folder = folder;
        this.output = output;
        this.selection = selection;
        String index = Index.text(folder.path());
        recordedContexts = IndexText.contexts(index);
        recorded = IndexText.pending(index);
        if (!selection.isGiven() && recorded.isEmpty()) {
            return;
        }
        List<String> obsolete = output.obsolete();
        Map<String, String> texts = new TreeMap<>();
        for (String name : obsolete) {
            folder.read(name).ifPresent(bytes -> texts.put(name, SourceText.lenient(bytes)));
        }
        all.addAll(output.contexts().keySet());
        all.addAll(WrittenFiles.environments(index, texts));
        indexed.putAll(byEnvironment(IndexText.names(index)));
        all.addAll(indexed.keySet());
        selection.among(all, "this project");
        compare(obsolete);
    }

    private Map<String, Set<String>> byEnvironment(Collection<String> files) {
        return files.stream()
                .collect(Collectors.groupingBy(
                        file -> WrittenFiles.environment(file, all), Collectors.toCollection(TreeSet::new)));
    }

    private void compare(List<String> obsolete) throws IOException {
        Map<String, Set<String>> wanted = byEnvironment(output.wanted());
        Map<String, Set<String>> different = byEnvironment(changed());
        Map<String, Set<String>> removed = byEnvironment(obsolete);
        for (String name : all) {
            int count = of(different, name).size() + of(removed, name).size();
            if (count > 0) {
                differences.put(name, Counts.of(count, "file") + " to change");
            } else if (!output.contexts().getOrDefault(name, "").equals(recordedContexts.getOrDefault(name, ""))) {
                differences.put(name, "another kubectl context");
            } else if (!of(wanted, name).equals(of(indexed, name))) {
                differences.put(name, "other entries in " + Index.FILE);
            }
            if (differences.containsKey(name)
                    && recorded.containsKey(name)
                    && !checksum(name).equals(recorded.get(name))) {
                edited.add(name);
            }
        }
    }

    /** Leaves out what only Git has converted to CRLF: other checkouts would have nothing pending. */
    private List<String> changed() throws IOException {
        List<String> changed = new ArrayList<>();
        for (Map.Entry<String, Supplier<String>> file : output.different().entrySet()) {
            String there = folder.read(file.getKey()).map(SourceText::lenient).orElse("");
            if (!there.contains("\r\n") || !withLf(there).equals(file.getValue().get())) {
                changed.add(file.getKey());
            }
        }
        return changed;
    }

    private static String withLf(String text) {
        return text.replace("\r\n", "\n");
    }

    private static Set<String> of(Map<String, Set<String>> files, String environment) {
        return files.getOrDefault(environment, Collections.emptySet());
    }

    private String checksum(String environment) throws IOException {
        StringBuilder files = new StringBuilder(recordedContexts.getOrDefault(environment, ""));
        for (String name : of(indexed, environment)) {
            files.append('\n')
                    .append(name)
                    .append(' ')
                    .append(folder.read(name)
                            .map(bytes -> withLf(new String(bytes, StandardCharsets.ISO_8859_1)))
                            .map(text -> Sha256.hex(text, CHECKSUM_BYTES))
                            .orElse(""));
        }
        return Sha256.hex(files.toString(), CHECKSUM_BYTES);
    }

    /** Leaves out what is not selected, and records what is pending. An earlier record stays, so that no later run approves an edit. */
    void restrictGenerate() throws UserError, IOException {
        all.stream().filter(name -> !selection.includes(name)).forEach(left::add);
        Map<String, String> records = new TreeMap<>();
        for (String name : pending()) {
            refuseConflicts(name);
            String earlier = recorded.get(name);
            records.put(name, earlier == null ? checksum(name) : earlier);
        }
        leave(records);
    }

    /** Recorded as pending, a file with conflict markers would pass {@code check}. */
    private void refuseConflicts(String environment) throws UserError, IOException {
        for (String name : of(indexed, environment)) {
            if (ConflictMarkers.firstIn(
                            folder.read(name).map(SourceText::lenient).orElse(""))
                    >= 0) {
                throw UserError.wrong(folder.path().resolve(name) + ": " + ConflictMarkers.PROBLEM
                        + "\n  why: " + Environments.title(environment)
                        + " is not selected, so they would stay; nothing was written"
                        + "\n  fix: select it too, which promotes it; or take one side's files with git checkout");
            }
        }
    }

    /** Leaves out what is not selected. Without a selection, that is what is recorded as pending, and is still as it was then. */
    void restrictCheck() {
        for (String name : all) {
            if (selection.isGiven()
                    ? !selection.includes(name)
                    : recorded.containsKey(name) && differences.containsKey(name) && !edited.contains(name)) {
                left.add(name);
            }
        }
        Map<String, String> records = new TreeMap<>(recorded);
        records.keySet().retainAll(left);
        leave(records);
    }

    private void leave(Map<String, String> records) {
        for (String name : left) {
            if (recordedContexts.containsKey(name) || indexed.containsKey(name)) {
                output.addEnvironment(name, recordedContexts.getOrDefault(name, ""));
            } else {
                output.contexts().remove(name);
            }
        }
        if (!left.isEmpty()) {
            output.leave(file -> left.contains(WrittenFiles.environment(file, all)), records);
        }
    }

    /** Returns those of the user's files that the command reports: all without a selection. */
    List<String> selected(List<String> files) {
        return files.stream()
                .filter(file -> !selection.isGiven() || !left.contains(WrittenFiles.environment(file, all)))
                .toList();
    }

    private List<String> pending() {
        return left.stream().filter(differences::containsKey).toList();
    }

    /**
     * Returns a line for each pending environment, and the command that promotes them. Each line starts with a newline.
     *
     * @param generate the command, without a selection
     */
    String text(String generate) {
        StringBuilder text = new StringBuilder();
        for (String name : pending()) {
            text.append("\npending  ")
                    .append(Environments.title(name))
                    .append(": ")
                    .append(differences.get(name))
                    .append(edited.contains(name) ? "; its files have changed since it became pending" : "");
        }
        return text.isEmpty()
                ? ""
                : text + "\n  to promote, run " + generate + " " + EnvironmentSelection.options(pending());
    }

    /** Returns a line that names the pending environments that {@code generate} has written; empty for none. */
    String promotedText() {
        List<String> promoted = recorded.keySet().stream()
                .filter(name -> !left.contains(name) && differences.containsKey(name))
                .map(Environments::title)
                .toList();
        return promoted.isEmpty() ? "" : "\npromoted " + String.join(", ", promoted);
    }

    /** Returns the lines that follow the fix of a failed {@code check}, which would promote more than the user may want. */
    String staleText() throws IOException {
        StringBuilder text = new StringBuilder();
        for (String name : edited) {
            if (!left.contains(name)) {
                text.append("\n")
                        .append(Environments.title(name))
                        .append(
                                " is pending, but its files have changed since: by hand, or by a promotion of older stacks."
                                        + "\n  fix: restore them from Git, or promote it. To keep them as they are, delete its line '")
                        .append(IndexText.PENDING.strip())
                        .append(name)
                        .append("' from ")
                        .append(Index.FILE)
                        .append(", and generate the other environments");
            }
        }
        Set<String> waiting = new TreeSet<>(recorded.keySet());
        waiting.retainAll(differences.keySet());
        Set<String> stale = new TreeSet<>(differences.keySet());
        stale.addAll(recorded.keySet());
        stale.removeAll(waiting);
        if (stale.isEmpty() && edited.isEmpty() && (!output.different().isEmpty() || output.indexDiffers())) {
            // Only line endings or the index differ, as after a merge conflict.
            stale.addAll(all);
            stale.removeAll(waiting);
        }
        if (!selection.isGiven() && !waiting.isEmpty() && !stale.isEmpty()) {
            text.append("\nThat also promotes ")
                    .append(waiting.stream().map(Environments::title).collect(Collectors.joining(", ")))
                    .append(". To leave what is pending, add ")
                    .append(EnvironmentSelection.options(stale));
        }
        return text.toString();
    }
}
