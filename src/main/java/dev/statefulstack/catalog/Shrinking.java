package dev.statefulstack.catalog;

import dev.statefulstack.change.RemovedVolumes;
import dev.statefulstack.system.SystemSpec.ByHand;
import java.util.Objects;

/** Scaling down a system whose removed members must not return with their old data. */
final class Shrinking {
    private Shrinking() {}

    /** The step before the apply, in which {@code %s} is each removed pod. Their PVCs are deleted afterwards. */
    static ByHand withoutVolumes(String before) {
        return set -> RemovedVolumes.byHand(
                Objects.requireNonNull(ByHand.of(before, "").of(set)), set);
    }
}
