package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.AppliedManifest;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Snapshots;
import dev.statefulstack.change.Step;
import dev.statefulstack.change.Turn;
import dev.statefulstack.check.Printable;
import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.action.ResourceType;
import dev.statefulstack.internal.model.action.Write;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.apply.StackProgress.Mark;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.Owners;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.engine.Survey;
import dev.statefulstack.internal.ops.engine.Target;
import dev.statefulstack.internal.ops.live.StackName;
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
    private final Survey survey;
    private final Owners owners;
    private final Position signed;
    private int signatures;

    JournalConversion(FormerJournal journal, Kube kube, Survey survey) {
        this.journal = journal;
        this.kube = kube;
        this.survey = survey;
        entry = journal.configMap();
        owners = survey.target().owners();
        signed = new Position(journal.step(), journal.action());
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
    Optional<List<Journal.Entry>> convert(Comparer comparer) {
        for (Document secret :
                isOfScript() ? kube.get(entry.namespace(), "secret/" + entry.name()) : List.<Document>of()) {
            try {
                return convert(
                        comparer,
                        SigningKey.in(secret),
                        FormerJournal.Baseline.parse(Goal.unpacked(secret, "baseline")));
            } catch (IOException | IllegalArgumentException damaged) {
                break;
            }
        }
        return Optional.empty();
    }

    private Optional<List<Journal.Entry>> convert(Comparer comparer, SigningKey key, FormerJournal.Baseline baseline) {
        Target target = survey.target();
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

    private Optional<List<Journal.Entry>> convert(
            Comparer comparer, SigningKey key, Snapshot objects, List<Document> manifests, Set<String> accepted) {
        Target target = survey.target();
        boolean prunes = manifests.stream().allMatch(each -> Snapshots.isWhole(target.manifests(), each));
        for (boolean hasFormerSteps : List.of(false, true)) {
            for (boolean isWhole : List.of(prunes, !prunes)) {
                Goal storedTarget = new Goal(objects.documents(), manifests, accepted, isWhole, hasFormerSteps);
                Change change = comparer.of(hasFormerSteps)
                        .change(
                                objects,
                                Snapshots.with(target.manifests(), manifests, each -> isWhole),
                                Comparer.answers(storedTarget));
                Turn stepGroup = Turn.whole(change);
                Schedule group = new Schedule(stepGroup, owners.of(stepGroup.objects()), "", 0);
                signatures = 0;
                Position position = change.isApplicable() ? search(key, stepGroup.steps(), new ArrayList<>()) : null;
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
    private @Nullable Position search(SigningKey key, List<Step> steps, List<Integer> counts) {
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
                return Position.before(present.isEmpty() ? 0 : present.getLast() + 1);
            }
            int step = present.get(signed.step());
            return new Position(
                    step,
                    counts.get(step) == steps.get(step).actions().size()
                            ? signed.action()
                            : Math.min(0, signed.action()));
        }
        Step next = steps.get(counts.size());
        Set<Integer> choices = new LinkedHashSet<>(List.of(next.actions().size()));
        if (dependsOnBytes(next)) {
            IntStream.rangeClosed(0, next.actions().size() + 2).forEach(choices::add);
        } else if (present.size() > signed.step()) {
            choices.add(0);
        }
        for (int count : choices) {
            counts.add(count);
            Position found = signatures < MOST_SIGNATURES ? search(key, steps, counts) : null;
            counts.removeLast();
            if (found != null) {
                return found;
            }
        }
        return null;
    }

    private static boolean dependsOnBytes(Step step) {
        return !Schedule.applied(step).isEmpty()
                || step.actions().stream()
                        .allMatch(action -> action.kind() instanceof Operation.Call
                                && action.impact() == Action.Impact.NONE
                                && !(action.kind() instanceof Write.Update));
    }

    private boolean isInCluster(Schedule group, Position position) {
        for (Position each :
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
                        AppliedManifest.find(survey.objects().documents(), set).map(AppliedManifest::asManifest).stream())
                .toList();
        return !group.isProcedure() || Journal.describe(applied).equals(Journal.describe(live));
    }

    private List<Journal.Entry> entries(Change change, Schedule group, Position position, Goal all) {
        Set<StackName> procedures = owners.of(Turn.in(change).stream()
                .filter(Turn::isProcedure)
                .flatMap(stepGroup -> stepGroup.objects().stream())
                .toList());
        Map<StackName, List<Document>> baseline = owners.group(all.baseline());
        Map<StackName, List<Document>> manifests = owners.group(all.manifests());
        List<Journal.Entry> entries = new ArrayList<>();
        Track.all(group, owners).forEach((stack, stackActions) -> {
            Goal storedTarget = new Goal(
                    baseline.getOrDefault(stack, List.of()),
                    manifests.getOrDefault(stack, List.of()),
                    all.accepted(),
                    all.isWhole(),
                    all.hasFormerSteps());
            Journal.Entry converted = Journal.Entry.at(position, stackActions, UnfinishedApply.begin(stack, storedTarget));
            StackProgress progress = converted.operation().progress();
            entries.add(
                    procedures.contains(stack)
                            ? converted
                            : new Journal.Entry(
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
