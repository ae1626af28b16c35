package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.apply.StackProgress.Mark;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.LiveState;
import dev.statefulstack.internal.ops.engine.Owners;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.TargetManifests;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.plan.AppliedManifest;
import dev.statefulstack.internal.plan.Snapshots;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.ResourceType;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.plan.steps.StepGroup;
import dev.statefulstack.internal.stored.FormerConfig;
import dev.statefulstack.internal.stored.FormerJournal;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Converts a {@link FormerJournal} to operation records, which need the manifests that the journal lacks.
 *
 * <p>The script confirms the journal's target if it gives the signed steps. This version may generate other bytes, so the steps that only
 * apply, await and prune objects may differ. The cluster confirms the target if it shows what the finished actions have written.
 */
final class JournalConversion {
    /** Bounds the search for the signed steps to about a second. */
    private static final int MOST_SIGNATURES = 100_000;

    private final FormerJournal journal;
    private final Document entry;
    private final Kube kube;
    private final LiveState survey;
    private final Owners owners;
    private final StepPosition signed;
    private int signatures;

    JournalConversion(FormerJournal journal, Kube kube, LiveState survey) {
        this.journal = journal;
        this.kube = kube;
        this.survey = survey;
        entry = journal.configMap();
        owners = survey.target().owners();
        signed = new StepPosition(journal.step(), journal.action());
    }

    /** Returns the stacks of the script that the journal lists. It does not tell which of them it changes. */
    Set<StackName> stacks() {
        return owners.of(
                survey.target().documents().stream().filter(journal::lists).toList());
    }

    /** Whether the script has all of its workloads. Jobs are named by their content. */
    boolean isOfScript() {
        return journal.workloads()
                .allMatch(name -> name.startsWith("Job ")
                        || survey.target().workloadNames().contains(name));
    }

    /** Returns the operation of each stack that it changes; empty unless the script and the cluster confirm its target. */
    Optional<List<ApplyRecordWriter.DescribedApply>> convert(Comparer comparer) {
        for (Document secret :
                isOfScript() ? kube.get(entry.namespace(), "secret/" + entry.name()) : List.<Document>of()) {
            try {
                return convert(
                        comparer,
                        SigningKey.in(secret),
                        FormerJournal.Baseline.parse(StoredTarget.unpacked(secret, "baseline")));
            } catch (IOException | IllegalArgumentException damaged) {
                break;
            }
        }
        return Optional.empty();
    }

    private Optional<List<ApplyRecordWriter.DescribedApply>> convert(
            Comparer comparer, SigningKey key, FormerJournal.Baseline baseline) {
        TargetManifests target = survey.target();
        Set<String> accepted = IntStream.range(
                        0,
                        journal.digest().equals(target.digest())
                                ? target.documents().size()
                                : 0)
                .filter(index -> baseline.accepted().contains(String.valueOf(index)))
                .mapToObj(index -> target.documents().get(index).toString())
                .collect(Collectors.toSet());
        Snapshot objects = Snapshot.ofCluster(List.of(baseline.objects()));
        Set<StackName> stacks = stacks();
        List<Document> manifests = target.documents().stream()
                .filter(each -> owners.of(each).isEmpty() || owners.isIn(each, stacks))
                .toList();
        return convert(comparer, key, objects, manifests, accepted)
                .or(() -> convert(comparer, key, objects, FormerConfig.in(manifests, objects.documents()), accepted));
    }

    private Optional<List<ApplyRecordWriter.DescribedApply>> convert(
            Comparer comparer, SigningKey key, Snapshot objects, List<Document> manifests, Set<String> accepted) {
        TargetManifests target = survey.target();
        boolean prunes = manifests.stream().allMatch(each -> Snapshots.isWhole(target.manifests(), each));
        for (boolean hasFormerSteps : List.of(false, true)) {
            for (boolean isWhole : List.of(prunes, !prunes)) {
                StoredTarget storedTarget =
                        new StoredTarget(objects.documents(), manifests, accepted, isWhole, hasFormerSteps);
                Change change = comparer.of(hasFormerSteps)
                        .change(
                                objects,
                                Snapshots.with(target.manifests(), manifests, each -> isWhole),
                                Comparer.answers(storedTarget));
                StepGroup stepGroup = StepGroup.whole(change);
                NumberedStepGroup group = new NumberedStepGroup(stepGroup, owners.of(stepGroup.objects()), "", 0);
                signatures = 0;
                StepPosition position =
                        change.isApplicable() ? search(key, stepGroup.steps(), new ArrayList<>()) : null;
                if (position != null && isInCluster(group, position)) {
                    return Optional.of(entries(change, group, position, storedTarget));
                }
            }
        }
        return Optional.empty();
    }

