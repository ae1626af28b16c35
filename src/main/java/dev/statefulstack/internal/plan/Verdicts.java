package dev.statefulstack.internal.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.checks.DevelopmentChange;
import dev.statefulstack.internal.plan.steps.Fix;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Collects verdicts. */
public final class Verdicts {
    private final List<Verdict> all = new ArrayList<>();
    private final Map<String, List<Verdict>> byStack = new LinkedHashMap<>();

    /** By {@link Verdict#stackId}. */
    private final Map<String, Verdict> causes = new LinkedHashMap<>();

    public void add(Effect effect, Rule rule, Spot spot, String what) {
        add(effect, rule, spot, what, "");
    }

    /**
     * Adds a verdict whose fix is a different change to the manifests.
     *
     * @param fix what to change instead, in a sentence
     */
    public void add(Effect effect, Rule rule, Spot spot, String what, String fix) {
        add(effect, rule, spot, what, Fix.of(fix));
    }

    public void add(Effect effect, Rule rule, Spot spot, String what, Fix plannedFix) {
        add(new Verdict(effect, rule, spot, what, plannedFix, 0));
    }

    /**
     * Refuses new members that would replace a cluster. Within one stack, the general rules find many symptoms of that, such as a
     * Service without pods, and their fixes mislead. So it is that stack's only finding.
     */
    public void addReplacement(Rule rule, Workload replaced, Spot spot, String what, String fix) {
        Verdict verdict = new Verdict(Effect.AT_RISK, rule, spot, what, Fix.of(fix), 0);
        add(verdict);
        if (verdict.blocksApply()
                && verdict.stackId().equals(replaced.document().stackId())) {
            causes.putIfAbsent(verdict.stackId(), verdict);
        }
    }

    public void add(Verdict verdict) {
        all.add(verdict);
        Groups.add(byStack, verdict.stackId(), verdict);
    }

    /** Returns whether the general rules have found that this workload's pods are replaced. */
    public boolean restarts(Pair workload) {
        return of(workload.document().stackId()).stream()
                .anyMatch(each -> each.effect() == Effect.ROLLS
                        && each.spot()
                                .object()
                                .document()
                                .key()
                                .equals(workload.document().key()));
    }

    /** Returns those about the objects of one stack. */
    public List<Verdict> of(String stack) {
        return List.copyOf(byStack.getOrDefault(stack, List.of()));
    }

    /** Returns all but the findings that an {@link #addReplacement} explains. */
    List<Verdict> withoutSymptoms() {
        return all.stream()
                .filter(verdict -> !verdict.isFinding()
                        // It is the reason for the replacement.
                        || verdict.rule().equals(DevelopmentChange.ON_DATA)
                        || causes.getOrDefault(verdict.stackId(), verdict).equals(verdict))
                .toList();
    }

    public List<Verdict> all() {
        return List.copyOf(all);
    }

    /** Returns the two ways to accept a risk, for a fix. Only the second lets {@code plan} pass. */
    public static String toAccept(Rule risk) {
        return "apply --accept-risk " + risk.id() + ", or the stack's .allow(\"" + risk.id() + "\", reason)";
    }
}
