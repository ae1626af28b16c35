package dev.statefulstack.internal.generate;

import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.KeyValue;
import dev.statefulstack.internal.generate.options.Option;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Texts;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.InvalidStackException;
import java.util.ArrayList;
import java.util.List;

/** Validates the rules of {@code Environment.require}, and applies them to a stack. Each stack has them among its options. */
public final class CompanyRules {
    private static final Rule ILLEGAL = Rule.fatal(
            "require-illegal",
            "findings show a rule's id and reason, and .allow records the id in an annotation's key",
            "statefulstack");
    private static final Rule TAKEN = Rule.fatal(
            "require-id-taken", "one .allow would silence both your rule and the built-in one", "statefulstack");
    private static final Rule FAILED =
            Rule.fatal("require-failed", "it is unknown whether the stack meets the rule", "statefulstack");

    /** What remains of the name in an annotation's key. */
    private static final int LONGEST_ID = Names.LABEL - "allow.".length();

    /** Marks the copy that a condition gets. A condition that asks for its manifests would otherwise call itself. */
    private static final Option<Boolean> IN_CONDITION = Option.of("require");

    private CompanyRules() {}

    /** Returns whether the stack has rules to meet. */
    public static boolean applyTo(Options options) {
        return options.setting(CommonOptions.REQUIRE) != null && options.find(IN_CONDITION) == null;
    }

    /** Returns the options of the stack that a condition gets. */
    public static Options forCondition(Options options) {
        return options.orElse(IN_CONDITION, true);
    }

    /** Returns the stack's company rules, for {@code .allow}. */
    public static List<Rule> declared(Options options) {
        List<Rule> rules = new ArrayList<>();
        for (Setting<CompanyRule<?>> call : options.given(CommonOptions.REQUIRE)) {
            if (!isBuiltIn(call.get().id())) {
                rules.add(ruleOf(call));
            }
        }
        return rules;
    }

    /** Returns a rule for each allowed ID that an environment may still declare. */
    public static List<Rule> possible(Options options) {
        List<Rule> rules = new ArrayList<>();
        for (KeyValue allowed : options.values(CommonOptions.ALLOW)) {
            if (isLegal(allowed.key()) && !isBuiltIn(allowed.key())) {
                rules.add(Rule.error(allowed.key(), "", ""));
            }
        }
        return rules;
    }

    /** Validates the IDs and reasons. */
    public static void check(Settings settings, Report report) {
        for (Setting<CompanyRule<?>> call : settings.options().given(CommonOptions.REQUIRE)) {
            String id = call.get().id();
            if (!isLegal(id)) {
                report.add(ofEnvironment(
                        ILLEGAL,
                        call,
                        "'" + id + "' is not a valid rule id",
                        "use up to " + LONGEST_ID
                                + " lower-case letters, digits and inner dashes, such as \"company-backups\""));
            } else if (isBuiltIn(id)) {
                report.add(ofEnvironment(
                        TAKEN,
                        call,
                        "'" + id + "' is the id of a built-in rule",
                        "use another id, such as \"company-" + id + "\""));
            }
            if (call.get().why().isBlank()) {
                report.add(ofEnvironment(
                        ILLEGAL,
                        call,
                        "the reason is empty",
                        "say what the rule requires, such as \"every stack with data needs a backup\""));
            }
        }
    }

    /** The finding is the same for all stacks, so it is reported once. */
    private static Finding ofEnvironment(Rule rule, Setting<?> call, String what, String fix) {
        return call.finding(rule, "environment", what, fix);
    }

    /**
     * Reports the rules that the stack violates. The condition of an allowed rule does not run.
     *
     * @param stack with the options of {@link #forCondition}
     * @param found the stack's other findings
     */
    public static List<Finding> violatedBy(AnyStack stack, Settings settings, List<Finding> found) {
        boolean hasErrors = found.stream().anyMatch(finding -> finding.severity() == Severity.ERROR);
        Report report = new Report();
        for (Setting<CompanyRule<?>> call : settings.options().given(CommonOptions.REQUIRE)) {
            if (settings.options()
                    .sorted(CommonOptions.ALLOW)
                    .containsKey(call.get().id())) {
                continue;
            }
            try {
                if (!call.get().isMetBy(stack)) {
                    report.add(violation(stack, call, settings));
                }
            } catch (Exception | AssertionError | LinkageError | StackOverflowError e) {
                // A stack with errors has no manifests to ask for, and is refused anyway.
                if (!(hasErrors && e instanceof InvalidStackException)) {
                    report.add(settings.finding(
                            FAILED,
                            call,
                            "for " + title(stack) + ", the condition threw " + Redactor.text(e.toString()),
                            "correct the lambda at that line, so that it returns true or false for every stack"));
                }
            }
        }
        return report.findings();
    }

    private static Finding violation(AnyStack stack, Setting<CompanyRule<?>> call, Settings settings) {
        String id = call.get().id();
        String line = call.origin().toString();
        return settings.finding(
                ruleOf(call),
                null,
                title(stack) + " violates the environment's rule '" + id + "'",
                "change the stack to meet the rule" + (line.isEmpty() ? "" : " at " + line)
                        + ", or record an exception on the stack: .allow(\"" + id + "\", reason)");
    }

    private static String title(AnyStack stack) {
        return stack.getClass().getSimpleName() + " " + stack.namespace() + "/" + stack.name();
    }

    private static Rule ruleOf(Setting<CompanyRule<?>> call) {
        return Rule.error(call.get().id(), call.get().why(), "Environment.require");
    }

    private static boolean isLegal(String id) {
        return Names.isLabel(id) && id.length() <= LONGEST_ID;
    }

    /** A file has the IDs of all commands' rules, so that generation needs none of their classes. */
    private static boolean isBuiltIn(String id) {
        return Texts.of("rules/ids.txt").contains("\n" + id + "\n");
    }
}
