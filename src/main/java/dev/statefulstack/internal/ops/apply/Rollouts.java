package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerSideApply;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.Guard;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.gitops.GitOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.rollout.Evictions;
import dev.statefulstack.internal.ops.rollout.HeldSets;
import dev.statefulstack.internal.ops.rollout.Roller;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.RolloutHold;
import dev.statefulstack.internal.plan.StackSystems;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Wait;
import dev.statefulstack.internal.plan.action.Write;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The rollouts of one step group. A plan only applies manifests and waits, as a person with kubectl would. This adds the {@link RolloutHold} to
 * those manifests, and runs a {@link Roller} for each held stack before the wait.
 */
final class Rollouts {
    /** The major and minor version in the tag of an image. */
    private static final Pattern SERIES = Pattern.compile(":[a-z]*(\\d+\\.\\d+)[^/]*$");

    private final ApplyPlan proposal;
    private final ClusterSession session;
    private final Disruptions disruptions;
    private final Evictions evictions;
    private final List<LiveStack> stacks;

    /** The manifests of the StatefulSets that may be held, by {@link Document#toString}. */
    private final Map<String, Document> held = new LinkedHashMap<>();

    /** The objects that a later action applies. A held one must not spread the template that it is about to lose. */
    private final Set<String> unapplied;

    Rollouts(
            ApplyPlan proposal,
            NumberedStepGroup group,
            ClusterSession session,
            List<SystemComparison> systems,
            Disruptions disruptions,
            List<Document> unapplied) {
        this.proposal = proposal;
        this.session = session;
        this.disruptions = disruptions;
        // The action at which an earlier run has stopped may have applied its manifests.
        List<Document> sets = Workload.statefulSetsIn(
                        proposal.survey().objects().documents())
                .stream()
                .map(Workload::document)
                .toList();
        this.unapplied = new HashSet<>(NumberedStepGroup.names(unapplied.stream()
                .filter(each -> !AppliedManifest.isIn(sets, each))
                .toList()));
        evictions = new Evictions(session);
        stacks = LiveStacks.in(proposal.manifests(), StackSystems.among(systems));
        for (Document live : proposal.survey().objects().documents()) {
            if (RolloutHold.isMarked(live) && proposal.owners().isIn(live, group.stacks())) {
                AppliedManifest.find(proposal.manifests(), live).ifPresent(set -> held.put(set.toString(), set));
            }
        }
    }

    /**
     * Finishes the healthy rollouts that an abandoned operation has left, because the plan assumes that all pods run the live template. A new
     * template replaces such a rollout, unless a pod would skip a minor version.
     */
    void finishEarlier() {
        if (!session.options.isRepair()) {
            finish(set -> !proposal.owners().isIn(set, proposal.with(Resolution.Kind.CONTINUE))
                    && stackOf(set)
                            .filter(stack -> !stack.isStopped() && mustFinishFirst(set, stack))
                            .isPresent());
        }
    }

    private boolean mustFinishFirst(Document set, LiveStack stack) {
        List<LiveStack.Member> members =
                new RunningStack(session.kube, stack).now().members();
        Stream<Document> running = members.stream()
                .filter(member -> member.set().name().equals(set.name()))
                .flatMap(member ->
                        Stream.of(member.set().document(), member.asStarted().document()));
        long series = Stream.concat(Stream.of(set), running)
                .flatMap(each -> SERIES.matcher(PartialChanges.image(each)).results())
                .map(tag -> tag.group(1))
                .distinct()
                .count();
        return RolloutHold.hasDefaultStrategy(set)
                && members.stream().allMatch(LiveStack.Member::isReady)
                && (!disruptions.rolls(set) || series > 2);
    }

    boolean holds(Document set) {
        return held.containsKey(set.toString());
    }

    /** Does what must precede the action, and returns the action to run in its place. */
    Action prepare(Action action, boolean followsManifests) {
        ActionKind kind = action.kind();
        Document target = action.target();
        if (kind instanceof ActionKind.ApplyManifests apply) {
            unapplied.removeAll(NumberedStepGroup.names(apply.documents()));
            return Actions.apply(
                    apply.source(),
                    apply.selector(),
                    apply.documents().stream().map(this::withHold).toList());
        }
        if (kind instanceof Write.RolloutRestart && target != null && canHold(target)) {
            session.runner().run(RolloutHold.hold(target), "holding the rollout of " + WorkloadStatus.resource(target));
            held.put(target.toString(), target);
        } else if (target != null && (kind instanceof Wait.RolledOut || kind instanceof Wait.JobComplete)) {

            // A client or a Job may become ready only when its servers have rolled.
            finish(set ->
                    AppliedManifest.isSame(set, target) || (followsManifests && !unapplied.contains(set.toString())));
        }
        return action;
    }

    private Document withHold(Document manifest) {
        boolean wasHeld = former(manifest).filter(RolloutHold::isMarked).isPresent();
        if (!((disruptions.rolls(manifest) || wasHeld) && canHold(manifest))) {
            return manifest;
        }
        held.put(manifest.toString(), manifest);
        return RolloutHold.added(manifest);
    }

