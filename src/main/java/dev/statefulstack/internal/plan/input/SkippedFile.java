package dev.statefulstack.internal.plan.input;

import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A file or document next to the manifests that is not compared, such as a Helm template.
 *
 * @param file its path, relative to the manifests' folder
 * @param position where it starts
 * @param what what it is, and how to see its effect
 * @param content its content if it affects what is applied; otherwise empty
 * @param isKustomization whether it is a kustomization that could not be built
 */
public record SkippedFile(String file, Position position, String what, String content, boolean isKustomization) {
    private boolean affectsCluster(Map<String, String> others) {
        return !content.isEmpty() && !content.equals(others.get(file));
    }

    /**
     * A skipped file in a comparison of two versions.
     *
     * @param affectsCluster whether it may change the cluster in a way that the plan does not show
     */
    public record Compared(SkippedFile skipped, boolean affectsCluster) {}

    /** Merges the skipped files of both versions. The new version of a file wins. */
    public static List<Compared> of(List<SkippedFile> before, List<SkippedFile> after) {
        Map<String, String> old = parts(before);
        Map<String, String> now = parts(after);
        List<Compared> all = new ArrayList<>();
        for (SkippedFile skipped : after) {
            all.add(new Compared(skipped, skipped.affectsCluster(old)));
        }
        for (SkippedFile skipped : before) {
            if (!now.containsKey(skipped.file())) {
                all.add(new Compared(skipped, skipped.affectsCluster(now)));
            }
        }
        return all;
    }

    private static Map<String, String> parts(List<SkippedFile> files) {
        Map<String, String> parts = new HashMap<>();
        files.forEach(
                skipped -> parts.merge(skipped.file(), skipped.content(), (one, other) -> one.isEmpty() ? other : one));
        return parts;
    }
}
