package dev.statefulstack.internal.plan.input;

import dev.statefulstack.internal.text.files.Subprocess;
import dev.statefulstack.internal.text.yaml.Sources;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Reads the files of a revision with the git CLI, which supports every repository format. Blobs are read raw: none of the
 * repository's filters, text conversions or hooks run.
 */
public final class Git {
    /** Local reads take milliseconds; a partial clone may have to fetch. */
    private static final int SECONDS = 60;

    /** The mode of a symbolic link. */
    private static final String LINK = "120000";

    private static final Pattern BLOB = Pattern.compile("[0-9a-f]+ blob (\\d+)");

    private final Path directory;

    public Git(Path directory) {
        this.directory = directory;
    }

    /**
     * The manifests below a folder, by relative path; for a single file, its content under an empty path.
     *
     * @param place {@code HEAD:deploy}, as {@code git show} takes it
     */
    public Map<String, byte[]> read(String place) {
        return read(place, Sources::isManifest);
    }

    /**
     * The merge base of HEAD and a revision.
     *
     * @throws InputException if this clone does not have it; the message says what to fetch
     */
    public String base(String revision) {
        if (revision.isEmpty() || revision.startsWith("-")) {
            throw new InputException("'" + revision + "' is not a git revision; specify one such as origin/main");
        }
        try {
            run(revision, "cat-file", "-e", revision + "^{commit}");
        } catch (InputException unknown) {
            int slash = revision.indexOf('/');
            String fetch = slash > 0
                    ? "git fetch " + revision.substring(0, slash) + " " + revision.substring(slash + 1)
                    : "git fetch";
            throw new InputException(revision + " is not in this clone\n  fix: " + fetch);
        }
        try {
            return text(run(revision, "merge-base", "HEAD", revision)).strip();
        } catch (InputException none) {
            throw new InputException(
                    "this clone is too shallow to contain the merge base of HEAD and " + revision
                            + "\n  fix: git fetch --unshallow, or fetch-depth: 0 for actions/checkout, or GIT_DEPTH: \"0\" in GitLab");
        }
    }

    /** The directory's path in its repository, with a trailing slash; empty at the root. */
    public String prefix() {
        return text(run("the working directory", "rev-parse", "--show-prefix")).replace("\n", "");
    }

    /** Fetches a commit that the clone lacks, without changing a branch or the working tree. */
    public void fetch(String commit) {
        if (!has(commit + "^{commit}")) {
            run(commit, "fetch", "--quiet", "--no-tags", "origin", commit);
        }
    }

    /** Whether the revision has the folder or file. */
    public boolean has(String place) {
        try {
            run(place, "cat-file", "-e", place);
            return true;
        } catch (InputException absent) {
            return false;
        }
    }

    /** The files below a folder whose relative paths match. */
    public Map<String, byte[]> read(String place, Predicate<String> wanted) {
        if (place.startsWith("-")) {
            throw new InputException(place + ": a git revision cannot start with a dash");
        }
        String kind = text(run(place, "cat-file", "-t", place)).strip();
        Map<String, byte[]> files = new LinkedHashMap<>();
        if (kind.equals("blob")) {
            files.put("", run(place, "cat-file", "blob", place));
            return files;
        }
        String listing = text(run(place, "ls-tree", "-r", "-z", "--full-tree", place));
        List<String> paths = new ArrayList<>();
        StringBuilder blobs = new StringBuilder();
        for (String line : listing.split("\0", -1)) {
            int tab = line.indexOf('\t');
            String[] words = tab < 0 ? new String[0] : line.substring(0, tab).split(" ", -1);
            String path = line.substring(tab + 1);
            if (words.length != 3 || !wanted.test(path)) {
                continue;
            }
            String blob = words[0].equals(LINK) ? target(place, path) : words[0].startsWith("100") ? words[2] : "";
            // Submodules, and links that leave the repository, have no blob.
            if (!blob.isEmpty()) {
                paths.add(path);
                blobs.append(blob).append('\n');
            }
        }
        ByteBuffer batch = ByteBuffer.wrap(runWithInput(place, blobs.toString(), "cat-file", "--batch"));
        for (String path : paths) {
            files.put(
                    path,
                    nextBlob(batch)
                            .orElseThrow(() -> new InputException(
                                    place + ": git cannot read it: the content of " + path + " is missing")));
        }
        return files;
    }

    /** Returns the content of a file, or nothing if the revision has no such file. Follows symbolic links. */
    Optional<byte[]> file(String place) {
        return place.contains("\n")
                ? Optional.empty()
                : nextBlob(
                        ByteBuffer.wrap(runWithInput(place, place + "\n", "cat-file", "--batch", "--follow-symlinks")));
    }

    /** Reads {@code ID blob SIZE} and the content from the output of {@code cat-file --batch}; empty for other answers. */
    private static Optional<byte[]> nextBlob(ByteBuffer batch) {
        StringBuilder header = new StringBuilder();
        for (byte next = batch.get(); next != '\n'; next = batch.get()) {
            header.append((char) next);
        }
        Matcher blob = BLOB.matcher(header);
        if (!blob.matches()) {
            return Optional.empty();
        }
        byte[] content = new byte[Integer.parseInt(blob.group(1))];
        batch.get(content).get();
        return Optional.of(content);
    }

    /** The blob id of a symbolic link's target; empty if the target is not a file of the revision. */
    private String target(String place, String path) {
        String name = place + (place.endsWith(":") || place.endsWith("/") ? "" : "/") + path;
        String[] words = text(runWithInput(place, name + "\n", "cat-file", "--batch-check", "--follow-symlinks"))
                .strip()
                .split(" ", -1);
        return words.length == 3 && words[1].equals("blob") ? words[0] : "";
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Returns the command's output. {@code place} is the user's argument, for error messages. */
    private byte[] run(String place, String... arguments) {
        return runWithInput(place, "", arguments);
    }

    private byte[] runWithInput(String place, String input, String... arguments) {
        List<String> command = new ArrayList<>(List.of("git", "-C", directory.toString()));
        command.addAll(List.of(arguments));
        try {
            Subprocess run = Subprocess.run(command, SECONDS, input);
            if (run.exitCode() != 0) {
                throw new InputException(
                        place + ": git cannot read it: " + run.err().replace("fatal: ", ""));
            }
            return run.out();
        } catch (TimeoutException e) {
            throw new InputException("git timed out after " + SECONDS + " seconds");
        } catch (IOException e) {
            throw new InputException("git cannot be run: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InputException("interrupted while git ran");
        }
    }
}
