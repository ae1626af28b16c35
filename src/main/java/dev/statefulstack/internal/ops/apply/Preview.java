package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.PlanText;
import dev.statefulstack.change.Wrapping;
import dev.statefulstack.check.Counts;
import dev.statefulstack.check.Printable;
import dev.statefulstack.internal.model.action.KubectlText;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.ops.cluster.RestoreTimes;
import dev.statefulstack.internal.ops.secrets.SecretPlan;
import dev.statefulstack.internal.ops.secrets.SecretStatus.State;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** What {@code apply} prints before it asks: what the user must do first, and then the plan. */
record Preview(Proposal proposal, SecretPlan secrets, Certificates certificates, Options options, String context) {
    String text(boolean hasDetails) {
        List<String> namespaces = proposal.survey().missingNamespaces();
        String first =
                KubectlText.inContext(context, entries(secrets.in(State.REFUSED)) + secrets.manualSteps(namespaces));
        PlanText plan = new PlanText(proposal.change(), hasDetails);
        boolean isApplicable = proposal.change().isApplicable();
        String preparation = isApplicable ? preparation(hasDetails) : "";
        List<String> lastSteps = isApplicable
                        && (!proposal.isEmpty() || !secrets.in(State.MISSING).isEmpty())
                ? List.of(Schedule.FINAL_WAIT)
                : List.of();
        String notes = dropped() + (isApplicable ? obstacles() : "");
        String text = proposal.resumed() == null
                ? hints() + plan.forApply(preparation, lastSteps, notes)
                : preparation + plan.stepsOfApply(lastSteps)
                        + "An earlier apply of these manifests stopped. This one continues at step "
                        + (proposal.start().step() + 1) + ".\n" + notes;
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
                + KubectlText.inContext(context, entries(certificates.text()));
    }

    private String dropped() {
        StringBuilder text = new StringBuilder();
        for (Document entry : proposal.superseded()) {
            text.append("""
                    warning: an earlier apply did not finish, and the manifests or the cluster
                    have changed since. Its remaining steps are dropped:
                    """);
            Journal.remaining(entry).forEach(title -> text.append(Wrapping.lines("  ", 4, title)));
        }
        return text.toString();
    }

    /** The steps before which the run would stop. */
    private String obstacles() {
        StringBuilder text = new StringBuilder();
        Schedule schedule = proposal.schedule();
        for (int step = proposal.start().step(); step < schedule.steps().size(); step++) {
            String obstacle = schedule.obstacle(step, options);
            // The step that begins a downtime has named the flags of the later ones.
            if (!obstacle.isEmpty()
                    && (text.length() == 0 || schedule.isManual(step) || !schedule.followsDowntime(step))) {
                text.append(Wrapping.lines("", 2, "apply stops before step " + (step + 1) + ": " + obstacle));
            }
        }
        return text.toString();
    }

    private static String entries(List<?> entries) {
        return Printable.text(entries.stream().map(entry -> entry + "\n").collect(Collectors.joining()));
    }
}
