package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.plan.diff.Values;
import dev.statefulstack.internal.text.redact.Redactor;
import org.jspecify.annotations.Nullable;

/**
 * One thing that a change does to a stack.
 *
 * @param subject what changes: {@code memory}, {@code .topic("orders", ...)}
 * @param before null if the subject is new; empty if it has no value to show
 * @param after null if the subject is removed
 * @param text the wording of all formats
 * @param isDerived whether it follows from another item, so that only the details show it
 */
public record SummaryItem(
        Kind kind,
        String subject,
        @Nullable String before,
        @Nullable String after,
        String text,
        boolean isDerived) {
    /** In the order of a stack's line. */
    public enum Kind {
        STACK,
        LIBRARY,
        SIZE,
        VERSION,
        FEATURE,
        CALL,
        /** A call that declares a login or a permission. */
        GRANT,
        /** The owners whose data a new grant reaches. */
        OWNER,
        SETTING,
        ACCESS,
        FIELD,
        OBJECT,
        PROGRAM,
        /** A field of a Job or an exporter. */
        HELPER,
        RERUN,
        OUTCOME
    }

    public static SummaryItem of(Kind kind, String text) {
        return of(kind, text, text);
    }

    public static SummaryItem of(Kind kind, String subject, String text) {
        return new SummaryItem(kind, subject, "", "", text, false);
    }

    /** Returns {@code adds Deployment db-pooler (2 pods)}, {@code removes ...}, or both values. */
    public static SummaryItem thing(Kind kind, String subject, @Nullable String before, @Nullable String after) {
        if (before != null && after != null) {
            return value(kind, subject, before, after);
        }
        String value = String.valueOf(before == null ? after : before);
        String text = (before == null ? "adds " : "removes ")
                + subject
                + (value.isEmpty() ? "" : " (" + Values.cut(value) + ")");
        return new SummaryItem(kind, subject, before, after, text, false);
    }

    /** Returns {@code work_mem 4MB -> 8MB}, {@code sets ...} or {@code unsets ...}. Values that read the same differ in a secret. */
    public static SummaryItem value(Kind kind, String subject, @Nullable String before, @Nullable String after) {
        String text;
        if (before == null) {
            text = "sets " + subject + " to " + Values.cut(visible(after));
        } else if (after == null) {
            text = "unsets " + subject + " (was " + Values.cut(visible(before)) + ")";
        } else {
            text = before.equals(after)
                    ? "changes " + subject
                    : subject + " " + Values.both(visible(before), visible(after));
        }
        return new SummaryItem(kind, subject, before, after, text, false);
    }

    private static String visible(@Nullable String value) {
        return value == null || value.isEmpty() ? "\"\"" : value;
    }

    public SummaryItem worded(String words) {
        return new SummaryItem(kind, subject, before, after, words, isDerived);
    }

    public SummaryItem as(Kind other) {
        return new SummaryItem(other, subject, before, after, text, isDerived);
    }

    public SummaryItem derivedIf(boolean follows) {
        return new SummaryItem(kind, subject, before, after, text, isDerived || follows);
    }

    public SummaryItem redacted(Redactor redactor) {
        return new SummaryItem(
                kind,
                redactor.message(subject),
                before == null ? null : redactor.message(before),
                after == null ? null : redactor.message(after),
                redactor.message(text),
                isDerived);
    }
}
