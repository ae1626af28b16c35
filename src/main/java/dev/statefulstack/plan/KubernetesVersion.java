package dev.statefulstack.plan;

import dev.statefulstack.internal.text.values.Names;
import org.jspecify.annotations.Nullable;

/**
 * A Kubernetes minor version, such as 1.28.
 *
 * @param minor the 28 of 1.28
 */
public record KubernetesVersion(int minor) implements Comparable<KubernetesVersion> {
    /** The default target version of generated manifests. */
    public static final String DEFAULT = "1.28";

    /**
     * The oldest version that generated manifests work on: {@code spec.ordinals.start} is on by default from 1.27.
     * Source: kubernetes/enhancements KEP-3335.
     */
    public static final KubernetesVersion FLOOR = new KubernetesVersion(27);

    /**
     * The first version that puts the ordinal into the pod label {@code apps.kubernetes.io/pod-index}. Source:
     * kubernetes/enhancements KEP-4017.
     */
    public static final KubernetesVersion POD_INDEX_LABEL = new KubernetesVersion(28);

    /**
     * The first version with the {@code sleep} lifecycle action, which needs no program in the image. Source:
     * kubernetes/enhancements KEP-3960, on by default from 1.30.
     */
    public static final KubernetesVersion SLEEP_ACTION = new KubernetesVersion(30);

    /**
     * The first version whose CronJobs record a success although they keep no successful Job. Source: kubernetes/kubernetes pull
     * request 122025.
     */
    public static final KubernetesVersion SUCCESS_WITHOUT_HISTORY = new KubernetesVersion(31);

    /**
     * The first version that accepts almost any environment variable name, such as {@code 1A}. Source:
     * kubernetes/enhancements KEP-4369, on by default from 1.32.
     */
    public static final KubernetesVersion ANY_ENV_NAME = new KubernetesVersion(32);

    /**
     * The first version that copies a node's labels {@code topology.kubernetes.io/zone} and {@code region} to its pods.
     * Source: kubernetes/enhancements KEP-4742, on by default from 1.35.
     */
    public static final KubernetesVersion ZONE_LABEL = new KubernetesVersion(35);

    /** Parses {@code 1.28}, {@code v1.28} or {@code 1.28.3}. Returns null for any other format. */
    public static @Nullable KubernetesVersion parse(String text) {
        String bare = text.startsWith("v") ? text.substring(1) : text;
        if (!bare.startsWith("1.")) {
            return null;
        }
        int end = bare.indexOf('.', 2);
        String minor = end < 0 ? bare.substring(2) : bare.substring(2, end);
        return Names.isDecimal(minor, 3) ? new KubernetesVersion(Integer.parseInt(minor)) : null;
    }

    /** Returns whether this version is the same as or later than the other. */
    public boolean isAtLeast(KubernetesVersion other) {
        return minor >= other.minor;
    }

    @Override
    public int compareTo(KubernetesVersion other) {
        return Integer.compare(minor, other.minor);
    }

    @Override
    public String toString() {
        return "1." + minor;
    }
}
