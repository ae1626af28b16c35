package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.apply.Resolution.Kind;
import dev.statefulstack.internal.ops.apply.StackProgress.Mark;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.Owners;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.plan.action.Actions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Where each stack of a step group starts, and what its record says while the step group runs. */
final class StepGroupProgress {
    private final NumberedStepGroup group;
    private final Owners owners;
    private final ApplyRecordWriter writer;
    private final Map<StackName, StackActions> actionsByStack;
    private final Map<StackName, StepPosition> starts;
    private final Set<StepPosition> pending = new TreeSet<>(StepPosition.ORDER);

    /** A stack that only gets a correction is not among them: its record stays that of the operation. */
    private final Map<StackName, UnfinishedApply> operations = new TreeMap<>();

    private final Set<StackName> unsaved = new TreeSet<>();

    /** The operations that must be marked as abandoned before the new records delete their Secrets. */
    private final List<UnfinishedApply> superseded = new ArrayList<>();

    StepGroupProgress(ApplyPlan proposal, NumberedStepGroup group, ClusterSession session) {
        this.group = group;
        owners = proposal.owners();
        writer = new ApplyRecordWriter(session.records);
        actionsByStack = StackActions.all(group, owners);
        starts = proposal.starts(group, session.options);
        if (actionsByStack.isEmpty()) {
            pending.addAll(group.positions());
        }
        actionsByStack.forEach((stack, stackActions) -> {
            pending.addAll(stackActions.from(starts.getOrDefault(stack, StepPosition.START)));
            Resolution resolution = proposal.resolutions().get(stack);
            if (resolution == null || resolution.kind() == Kind.ABANDON) {
                operations.put(
                        stack,
                        UnfinishedApply.begin(
                                stack,
                                Objects.requireNonNull(proposal.storedTargets().get(stack))));
                unsaved.add(stack);
                if (resolution != null && resolution.operation().progress().needsSecret()) {
                    superseded.add(resolution.operation());
                }
            } else if (resolution.kind() == Kind.CONTINUE) {
                operations.put(stack, resolution.operation());
            }
        });
    }

    /** Returns the stacks whose operations end with the step group. */
    Set<StackName> stacks() {
        return operations.keySet();
    }

    StepPosition start() {
        return starts.values().stream().min(StepPosition.ORDER).orElse(StepPosition.START);
    }

    /** Returns where an object's stack starts. */
    StepPosition start(@Nullable Document object) {
        return owners.of(object).map(starts::get).orElseGet(this::start);
    }

    /** Returns the actions of a step that some stack still needs. */
    List<StepPosition> pending(int step) {
        return pending.stream().filter(each -> each.step() == step).toList();
    }

    /** Returns the manifests of the actions that earlier runs have finished. */
    List<Document> appliedEarlier() {
        return Actions.applied(group.positions().stream()
                .filter(each -> !pending.contains(each))
                .map(group::action)
                .toList());
    }

    /** Returns the manifests of the other actions. */
    List<Document> unapplied() {
        return Actions.applied(pending.stream().map(group::action).toList());
    }

    /** Confirms the locks, and writes the records that the position changes. */
    void save(StepPosition position) {
        List<ApplyRecordWriter.DescribedApply> created = new ArrayList<>();
        List<ApplyRecordWriter.DescribedApply> changed = new ArrayList<>();
        operations.replaceAll((stack, operation) -> {
            StackActions stackActions = Objects.requireNonNull(actionsByStack.get(stack));
            boolean isNew = unsaved.remove(stack);
            if (!isNew
                    && (starts.getOrDefault(stack, position).isPast(position)
                            || stackActions.progress(position).equals(operation.progress()))) {
                return operation;
            }
            ApplyRecordWriter.DescribedApply entry =
                    ApplyRecordWriter.DescribedApply.at(position, stackActions, operation);
            if (isNew && entry.operation().progress().is(Mark.COMMITTED)) {
                // Past its point of no return, a record without its Secret counts as damaged. So the Secret comes
                // first.
                created.add(ApplyRecordWriter.DescribedApply.at(
                        StepPosition.before(position.step()), stackActions, operation));
                changed.add(entry);
            } else {
                (isNew ? created : changed).add(entry);
            }
            return entry.operation();
        });
        if (!created.isEmpty()) {
            superseded.forEach(writer::abandon);
            writer.create(created);
        }
        writer.update(changed);
    }
}
