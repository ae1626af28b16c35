package dev.statefulstack.change;

import dev.statefulstack.check.Rule;
import dev.statefulstack.check.Severity;
import dev.statefulstack.manifest.Document;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.redact.Redactor;
import java.util.List;

/**
 * What Kubernetes will do with one difference.
 *
 * @param what the values, and what happens with them; a sentence or several lines
 * @param pods how many are replaced
 */
public record Verdict(Effect effect, Rule rule, Spot spot, String what, Remedy remedy, int pods) {
    public String id() {
        return rule.id();
    }

    public Severity severity() {
        return rule.severity();
    }

    /**
     * What to do, in order: lines that begin with {@code #} are for people, the others for a shell.
     *
     * @deprecated {@link Change#steps()} has the steps of the whole change in a safe order
     */
    @Deprecated
    public List<String> todo() {
        return remedy.lines();
    }

    /** The reason in the annotation that allows it on the new object; empty where there is none. */
    public String allowed() {
        Document document = spot.object().document();
        return rule.canBeSilenced()
                ? Nodes.text(document.root(), "metadata", "annotations", Document.ALLOW + id())
                : "";
    }

    /** The same without the secrets of the manifests. */
    Verdict redacted(Redactor redactor, ShellLine shell) {
        Spot shown = new Spot(spot.object(), redactor.message(spot.path()), spot.before(), spot.after());
        return new Verdict(effect, rule, shown, redactor.message(what), remedy.redact(shell), pods);
    }

    /** The same difference where the API server says that it takes it. */
    Verdict taken() {
        return new Verdict(Effect.IN_PLACE, rule, spot, what + "; the API server takes it", Remedy.steps(), 0);
    }

    /** Whether the change must not be applied as it is: the API server refuses it, or it costs data or a majority. */
    boolean stops() {
        return Effect.FAILING.contains(effect)
                && (effect == Effect.REJECTED || severity() == Severity.ERROR)
                && !remedy.hasSteps()
                && allowed().isEmpty();
    }
}
