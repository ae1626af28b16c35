package dev.statefulstack.change;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.health.Advice;
import java.util.HashSet;
import java.util.List;

/** The step that deletes the PVCs of removed members. Manifests show no data, so it names the members that must have it by then. */
@Internal
public final class RemovedVolumes {
    private static final Advice DELETE =
            new Advice("", "Delete the PVCs of {pod} once their data is on {copy}, and everything works without them");

    private RemovedVolumes() {}

    /** Without commands, for a system whose data is moved manually: pasting the steps must not delete the only copy. */
    public static Remedy manually(Remedy remedy, StatefulSetPair set) {
        return set.isClaimDeleted() || set.before().claimTemplates().isEmpty()
                ? remedy
                : remedy.after(key(set), title(set), List.of());
    }

    static String key(StatefulSetPair set) {
        return "delete-volumes:" + set.after().name();
    }

    static String title(StatefulSetPair set) {
        List<String> removed = set.removedPods();
        List<String> kept = set.before().pods();
        kept.removeAll(new HashSet<>(removed));
        return DELETE.print(ScaleChange.shown(removed), kept.isEmpty() ? null : ScaleChange.shown(kept)) + ".";
    }
}
