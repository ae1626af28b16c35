package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.text.files.FileText;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.internal.text.values.ShellWords;
import dev.statefulstack.script.Problem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The list of generated files in an output folder. It distinguishes the files of a removed stack from the user's files.
 *
 * @param owner the project that generated the files, or empty
 * @param names sorted
 */
record Index(String owner, List<String> names) {
    /** Hidden, and without an extension that Argo CD, Flux or kubectl would read as a manifest. */
    static final String FILE = ".statefulstack";

    private static final String COMMENT = "#";

    private static final String OWNER = "# owner: ";

    /** Followed by the environment, whose name has neither a space nor a colon. */
    private static final String CONTEXT = "# kubectl context of ./";

    private static final String HEADER = "# Files that statefulstack wrote here, and deletes when their stack is gone."
            + " Keep this list with them.\n";

    static Index of(String owner, Collection<String> names) {
        return new Index(owner, List.copyOf(new TreeSet<>(names)));
    }

    /**
     * Reads the folder's index, or returns an empty index if there is none.
     *
     * @throws Problem if it has another owner, or lists a file outside the folder
     */
    static Index read(OutputFolder folder, String owner) throws Problem, IOException {
        Optional<byte[]> bytes = folder.read(FILE);
        if (bytes.isEmpty()) {
            return new Index(owner, List.of());
        }
        FileText read = FileText.of(bytes.get());
        if (!read.fault().isEmpty()) {
            throw Problem.wrong(read.errorMessage(folder.path().resolve(FILE).toString()));
        }
        String list = read.text();
        for (String line : list.lines().toList()) {
            if (line.startsWith(OWNER)) {
                requireSameOwner(folder, line.substring(OWNER.length()), owner);
            }
        }
        List<String> names = names(list);
        for (String name : names) {
            refuseOutside(folder, name);
            if (!Output.isManifest(name)) {
                throw unknown(folder, name, "is not a manifest");
            }
        }
        return of(owner, names);
    }

    /** Returns the file names in the text of an index, in their order. */
    static List<String> names(String list) {
        List<String> names = new ArrayList<>();
        for (String line : list.lines().toList()) {
            if (!line.startsWith(COMMENT) && !line.isBlank()) {
                names.add(line);
            }
        }
        return names;
    }

    /** Returns the kubectl contexts in the text of an index, by environment; empty for one that names none. */
    static Map<String, String> contexts(String list) {
        Map<String, String> contexts = new TreeMap<>();
        for (String line : list.lines().toList()) {
            int colon = line.indexOf(':');
            if (line.startsWith(CONTEXT) && colon > 0) {
                contexts.put(
                        line.substring(CONTEXT.length(), colon),
                        line.substring(colon + 1).strip());
            }
        }
        return contexts;
    }

    private static void requireSameOwner(OutputFolder folder, String found, String owner) throws Problem {
        if (!found.equals(owner)) {
            String word = ShellWords.quoteIfNeeded(found);
            throw Problem.wrong("the folder " + folder.path() + " contains the manifests of " + found + ", but "
                    + (owner.isEmpty() ? "this run has no owner" : "this project is " + owner)
                    + "\n  why: each project would delete the other's files"
                    + "\n  fix: if these are the same stacks, "
                    + (owner.isEmpty()
                            ? "add --owner " + word
                            : "pass --owner " + word + ", or, if you renamed the project, update" + " the line '"
                                    + OWNER.strip() + "' in the folder's " + FILE)
                    + "; otherwise use a separate folder for each project");
        }
    }

    private static void refuseOutside(OutputFolder folder, String name) throws Problem {
        try {
            folder.requireInside(name);
        } catch (IllegalArgumentException e) {
            throw unknown(folder, name, "is outside that folder");
        }
    }

    private static Problem unknown(OutputFolder folder, String name, String what) {
        return Problem.wrong(folder.path().resolve(FILE) + " lists " + name + ", which " + what
                + "\n  why: listed files are deleted when their stack is removed"
                + "\n  fix: remove the line");
    }

    /**
     * Contexts are here and in no object, because their names mean nothing in a cluster.
     *
     * @param contexts of all environments, since one without a context may lie in the folder of another
     */
    byte[] text(Map<String, String> contexts) {
        StringBuilder text = new StringBuilder(HEADER);
        if (!owner.isEmpty()) {
            text.append(OWNER).append(owner).append('\n');
        }
        if (contexts.values().stream().anyMatch(context -> !context.isEmpty())) {
            contexts.forEach((environment, context) -> text.append((CONTEXT + environment + ": " + context).strip())
                    .append('\n'));
        }
        for (String name : names) {
            text.append(name).append('\n');
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
