package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.findings.Printable;
import java.util.List;
import java.util.function.UnaryOperator;

/**
 * A piece of a pull request comment. It is printed with both its ends or not at all, so no fence or {@code <details>} stays open.
 *
 * @param note follows the parts inside it, if one of them is left out
 */
record CommentPart(Kind kind, String start, List<CommentPart> parts, String note, String end) {
    /** In the order in which the parts get room. */
    enum Kind {
        /** Is printed with the part around it. */
        FIXED(""),
        /** Is printed if a part inside it is. */
        FRAME(""),
        PROCEDURE("steps for all environments"),
        REJECTION("reasons not to merge"),
        RISK("risks"),
        VERDICT("verdicts"),
        /** So many risks of one plan must not hide the other plans. */
        FURTHER_RISK("risks"),
        SUMMARY("summary lines"),
        STEP("steps"),
        COMMANDS("command blocks"),
        DETAIL("lines of details");

        final String plural;

        Kind(String plural) {
            this.plural = plural;
        }
    }

    /** Escapes control characters now, because that makes the text longer. */
    CommentPart {
        start = Printable.text(start);
        parts = List.copyOf(parts);
    }

    static CommentPart of(Kind kind, String text) {
        return new CommentPart(kind, text, List.of(), "", "");
    }

    static CommentPart frame(String start, List<CommentPart> parts, String note, String end) {
        return new CommentPart(Kind.FRAME, start, parts, note, end);
    }

    /** Returns a copy with other texts. The function gets all that {@link #appendTo} prints, in its order. */
    CommentPart map(UnaryOperator<String> function) {
        String first = function.apply(start);
        List<CommentPart> inside =
                parts.stream().map(part -> part.map(function)).toList();
        return new CommentPart(kind, first, inside, note, function.apply(end));
    }

    /** Prints all of it. */
    void appendTo(StringBuilder out) {
        out.append(start);
        parts.forEach(part -> part.appendTo(out));
        out.append(end);
    }
}
