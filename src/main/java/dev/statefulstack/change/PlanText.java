package dev.statefulstack.change;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.check.Counts;
import dev.statefulstack.check.Printable;
import dev.statefulstack.check.Rule;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.action.Write;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Groups;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.function.Function;

/**
 * What the commands {@code plan} and {@code apply} print: one line per stack, the risks, the steps and the totals. It is written for
 * one screen of 80 columns. Only commands are longer, because each must stay one line for those who paste it.
 */
@Internal
public final class PlanText {
    /** Scripts find the commands of the steps by it. No other line of the steps is indented so far. */
    private static final String COMMAND = "     ";

    private static final int MOST_LINES_OF_RISK = 4;

    private final Change change;
    private final boolean hasDetails;
    private final List<Step> steps;
    private final List<StackLine> stacks;

    /** With details, the plan has all commands, and the verdicts by object. */
    public PlanText(Change change, boolean hasDetails) {
        this.change = change;
        this.hasDetails = hasDetails;
        steps = change.steps();
        stacks = change.userChange().stacks();
    }

    /**
     * The plan for a person who pastes its commands.
     *
     * @param createSecrets the command that generates the Secrets of the new version; empty if it is unknown
     */
    public String forPlan(String createSecrets) {
        if (change.verdicts().isEmpty()) {
            return TextReport.of(change);
        }
        StringBuilder out = new StringBuilder(steps.isEmpty() ? "" : TextReport.heading(change));
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            out.append(title(i, step.title()));
            if (RequiredSecrets.isCheck(step) && !createSecrets.isEmpty()) {
                out.append("   To generate them: ").append(createSecrets).append('\n');
            }
            out.append(commands(step.commands()));
        }
        return text(steps.size(), out.toString());
    }

    /**
     * The plan for a person who approves it.
     *
     * @param preparation what {@code apply} does before the first step, in lines
     * @param lastSteps the titles of the steps that {@code apply} adds
     * @param notes lines below the steps
     */
    public String forApply(String preparation, List<String> lastSteps, String notes) {
        String procedure = preparation + stepsOfApply(lastSteps) + notes;
        if (change.verdicts().isEmpty()) {
            return procedure.isEmpty() || change.isIncomplete()
                    ? TextReport.of(change) + procedure
                    : "No object of the manifests changes.\n" + Printable.text(procedure);
        }
        return text(steps.size() + lastSteps.size(), procedure);
    }

    /** Shows only the commands that a person runs, and those whose effect a person must have seen. */
    public String stepsOfApply(List<String> lastSteps) {
        if (steps.isEmpty() && lastSteps.isEmpty()) {
            return "";
        }
        StringBuilder out = new StringBuilder(change.isApplicable() ? "Steps:\n" : TextReport.heading(change));
        for (int i = 0; i < steps.size(); i++) {
            Step step = steps.get(i);
            boolean isManual = change.isApplicable() && step.actions().stream().anyMatch(Action::isManual);
            out.append(title(i, (isManual ? "By hand: " : "") + titleInApply(step)));
            if (hasDetails || isManual) {
                out.append(commands(step.commands()));
            } else {
                step.actions().stream()
                        .filter(action -> destroys(action) && !makesRoom(action, step))
                        .map(step::command)
                        .filter(command -> !command.isEmpty())
                        .forEach(command -> out.append(COMMAND).append(command).append('\n'));
            }
        }
        for (int i = 0; i < lastSteps.size(); i++) {
            out.append(title(steps.size() + i, lastSteps.get(i)));
        }
        return Printable.text(out.toString());
    }

    /** {@code apply} has created the Secrets before its first step. Journals sign the title of the step, so that one stays. */
    public static String titleInApply(Step step) {
        return RequiredSecrets.isCheck(step) ? RequiredSecrets.titleInApply(step) : step.title();
    }

    /** Whether the step only confirms that Secrets exist. */
    public static boolean checksSecrets(Step step) {
        return RequiredSecrets.isCheck(step);
    }

    private static boolean destroys(Action action) {
        return (action.impact().compareTo(Action.Impact.ENDS_ROLLBACK) >= 0
                        && !(action.operation() instanceof Operation.RunJob))
                || action.operation() instanceof Write.Deletion;
    }

    /** Whether the action deletes an earlier run of a Job that the step creates, such as a backup. */
    private static boolean makesRoom(Action action, Step step) {
        Document job = action.target();
        return job != null
                && job.kind().equals("Job")
                && step.actions().stream()
                        .anyMatch(other -> other.operation() instanceof Write.CreateJob create
                                && create.name().equals(job.name()));
    }

    private static String title(int index, String title) {
        return Wrapping.lines((index + 1) + ". ", 3, title);
    }

    /** No command runs after one that fails. */
    private static String commands(List<String> commands) {
        return commands.isEmpty() ? "" : COMMAND + String.join(" &&\n" + COMMAND, commands) + "\n";
    }

    /**
     * The plans for several Kubernetes clusters. Identical ones are printed once.
     *
     * @param changes by the folders of the clusters, in their order
     */
    public static String ofClusters(Map<String, Change> changes, Function<Change, String> plan) {
        Map<String, List<String>> folders = new LinkedHashMap<>();
        changes.forEach((folder, change) -> Groups.add(folders, plan.apply(change), folder));
        StringJoiner out = new StringJoiner("\n");
        folders.forEach((text, same) -> out.add("== " + Printable.line(String.join(", ", same)) + "\n" + text));
        return out.toString();
    }

    private String text(int count, String procedure) {
        Overview overview = new Overview(change);
        List<String> sections = new ArrayList<>(List.of(
                SummaryText.of(change.userChange(), hasDetails),
                Wrapping.lines("", 0, overview.headline(count)),
                risks(overview),
                procedure));
        if (hasDetails) {
            sections.add("Details:\n" + TextReport.objects(change));
            sections.add(SummaryText.others(change.userChange()));
        }
        sections.add(TextReport.skippedFiles(change));
        sections.add(totals() + (hasDetails ? "\n" + change.summary() + "\n" : " For more, add --details.\n"));
        sections.removeIf(String::isEmpty);
        return Printable.text(String.join("\n", sections));
    }

    /** The failing verdicts and the warnings, then what cannot be undone. */
    private String risks(Overview overview) {
        List<Verdict> risks = change.verdicts().stream()
                .filter(verdict -> verdict.allowed().isEmpty())
                .filter(verdict -> Effect.FAILING.contains(verdict.effect())
                        || (verdict.severity() != Severity.INFO && verdict.effect() != Effect.LEFT_BEHIND))
                .toList();
        StringBuilder out = new StringBuilder();
        Set<Rule> explained = new HashSet<>();
        risks.stream().limit(Overview.MAX_ITEMS).forEach(risk -> out.append(risk(risk, explained.add(risk.rule()))));
        if (risks.size() > Overview.MAX_ITEMS) {
            out.append("  and ").append(risks.size() - Overview.MAX_ITEMS).append(" more\n");
        }
        overview.losses().forEach(line -> out.append(Wrapping.lines("  ", 4, line)));
        return out.length() == 0 ? "" : "Risks:\n" + out;
    }

    /** @param isExplained whether it is the first of its rule; the others are shorter */
    private String risk(Verdict risk, boolean isExplained) {
        boolean isNamed = Effect.FAILING.contains(risk.effect()) || risk.effect() == Effect.EDITED;
        String effect = isNamed ? risk.label() : "warning";
        String path = risk.spot().path();
        StringBuilder out = new StringBuilder(Wrapping.lines(
                "  ",
                4,
                Character.toUpperCase(effect.charAt(0)) + effect.substring(1) + ": "
                        + risk.spot().object().document() + " [" + risk.id() + "]"));
        List<String> lines = risk.what().lines().toList();
        int shown = Math.min(lines.size(), isExplained || risk.effect() == Effect.EDITED ? MOST_LINES_OF_RISK : 1);
        for (int i = 0; i < shown; i++) {
            boolean hasPath = i == 0 && !path.isEmpty() && !path.equals(TemplateChange.PATH);
            out.append(Wrapping.lines("    ", 6, (hasPath ? path + ": " : "") + lines.get(i)));
        }
        if (lines.size() > shown) {
            out.append("    and ")
                    .append(Counts.of(lines.size() - shown, "more line"))
                    .append('\n');
        }
        if (isExplained) {
            out.append(Wrapping.lines("    why: ", 6, risk.why()));
        }
        // The fix of a verdict that blocks the change is one of the steps.
        if (!risk.remedy().fix().isEmpty() && !risk.blocksApply()) {
            out.append(Wrapping.lines("    fix: ", 6, risk.remedy().fix()));
        }
        return out.toString();
    }

    /** {@code Plan: 5 to add, 0 to change, 0 to remove.} */
    private String totals() {
        StringJoiner totals = new StringJoiner(", ", "Plan: ", ".");
        for (StackLine.Verb verb : StackLine.Verb.values()) {
            long count = stacks.stream().filter(stack -> stack.verb() == verb).count();
            if (count > 0 || verb != StackLine.Verb.STOP) {
                totals.add(count + " to " + verb.name().toLowerCase(Locale.ROOT));
            }
        }
        return totals.toString();
    }
}
