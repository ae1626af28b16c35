package dev.statefulstack.change;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.Internal;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.action.ShellLine;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import java.util.Optional;

/**
 * What Kubernetes will do with one difference.
 *
 * @param what the old and new values, and their consequence; one or several lines
 * @param pods how many are replaced
 */
public record Verdict(Effect effect, Rule rule, Spot spot, String what, Fix remedy, int pods) {
    public String id() {
        return rule.id();
    }

    public Severity severity() {
        return rule.severity();
    }

    /** The reason given in the annotation that allows this verdict; empty if there is none. */
    public String allowed() {
        Document document = spot.object().document();
        return rule.canBeSilenced()
                ? Nodes.text(document.root(), "metadata", "annotations", Document.ALLOW + id())
                : "";
    }

    /** Returns the procedure that its steps belong to; empty for a plain change, and for a refusal. */
    public Optional<ProcedureKind> procedure() {
        return remedy.procedure();
    }

    /** Returns the {@link Document#stackId} of its object. */
    @Internal
    public String stackId() {
        return spot.object().document().stackId();
    }

    /** Whether reports list it as a risk or a warning, unless it is allowed. */
    @Internal
    public boolean isFinding() {
        return Effect.FAILING.contains(effect) || (severity() != Severity.INFO && effect != Effect.LEFT_BEHIND);
    }

    /** Whether it is about a removed object that a step deletes. */
    @Internal
    public boolean isDeletion() {
        return effect == Effect.LEFT_BEHIND && remedy.deletesObject();
    }

    /** The same without the secrets of the manifests. */
    Verdict redacted(ShellLine shell) {
        Spot shown = new Spot(spot.object(), shell.redaction().apply(spot.path()), spot.before(), spot.after());
        return new Verdict(
                effect,
                rule,
                shown,
                KubectlText.inContext(shell.context(), shell.redaction().apply(what)),
                remedy.redact(shell),
                pods);
    }

    /** The verdict for a predicted rejection that the server-side dry run did not confirm. */
    Verdict accepted() {
        return new Verdict(Effect.IN_PLACE, rule, spot, what + "; the API server accepts it", Fix.steps(), 0);
    }

    /** Whether the API server would reject a plain apply, and the steps avoid that. */
    boolean needsSteps() {
        return effect == Effect.REJECTED && remedy.hasSteps();
    }

    /** The effect, as summaries name it. */
    @Internal
    public String label() {
        return needsSteps() ? "needs steps" : effect.toString();
    }

    /** The rule's reason, as summaries give it. */
    @Internal
    public String why() {
        return needsSteps() ? "kubectl apply alone cannot make this change, but the steps do" : rule.why();
    }

    /** Whether the change must not be applied as it is: the API server rejects it, or it loses data or the quorum. */
    @Internal
    public boolean blocksApply() {
        return Effect.FAILING.contains(effect)
                && (effect == Effect.REJECTED || severity() == Severity.ERROR)
                && !remedy.hasSteps()
                && allowed().isEmpty();
    }
}
