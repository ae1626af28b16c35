package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.ops.cluster.RestoreTimes;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.secrets.SecretPlan;
import dev.statefulstack.internal.ops.secrets.SecretStatus.State;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Wait;
import dev.statefulstack.internal.plan.checks.CertificateChange;
import dev.statefulstack.internal.plan.report.PlanText;
import dev.statefulstack.internal.plan.report.Wrapping;
import dev.statefulstack.internal.plan.summary.Reports;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What {@code apply} prints before it asks: what the user must do first, and then the plan. */
record ApplyPreview(
        ApplyPlan proposal,
        SecretPlan secrets,
        RolloutCertificates certificates,
        ProcedureFlags options,
        String context) {
    String text(boolean hasDetails) {
        List<String> namespaces = proposal.survey().missingNamespaces();
        String first = entries(secrets.in(State.REFUSED)) + secrets.manualSteps(namespaces);
        PlanText plan = new PlanText(
                Reports.of(CertificateChange.confirmed(proposal.change(), certificates::lacksNames)), hasDetails);
        boolean isApplicable = proposal.change().isApplicable();
        String preparation = isApplicable ? preparation(hasDetails) : "";
        List<String> lastSteps = isApplicable
                        && (!proposal.isEmpty() || !secrets.in(State.MISSING).isEmpty())
                ? List.of(NumberedStepGroup.FINAL_WAIT)
                : List.of();
        String notes = operations() + (isApplicable ? obstacles() : "");
        Set<StackName> continued = proposal.with(Resolution.Kind.CONTINUE);
        boolean onlyContinues = isApplicable
                && !continued.isEmpty()
                && proposal.groups().stream().allMatch(each -> continued.containsAll(each.stacks()));
        String text = onlyContinues
                ? preparation + plan.stepsOfApply(lastSteps) + notes
                : hints() + plan.forApply(preparation, lastSteps, notes);
        return first.isEmpty() ? text : first + "\n" + text;
    }

    private String hints() {
        return entries(proposal.change().hint().lines().toList())
                + entries(RestoreTimes.warnings(proposal.survey().target().manifests()));
    }

    /** The progress names each Secret, so the plan only counts them. */
    private String preparation(boolean hasDetails) {
        List<String> parts = new ArrayList<>();
        List<String> namespaces = proposal.survey().missingNamespaces();
        if (!namespaces.isEmpty()) {
            parts.add("creates the namespace" + (namespaces.size() > 1 ? "s " : " ") + String.join(", ", namespaces));
        }
        if (secrets.toWrite() > 0) {
            parts.add("generates " + Counts.of(secrets.toWrite(), "Secret"));
        }
        return (parts.isEmpty() ? "" : Wrapping.lines("", 0, "First, apply " + String.join(" and ", parts) + "."))
                + (hasDetails ? entries(secrets.in(State.MISSING)) : "")
                + entries(certificates.text());
    }

    /** Says what becomes of each unfinished operation. */
    private String operations() {
        List<String> lines = new ArrayList<>();
        for (NumberedStepGroup group : proposal.groups()) {
            Set<StackName> continued = proposal.with(Resolution.Kind.CONTINUE);
            continued.retainAll(group.stacks());
            if (!continued.isEmpty()) {
                int step = proposal.starts(group, options).entrySet().stream()
                        .filter(start -> continued.contains(start.getKey()))
                        .mapToInt(start -> start.getValue().step())
                        .min()
                        .orElse(0);
                lines.add("An earlier apply of "
                        + Counts.first(
                                5, continued.stream().map(StackName::toString).toList()) + " stopped.");
                lines.add("This one continues at step "
                        + (step < group.steps().size() ? group.number(step) : proposal.steps() + 1) + ".");
            }
            for (StackName stack : group.stacks()) {
                OperationRecord record = proposal.survey().records().of(stack);
                Resolution resolution = proposal.resolutions().get(stack);
                if (resolution != null && resolution.kind() == Resolution.Kind.CORRECT) {
                    lines.add("An earlier apply of " + stack + " stopped. It continues after this change.");
                } else if (resolution != null && resolution.kind() == Resolution.Kind.ABANDON) {
                    lines.add("This abandons the unfinished apply of " + stack + ", and replaces its remaining steps."
                            + (record.cleanup().isEmpty() ? "" : " It cleans up " + record.cleanup() + "."));
                    resolution.undo().stream()
                            .filter(action ->
                                    !(action.kind() instanceof Wait || action.kind() instanceof ActionKind.RunJob))
                            .forEach(action -> lines.add("     "
                                    + (action.kind() instanceof ActionKind.ApplyManifests apply
                                            ? "# create " + apply.documents().getFirst() + " again"
                                            : RunningStack.line(context, action))));
                } else if (resolution == null && Cleanup.isOwed(record)) {
                    lines.add("This first ends another operation: " + record.problem() + ".");
                }
            }
        }
        if (proposal.defers()
                || proposal.resolutions().values().stream()
                        .anyMatch(each -> each.kind() == Resolution.Kind.CONTINUE && !each.isScript())) {
            lines.add("Afterwards, apply plans the other changes of these manifests.");
        }
        return lines.stream()
                .map(line -> line.startsWith(" ") ? Printable.line(line) + "\n" : Wrapping.lines("", 2, line))
                .collect(Collectors.joining());
    }

    /** The steps before which the run would stop. */
    private String obstacles() {
        return proposal.groups().stream().map(this::obstacles).collect(Collectors.joining());
    }

    private String obstacles(NumberedStepGroup group) {
        StringBuilder text = new StringBuilder();
        for (int step = proposal.start(group, options).step();
                step < group.steps().size();
                step++) {
            String obstacle = group.obstacle(step, options);
            // The step that begins a downtime has named the flags of the later ones.
            if (!obstacle.isEmpty() && (text.length() == 0 || group.isManual(step) || !group.followsDowntime(step))) {
                text.append(Wrapping.lines("", 2, "apply stops before step " + group.number(step) + ": " + obstacle));
            }
        }
        return text.toString();
    }

    private static String entries(List<?> entries) {
        return Printable.text(entries.stream().map(entry -> entry + "\n").collect(Collectors.joining()));
    }
}
