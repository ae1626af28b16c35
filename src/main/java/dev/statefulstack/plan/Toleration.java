package dev.statefulstack.plan;

import org.jspecify.annotations.Nullable;

/**
 * A toleration for a node taint.
 *
 * @param value null for a taint with any value
 */
public record Toleration(String key, @Nullable String value, Effect effect) {
    /** The effect of a taint on pods that do not tolerate it. */
    public enum Effect {
        /** New pods are not scheduled on the node. */
        NO_SCHEDULE("NoSchedule"),
        /** The scheduler avoids the node if it can. */
        PREFER_NO_SCHEDULE("PreferNoSchedule"),
        /** New pods are not scheduled on the node, and running pods are evicted. */
        NO_EXECUTE("NoExecute");

        private final String text;

        Effect(String text) {
            this.text = text;
        }

        /** Returns the Kubernetes spelling, such as {@code NoSchedule}. */
        @Override
        public String toString() {
            return text;
        }
    }
}
