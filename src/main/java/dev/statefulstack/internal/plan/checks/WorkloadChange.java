package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.Rotations;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.ResourceType;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.action.Write.Deletion.Flag;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.RequiredSecrets;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/**
 * Deployments, DaemonSets, Jobs and CronJobs. Source: pkg/apis/apps/validation ValidateDeploymentUpdate,
 * ValidateDaemonSetUpdate; pkg/apis/batch/validation ValidateJobUpdate.
 */
public record WorkloadChange(ChangedObject subject, Document before, Document after, Rotations rotations) {
    private static final Rule SELECTOR = Rule.fatal(
            "workload-selector-immutable",
            "the selector is immutable, because a change would orphan the existing pods",
            "kubernetes/kubernetes pkg/registry/apps/deployment/strategy.go, daemonset/strategy.go ValidateUpdate");
    private static final Rule JOB = Rule.fatal(
            "job-immutable-field",
            "the pod template of a Job is immutable",
            "kubernetes/kubernetes pkg/apis/batch/validation/validation.go ValidateJobSpecUpdate");
    private static final Rule ROLLS = Rule.info(
            "workload-rolls",
            "pods with the new template replace the old ones",
            "kubernetes/kubernetes pkg/controller/deployment, kubernetes/kubernetes pkg/controller/daemon");

    private static final List<String> JOB_FIELDS = List.of(
            "template",
            "selector",
            "completions",
            "completionMode",
            "manualSelector",
            "managedBy",
            "backoffLimitPerIndex",
            "podFailurePolicy",
            "successPolicy");

    /** The scheduling fields, which are mutable while a Job is suspended. */
    private static final List<String> SCHEDULING = List.of(
            "metadata.labels",
            "metadata.annotations",
            "spec.affinity.nodeAffinity",
            "spec.nodeSelector",
            "spec.schedulingGates",
            "spec.tolerations");

    /** The first version that lets the resources of a suspended Job change. */
    private static final KubernetesVersion JOB_RESOURCES = new KubernetesVersion(36);

    public void check() {
        boolean job = subject.pair().kind().equals("Job");
        boolean template = false;
        RequiredSecrets secrets = RequiredSecrets.of(subject.pair(), rotations);
        for (Difference difference : subject.below("spec")) {
            String field = difference.segment(1);
            if (job && JOB_FIELDS.contains(field) && !mayChange(difference)) {
                subject.add(
                        Effect.REJECTED,
                        JOB,
                        difference,
                        difference.values(),
                        secrets.check().recreate(after));
            } else if (field.equals("selector") && !subject.pair().kind().equals("CronJob")) {
                subject.add(Effect.REJECTED, SELECTOR, difference, difference.values(), selector());
            } else if (field.equals("jobTemplate")) {
                subject.add(
                        Effect.IN_PLACE,
                        CommonRules.IN_PLACE,
                        difference,
                        difference.values() + "; takes effect at the next run",
                        secrets.check());
            } else if (field.equals("template") && !job) {
                template = true;
            } else if (!ReplicasHandover.covers(subject.pair(), difference)) {
                subject.inPlace(difference, "");
            }
        }
        if (template) {
            rolls(secrets);
        }
    }

    /** Whether the difference is one of the exceptions to a Job's immutability. */
    private boolean mayChange(Difference difference) {
        if (difference.segment(1).equals("completions")) {
            String completions = Nodes.text(after.root(), "spec", "completions");
            return Nodes.text(after.root(), "spec", "completionMode").equals("Indexed")
                    && completions.equals(Nodes.text(after.root(), "spec", "parallelism"));
        }
        String path = difference.path(2);
        return Nodes.text(before.root(), "spec", "suspend").equals("true")
                && difference.segment(1).equals("template")
                && (SCHEDULING.stream().anyMatch(path::startsWith)
                        || (difference.startsWith("spec", "template", "spec", "containers")
                                && difference.segment(5).equals("resources")
                                && subject.kubernetes().isAtLeast(JOB_RESOURCES)));
    }

    /** The old pods keep serving until the new ones are ready, if their labels differ. */
    private Fix selector() {
        Map<String, String> old = Nodes.strings(before.root(), "spec", "selector", "matchLabels");
        if (old.isEmpty() || Workload.selects(old, new Workload(after).podLabels())) {
            return Fix.steps().recreate(after);
        }
        StringJoiner labels = new StringJoiner(",");
        old.forEach((key, value) -> labels.add(key + "=" + value));
        return Fix.steps()
                .replace(
                        after + " is deleted without its pods, and created again.",
                        List.of(Actions.delete(after, Flag.ORPHAN)))
                .then(List.of(Actions.rolled(after)))
                .after(
                        "delete-old-pods:" + after.name(),
                        "Delete the old pods of " + after + ".",
                        List.of(Actions.delete(
                                after,
                                Selection.matching(labels.toString(), ResourceType.REPLICA_SET, ResourceType.POD))));
    }

    private void rolls(RequiredSecrets secrets) {
        List<Difference> differences = subject.below("spec", "template");
        boolean deployment = after.kind().equals("Deployment");
        int pods = deployment ? new Workload(after).replicas() : 0;
        String strategy = Nodes.text(after.root(), "spec", deployment ? "strategy" : "updateStrategy", "type");
        boolean paused = Nodes.text(after.root(), "spec", "paused").equals("true");
        String how = paused
                ? "the Deployment is paused: no pod is replaced until paused is false"
                : switch (strategy) {
                    case "Recreate" -> "all pods stop before the first new one starts";
                    case "OnDelete" -> "a pod gets the new template when you delete it";
                    default -> deployment ? deploymentText(pods) : "rolling update, one node at a time";
                };
        subject.verdicts()
                .add(new Verdict(
                        paused || strategy.equals("OnDelete") ? Effect.IN_PLACE : Effect.ROLLS,
                        ROLLS,
                        TemplateChange.spot(subject, differences),
                        TemplateChange.fields(differences) + "\n" + how,
                        secrets.check()
                                .withDowntime(
                                        !paused && pods > 0 && strategy.equals("Recreate") ? "strategy Recreate" : "")
                                .then(
                                        paused || strategy.equals("OnDelete")
                                                ? List.of()
                                                : List.of(Actions.rolled(after))),
                        paused || new Workload(after).isAutoscaled() ? 0 : pods));
    }

    private String deploymentText(int pods) {
        String[] path = {"spec", "strategy", "rollingUpdate", ""};
        path[3] = "maxSurge";
        String surge = Nodes.text(after.root(), path);
        path[3] = "maxUnavailable";
        String unavailable = Nodes.text(after.root(), path);
        return "rolling update of " + (new Workload(after).isAutoscaled() ? "all pods" : Counts.of(pods, "pod"))
                + ": maxSurge " + (surge.isEmpty() ? "25%" : surge) + ", maxUnavailable "
                + (unavailable.isEmpty() ? "25%" : unavailable);
    }
}
