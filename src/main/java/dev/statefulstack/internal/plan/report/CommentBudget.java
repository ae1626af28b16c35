package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.plan.report.CommentPart.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Prints as much of a comment as fits one length.
 *
 * <p>Parts get room in the order of their {@link Kind}. Lists take turns, so that each environment gets its first risk before any gets
 * its second. A list ends at its first item that does not fit: steps with a gap would be another procedure.
 */
final class CommentBudget {
    /** Enough for the {@link #notice} with all kinds. */
    private static final int NOTICE_LENGTH = 600;

    private static final class Slot {
        final CommentPart part;
        final @Nullable Slot parent;
        final List<Slot> inside = new ArrayList<>();

        /** The item before it in its list. */
        final @Nullable Slot previous;

        final int position;
        boolean isPrinted;

        /** How many parts directly inside it are not printed. */
        int missing;

        Slot(CommentPart part, @Nullable Slot parent, @Nullable Slot previous) {
            this.part = part;
            this.parent = parent;
            this.previous = previous;
            position = previous == null ? 0 : previous.position + 1;
        }
    }

    private final List<Slot> candidates = new ArrayList<>();
    private long room;

    private CommentBudget(int room) {
        this.room = room;
    }

    /** Returns at most this many characters. If the comment has more, its last paragraph says what is left out. */
    static String print(CommentPart comment, int maxLength) {
        StringBuilder out = new StringBuilder();
        comment.appendTo(out);
        if (out.length() <= maxLength) {
            return out.toString();
        }
        CommentBudget budget = new CommentBudget(maxLength - NOTICE_LENGTH);
        Slot root = budget.slot(comment, null, null);
        budget.add(root);
        budget.candidates.sort(
                Comparator.<Slot, Kind>comparing(slot -> slot.part.kind()).thenComparingInt(slot -> slot.position));
        budget.candidates.forEach(budget::add);
        out.setLength(0);
        append(root, out);
        return out.append(budget.notice()).toString();
    }

    private Slot slot(CommentPart part, @Nullable Slot parent, @Nullable Slot previous) {
        Slot slot = new Slot(part, parent, previous);
        if (part.kind() != Kind.FIXED && part.kind() != Kind.FRAME) {
            candidates.add(slot);
        }
        Map<Kind, Slot> last = new EnumMap<>(Kind.class);
        for (CommentPart each : part.parts()) {
            Slot inner = slot(each, slot, last.get(each.kind()));
            last.put(each.kind(), inner);
            slot.inside.add(inner);
            slot.missing += each.kind() == Kind.FIXED ? 0 : 1;
        }
        return slot;
    }

    /** Adds a part with those around it, if they fit. */
    private void add(Slot slot) {
        // The verdicts of several plans are no list.
        boolean standsAlone = slot.part.kind() == Kind.VERDICT;
        if (slot.isPrinted || (!standsAlone && slot.previous != null && !slot.previous.isPrinted)) {
            return;
        }
        long length = 0;
        for (Slot each = slot; each != null && !each.isPrinted; each = each.parent) {
            // A step is never added for its commands' sake.
            if (!each.equals(slot) && each.part.kind() == Kind.STEP) {
                return;
            }
            length += length(each);
        }
        if (length > room) {
            return;
        }
        room -= length;
        for (Slot each = slot; each != null && !each.isPrinted; each = each.parent) {
            each.isPrinted = true;
            if (each.parent != null && --each.parent.missing == 0) {
                room += each.parent.part.note().length();
            }
        }
    }

    /** Includes the note, whose room is given back when nothing is missing. */
    private static long length(Slot slot) {
        CommentPart part = slot.part;
        long length = (long) part.start().length()
                + part.end().length()
                + (slot.missing > 0 ? part.note().length() : 0);
        for (CommentPart each : part.parts()) {
            length += each.kind() == Kind.FIXED ? each.start().length() : 0;
        }
        return length;
    }

    private static void append(Slot slot, StringBuilder out) {
        out.append(slot.part.start());
        for (Slot each : slot.inside) {
            if (each.part.kind() == Kind.FIXED) {
                out.append(each.part.start());
            } else if (each.isPrinted) {
                append(each, out);
            }
        }
        out.append(slot.missing > 0 ? slot.part.note() : "").append(slot.part.end());
    }

    private String notice() {
        Map<String, Integer> counts = new LinkedHashMap<>();
        candidates.stream()
                .filter(slot -> !slot.isPrinted)
                .forEach(slot -> counts.merge(slot.part.kind().plural, 1, Integer::sum));
        StringJoiner missing = new StringJoiner(", ");
        counts.forEach((what, count) -> missing.add(what + " (" + count + ")"));
        return "\n**This comment is shortened to fit its size limit.** Left out: " + missing
                + ". To print the whole plan, repeat the `plan` command with --format text --details.\n";
    }
}
