package dev.statefulstack.internal.plan.report;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The reports of one change to a repository.
 *
 * @param reports by environment, in their order. A single one may have an empty name
 * @param merge null unless one merge reaches several environments. Then no report has a pause or a merge of its own
 */
public record EnvironmentReports(
        Map<String, ChangeReport> reports, @Nullable SharedMerge merge) {
    public static EnvironmentReports of(Map<String, ChangeReport> reports, SharedMerge.Directory directory) {
        SharedMerge merge = SharedMerge.of(reports, directory);
        Map<String, ChangeReport> shown = new LinkedHashMap<>();
        reports.forEach((name, report) -> {
            MergePart part = report.merge();
            shown.put(name, merge == null || part == null ? report : part.own());
        });
        return new EnvironmentReports(shown, merge);
    }
}
