package dev.statefulstack.internal.lint;

import dev.statefulstack.check.Finding;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Merges findings of one rule and field that have the same cause, and lists their subjects. A message of the form
 * {@code subject: cause}, as {@code MemberAddress} makes it, is merged by its cause; any other message by its position.
 */
public final class SameCause {
    /** The maximum number of listed subjects; the others are counted. */
    private static final int LISTED = 5;

    private static final String REASON = ": ";

    /**
     * The key by which findings are merged.
     *
     * @param reason the part of the message after the subject
     * @param position only for a message without a subject
     */
    private record Cause(String id, String file, String path, String reason, Position position) {
        static Cause of(Finding finding) {
            int colon = finding.what().indexOf(REASON);
            return new Cause(
                    finding.id(),
                    finding.position().file(),
                    finding.path(),
                    colon < 0 ? "" : finding.what().substring(colon),
                    colon < 0 ? finding.position() : Position.NONE);
        }
    }

    private SameCause() {}

    /** Keeps the order. A merged finding has the position of its first part. */
    public static List<Finding> merge(List<Finding> findings) {
        Map<Cause, List<Finding>> causes = new LinkedHashMap<>();
        for (Finding finding : findings) {
            causes.computeIfAbsent(Cause.of(finding), cause -> new ArrayList<>())
                    .add(finding);
        }
        List<Finding> merged = new ArrayList<>();
        for (Map.Entry<Cause, List<Finding>> cause : causes.entrySet()) {
            merged.add(merge(cause.getKey().reason(), cause.getValue()));
        }
        return merged;
    }

    private static Finding merge(String reason, List<Finding> same) {
        Finding first = same.getFirst();
        if (same.size() == 1) {
            return first;
        }
        List<String> subjects = new ArrayList<>();
        for (Finding finding : same.subList(0, Math.min(LISTED, same.size()))) {
            subjects.add(finding.what().substring(0, finding.what().length() - reason.length()));
        }
        int rest = same.size() - subjects.size();
        String what = String.join(reason.isEmpty() ? "; " : ", ", subjects)
                + (rest == 0 ? "" : " and " + rest + " more")
                + reason;
        return new Finding(first.rule(), first.path(), first.position(), what, first.fix(), first.origin());
    }
}
