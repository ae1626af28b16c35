package dev.statefulstack.internal.cli.project;

import dev.statefulstack.check.Finding;
import dev.statefulstack.stack.Environments;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** The findings of a project. A finding that several environments share is reported once, with their names. */
final class ProjectFindings {
    private final boolean showsEnvironments;
    private final Map<Finding, Set<String>> environments = new LinkedHashMap<>();

    /** @param areNamed whether each finding names its environments, which is redundant if there is only one */
    ProjectFindings(boolean areNamed) {
        this.showsEnvironments = areNamed;
    }

    void add(String environment, Collection<Finding> findings) {
        for (Finding finding : findings) {
            environments
                    .computeIfAbsent(finding, found -> new LinkedHashSet<>(2))
                    .add(environment);
        }
    }

    /** Adds a finding that already names its environments. */
    void add(Finding finding) {
        environments.computeIfAbsent(finding, found -> new LinkedHashSet<>(0));
    }

    /** Removes the findings with these rule ids. */
    void remove(Collection<String> ids) {
        environments.keySet().removeIf(finding -> ids.contains(finding.id()));
    }

    /** Returns the distinct findings in the order they were added. */
    List<Finding> all() {
        Map<Finding, List<Finding>> similar = new LinkedHashMap<>();
        for (Finding finding : environments.keySet()) {
            similar.computeIfAbsent(finding.inAnyNamespace(), same -> new ArrayList<>(1))
                    .add(finding);
        }
        List<Finding> all = new ArrayList<>();
        similar.forEach((same, findings) -> {
            Set<String> names = new LinkedHashSet<>();
            int uses = 0;
            for (Finding finding : findings) {
                names.addAll(where(finding));
                uses += where(finding).size();
            }
            if (findings.size() > 1 && uses > 0 && names.size() == uses) {
                // Each environment has one namespace, so the environment's name is enough.
                all.add(named(same, names));
            } else {
                for (Finding finding : findings) {
                    all.add(named(finding, where(finding)));
                }
            }
        });
        return all;
    }

    private Set<String> where(Finding finding) {
        return Objects.requireNonNull(environments.get(finding));
    }

    private Finding named(Finding finding, Set<String> names) {
        if (!showsEnvironments || names.isEmpty()) {
            return finding;
        }
        List<String> titles = new ArrayList<>();
        for (String name : names) {
            titles.add(Environments.title(name));
        }
        return finding.at((finding.origin() + " in " + String.join(", ", titles)).strip());
    }
}
