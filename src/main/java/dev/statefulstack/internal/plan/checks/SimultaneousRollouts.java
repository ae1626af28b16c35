package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Applier;
import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.SyncWave;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.steps.Fix;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** StatefulSets of one cluster that roll at the same time, because their controllers do not coordinate. */
public final class SimultaneousRollouts {
    static final Rule TOGETHER = Rule.warning(
            "sets-roll-together",
            "each StatefulSet restarts one pod at a time, but they do not wait for each other, so one member of each"
                    + " is down at the same time; rolling restarts ignore PodDisruptionBudgets",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_pod_control.go DeleteStatefulPod");

    private final List<SystemComparison> systems;
    private final Verdicts verdicts;
    private final Set<String> reported = new TreeSet<>();

    private SimultaneousRollouts(List<SystemComparison> systems, Verdicts verdicts) {
        this.systems = systems;
        this.verdicts = verdicts;
    }

    public static void check(
            Versions versions, List<StatefulSetPair> rolling, List<SystemComparison> systems, Verdicts verdicts) {
        new SimultaneousRollouts(systems, verdicts).check(versions, rolling);
    }

    /** Whether Argo CD rolls the StatefulSets one at a time, because each is in a different sync wave. */
    private static boolean areInWaves(List<Workload> sets) {
        Set<Integer> waves = new TreeSet<>();
        for (Workload set : sets) {
            waves.add(SyncWave.of(Nodes.strings(set.document().root(), "metadata", "annotations")));
        }
        return waves.size() == sets.size();
    }

    private void check(Versions versions, List<StatefulSetPair> rolling) {
        IdentityHashMap<Document, StatefulSetPair> byDocument = new IdentityHashMap<>();
        Map<String, List<StatefulSetPair>> byService = new LinkedHashMap<>();
        for (StatefulSetPair set : rolling) {
            byDocument.put(set.after().document(), set);
            if (!set.after().serviceName().isEmpty()) {
                byService
                        .computeIfAbsent(
                                set.after().namespace() + "/" + set.after().serviceName(), name -> new ArrayList<>())
                        .add(set);
            }
        }
        for (Document budget : versions.after().all()) {
            if (budget.kind().equals("PodDisruptionBudget")) {
                Map<String, String> selector = Nodes.strings(budget.root(), "spec", "selector", "matchLabels");
                List<StatefulSetPair> sets = new ArrayList<>();
                for (Workload workload : versions.after().selected(budget.namespace(), selector)) {
                    StatefulSetPair set = byDocument.get(workload.document());
                    if (set != null) {
                        sets.add(set);
                    }
                }
                sets.sort(Comparator.comparing(set -> set.pair().document().key()));
                report(sets, "they share the PodDisruptionBudget " + budget.name());
            }
        }
        for (List<StatefulSetPair> sets : byService.values()) {
            report(sets, "they share the Service " + sets.getFirst().after().serviceName());
        }
    }

    private void report(List<StatefulSetPair> sets, String why) {
        if (sets.size() < 2) {
            return;
        }
        List<String> names = new ArrayList<>();
        List<Workload> sequential = new ArrayList<>();
        for (StatefulSetPair set : sets) {
            names.add(set.after().name());
            sequential.add(set.after());
        }
        if (reported.add(sets.getFirst().after().namespace() + "/" + names)) {
            verdicts.add(
                    Effect.AT_RISK,
                    TOGETHER,
                    sets.getFirst().pair().spot("spec", "template"),
                    String.join(", ", names) + " restart at the same time; " + why,
                    fix(sequential));
        }
    }

    /**
     * Rolls one StatefulSet at a time. Each tool needs a different mechanism for that.
     *
     * <p>Source for Flux: fluxcd/kustomize-controller docs/spec/v1/kustomizations.md; its checkDependencies waits for the
     * same revision where both have one source.
     */
    private Fix fix(List<Workload> sets) {
        Fix fix = Fix.steps()
                .sequential(sets)
                .fixWith(
                        Applier.Tool.FLUX,
                        "put each StatefulSet in a separate Flux Kustomization with wait: true, and chain them with dependsOn");
        return areInWaves(sets)
                ? fix.preventedBy(Applier.Tool.ARGOCD)
                : fix.fixWith(
                        Applier.Tool.ARGOCD,
                        "give each StatefulSet a separate sync wave with " + waves(sets)
                                + "; Argo CD then rolls them one at a time");
    }

    /** How to set the sync waves: with a stack option if there is one. */
    private String waves(List<Workload> sets) {
        Workload set = sets.get(0);
        for (SystemComparison system : systems) {
            if (set.document().isGenerated()
                    && system.owns(set)
                    && !system.waves().isEmpty()) {
                return system.waves();
            }
        }
        return set.document().isGenerated()
                ? ".edit(StatefulSet.class, \"" + sets.get(1).name()
                        + "\", set -> set.getMetadata().getAnnotations().put(\"" + SyncWave.ANNOTATION + "\", \"1\"))"
                : "the annotation " + SyncWave.ANNOTATION;
    }
}
