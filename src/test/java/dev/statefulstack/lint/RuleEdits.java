package dev.statefulstack.lint;

import dev.statefulstack.FixtureDiff;
import java.io.IOException;
import java.util.List;

/** What is wrong and what is right for a rule. */
record RuleEdits(FixtureDiff diff) {
    List<String> right() throws IOException {
        int wrong = startOfWrong();
        if (!diff.lines().get(wrong + 1).equals("+++ right")) {
            return diff.shared(wrong + 1, "+++ ");
        }
        if (wrong < 2 || !diff.lines().get(1).equals("+++ right")) {
            throw diff.fault(
                    wrong + 1,
                    "nothing above makes 'right'. Write '+++ database.yaml' here, or begin the file with"
                            + " '--- database.yaml', '+++ right' and edits");
        }
        return diff.edited(diff.shared(0, "--- "), 0, wrong, '-', '+');
    }

    List<String> wrong() throws IOException {
        return diff.edited(right(), startOfWrong(), diff.lines().size(), '+', '-');
    }

    private int startOfWrong() {
        int start = diff.lines().indexOf("--- wrong");
        if (start < 0 || start + 1 == diff.lines().size()) {
            throw diff.fault(0, "write '--- wrong' and '+++ database.yaml' above the difference");
        }
        return start;
    }
}
