package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Names;
import org.jspecify.annotations.Nullable;

/** A number of pods, or a percentage of them. */
public record Amount(int value, boolean percent) {
    /** Parses the value, or returns null if it is neither an integer nor a percentage. */
    public static @Nullable Amount of(@Nullable Node node) {
        String text = Nodes.text(node);
        boolean percent = text.endsWith("%");
        String number = percent ? text.substring(0, text.length() - 1) : text;
        return Names.isDecimal(number, 9) ? new Amount(Integer.parseInt(number), percent) : null;
    }

    /** Resolves a percentage by rounding up, as PodDisruptionBudgets do. */
    public int up(int of) {
        return percent ? (int) Math.min(Integer.MAX_VALUE, ((long) of * value + 99) / 100) : value;
    }

    /** Resolves a percentage by rounding down to at least one, as StatefulSet rollouts do. */
    public int down(int of) {
        return percent ? (int) Math.max(1, (long) of * value / 100) : value;
    }
}
