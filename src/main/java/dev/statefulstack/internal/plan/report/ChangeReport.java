package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.plan.input.SkippedFile;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Everything that the reports show about one change.
 *
 * @param stacks those that change, in the order of the manifests
 * @param newImages the images that no old object has, sorted
 * @param impact one line each for downtime, restarts, deletions and the like
 * @param losses the part of the impact that the stacks' lines and the risks do not show
 * @param risks the entries that fail a plan, the most severe first
 * @param warnings the other entries that need attention
 * @param entries one for each verdict, the most severe first
 * @param summary one line: {@code 1 rejected, 1 rolls 3 pods, 4 in place}
 * @param merge null unless one of the steps is a merge
 */
public record ChangeReport(
        List<StackLine> stacks,
        List<String> newImages,
        Headline headline,
        List<String> impact,
        List<String> losses,
        List<Risk> risks,
        List<Risk> warnings,
        List<ReportStep> steps,
        List<ReportEntry> entries,
        List<SkippedFile.Compared> skippedFiles,
        String summary,
        Target target,
        @Nullable MergePart merge) {
    /**
     * What the commands name.
     *
     * @param context of kubectl; empty for the current one
     * @param directory the deepest one that has all new manifests; empty if there is none
     */
    public record Target(String context, String directory) {
        /** Returns the start that all paths share, up to and with a slash; empty for none. */
        public static String commonFolder(List<String> paths) {
            String common = paths.isEmpty() ? "" : paths.getFirst();
            common = common.substring(0, common.lastIndexOf('/') + 1);
            for (String path : paths) {
                while (!path.startsWith(common)) {
                    common = common.substring(0, common.lastIndexOf('/', common.length() - 2) + 1);
                }
            }
            return common;
        }
    }

    public ChangeReport {
        stacks = List.copyOf(stacks);
        newImages = List.copyOf(newImages);
        impact = List.copyOf(impact);
        losses = List.copyOf(losses);
        risks = List.copyOf(risks);
        warnings = List.copyOf(warnings);
        steps = List.copyOf(steps);
        entries = List.copyOf(entries);
        skippedFiles = List.copyOf(skippedFiles);
    }

    boolean hasChanges() {
        return !entries.isEmpty() || isIncomplete();
    }

    boolean isApplicable() {
        return headline.isApplicable();
    }

    boolean isIncomplete() {
        return headline.isIncomplete();
    }
}
