package dev.statefulstack.internal.cli.project;

import com.github.difflib.DiffUtils;
import com.github.difflib.algorithm.DiffAlgorithmListener;
import com.github.difflib.patch.AbstractDelta;
import com.github.difflib.patch.Chunk;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.text.redact.RedactedSource;
import java.util.List;

/** A diff of two files, short enough for a build log. */
final class FileDifference {
    /** The maximum number of lines shown per file. */
    private static final int MAX_LINES = 20;

    /** The diff is abandoned after this many edits, because its cost is quadratic in their number. */
    private static final int MAX_EDITS = 1000;

    private final StringBuilder text = new StringBuilder();
    private int shown;
    private int hidden;

    private FileDifference() {}

    /** Returns each hunk with its line number, indented by two spaces. Every line ends with a newline. */
    static String between(String before, String after) {
        FileDifference difference = new FileDifference();
        List<String> old = before.lines().toList();
        List<String> now = after.lines().toList();
        List<AbstractDelta<String>> deltas;
        try {
            deltas = DiffUtils.diff(old, now, new Limit()).getDeltas();
        } catch (TooManyEdits e) {
            return "  more than " + MAX_EDITS + " lines differ: " + old.size() + " lines in the folder, " + now.size()
                    + " from the stacks\n";
        }
        RedactedSource shownOld = new RedactedSource(before);
        RedactedSource shownNow = new RedactedSource(after);
        for (AbstractDelta<String> delta : deltas) {
            difference.add("  line " + (delta.getSource().getPosition() + 1));
            difference.add("  - ", shownOld, delta.getSource());
            difference.add("  + ", shownNow, delta.getTarget());
        }
        if (deltas.isEmpty()) {
            difference.add("  only the line endings or the final newline differ; to stop Git from converting them, add"
                    + " '* text=auto eol=lf' to .gitattributes");
        }
        if (difference.hidden > 0) {
            difference
                    .text
                    .append("  and ")
                    .append(Counts.of(difference.hidden, "more line"))
                    .append('\n');
        }
        return difference.text.toString();
    }

    /** Aborts the diff after too many edits. */
    private static final class Limit implements DiffAlgorithmListener {
        @Override
        public void diffStart() {
            // Only the steps matter.
        }

        @Override
        public void diffStep(int edits, int most) {
            if (edits > MAX_EDITS) {
                throw new TooManyEdits();
            }
        }

        @Override
        public void diffEnd() {
            // Only the steps matter.
        }
    }

    private static final class TooManyEdits extends RuntimeException {
        private static final long serialVersionUID = 1;
    }

    private void add(String mark, RedactedSource source, Chunk<String> lines) {
        for (int i = 0; i < lines.size(); i++) {
            add(mark + source.line(lines.getPosition() + i));
        }
    }

    private void add(String line) {
        if (shown < MAX_LINES) {
            text.append(line).append('\n');
            shown++;
        } else {
            hidden++;
        }
    }
}