    private boolean canHold(Document manifest) {
        Document former = former(manifest).orElse(null);
        if (former == null
                || disruptions.hasDowntime(manifest)
                || stackOf(manifest).isEmpty()
                || !RolloutHold.hasDefaultStrategy(manifest)
                || !keepsMembers(new Workload(former), new Workload(manifest))) {
            return false;
        }
        // The hold relies on the last applied manifest, and on client-side apply's removal of fields that are null.
        if (ServerSideApply.isNeeded(manifest) || AppliedManifest.isLarge(former)) {
            session.log.line(Roller.warning(manifest, "it is too large for client-side apply"));
            return false;
        }
        if (!evictions.arePermitted(manifest.namespace())) {
            session.log.line(Roller.warning(manifest, Evictions.LACKING));
            return false;
        }
        if (session.options.ignoresGitOps() && GitOps.maySync(session.kube, former)) {
            session.log.line(Roller.warning(manifest, "a GitOps tool manages it, and is not known to be suspended"));
            return false;
        }
        return true;
    }

    /** Whether old and new pods form one cluster that can spare a member. A chart's pods, or those under another Service, may not. */
    private boolean keepsMembers(Workload former, Workload next) {
        int members = Workload.statefulSetsIn(proposal.baseline()).stream()
                .filter(set -> set.document().stackId().equals(former.document().stackId()))
                .mapToInt(Workload::replicas)
                .sum();
        return members > 1
                && next.replicas() > 0
                && LiveStacks.findsPods(former)
                && LiveStacks.findsPods(next)
                && former.serviceName().equals(next.serviceName())
                && selector(former).equals(selector(next))
                && Nodes.text(former.document().root(), "spec", "updateStrategy", "rollingUpdate", "maxUnavailable")
                        .matches("1?");
    }

    private static Map<String, String> selector(Workload set) {
        return Nodes.strings(set.document().root(), "spec", "selector", "matchLabels");
    }

    /** Replaces the old pods of all StatefulSets that have their manifests. */
    void finishApplied() {
        finish(set -> !unapplied.contains(set.toString()));
    }

    /** The same at the end of the step group, also for those whose step the user has skipped. */
    void finishAll() {
        finish(set -> true);
    }

    private void finish(Predicate<Document> isDue) {
        List<Document> due = held.values().stream().filter(isDue).toList();
        Map<LiveStack, List<Document>> byStack = new LinkedHashMap<>();
        for (Document live : session.cluster.live(due)) {
            Optional<LiveStack> stack = stackOf(live);
            if (RolloutHold.isOn(live) && stack.isPresent() && evictions.arePermitted(live.namespace())) {
                Groups.add(byStack, stack.get(), live);
            } else if (RolloutHold.isMarked(live)) {
                if (RolloutHold.isOn(live)) {
                    session.gate.pass(Guard.of(List.of(live)));
                    session.log.line(Roller.warning(live, Evictions.LACKING));
                }
                HeldSets.release(session, live);
            }
        }
        List<Roller> rollers = new ArrayList<>();
        byStack.forEach((stack, sets) -> rollers.add(new Roller(
                session, evictions, new RunningStack(session.kube, stack), scope(stack), new HeldSets(session, sets))));
        if (!rollers.isEmpty()) {
            StoppedException.within("", rollback(due), () -> Roller.run(session, rollers));
        }
        held.keySet().removeAll(NumberedStepGroup.names(due));
    }

    private Guard.Scope scope(LiveStack stack) {
        return stack.sets().stream().anyMatch(this::changesCredentials) ? Guard.Scope.ROTATING : Guard.Scope.STAYING;
    }

    private boolean changesCredentials(Workload set) {
        return set.isInPhase()
                || former(set.document())
                        .filter(each -> each.secureState() != set.document().secureState()
                                || !set.secrets().containsAll(new Workload(each).secrets()))
                        .isPresent();
    }

    private String rollback(List<Document> sets) {
        return "\n  The rollout has stopped, and statefulstack status shows which pods it holds back."
                + (isCommitted(sets)
                        ? ""
                        : "\n  rollback: revert the change in your script or manifests, and run the same command");
    }

    /** Returns the rollback advice for a failed rollout, whose pod can block the steps before the manifests that repair it. Empty for none. */
    String rollbackFirst() {
        List<Document> live = proposal.survey().objects().documents();
        return live.stream()
                .filter(set -> set.kind().equals("StatefulSet") && unapplied.contains(set.toString()))
                .map(Workload::new)
                .flatMap(set -> live.stream()
                        .filter(pod ->
                                pod.kind().equals("Pod") && pod.namespace().equals(set.namespace()))
                        .filter(pod -> set.pods().contains(pod.name()))
                        .map(pod -> new LiveStack.Member(set, pod.name(), pod)))
                .flatMap(member ->
                        member
                                .rolloutFailure()
                                .filter(failure ->
                                        !isCommitted(List.of(member.set().document())))
                                .stream())
                .findFirst()
                .map(failure ->
                        "\n  rollback: " + failure + " If it blocks this step, apply the former manifests first")
                .orElse("");
    }

    private boolean isCommitted(List<Document> sets) {
        return proposal.owners().of(sets).stream().map(session.records::of).anyMatch(OperationRecord::isCommitted);
    }

    private Optional<Document> former(Document manifest) {
        return manifest.kind().equals("StatefulSet")
                ? AppliedManifest.find(proposal.baseline(), manifest)
                : Optional.empty();
    }

    private Optional<LiveStack> stackOf(Document set) {
        return stacks.stream()
                .filter(stack -> stack.sets().stream().anyMatch(each -> AppliedManifest.isSame(set, each.document())))
                .findFirst();
    }
}
