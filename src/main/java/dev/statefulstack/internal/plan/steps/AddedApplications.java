package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Wait;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.plan.checks.CommonRules;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Lets a GitOps tool create an application together with its logins. A new pod that starts too early has no users to lose, so the
 * {@link LoginOrder} is not worth a pause. For a running application it is.
 */
public final class AddedApplications {
    private final Set<String> created = new HashSet<>();
    private final Set<String> superseded = new HashSet<>();
    private final List<Document> early = new ArrayList<>();
    private boolean hasApplication;

    public AddedApplications(List<Verdict> verdicts) {
        Reruns reruns = new Reruns(verdicts);
        for (Verdict verdict : verdicts) {
            Document document = verdict.spot().object().document();
            if (reruns.supersedes(verdict)) {
                superseded.add(document.key());
            } else if (verdict.spot().object().before() == null) {
                created.add(document.key());
                hasApplication |= document.kind().matches("Deployment|StatefulSet");
                if (verdict.rule().equals(CommonRules.LOGIN_FIRST)) {
                    early.add(document);
                }
            }
        }
    }

    /** Returns the new applications whose logins the same change creates. */
    public List<Document> withNewLogins() {
        return List.copyOf(early);
    }

    /** Returns the steps without those that a sync makes unnecessary; all of them if the change adds no application. */
    public List<Step> inOneSync(List<Step> steps) {
        if (!hasApplication) {
            return steps;
        }
        List<Step> needed = new ArrayList<>(steps);
        needed.removeIf(step -> step.key().equals(StepOrder.APPLY_CLIENTS)
                && step.actions().stream().allMatch(this::touchesOnlyNew));
        // The tool reports the health of Jobs, and a superseded one does no harm.
        while (!needed.isEmpty() && needed.getLast().actions().stream().allMatch(this::isOptional)) {
            needed.removeLast();
        }
        return needed;
    }

    private boolean touchesOnlyNew(Action action) {
        return action.kind() instanceof ActionKind.ApplyManifests apply
                ? Workload.in(apply.documents()).stream()
                        .allMatch(each -> created.contains(each.document().key()))
                : action.kind() instanceof Wait;
    }

    private boolean isOptional(Action action) {
        Document target = action.target();
        return action.kind() instanceof Wait.JobComplete
                || (action.kind() instanceof Write.Delete && target != null && superseded.contains(target.key()));
    }
}
