package dev.statefulstack.internal.plan.report;

import dev.statefulstack.internal.plan.report.SummaryItem.Kind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * What a change does to one stack. A third-party workload counts as a stack, with the objects that share its instance label or start with
 * its name.
 */
public record StackLine(Verb verb, String namespace, String name, List<SummaryItem> items) {
    public StackLine {
        items = List.copyOf(items);
    }

    /** In the order of the totals. */
    public enum Verb {
        ADD('+'),
        CHANGE('~'),
        STOP('!'),
        REMOVE('-');

        final char sign;

        Verb(char sign) {
            this.sign = sign;
        }
    }

    /** The limit is for each kind and each method, so that many topics hide no other call. */
    private static final int MOST_OF_A_KIND = 6;

    private static final int MOST_DECLARED = 20;

    /** Returns the line without its sign and name. */
    public String text() {
        List<SummaryItem> shown = shown();
        long more = items.stream().filter(item -> !item.isDerived()).count() - shown.size();
        List<String> parts =
                new ArrayList<>(shown.stream().map(SummaryItem::text).toList());
        if (more > 0) {
            parts.add(
                    (int) shown.stream()
                            .filter(item -> item.kind() != Kind.OUTCOME)
                            .count(),
                    "and " + more + " more");
        }
        return String.join("; ", parts);
    }

    /** Returns the items that the {@link #text} leaves out. */
    List<SummaryItem> others() {
        Set<SummaryItem> shown = new HashSet<>(shown());
        return items.stream().filter(item -> !shown.contains(item)).toList();
    }

    private List<SummaryItem> shown() {
        Map<String, Integer> counts = new HashMap<>();
        List<SummaryItem> shown = new ArrayList<>();
        for (SummaryItem item : items) {
            int most = item.kind().compareTo(Kind.OWNER) <= 0 ? MOST_DECLARED : MOST_OF_A_KIND;
            String group =
                    item.kind() + (item.kind() == Kind.CALL ? item.subject().split("\\(", 2)[0] : "");
            if (!item.isDerived() && counts.merge(group, 1, Integer::sum) <= most) {
                shown.add(item);
            }
        }
        return shown;
    }
}
