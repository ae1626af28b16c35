package dev.statefulstack.internal.cli.project;

import dev.statefulstack.internal.text.files.OutputFolder;
import dev.statefulstack.internal.text.yaml.ConflictMarkers;
import dev.statefulstack.internal.text.yaml.SplitFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.function.Supplier;

/** The differences between an output folder and the current stacks. */
final class Staleness {
    /** The number of files shown with a diff. The others are only listed. */
    private static final int MAX_DIFFS = 10;

    private static final String CONFLICT =
            "  (has Git's conflict markers; regenerate it instead of editing it, then git add it)\n";

    private final OutputFolder folder;
    private final Output output;
    private final List<String> obsolete;
    private final List<String> foreign;

    /** @param foreign the manifests in the folder that no stack has generated */
    Staleness(OutputFolder folder, Output output, List<String> foreign) throws IOException {
        this.folder = folder;
        this.output = output;
        obsolete = output.obsolete();
        this.foreign = foreign;
    }

    boolean isStale() throws IOException {
        return isFixedByGenerating() || !foreign.isEmpty();
    }

    private boolean isFixedByGenerating() throws IOException {
        return !output.different().isEmpty() || !obsolete.isEmpty() || output.indexDiffers();
    }

    /** @param fixHint the command that updates the folder */
    String report(String fixHint) throws IOException {
        StringBuilder files = new StringBuilder();
        int missing = 0;
        int changed = 0;
        for (Map.Entry<String, Supplier<String>> file : output.different().entrySet()) {
            Optional<byte[]> there = folder.read(file.getKey());
            if (there.isEmpty()) {
                missing++;
                files.append("\nmissing  ").append(file.getKey()).append('\n');
            } else {
                changed++;
                files.append("\nchanged  ").append(file.getKey());
                if (ConflictMarkers.firstIn(text(there.get())) >= 0) {
                    files.append(CONFLICT);
                } else if (changed <= MAX_DIFFS) {
                    files.append("  (- in the folder, + from the stacks)\n")
                            .append(FileDifference.between(
                                    text(there.get()), file.getValue().get()));
                } else {
                    files.append('\n');
                }
            }
        }
        for (String name : obsolete) {
            files.append("\nextra    ")
                    .append(name)
                    .append(
                            name.endsWith(SplitFiles.PROGRAMS)
                                    ? "  (generated with --layout split, or for a removed stack)\n"
                                    : "  (generated for a removed stack)\n");
        }
        for (String name : foreign) {
            files.append("\nextra    ")
                    .append(name)
                    .append("  (not generated from a stack; applying the folder applies it too)\n");
        }
        if (!foreign.isEmpty()) {
            files.append("  fix: ").append(output.fixForForeign(foreign)).append('\n');
        }
        if (ConflictMarkers.firstIn(Index.text(folder.path())) >= 0) {
            files.append("\nchanged  ").append(Index.FILE).append(CONFLICT);
        } else if (files.isEmpty()) {
            files.append("\nchanged  ").append(Index.FILE).append("  (the list of generated files)\n");
        }
        StringJoiner counts = new StringJoiner(", ");
        counts.add(missing + " missing");
        counts.add(changed + " changed");
        counts.add(obsolete.size() + foreign.size() + " extra");
        return folder.path() + " does not match the stacks: " + counts + "\n" + files
                + (isFixedByGenerating() ? "\nfix: " + fixHint : "");
    }

    private static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }
}
