package dev.statefulstack.internal.cli.command;

import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.systems.catalog.RuleCatalog;
import dev.statefulstack.internal.systems.catalog.RuleEntry;
import dev.statefulstack.internal.systems.catalog.RuleEntry.Reporter;
import dev.statefulstack.internal.systems.catalog.RuleExample;
import dev.statefulstack.lint.Lint;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ExitCode;
import picocli.CommandLine.Parameters;

@Command(
        name = "explain",
        description = "Explains a rule: its severity, reason and source, and how to fix or silence a finding.",
        footerHeading = "%nExamples:%n",
        footer = {"  statefulstack explain sts-service-missing", "  statefulstack explain | grep kafka"},
        exitCodeList = {"0:the rule was explained, or the rules were listed", "2:the id or the command line is invalid"
        })
final class ExplainCommand extends CommandBase {
    private static final int MAX_SUGGESTIONS = 8;

    @Parameters(
            arity = "0..1",
            paramLabel = "ID",
            description = "The rule id that a finding shows. Without it, all rules are listed.")
    private @Nullable String id;

    @Override
    public Integer call() {
        RuleCatalog catalog = new RuleCatalog();
        if (id == null) {
            list(catalog.entries());
            return ExitCode.OK;
        }
        // lint prints ids in brackets, which are easily copied along.
        String wanted = id.replaceAll("^\\[|]$", "");
        RuleEntry rule = catalog.find(wanted);
        if (rule != null) {
            explain(rule);
        } else {
            main.failure.println("there is no rule '" + Printable.line(wanted) + "'\n  fix: "
                    + suggestion(wanted.isEmpty() ? List.of() : catalog.similar(wanted)));
            return ExitCode.USAGE;
        }
        return ExitCode.OK;
    }

    private void list(List<RuleEntry> rules) {
        int ids = rules.stream().mapToInt(rule -> rule.id().length()).max().orElse(0);
        int severities =
                rules.stream().mapToInt(rule -> rule.severity().length()).max().orElse(0);
        main.out.println(padded("ID", ids) + padded("SEVERITY", severities) + "REPORTED BY");
        for (RuleEntry rule : rules) {
            main.out.println(padded(rule.id(), ids) + padded(rule.severity(), severities) + rule.commands());
        }
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(width - text.length() + 2);
    }

    private static String suggestion(List<String> similar) {
        if (similar.isEmpty()) {
            return "run 'statefulstack explain' to list all rules";
        }
        int shown = Math.min(MAX_SUGGESTIONS, similar.size());
        return "did you mean " + String.join(", ", similar.subList(0, shown))
                + (shown == similar.size() ? "?" : "? Run 'statefulstack explain' to list all rules");
    }

    private void explain(RuleEntry rule) {
        RuleExample example = RuleExample.of(rule.id());
        main.out.println(rule.id());
        row("severity", List.of(rule.severity()));
        row("reported by", List.of(rule.commands()));
        row("why", rule.reasons());
        row("source", rule.sources());
        row("fix", fixes(rule));
        row("silence", waysToSilence(rule));
        if (example != null) {
            main.out.println("\nExample (- wrong, + fixed):");
            example.diff().forEach(line -> main.out.println("  " + line));
            main.out.println();
            row("finding", List.of(example.what()));
            row("fix", List.of(example.fix()));
        }
    }

    private static List<String> fixes(RuleEntry rule) {
        List<String> fixes = new ArrayList<>();
        if (rule.isReportedBy(Reporter.LINT) || rule.isReportedBy(Reporter.GENERATE)) {
            fixes.add("follow the finding's 'fix' line, which is specific to your values");
        }
        if (rule.isReportedBy(Reporter.PLAN)) {
            fixes.add("follow the steps that plan prints for your change");
        }
        rule.fixesInJava().forEach(fix -> fixes.add("in a stack: " + fix));
        return fixes;
    }

    private static List<String> waysToSilence(RuleEntry rule) {
        List<String> ways = new ArrayList<>();
        if (rule.hasAllowOption()) {
            ways.add("on a stack: .allow(\"" + rule.id() + "\", \"REASON\")");
        }
        // The options of a stack are checked before there is an object to annotate.
        boolean isOfOptions =
                rule.hasAllowOption() && !rule.isReportedBy(Reporter.LINT) && !rule.isReportedBy(Reporter.PLAN);
        if (rule.canBeSilenced() && !isOfOptions) {
            ways.add("on an object: the annotation " + Document.ALLOW + rule.id() + ": REASON");
        }
        if (rule.isReportedBy(Reporter.LINT) && Lint.canBeInBaseline(rule.id())) {
            ways.add("for existing findings: statefulstack lint --write-baseline PATH");
        }
        return ways.isEmpty() ? List.of("not possible; fix the cause") : ways;
    }

    private void row(String label, List<String> values) {
        int width = "reported by:".length();
        for (int i = 0; i < values.size(); i++) {
            main.out.println("  " + padded(i == 0 ? label + ":" : "", width) + values.get(i));
        }
    }
}
