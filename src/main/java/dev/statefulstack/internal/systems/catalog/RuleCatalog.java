package dev.statefulstack.internal.systems.catalog;

import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.connect.KafkaConnectStack;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.deployment.DeploymentStack;
import dev.statefulstack.internal.compose.ComposeRules;
import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.lint.checks.GeneralChecks;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.VersionComparison;
import dev.statefulstack.internal.systems.catalog.RuleEntry.Reporter;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.stack.KnownRules;
import dev.statefulstack.stack.StackBase;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Every rule that any command can report. The command {@code explain} and the page of rules both show it. */
public final class RuleCatalog {
    private final Map<String, RuleEntry> entries = new TreeMap<>();

    public RuleCatalog() {
        add(SystemChecks.lint().rules(), Reporter.LINT);
        add(Lint.rulesOfTheRun(), Reporter.LINT);
        add(VersionComparison.rules(), Reporter.PLAN);
        for (SystemComparison system : Systems.changes()) {
            add(system.rules(), Reporter.PLAN);
        }
        add(Rule.in(ComposeRules.class), Reporter.COMPOSE);
        add(KnownRules.ofAddedObjects(), Reporter.GENERATE);
        add(List.of(GeneralChecks.FAILED), Reporter.GENERATE);
        for (StackBase<?> stack : stacks()) {
            add(KnownRules.reportedBy(stack), Reporter.GENERATE);
            for (Rule rule : KnownRules.allowableOn(stack)) {
                RuleEntry entry = entries.get(rule.id());
                if (entry != null && rule.canBeSilenced()) {
                    entry.addAllowOption();
                }
            }
        }
    }

    private static List<StackBase<?>> stacks() {
        List<StackBase<?>> stacks = new ArrayList<>();
        for (Systems.Known system : Systems.WITH_STACKS) {
            stacks.add(system.stack().apply(system.name()));
        }
        stacks.add(KafkaConnectStack.named("connect"));
        stacks.add(CustomStack.named("custom", SystemChecks.all()));
        stacks.add(DeploymentStack.named("deployment"));
        stacks.add(ApplicationStack.deployment("application"));
        return stacks;
    }

    private void add(List<Rule> rules, Reporter reporter) {
        for (Rule rule : rules) {
            entries.computeIfAbsent(rule.id(), RuleEntry::new).add(rule, reporter);
        }
    }

    /** Returns all rules, sorted by id. */
    public List<RuleEntry> entries() {
        return List.copyOf(entries.values());
    }

    /** Returns null for an unknown id. */
    public @Nullable RuleEntry find(String id) {
        return entries.get(id);
    }

    /** Returns the ids that contain the string, or else the nearest id if it looks like a typo. */
    public List<String> similar(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        List<String> containing =
                entries.keySet().stream().filter(id -> id.contains(lower)).toList();
        String nearest = Nearest.to(lower, entries.keySet());
        return containing.isEmpty() && !nearest.isEmpty() ? List.of(nearest) : containing;
    }
}
