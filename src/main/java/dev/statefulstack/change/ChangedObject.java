package dev.statefulstack.change;

import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.analysis.diff.Difference;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.ArrayList;
import java.util.List;

/** An object that differs between the versions, as input for the checks of its kind. */
record ChangedObject(Pair pair, List<Difference> differences, Versions versions, Verdicts verdicts) {
    KubernetesVersion kubernetes() {
        return versions.kubernetes();
    }

    /** Without the new name of a ConfigMap, which is reported with its content. */
    List<Difference> below(String... path) {
        List<Difference> found = new ArrayList<>();
        for (Difference difference : differences) {
            if (difference.startsWith(path) && !ConfigChange.isOfName(pair, difference)) {
                found.add(difference);
            }
        }
        return found;
    }

    void add(Effect effect, Rule rule, Spot spot, String what) {
        verdicts.add(effect, rule, spot, what);
    }

    void add(Effect effect, Rule rule, Spot spot, String what, String fix) {
        verdicts.add(effect, rule, spot, what, fix);
    }

    void add(Effect effect, Rule rule, Spot spot, String what, Remedy plannedFix) {
        verdicts.add(effect, rule, spot, what, plannedFix);
    }

    void add(Effect effect, Rule rule, Difference difference, String what) {
        verdicts.add(effect, rule, pair.spot(difference), what);
    }

    void add(Effect effect, Rule rule, Difference difference, String what, String fix) {
        verdicts.add(effect, rule, pair.spot(difference), what, fix);
    }

    void add(Effect effect, Rule rule, Difference difference, String what, Remedy plannedFix) {
        verdicts.add(effect, rule, pair.spot(difference), what, plannedFix);
    }

    /** Reports a field that changes without replacing pods. */
    void inPlace(Difference difference, String what) {
        add(
                Effect.IN_PLACE,
                CommonRules.IN_PLACE,
                difference,
                what.isEmpty() ? difference.values() : difference.values() + "; " + what);
    }
}
