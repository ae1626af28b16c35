package dev.statefulstack.internal.systems.catalog;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** One rule id in the {@link RuleCatalog}. Commands and systems may each have their own variant of the rule. */
public final class RuleEntry {
    /** What reports a rule. */
    public enum Reporter {
        LINT("lint"),
        /** Also every other command that builds stacks. */
        GENERATE("generate"),
        PLAN("plan"),
        COMPOSE("compose");

        private final String command;

        Reporter(String command) {
            this.command = command;
        }
    }

    private final String id;
    private final List<Rule> variants = new ArrayList<>();
    private final Set<Reporter> reporters = EnumSet.noneOf(Reporter.class);
    private boolean hasAllowOption;

    RuleEntry(String id) {
        this.id = id;
    }

    void add(Rule variant, Reporter reporter) {
        variants.add(variant);
        reporters.add(reporter);
    }

    void addAllowOption() {
        hasAllowOption = true;
    }

    public String id() {
        return id;
    }

    public boolean isReportedBy(Reporter reporter) {
        return reporters.contains(reporter);
    }

    /** Returns the commands that report it, such as {@code lint, generate}. */
    public String commands() {
        return reporters.stream().map(reporter -> reporter.command).collect(Collectors.joining(", "));
    }

    /** Returns its default severities, such as {@code error or warning}. */
    public String severity() {
        return variants.stream()
                .map(Rule::severity)
                .distinct()
                .sorted()
                .map(Severity::toString)
                .collect(Collectors.joining(" or "));
    }

    public List<String> reasons() {
        return variants.stream().map(Rule::why).distinct().toList();
    }

    public List<String> sources() {
        return variants.stream().map(Rule::source).distinct().toList();
    }

    /** Returns the fixes for generated manifests, if the rule has any that apply to all its findings. */
    public List<String> fixesInJava() {
        return variants.stream()
                .map(Rule::fixInJava)
                .filter(fix -> !fix.isEmpty())
                .distinct()
                .toList();
    }

    /** Whether an annotation on the object silences it. */
    public boolean canBeSilenced() {
        return variants.stream().anyMatch(Rule::canBeSilenced);
    }

    /** Whether a stack's {@code .allow} silences it. */
    public boolean hasAllowOption() {
        return hasAllowOption;
    }
}
