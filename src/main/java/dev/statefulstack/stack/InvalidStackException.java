package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Counts;
import java.util.ArrayList;
import java.util.List;

/** Thrown when you request the output of a stack that has error findings. The message lists each error with its cause and its fix. */
public final class InvalidStackException extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final transient List<Finding> findings;

    /** Creates the exception from the errors among these findings. */
    public InvalidStackException(List<Finding> findings) {
        super(message(errors(findings)));
        this.findings = errors(findings);
    }

    /** Returns the errors, without warnings and infos. */
    public List<Finding> findings() {
        return findings;
    }

    static List<Finding> errors(List<Finding> findings) {
        List<Finding> errors = new ArrayList<>();
        for (Finding finding : findings) {
            if (finding.severity() == Severity.ERROR) {
                errors.add(finding);
            }
        }
        return List.copyOf(errors);
    }

    private static String message(List<Finding> errors) {
        StringBuilder report = new StringBuilder();
        report.append(Counts.of(errors.size(), "error")).append(", nothing was written");
        for (Finding error : errors) {
            report.append("\n\n").append(error);
        }
        return report.toString();
    }
}
