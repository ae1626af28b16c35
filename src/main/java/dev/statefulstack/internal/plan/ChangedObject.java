package dev.statefulstack.internal.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.plan.checks.CommonRules;
import dev.statefulstack.internal.plan.checks.ConfigChange;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.ArrayList;
import java.util.List;

/** An object that differs between the versions, as input for the checks of its kind. */
public record ChangedObject(Pair pair, List<Difference> differences, Versions versions, Verdicts verdicts) {
    public KubernetesVersion kubernetes() {
        return versions.kubernetes();
    }

    /** Without the new name of a ConfigMap, which is reported with its content. */
    public List<Difference> below(String... path) {
        List<Difference> found = new ArrayList<>();
        for (Difference difference : differences) {
            if (difference.startsWith(path) && !ConfigChange.isOfName(pair, difference)) {
                found.add(difference);
            }
        }
        return found;
    }

    public void add(Effect effect, Rule rule, Spot spot, String what) {
        verdicts.add(effect, rule, spot, what);
    }

    public void add(Effect effect, Rule rule, Spot spot, String what, String fix) {
        verdicts.add(effect, rule, spot, what, fix);
    }

    public void add(Effect effect, Rule rule, Spot spot, String what, Fix plannedFix) {
        verdicts.add(effect, rule, spot, what, plannedFix);
    }

    public void add(Effect effect, Rule rule, Difference difference, String what) {
        verdicts.add(effect, rule, pair.spot(difference), what);
    }

    public void add(Effect effect, Rule rule, Difference difference, String what, String fix) {
        verdicts.add(effect, rule, pair.spot(difference), what, fix);
    }

    public void add(Effect effect, Rule rule, Difference difference, String what, Fix plannedFix) {
        verdicts.add(effect, rule, pair.spot(difference), what, plannedFix);
    }

    /** Reports a field that changes without replacing pods. */
    public void inPlace(Difference difference, String what) {
        add(
                Effect.IN_PLACE,
                CommonRules.IN_PLACE,
                difference,
                what.isEmpty() ? difference.values() : difference.values() + "; " + what);
    }
}