    /**
     * Looks for the steps that the journal has signed, and returns its position in ours.
     *
     * @param counts how many actions each of our first steps had then; 0 if it did not exist
     */
    private @Nullable StepPosition search(SigningKey key, List<Step> steps, List<Integer> counts) {
        List<Integer> present = IntStream.range(0, counts.size())
                .filter(i -> counts.get(i) > 0)
                .boxed()
                .toList();
        if (counts.size() == steps.size()) {
            String text = journal.signedText(present.stream()
                    .map(i -> counts.get(i) + " " + steps.get(i).title())
                    .toList());
            signatures++;
            if (!key.sign(text).equals(journal.signature())) {
                return null;
            }
            if (signed.step() >= present.size()) {
                return StepPosition.before(present.isEmpty() ? 0 : present.getLast() + 1);
            }
            int step = present.get(signed.step());
            return new StepPosition(
                    step,
                    counts.get(step) == steps.get(step).actions().size()
                            ? signed.action()
                            : Math.min(0, signed.action()));
        }
        Step next = steps.get(counts.size());
        Set<Integer> choices = new LinkedHashSet<>(List.of(next.actions().size()));
        if (FormerJournal.hadOneActionLess(next.title())) {
            choices.add(next.actions().size() - 1);
        }
        if (dependsOnBytes(next)) {
            IntStream.rangeClosed(0, next.actions().size() + 2).forEach(choices::add);
        } else if (present.size() > signed.step()) {
            choices.add(0);
        }
        for (int count : choices) {
            counts.add(count);
            StepPosition found = signatures < MOST_SIGNATURES ? search(key, steps, counts) : null;
            counts.removeLast();
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private static boolean dependsOnBytes(Step step) {
        return !NumberedStepGroup.applied(step).isEmpty()
                || step.actions().stream()
                        .allMatch(action -> action.kind() instanceof ActionKind.KubectlCall
                                && action.impact() == Action.Impact.NONE
                                && !(action.kind() instanceof Write.Update));
    }

    private boolean isInCluster(NumberedStepGroup group, StepPosition position) {
        for (StepPosition each :
                group.positions().stream().filter(position::isPast).toList()) {
            Action action = group.action(each);
            boolean namesTarget = action.kind() instanceof Write.Patch patch
                    && (patch.isJsonPatch() || patch.objects().types().contains(ResourceType.PVC));
            if (namesTarget
                    && action.kind() instanceof Write.Patch patch
                    && !kube.get(action.namespace(), patch.objects().query().toArray(String[]::new)).stream()
                            .allMatch(patch::isShownBy)) {
                return false;
            }
        }
        List<Document> applied = Workload.statefulSetsIn(group.appliedBefore(position)).stream()
                .map(Workload::document)
                .toList();
        List<Document> live = applied.stream()
                .flatMap(set ->
                        AppliedManifest.find(survey.objects().documents(), set)
                                .map(AppliedManifest::asManifest)
                                .stream())
                .toList();
        return !group.isProcedure() || ApplyRecordWriter.describe(applied).equals(ApplyRecordWriter.describe(live));
    }

    private List<ApplyRecordWriter.DescribedApply> entries(
            Change change, NumberedStepGroup group, StepPosition position, StoredTarget all) {
        Set<StackName> procedures = owners.of(StepGroup.in(change).stream()
                .filter(StepGroup::isProcedure)
                .flatMap(stepGroup -> stepGroup.objects().stream())
                .toList());
        Map<StackName, List<Document>> baseline = owners.group(all.baseline());
        Map<StackName, List<Document>> manifests = owners.group(all.manifests());
        List<ApplyRecordWriter.DescribedApply> entries = new ArrayList<>();
        StackActions.all(group, owners).forEach((stack, stackActions) -> {
            StoredTarget storedTarget = new StoredTarget(
                    baseline.getOrDefault(stack, List.of()),
                    manifests.getOrDefault(stack, List.of()),
                    all.accepted(),
                    all.isWhole(),
                    all.hasFormerSteps());
            ApplyRecordWriter.DescribedApply converted = ApplyRecordWriter.DescribedApply.at(
                    position, stackActions, UnfinishedApply.begin(stack, storedTarget));
            StackProgress progress = converted.operation().progress();
            entries.add(
                    procedures.contains(stack)
                            ? converted
                            : new ApplyRecordWriter.DescribedApply(
                                    converted
                                            .operation()
                                            .with(progress.without(Mark.PROCEDURE)
                                                    .without(Mark.COMMITTED)),
                                    converted.description()));
        });
        return entries;
    }

    StoppedException refusal() {
        return UnfinishedApply.refusal(
                Printable.line("an older statefulstack has left the unfinished apply " + entry.name()
                        + ", and these manifests and the cluster do not confirm its target. It has stopped at: "
                        + journal.stoppedAt()),
                "finish or revert it with " + FormerJournal.CLI);
    }

    /** Throws if the older CLI has continued since the plan was made. */
    void checkUnchanged() {
        if (kube.get(entry.namespace(), "configmap/" + entry.name()).stream()
                .noneMatch(now -> new FormerJournal(now).data().equals(journal.data()))) {
            throw RunningStack.refusal(entry + " has changed since the plan was made", "run the same command again");
        }
    }

    /** Deletes the journal with its Secret. The label keeps a forged one from naming any other Secret. */
    void delete() {
        String kinds = "configmaps,secrets";
        String label = "--selector=" + FormerJournal.LABEL;
        String named = "--field-selector=metadata.name=" + entry.name();
        kube.write(
                "delete the journal " + entry.name(),
                () -> kube.readAs("name", entry.namespace(), kinds, label, named)
                        .text()
                        .isBlank(),
                entry.namespace(),
                "",
                "delete",
                kinds,
                label,
                named,
                "--wait=false");
    }
}
