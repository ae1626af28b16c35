package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.apply.Resolution.Kind;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.LiveState;
import dev.statefulstack.internal.ops.engine.Owners;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.rotate.Rotate;
import dev.statefulstack.internal.plan.action.Action;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * What one plan of a run is going to do.
 *
 * @param baseline the objects that the change starts from
 * @param manifests those that it leads to
 * @param groups never empty
 * @param storedTargets those two for each stack of the plan
 * @param defers whether changes of other stacks wait for the next plan
 */
record ApplyPlan(
        LiveState survey,
        EarlierRuns earlier,
        List<Document> baseline,
        List<Document> manifests,
        Change change,
        List<NumberedStepGroup> groups,
        Map<StackName, StoredTarget> storedTargets,
        Map<StackName, Resolution> resolutions,
        boolean defers) {
    Owners owners() {
        return survey.target().owners();
    }

    static Set<StackName> with(Kind kind, Map<StackName, Resolution> resolutions) {
        return resolutions.values().stream()
                .filter(each -> each.kind() == kind)
                .map(each -> each.operation().stack())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    Set<StackName> with(Kind kind) {
        return with(kind, resolutions);
    }

    /** Whether it continues an operation, so that the script may have more to apply afterwards. */
    boolean continues() {
        return resolutions.values().stream().anyMatch(each -> each.kind() != Kind.ABANDON);
    }

    /** Returns the number of steps, without the wait for ready pods. */
    int steps() {
        return groups.stream().mapToInt(group -> group.steps().size()).sum();
    }

    /** Returns the manifests that are new or differ. */
    List<Document> applied() {
        return groups.stream().flatMap(group -> group.applied().stream()).toList();
    }

    /** Returns where each stack of a step group starts. A corrected one gives its StatefulSet the pod template again. */
    Map<StackName, StepPosition> starts(NumberedStepGroup group, ProcedureFlags options) {
        Map<StackName, StepPosition> starts = new TreeMap<>();
        StackActions.all(group, owners()).forEach((stack, stackActions) -> {
            Resolution resolution = resolutions.get(stack);
            if (resolution == null || resolution.kind() != Kind.CONTINUE) {
                starts.put(stack, StepPosition.START);
                return;
            }
            StepPosition start =
                    group.resume(stackActions.position(resolution.operation().progress()), options);
            List<Workload> sets = resolution.rewritesTemplate()
                    ? Workload.statefulSetsIn(resolution.storedTarget().manifests())
                    : List.of();
            starts.put(
                    stack,
                    stackActions.own().stream()
                            .filter(each -> each.step() == start.step() && start.isPast(each))
                            .filter(each -> sets.stream()
                                    .anyMatch(set -> PartialChanges.writes(group.action(each), set.document())))
                            .findFirst()
                            .orElse(start));
        });
        return starts;
    }

    StepPosition start(NumberedStepGroup group, ProcedureFlags options) {
        return starts(group, options).values().stream().min(StepPosition.ORDER).orElse(StepPosition.START);
    }

    /** Whether it has only one step group, which the runner can then lock and check before anything is written. */
    boolean isSingleGroup() {
        return groups.size() == 1 && !defers;
    }

    /** Returns the stacks without whose locks the run can do nothing. */
    Set<StackName> firstStacks() {
        Set<StackName> stacks = new TreeSet<>(earlier.convertedStacks());
        if (isSingleGroup()) {
            stacks.addAll(groups.getFirst().stacks());
        }
        return stacks;
    }

    /** Returns the actions for the runner's preflight checks. Of several step groups, each is checked when it begins. */
    List<Action> firstActions(ProcedureFlags options) {
        return isSingleGroup() ? remaining(groups.getFirst(), options) : List.of();
    }

    List<Action> remaining(NumberedStepGroup group, ProcedureFlags options) {
        return group.actionsFrom(start(group, options), options);
    }

    /** Whether an object or a record needs a change, even one that is refused. */
    boolean hasWork() {
        return !change.isApplicable()
                || steps() > 0
                || !earlier.converted().isEmpty()
                || groups.stream().anyMatch(each -> !each.stacks().isEmpty());
    }

    /** Whether there is nothing to do. Secrets are not compared, so they always count. */
    boolean isEmpty() {
        return !hasWork()
                && manifests.stream().noneMatch(document -> document.kind().equals("Secret"));
    }

    /** Throws if the plan must not start. */
    void check(ProcedureFlags options) {
        if (!change.isApplicable()) {
            throw StoppedException.failed("nothing was changed, because this change must not be applied; see above");
        }
        if (change.isIncomplete()) {
            throw StoppedException.failed(
                    "nothing was changed, because a part of the manifests cannot be compared; see above");
        }
        for (Document document : manifests) {
            if (document.placeholders().needDecryption()) {
                throw StoppedException.failed(
                        "nothing was changed, because " + document + " has encrypted values or Vault"
                                + " paths, which would replace the real values\n  fix: decrypt the manifests first, or leave this object"
                                + " to the tool that does");
            }
        }
        checkDone(options);
        checkRotations(options);
        Set<StackName> continued = with(Kind.CONTINUE);
        List<String> risks = risks(
                change.of(List.of(Effect.AT_RISK)).stream()
                        .filter(verdict ->
                                !owners().isIn(verdict.spot().object().document(), continued))
                        .toList(),
                options);
        if (!risks.isEmpty()) {
            throw StoppedException.failed("nothing was changed, because no step removes the risk "
                    + String.join(", ", risks) + "\n  fix: change the manifests as the plan says, or add --accept-risk "
                    + String.join(",", risks));
        }
    }

    /** Returns the ids of the risks that neither a step removes nor the user accepts. */
    static List<String> risks(List<Verdict> atRisk, ProcedureFlags options) {
        return atRisk.stream()
                .filter(verdict -> !verdict.remedy().removesRisk())
                .map(Verdict::id)
                .filter(id -> !options.acceptedRisks().contains(id))
                .distinct()
                .toList();
    }

    /** Within a step of a rotation, a restarted member may have a value that the others reject. During a pause, both values work. */
    private void checkRotations(ProcedureFlags options) {
        for (NumberedStepGroup group :
                options.isRepair() || UnfinishedApply.mayDrop(options) ? List.<NumberedStepGroup>of() : groups) {
            for (StackName stack : group.stacks()) {
                OperationRecord record = survey.records().of(stack);
                boolean isPaused = record.get(Section.ROTATE, Rotate.PAUSED).equals("true");
                if (record.operation().equals(Optional.of(Section.ROTATE))
                        && !group.steps().isEmpty()
                        && (group.isProcedure() || !isPaused)) {
                    throw RunningStack.unfinished(record);
                }
            }
        }
    }

    /** An id may belong to a stack that has finished, or to a later plan, so only its part for the manifests is checked. */
    private void checkDone(ProcedureFlags options) {
        for (String id : options.done()) {
            if (!NumberedStepGroup.isIdFor(survey.target().digest(), id)) {
                throw StoppedException.failed("--done " + id + " is not a step of this plan, so nothing was changed"
                        + "\n  fix: remove it; apply prints the id of a step when it stops there");
            }
        }
    }
}
