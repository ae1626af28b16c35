package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.apply.StackProgress.Mark;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.record.RecordStore;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.steps.RequiredSecrets;
import dev.statefulstack.internal.text.redact.Redactor;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the section of {@code apply} in the operation records, and its Secrets. Each call covers any number of stacks. */
record ApplyRecordWriter(RecordStore store) {
    /** An operation, with the keys that describe it to people. */
    record DescribedApply(UnfinishedApply operation, Map<String, String> description) {
        /** Returns the operation at a position. One that repeats a step stays past its point of no return. */
        static DescribedApply at(StepPosition position, StackActions stackActions, UnfinishedApply operation) {
            StackProgress progress = stackActions.progress(position);
            Map<String, String> description = new TreeMap<>();
            description.put(
                    OperationRecord.TARGET, describe(operation.storedTarget().manifests()));
            String title = stackActions.from(position).stream()
                    .findFirst()
                    .map(next -> RequiredSecrets.titleInApply(
                            stackActions.group().steps().get(next.step())))
                    .orElse(NumberedStepGroup.FINAL_WAIT);
            description.put(OperationRecord.PHASE, "at the step \"" + title + "\"");
            description.put(OperationRecord.ARGUMENTS, String.join("\n", flags(stackActions.remaining(position))));
            return new DescribedApply(
                    operation.with(operation.progress().is(Mark.COMMITTED) ? progress.with(Mark.COMMITTED) : progress),
                    description);
        }
    }

    /** Returns what identifies manifests for a person: the image, the replicas and the volumes of each StatefulSet. */
    static String describe(List<Document> manifests) {
        return Workload.statefulSetsIn(manifests).stream()
                .map(set -> set.name() + " with " + Counts.of(set.replicas(), "replica") + " of "
                        + PartialChanges.image(set.document())
                        + set.claimTemplates().stream()
                                .map(claim -> (" on " + Claims.size(claim) + " " + Claims.storageClass(claim))
                                        .stripTrailing())
                                .collect(Collectors.joining(" and")))
                .map(Redactor::text)
                .collect(Collectors.joining(", "));
    }

    /** Returns the flags that the actions need. */
    static List<String> flags(List<Action> actions) {
        List<String> flags = new ArrayList<>();
        if (actions.stream().anyMatch(action -> action.has(Action.Impact.DELETES_DATA))) {
            flags.add("--delete-data");
        }
        if (actions.stream().anyMatch(action -> action.has(Action.Impact.ENDS_ROLLBACK))) {
            flags.add("--end-rollback");
        }
        return flags;
    }

    /** Records new operations in place of any earlier ones. The ConfigMap comes first, so that no Secret is left without one. */
    void create(List<DescribedApply> entries) {
        Map<String, Map<String, Map<String, String>>> secrets = new TreeMap<>();
        for (DescribedApply entry : entries) {
            StackName stack = entry.operation().stack();
            secrets.computeIfAbsent(stack.namespace(), first -> new TreeMap<>())
                    .put(OperationRecord.name(stack), entry.operation().secret());
        }
        deleteSecrets(entries.stream().map(entry -> entry.operation().stack()).toList());
        update(entries);
        secrets.forEach((namespace, data) -> store.write("create", namespace, "Secret", data));
    }

    void update(List<DescribedApply> entries) {
        store.save(entries.stream()
                .map(entry -> store.of(entry.operation().stack())
                        .with(Section.APPLY, entry.operation().section(entry.description())))
                .toList());
    }

    /** Marks an operation before its cleanup begins. Whatever manifests come next, the cleanup is then completed. */
    void abandon(UnfinishedApply operation) {
        update(List.of(new DescribedApply(
                operation.with(operation.progress().with(Mark.ABANDONED)),
                Collections.singletonMap(OperationRecord.PHASE, "it is being abandoned"))));
    }

    void delete(Collection<StackName> stacks) {
        List<StackName> recorded = stacks.stream()
                .filter(stack -> store.of(stack).has(Section.APPLY))
                .toList();
        deleteSecrets(recorded);
        store.clear(recorded, Section.APPLY);
    }

    private void deleteSecrets(List<StackName> stacks) {
        // This also confirms the lock.
        store.save(List.of());
        Map<String, List<String>> names = new TreeMap<>();
        stacks.forEach(stack -> Groups.add(names, stack.namespace(), OperationRecord.name(stack)));
        names.forEach((namespace, each) -> store.delete(namespace, "Secret", each));
    }
}
