package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.ExternalPods;
import dev.statefulstack.internal.manifest.PodPatch;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.report.ShortList;
import dev.statefulstack.internal.plan.steps.Fix;
import java.util.List;
import java.util.stream.Collectors;

/** Names the pods that read a changed ConfigMap of an external application, and says what their owners must do. */
public final class ExternalChange {
    private static final Rule OUTDATED = Rule.warning(
            "external-application-outdated",
            "another tool deploys these pods, and they keep their former settings until it replaces them",
            "statefulstack");

    private ExternalChange() {}

    /**
     * Reports the changed ConfigMaps of external applications.
     *
     * @param existing the old version; that of a cluster includes the workloads of other tools
     */
    public static void check(List<Document> existing, Versions versions, Verdicts verdicts) {
        for (Pair pair : versions.pairs()) {
            Document before = pair.before();
            if (before == null || !ExternalPods.areIn(before)) {
                continue;
            }
            Document after = pair.after();
            if (after == null) {
                verdicts.add(
                        Effect.IN_PLACE,
                        OUTDATED,
                        pair.spot(),
                        names(readers(before, existing), before) + " cannot start without it",
                        "first uninstall the application, or deploy it without its patch");
            } else if (PodPatch.hasOtherSettings(before, after)) {
                List<Workload> readers = readers(before, existing);
                verdicts.add(
                        Effect.IN_PLACE,
                        OUTDATED,
                        pair.spot("data"),
                        "it changes the settings of " + names(readers, before),
                        Fix.steps()
                                .after(
                                        "update-external:" + after.stack(),
                                        task(before, after, names(readers, before)),
                                        List.of(Actions.notice())));
            }
        }
    }

    private static String task(Document before, Document after, String readers) {
        String patch = " again, using the new output of statefulstack patch --application " + after.stackId() + ".";
        if (PodPatch.differs(before, after, PodPatch.Tool.HELM)) {
            return "Next, deploy " + readers + patch;
        }
        return "Next, restart " + readers + "."
                + (PodPatch.differs(before, after, PodPatch.Tool.KUSTOMIZE) ? " With Kustomize, deploy" + patch : "");
    }

    /** Returns the workloads that read the ConfigMap, and the pods of any other controller that do. */
    private static List<Workload> readers(Document configMap, List<Document> existing) {
        List<Workload> all = Workload.in(existing).stream()
                .filter(each -> each.namespace().equals(configMap.namespace())
                        && ConfigNames.in(each.template()).contains(configMap.name()))
                .toList();
        return all.stream()
                .filter(each -> !each.document().kind().equals("Pod")
                        || all.stream().noneMatch(owner -> Workload.selects(owner.selector(), each.podLabels())))
                .toList();
    }

    private static String names(List<Workload> readers, Document configMap) {
        return readers.isEmpty()
                ? ExternalPods.of(configMap).selector().entrySet().stream()
                        .map(Object::toString)
                        .collect(Collectors.joining(",", "the pods in " + configMap.namespace() + " with ", ""))
                : ShortList.of(readers.stream()
                        .map(each -> each.document().toString())
                        .sorted()
                        .toList());
    }
}
