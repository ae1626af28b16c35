package dev.statefulstack.internal.plan.summary;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.plan.checks.CommonRules;
import dev.statefulstack.internal.plan.steps.Reruns;
import java.util.ArrayList;
import java.util.List;

/** Names the effect of one verdict, and counts the effects of several. */
public final class EffectLabels {
    private EffectLabels() {}

    /** Returns the effect as the details name it: {@code delete}, {@code rolls 3 pods}. */
    static String of(Verdict verdict) {
        if (verdict.isDeletion()) {
            return "delete";
        }
        return verdict.effect() == Effect.ROLLS
                ? rolls(verdict.pods())
                : verdict.effect().toString();
    }

    private static String rolls(int pods) {
        return pods == 0 ? "rolls" : "rolls " + Counts.of(pods, "pod");
    }

    /** Returns one line: {@code 1 rejected, 1 rolls 3 pods, 4 in place}. */
    public static String summary(List<Verdict> all) {
        Reruns reruns = new Reruns(all);
        List<Verdict> verdicts = all.stream()
                .filter(verdict -> !reruns.supersedes(verdict) && !reruns.isRerun(verdict))
                .toList();
        List<String> parts = new ArrayList<>();
        int allowed = 0;
        for (Effect effect : Effect.values()) {
            int count = 0;
            int pods = 0;
            long deletions = verdicts.stream()
                    .filter(verdict -> verdict.effect() == effect && verdict.isDeletion())
                    .count();
            if (deletions > 0) {
                parts.add(deletions + " to delete");
            }
            for (Verdict verdict : verdicts) {
                // A new object counts once, also if a second verdict orders it.
                if (verdict.effect() == effect
                        && !verdict.isDeletion()
                        && (effect != Effect.CREATED || verdict.rule().equals(CommonRules.CREATED))) {
                    count++;
                    pods += verdict.pods();
                }
            }
            if (count > 0) {
                parts.add(count + " " + (effect == Effect.ROLLS ? rolls(pods) : effect.toString()));
            }
        }
        for (Verdict verdict : verdicts) {
            if (Effect.FAILING.contains(verdict.effect()) && !verdict.allowed().isEmpty()) {
                allowed++;
            }
        }
        long jobs = all.stream().filter(reruns::isRerun).count();
        if (jobs > 0) {
            parts.add(Counts.of(jobs, "rerun"));
        }
        if (parts.isEmpty()) {
            return "nothing changes";
        }
        return String.join(", ", parts) + (allowed > 0 ? " (" + allowed + " allowed)" : "");
    }
}
