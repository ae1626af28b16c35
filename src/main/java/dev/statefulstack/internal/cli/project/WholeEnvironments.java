package dev.statefulstack.internal.cli.project;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.stack.Environments;
import dev.statefulstack.stack.Links;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs the checks that need all stacks of an environment. */
final class WholeEnvironments {
    private final Map<String, List<Links>> links = new LinkedHashMap<>();
    private boolean isComplete;

    /** @param areAll whether all environments of the project are included */
    WholeEnvironments(boolean areAll) {
        this.isComplete = areAll;
    }

    /** @param sound the links of the stacks without errors; if a stack has errors, the environment's Services are unknown */
    void add(String name, PlannedEnvironment environment, List<Links> sound) {
        if (environment.errors().isEmpty()
                && sound.size() == environment.stacks().size()) {
            links.put(name, sound);
        } else {
            isComplete = false;
        }
    }

    /** Adds these checks' findings, which replace less specific findings about the same mistake. */
    void check(ProjectFindings errors, Remarks remarks) {
        for (Finding finding : Environments.check(links, isComplete)) {
            errors.remove(finding.rule().replaced());
            if (finding.severity() == Severity.ERROR) {
                errors.add(finding);
            } else {
                remarks.add(finding);
            }
        }
    }
}
