package dev.statefulstack.change;

import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * A file or document next to the manifests that is not compared, such as a Helm template or a Kustomize patch.
 *
 * @param file its path, relative to the manifests' folder
 * @param position where it starts
 * @param what what it is, and how to see its effect
 * @param part its content if it affects what is applied; otherwise empty
 * @param isHidden whether its effect can change although its content does not
 */
record Aside(String file, Position position, String what, String part, boolean isHidden) {
    private boolean isOpen(Map<String, String> others) {
        return isHidden || (!part.isEmpty() && !part.equals(others.get(file)));
    }

    /**
     * A skipped file in a comparison of two versions.
     *
     * @param isOpen whether it may change the cluster in a way that the plan does not show
     */
    record Told(Aside aside, boolean isOpen) {}

    /** Merges the skipped files of both versions. The new version of a file wins. */
    static List<Told> of(List<Aside> before, List<Aside> after) {
        Map<String, String> old = parts(before);
        Map<String, String> now = parts(after);
        List<Told> all = new ArrayList<>();
        for (Aside aside : after) {
            all.add(new Told(aside, aside.isOpen(old)));
        }
        for (Aside aside : before) {
            if (!now.containsKey(aside.file())) {
                all.add(new Told(aside, aside.isOpen(now)));
            }
        }
        return all;
    }

    private static Map<String, String> parts(List<Aside> asides) {
        Map<String, String> parts = new HashMap<>();
        asides.forEach(aside -> parts.merge(aside.file(), aside.part(), (one, other) -> one.isEmpty() ? other : one));
        return parts;
    }
}
