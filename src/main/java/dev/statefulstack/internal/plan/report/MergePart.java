package dev.statefulstack.internal.plan.report;

import java.util.List;

/**
 * What one environment adds to a {@link SharedMerge}.
 *
 * @param tool such as {@code Argo CD}
 * @param pause the commands that pause the tool; empty if it can keep syncing
 * @param noteOnPause a sentence about those commands, after a space; empty for none
 * @param own the environment's report without the pause and the merge
 */
public record MergePart(String tool, List<String> pause, String noteOnPause, ChangeReport own) {
    public MergePart {
        pause = List.copyOf(pause);
    }
}
