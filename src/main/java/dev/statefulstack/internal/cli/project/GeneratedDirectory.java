package dev.statefulstack.internal.cli.project;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.cli.script.UserError;
import dev.statefulstack.internal.plan.report.ChangeReport;
import dev.statefulstack.internal.plan.report.SharedMerge;
import dev.statefulstack.internal.text.files.FileNames;
import java.io.IOException;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;

/** Finds the names by which {@code apply DIRECTORY --environment NAME} selects the environments of a plan. */
public final class GeneratedDirectory {
    private GeneratedDirectory() {}

    /**
     * Returns the directory that {@code generate} wrote; unknown for any other input.
     *
     * @param input the argument of {@code plan} that names the new version, or else the project's directory
     */
    public static SharedMerge.Directory of(String input, Map<String, ChangeReport> reports)
            throws UserError, IOException {
        String folder = Snapshot.folder(input);
        Path root = FileNames.path(folder).toAbsolutePath().normalize();
        if (Index.text(root).isEmpty()) {
            return SharedMerge.Directory.UNKNOWN;
        }
        Map<String, String> names = new LinkedHashMap<>();
        // A plan of directories names its reports after clusters, and not after environments.
        Map<String, String> unnamed = new LinkedHashMap<>();
        reports.forEach((environment, report) -> {
            String directory = report.target().directory();
            // The files of a revision are in no directory; their names have a colon, behind more than a drive's letter.
            if (directory.isEmpty() || directory.indexOf(':') > 1) {
                return;
            }
            Path own = FileNames.path(directory).toAbsolutePath().normalize();
            if (own.startsWith(root) && !own.equals(root)) {
                String below = root.relativize(own).toString().replace('\\', '/');
                if ((below + "/").startsWith(environment + "/")) {
                    names.put(environment, environment);
                } else {
                    unnamed.put(environment, below);
                }
            }
        });
        if (!unnamed.isEmpty()) {
            EnvironmentDirectories directories = EnvironmentDirectories.of(root.toString());
            unnamed.forEach((report, below) -> directories.onlyOneIn(below).ifPresent(name -> names.put(report, name)));
        }
        return new SharedMerge.Directory(folder.isEmpty() ? "." : folder, names);
    }
}
