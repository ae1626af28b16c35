package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.ClusterSession;
import dev.statefulstack.internal.ops.engine.LiveState;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.ops.record.RecordStore;
import dev.statefulstack.internal.stored.FormerJournal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The unfinished applies in the stacks of a script.
 *
 * @param converted the older journals that the run replaces, each with its records
 * @param kept the older journals that only their own CLI can finish
 */
record EarlierRuns(
        Map<StackName, UnfinishedApply> operations,
        Map<JournalConversion, List<ApplyRecordWriter.DescribedApply>> converted,
        List<JournalConversion> kept) {
    /** Reads their Secrets. It throws if a record is damaged. */
    static EarlierRuns of(
            Kube kube, LiveState survey, Set<StackName> stacks, Comparer comparer, ProcedureFlags options) {
        EarlierRuns found = new EarlierRuns(new TreeMap<>(), new LinkedHashMap<>(), new ArrayList<>());
        for (FormerJournal entry : survey.records().journals()) {
            JournalConversion journal = new JournalConversion(entry, kube, survey);
            if (!journal.stacks().isEmpty()) {
                journal.convert(comparer)
                        .or(() -> UnfinishedApply.mayDrop(options) ? Optional.of(List.of()) : Optional.empty())
                        .ifPresentOrElse(
                                entries -> found.converted.put(journal, entries), () -> found.kept.add(journal));
            }
        }
        // No step runs before a journal is deleted, so it also replaces the records of an interrupted conversion.
        found.converted.values().stream()
                .flatMap(List::stream)
                .forEach(entry -> found.operations.put(entry.operation().stack(), entry.operation()));
        Map<String, List<OperationRecord>> recorded = new TreeMap<>();
        stacks.stream()
                .filter(stack -> !found.operations.containsKey(stack))
                .map(survey.records()::of)
                .filter(record -> record.has(Section.APPLY))
                .forEach(record -> Groups.add(recorded, record.stack().namespace(), record));
        recorded.forEach((namespace, records) -> found.open(kube, namespace, records, options));
        return found;
    }

    private void open(Kube kube, String namespace, List<OperationRecord> records, ProcedureFlags options) {
        List<String> names = records.stream()
                .map(record -> OperationRecord.name(record.stack()))
                .toList();
        Map<String, Document> secrets = new HashMap<>();
        kube.get(namespace, RecordStore.resources("Secret", names))
                .forEach(secret -> secrets.put(secret.name(), secret));
        for (OperationRecord record : records) {
            try {
                UnfinishedApply operation =
                        UnfinishedApply.open(record, secrets.get(OperationRecord.name(record.stack())));
                if (operation != null) {
                    operations.put(record.stack(), operation);
                }
            } catch (StoppedException damaged) {
                if (!UnfinishedApply.mayDrop(options)) {
                    throw damaged;
                }
            }
        }
    }

    /** Throws if the run would change a stack that a kept journal may have left halfway, or would report it as applied. */
    void checkKept(Set<StackName> changed) {
        for (JournalConversion journal : kept) {
            if (journal.isOfScript() || !Collections.disjoint(journal.stacks(), changed)) {
                throw journal.refusal();
            }
        }
    }

    Set<StackName> convertedStacks() {
        return converted.keySet().stream()
                .flatMap(journal -> journal.stacks().stream())
                .collect(Collectors.toSet());
    }

    /** Replaces the converted journals with records. The session holds the locks of their stacks. */
    void convert(ClusterSession session) {
        converted.forEach((journal, entries) -> {
            journal.checkUnchanged();
            new ApplyRecordWriter(session.records).create(entries);
            journal.delete();
        });
    }
}
