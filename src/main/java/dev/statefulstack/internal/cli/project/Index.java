package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.stored.IndexText;
import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.internal.text.values.ShellWords;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.Map;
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

    static Index of(String owner, Collection<String> names) {
        return new Index(owner, List.copyOf(new TreeSet<>(names)));
    }

    /**
     * Reads the folder's index, or returns an empty index if there is none.
     *
     * @throws UserError if it has another owner, or lists a file outside the folder
     */
    static Index read(OutputFolder folder, String owner) throws UserError, IOException {
        String list = text(folder.path());
        for (String found : IndexText.owners(list)) {
            requireSameOwner(folder, found, owner);
        }
        List<String> names = IndexText.names(list);
        for (String name : names) {
            refuseOutside(folder, name);
            if (!Output.isManifest(name)) {
                throw unknown(folder, name, "is not a manifest");
            }
        }
        return of(owner, names);
    }

    /** Returns the text of the folder's index; empty if there is none. */
    static String text(Path folder) throws IOException {
        Path file = folder.resolve(FILE);
        try {
            // Files.readString keeps a byte order mark.
            return Files.isRegularFile(file) ? Files.readString(file).replace("\uFEFF", "") : "";
        } catch (CharacterCodingException e) {
            throw new IOException(file + ": the file is not UTF-8 text; save it as UTF-8", e);
        }
    }

    private static void requireSameOwner(OutputFolder folder, String found, String owner) throws UserError {
        if (!found.equals(owner)) {
            String word = ShellWords.quoteIfNeeded(found);
            throw UserError.wrong("the folder " + folder.path() + " contains the manifests of " + found + ", but "
                    + (owner.isEmpty() ? "this run has no owner" : "this project is " + owner)
                    + "\n  why: each project would delete the other's files"
                    + "\n  fix: if these are the same stacks, "
                    + (owner.isEmpty()
                            ? "add --owner " + word
                            : "pass --owner " + word + ", or, if you renamed the project, update" + " the line '"
                                    + IndexText.OWNER.strip() + "' in the folder's " + FILE)
                    + "; otherwise use a separate folder for each project");
        }
    }

    private static void refuseOutside(OutputFolder folder, String name) throws UserError {
        try {
            folder.requireInside(name);
        } catch (IllegalArgumentException e) {
            throw unknown(folder, name, "is outside that folder");
        }
    }

    private static UserError unknown(OutputFolder folder, String name, String what) {
        return UserError.wrong(folder.path().resolve(FILE) + " lists " + name + ", which " + what
                + "\n  why: listed files are deleted when their stack is removed"
                + "\n  fix: remove the line");
    }

    /** Returns the file's content, with the kubectl contexts of all environments, and the checksums of the pending ones. */
    byte[] text(Map<String, String> contexts, Map<String, String> pending) {
        return IndexText.of(owner, names, contexts, pending).getBytes(StandardCharsets.UTF_8);
    }
}
