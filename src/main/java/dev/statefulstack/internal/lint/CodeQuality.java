package dev.statefulstack.internal.lint;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Formats findings as a GitLab Code Quality report, which all GitLab editions show in a merge request. */
public final class CodeQuality {
    private CodeQuality() {}

    public static String write(List<Finding> findings) {
        List<Object> issues = new ArrayList<>();
        Map<String, Integer> seen = new HashMap<>();
        for (Finding finding : findings) {
            String file = finding.position().file();
            // GitLab compares fingerprints with the target branch. A moved or reworded finding must not count as new.
            String place = String.join(" ", finding.id(), file, finding.path());
            issues.add(Json.object(
                    "check_name", finding.id(),
                    "description", finding.what() + ": " + finding.why() + ". Fix: " + finding.fix(),
                    "severity", severity(finding.severity()),
                    "fingerprint", place + " " + seen.merge(place, 1, Integer::sum),
                    "location",
                            Json.object(
                                    "path",
                                    file,
                                    "lines",
                                    Json.object("begin", finding.position().line()))));
        }
        return Json.write(issues);
    }

    private static String severity(Severity severity) {
        return switch (severity) {
            case ERROR -> "critical";
            case WARNING -> "major";
            case INFO -> "info";
        };
    }
}
