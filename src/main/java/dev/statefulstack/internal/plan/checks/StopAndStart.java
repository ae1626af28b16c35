package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.StoppedWorkloads;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.ScaleContract;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.plan.diff.StoredObject;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Scaling a StatefulSet to zero, and back. Its pods remain members of their cluster meanwhile, so no system removes or admits
 * them.
 */
public record StopAndStart(StatefulSetPair set, Versions versions) {
    public static final Rule STOPPED = Rule.warning(
            "sts-stopped",
            "scaling to zero is a stop: the pods serve no clients until they start again, and no member is removed",
            "statefulstack");
    private static final Rule VOLUMES_DELETED = Rule.error(
            "sts-stop-deletes-volumes",
            "every pod loses its PVC because of whenScaled: Delete, so no copy of the data is left",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go updateClaimOwnerRefForSetAndPod");
    public static final Rule STARTED = Rule.info(
            "sts-started",
            "scaling up from zero is a start: the same members return with their volumes",
            "statefulstack");
    private static final Rule STARTED_EMPTY = Rule.warning(
            "sts-started-empty",
            "the pods lost their PVCs when they stopped, because of whenScaled: Delete",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go updateClaimOwnerRefForSetAndPod");
    private static final Rule RESIZED = Rule.error(
            "sts-resized-while-stopped",
            "only a running cluster can add or remove members: missing members take their data and votes with them, and"
                    + " new, empty ones can outvote those with data",
            "statefulstack");
    static final Rule NEEDS_PODS = Rule.error(
            "sts-change-needs-running-pods",
            "another part of the change has steps that cannot run while these pods are stopped",
            "statefulstack");

    private static final String SAME_MEMBERS = "the same members start again";

    ScaleContract stop(boolean storesData) {
        Workload before = set.before();
        if (set.isClaimDeleted() && !before.claimTemplates().isEmpty()) {
            return new ScaleContract(
                    Effect.AT_RISK,
                    VOLUMES_DELETED,
                    "whenScaled: Delete, so the stop deletes " + AddedAndRemoved.claims(before),
                    Fix.of("set spec.persistentVolumeClaimRetentionPolicy.whenScaled to Retain, so that the stop keeps"
                                    + " the data")
                            .withDowntime("all pods stop"));
        }
        boolean isDeclared = StoppedWorkloads.is(set.after().document());
        // The steps of StopOrder scale it before the manifests change the policy.
        if (isDeclared
                && before.losesVolumesWhenScaled()
                && !before.claimTemplates().isEmpty()) {
            return new ScaleContract(
                    Effect.AT_RISK,
                    VOLUMES_DELETED,
                    "it runs with whenScaled: Delete, so the stop can delete " + AddedAndRemoved.claims(before),
                    Fix.of(
                            "make two changes: apply the stack without .stopped(), which sets whenScaled to Retain, and then stop it"));
        }
        Fix fix = Fix.steps()
                .partOf(ProcedureKind.STOP)
                .then(List.of(Actions.gone(before, before.pods())))
                .withDowntime("all pods stop, until you " + (isDeclared ? "remove .stopped()" : "scale it up again"));
        List<String> lines = new ArrayList<>();
        lines.add("this is downtime; no member is removed, so start it again with "
                + Counts.of(before.replicas(), "replica"));
        if (storesData && !before.hasPersistentVolumes()) {
            lines.add("the pods have no persistent volume, so their data is lost");
            fix.deletingData();
        }
        List<String> running = siblings().stream()
                .filter(other -> other.after().replicas() > 0)
                .map(other -> other.after().name())
                .toList();
        if (!running.isEmpty()) {
            lines.add("still running: " + String.join(", ", running) + ". For them, these pods have failed: what needs"
                    + " their replicas or votes is unavailable. Move their data first if they will not return");
        }
        if (versions.after().ofStack(set.after().document().stackId()).stream().anyMatch(this::isActiveCronJob)) {
            lines.add("the stack's CronJobs are not suspended, and can fail meanwhile");
        }
        return new ScaleContract(Effect.AT_RISK, STOPPED, String.join("\n", lines), fix);
    }

    private boolean isActiveCronJob(Document document) {
        return document.kind().equals("CronJob")
                && !Nodes.text(document.root(), "spec", "suspend").equals("true");
    }

    ScaleContract start() {
        Workload after = set.after();
        Fix fix = Fix.steps().partOf(ProcedureKind.START).then(Actions.rolled(after));
        if (!set.before().hasPersistentVolumes()) {
            return new ScaleContract(Effect.IN_PLACE, STARTED, "", fix);
        }
        if (set.before().losesVolumesWhenScaled()) {
            return new ScaleContract(
                    Effect.AT_RISK, STARTED_EMPTY, "it stopped with whenScaled: Delete, so the pods start empty", fix);
        }
        int applied = members(set.before());
        if (applied > 0) {
            return applied == after.replicas()
                    ? new ScaleContract(Effect.IN_PLACE, STARTED, SAME_MEMBERS, fix)
                    : resized("it was last applied with " + Counts.of(applied, "replica"), "" + applied);
        }
        Set<String> listed = VoterList.named(set.before(), versions.before());
        if (!after.pods().containsAll(listed) || listsGrow()) {
            return resized(
                    "the old manifests list "
                            + (listed.isEmpty() ? "no peers" : ScaleChange.shown(List.copyOf(listed))),
                    "the old number of");
        }
        // A third-party list may be one of seeds, which can prove another size, but not the same one.
        if (set.before().document().isGenerated() && listed.size() == after.replicas()) {
            return new ScaleContract(Effect.IN_PLACE, STARTED, SAME_MEMBERS, fix);
        }
        return new ScaleContract(
                Effect.IN_PLACE,
                STARTED,
                "no member is added, so it must have had " + Counts.of(after.replicas(), "replica")
                        + " when it stopped; if not, start it at that size, and scale afterwards",
                fix);
    }

    /** Returns the size of a StatefulSet, also if it is stopped; 0 if that is unknown. */
    private static int members(Workload set) {
        int replicas = new Workload(StoppedWorkloads.started(set.document())).replicas();
        // kubectl scale leaves the last applied manifest as it is.
        return replicas == 0 && StoredObject.hasLastApplied(set.document())
                ? Nodes.integer(StoredObject.of(set.document()).applied(), 0, "spec", "replicas")
                : replicas;
    }

    private static ScaleContract resized(String evidence, String replicas) {
        return ScaleContract.impossible(
                RESIZED,
                "it starts at another size than it stopped with: " + evidence,
                "make two changes: start it with " + replicas + " replicas, and scale it when all pods are ready");
    }

    /** A chart may render no list for zero replicas, and a stack that takes it over lists other members. */
    private boolean listsGrow() {
        Set<String> listed = VoterList.named(set.before(), versions.before());
        boolean isGenerated = set.before().document().isGenerated();
        return isGenerated == set.after().document().isGenerated()
                && (isGenerated || listed.size() > 1)
                && !listed.containsAll(VoterList.named(set.after(), versions.after()));
    }

    private boolean listsShrink() {
        Set<String> listed = VoterList.named(set.after(), versions.after());
        return set.before().document().isGenerated()
                && !listed.isEmpty()
                && !listed.containsAll(VoterList.named(set.before(), versions.before()));
    }

    /** The stack's other StatefulSets, such as racks or Sentinels. */
    private List<StatefulSetPair> siblings() {
        String stack = set.after().document().stackId();
        return versions.setsOf(stack).stream()
                .filter(other -> !other.after().name().equals(set.after().name()))
                .toList();
    }

    // ---- other changes at the same time

    /** Refuses what cannot be combined with a stop or a start. Reads the other verdicts, so it runs last. */
    public static void checkOtherChanges(Versions versions, Verdicts verdicts) {
        Map<String, List<Verdict>> involving = new HashMap<>();
        for (Verdict verdict : verdicts.all()) {
            stacksOf(verdict).forEach(stack -> Groups.add(involving, stack, verdict));
        }
        for (StatefulSetPair set : versions.sets()) {
            if (set.before().replicas() == 0 || set.after().replicas() == 0) {
                List<Verdict> others = Stream.of(set.after(), set.before())
                        .map(each -> each.document().stackId())
                        .distinct()
                        .flatMap(stack -> involving.getOrDefault(stack, List.of()).stream())
                        .toList();
                new StopAndStart(set, versions).checkOtherChanges(others, verdicts);
            }
        }
    }

    /** Returns the verdict's stack, and those that its steps work on. */
    private static Set<String> stacksOf(Verdict verdict) {
        Fix fix = verdict.remedy();
        Set<String> stacks = new HashSet<>(List.of(verdict.stackId()));
        fix.sequential().forEach(each -> stacks.add(each.document().stackId()));
        Stream.concat(fix.before().stream(), fix.after().stream())
                .flatMap(step -> step.actions().stream())
                .map(Action::target)
                .filter(Objects::nonNull)
                .forEach(target -> stacks.add(target.stackId()));
        return stacks;
    }

    private void checkOtherChanges(List<Verdict> others, Verdicts verdicts) {
        Spot spot = set.pair().spot("spec", "replicas");
        if (!set.starts() && set.before().hasPersistentVolumes() && (listsGrow() || listsShrink())) {
            verdicts.add(
                    Effect.AT_RISK,
                    RESIZED,
                    spot,
                    "its member list changes, but it has no running pod",
                    "keep the member list while it is stopped, and scale it when it runs");
            return;
        }
        boolean isDeclared = StoppedWorkloads.is(set.after().document());
        int members = members(set.before());
        if (isDeclared && set.before().hasPersistentVolumes() && members > 0 && members != members(set.after())) {
            verdicts.add(
                    Effect.AT_RISK,
                    RESIZED,
                    spot,
                    "it would start with " + Counts.of(members(set.after()), "replica") + ", but has "
                            + Counts.of(members, "member"),
                    "keep the number of replicas while it is stopped, and scale it when it runs");
            return;
        }
        boolean isReported = verdicts.of(set.after().document().stackId()).stream()
                .anyMatch(verdict -> verdict.rule().equals(NEEDS_PODS));
        if (isReported || !(set.starts() || set.stops() || isDeclared || isStackAtZero())) {
            return;
        }
        String conflict = conflict(others);
        if (!conflict.isEmpty()) {
            verdicts.add(
                    Effect.AT_RISK,
                    NEEDS_PODS,
                    spot,
                    "it " + (set.starts() ? "starts" : set.stops() ? "stops" : "stays stopped")
                            + " in the same change as " + conflict,
                    !set.stops()
                            ? "make two changes: start it as it was, and change the rest when all pods are ready"
                            : "make two changes: change the rest first, and then stop it");
        }
    }

    /** An overlay can keep a whole stack stopped. A chart's StatefulSet without replicas may just be unused. */
    private boolean isStackAtZero() {
        return set.after().document().isGenerated()
                && siblings().stream().allMatch(other -> other.after().replicas() == 0);
    }

    /** The part of the change that needs running pods; empty if there is none. */
    private String conflict(List<Verdict> verdicts) {
        for (StatefulSetPair other : siblings()) {
            // Data would move to or from the stopped members.
            if (!other.stops()
                    && !other.starts()
                    && set.before().hasPersistentVolumes()
                    && other.before().hasPersistentVolumes()
                    && other.before().replicas() != other.after().replicas()) {
                return "the scaling of " + other.after().name();
            }
        }
        for (Verdict verdict : verdicts) {
            if (needsPods(verdict)) {
                return "the steps of " + verdict.id();
            }
        }
        return "";
    }

    private boolean needsPods(Verdict verdict) {
        Fix fix = verdict.remedy();
        boolean isOfStack = verdict.stackId().equals(set.after().document().stackId());
        // A backup, a StatefulSet that must be ready before the next one starts, or a Job that connects to the servers.
        boolean needsThemBefore = (isOfStack && fix.isFirst())
                || (set.starts() && fix.sequential().stream().anyMatch(each -> is(each.document())))
                || needServers(fix.before());
        boolean needsThemAfter = (isOfStack && fix.needsPodsAfter()) || needServers(fix.after());
        return (needsThemBefore && !set.stops()) || (needsThemAfter && !set.starts());
    }

    private boolean needServers(List<Step> steps) {
        return steps.stream().flatMap(step -> step.actions().stream()).anyMatch(this::needsServers);
    }

    /** Whether it runs in one of the pods, or starts a Job of the stack, such as a backup. */
    private boolean needsServers(Action action) {
        ActionKind operation = action.kind();
        Document target = action.target();
        if (target == null) {
            return false;
        }
        return operation instanceof Write.CreateJob
                ? target.stackId().equals(set.after().document().stackId())
                : is(target) && operation instanceof ActionKind.InPod;
    }

    private boolean is(Document document) {
        return document.key().equals(set.before().document().key())
                || document.key().equals(set.after().document().key());
    }
}
