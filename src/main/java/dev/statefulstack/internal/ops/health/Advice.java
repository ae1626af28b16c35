package dev.statefulstack.internal.ops.health;

import org.jspecify.annotations.Nullable;

/**
 * How to fix a problem. The part that destroys a member's data is printed only if another copy was seen, and names that copy.
 *
 * @param text is always printed, and destroys nothing
 * @param destructive a sentence in which <code>{copy}</code> is replaced by the pod with the other copy, and <code>{pod}</code>
 *     by the pod that loses its data; empty for none
 */
public record Advice(String text, String destructive) {
    private static final String COPY = "{copy}";

    public Advice {
        if (!destructive.isEmpty() && !destructive.contains(COPY)) {
            throw new IllegalArgumentException("advice that destroys data must name " + COPY + ": " + destructive);
        }
    }

    public static Advice of(String text) {
        return new Advice(text, "");
    }

    /**
     * What to print about a pod.
     *
     * @param copy another pod that has its data; null if none was seen
     */
    public String print(String pod, @Nullable String copy) {
        if (destructive.isEmpty()) {
            return text;
        }
        String more = copy == null
                ? "Keep the volume of " + pod + ": no other copy of the data was seen"
                : destructive.replace(COPY, copy).replace("{pod}", pod);
        return text.isEmpty() ? more : text + ". " + more;
    }
}
