package dev.statefulstack.internal.ops.live;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Printable;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.stored.FormerJournal;
import dev.statefulstack.internal.stored.FormerNote;
import dev.statefulstack.internal.text.values.Lists;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The unfinished operations of some namespaces, also those in a {@link FormerNote} or a {@link FormerJournal}.
 */
public record OperationRecords(Map<StackName, OperationRecord> records, List<FormerJournal> journals) {
    private static final Pattern NAME =
            Pattern.compile("configmap/statefulstack-(operation|apply|replace|restart|rebalance)-.+");

    /**
     * Reads them, with one call for a namespace that has none. The older ConfigMaps have no label to select.
     *
     * @throws UnusableInputException if they are unknown, or a newer version has written one
     */
    public static OperationRecords read(Kube kube, Collection<String> namespaces) {
        OperationRecords found = new OperationRecords(new TreeMap<>(), new ArrayList<>());
        for (String namespace : namespaces) {
            String[] names = kube.readAs("name", namespace, "configmaps")
                    .orThrow("the operation records in " + LiveStacks.describe(namespace))
                    .text()
                    .lines()
                    .filter(NAME.asMatchPredicate())
                    .sorted()
                    .toArray(String[]::new);
            if (names.length > 0) {
                kube.get(namespace, names).stream()
                        .filter(map -> !map.isGenerated())
                        .forEach(map -> found.add(namespace, map));
            }
        }
        return found;
    }

    /** Adds a ConfigMap. In the order of their names, a record comes before the older ConfigMaps of its stack. */
    private void add(String namespace, Document map) {
        Map<String, String> data = new TreeMap<>(Nodes.strings(map.root(), "data"));
        if (FormerJournal.is(map)) {
            journals.add(new FormerJournal(map));
        } else if (map.name().startsWith(OperationRecord.PREFIX)) {
            if (!OperationRecord.FORMAT.equals(data.get("format"))) {
                throw new UnusableInputException(
                        Printable.line(map + " has the format '" + data.getOrDefault("format", "")
                                        + "', and this version reads " + OperationRecord.FORMAT)
                                + "\n  fix: finish the operation with the newer statefulstack that began it");
            }
            StackName stack = new StackName(namespace, data.getOrDefault("stack", ""));
            data.keySet().removeIf(key -> !key.contains("."));
            if (OperationRecord.name(stack).equals(map.name())) {
                records.put(stack, new OperationRecord(stack, data, List.of(map.name())));
            }
        }
        FormerNote.named(map.name()).ifPresent(note -> {
            Section section = Section.valueOf(note.command().toUpperCase(Locale.ROOT));
            OperationRecord known = of(new StackName(namespace, note.stack()));
            OperationRecord merged = known.has(section) ? known : known.with(section, data);
            records.put(
                    known.stack(),
                    new OperationRecord(
                            known.stack(), merged.data(), Lists.concat(known.sources(), List.of(map.name()))));
        });
    }

    /** Returns a stack's record, which is empty if nothing is unfinished. */
    public OperationRecord of(StackName stack) {
        return records.getOrDefault(stack, OperationRecord.empty(stack));
    }

    /** Returns the record, in which a journal that lists one of the stack's workloads appears as an {@code apply}. */
    public OperationRecord of(StackName stack, List<Workload> workloads) {
        OperationRecord record = of(stack);
        boolean isListed = journals.stream()
                .anyMatch(journal -> workloads.stream().anyMatch(each -> journal.lists(each.document())));
        return isListed && !record.has(Section.APPLY) ? withJournal(record) : record;
    }

    /**
     * Returns everything that is unfinished in one namespace, also in stacks whose StatefulSet is deleted for the moment.
     *
     * @param live its workloads
     */
    public List<OperationRecord> unfinished(String namespace, List<Workload> live) {
        Map<StackName, OperationRecord> all = new TreeMap<>(records);
        journals.stream()
                .flatMap(journal -> journal.statefulSets(namespace))
                .map(name -> live.stream()
                        .filter(each -> each.name().equals(name))
                        .map(LiveStacks::name)
                        .findFirst()
                        .orElse(name))
                .map(name -> of(new StackName(namespace, name)))
                .filter(record -> !record.has(Section.APPLY))
                .forEach(record -> all.put(record.stack(), withJournal(record)));
        return all.values().stream()
                .filter(each -> each.operation().isPresent())
                .toList();
    }

    private static OperationRecord withJournal(OperationRecord record) {
        return record.with(
                Section.APPLY, Collections.singletonMap(OperationRecord.PHASE, "an older statefulstack began it"));
    }
}
