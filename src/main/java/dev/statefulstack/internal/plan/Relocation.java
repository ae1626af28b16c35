package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.manifest.Workload;

/**
 * How a system's data gets to a StatefulSet with another name or namespace.
 *
 * @param copy how to copy the data into a new cluster, as an instruction
 * @param volumes whether and how the new pods can use the old volumes, in a sentence
 */
public record Relocation(String copy, String volumes) {
    /** For a system whose files are unknown. */
    public static final Relocation UNKNOWN = orReuseVolumes(
            "copy the data with the system's own tools", ", but only if the data contains no pod names or addresses");

    /**
     * For data that does not depend on the pods' names.
     *
     * @param condition continues "Or reuse the volumes"; empty for none
     */
    public static Relocation orReuseVolumes(String copy, String condition) {
        return new Relocation(
                copy,
                "Or reuse the volumes" + condition + ": stop all members, set each PersistentVolume to Retain, bind the"
                        + " new PVC of the same ordinal to it, and start with the old passwords");
    }

    /** For data that the renamed pods cannot use, for this reason. */
    public static Relocation withNewVolumes(String copy, String reason) {
        return new Relocation(copy, "Do not reuse the volumes: " + reason);
    }

    /**
     * The instruction to copy the data through a backup.
     *
     * @param manually how to do so without a stack
     */
    public static String restore(Workload set, String manually) {
        return "stop the clients that write, and "
                + (set.document().isGenerated() ? "restore a fresh backup with .restoredFrom" : manually);
    }
}
