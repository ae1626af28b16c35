package dev.statefulstack.internal.ops.record;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.OperationRecord.Section;
import dev.statefulstack.internal.ops.live.OperationRecords;
import dev.statefulstack.internal.ops.live.StackName;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Writes the operation records of the stacks that a run has locked. Nobody else changes those, so it reads them once. */
public final class RecordStore {
    private final Kube kube;
    private final Lock lock;
    private final Map<String, OperationRecords> namespaces = new HashMap<>();

    public RecordStore(Kube kube, Lock lock) {
        this.kube = kube;
        this.lock = lock;
    }

    /** Makes the next call read the cluster again. */
    public void forget() {
        namespaces.clear();
    }

    public OperationRecord of(StackName stack) {
        return in(stack.namespace()).of(stack);
    }

    private OperationRecords in(String namespace) {
        return namespaces.computeIfAbsent(namespace, each -> OperationRecords.read(kube, List.of(each)));
    }

    /** Replaces one section in the records of these stacks. */
    public void put(Collection<StackName> stacks, Section section, Map<String, String> keys) {
        save(stacks.stream().map(stack -> of(stack).with(section, keys)).toList());
    }

    /** Adds keys to a section. They have no signature, so they must not decide that a check is skipped before data is deleted. */
    public void add(StackName stack, Section section, Map<String, String> keys) {
        Map<String, String> all = of(stack).section(section);
        all.putAll(keys);
        put(List.of(stack), section, all);
    }

    /** Deletes one section from the records of these stacks. */
    public void clear(Collection<StackName> stacks, Section section) {
        put(stacks, section, Collections.emptyMap());
    }

    /** Confirms the lock, writes the records that differ, and deletes those that are empty. */
    public void save(List<OperationRecord> records) {
        lock.check();
        Map<String, List<OperationRecord>> changed = new TreeMap<>();
        records.stream()
                .filter(record -> !record.data().equals(of(record.stack()).data()))
                .forEach(record -> Groups.add(changed, record.stack().namespace(), record));
        changed.forEach(this::save);
    }

    private void save(String namespace, List<OperationRecord> records) {
        Map<String, Map<String, String>> created = new TreeMap<>();
        Map<String, Map<String, String>> replaced = new TreeMap<>();
        List<String> obsolete = new ArrayList<>();
        List<OperationRecord> saved = new ArrayList<>();
        for (OperationRecord record : records) {
            String name = OperationRecord.name(record.stack());
            List<String> sources = new ArrayList<>(record.sources());
            if (!record.data().isEmpty()) {
                (sources.remove(name) ? replaced : created).put(name, data(record));
            }
            obsolete.addAll(sources);
            saved.add(new OperationRecord(
                    record.stack(), record.data(), record.data().isEmpty() ? List.of() : List.of(name)));
        }
        write("create", namespace, "ConfigMap", created);
        write("replace", namespace, "ConfigMap", replaced);
        delete(namespace, "ConfigMap", obsolete);
        saved.forEach(record -> in(namespace).records().put(record.stack(), record));
    }

    private static Map<String, String> data(OperationRecord record) {
        Map<String, String> data = new TreeMap<>(record.data());
        data.put("format", OperationRecord.FORMAT);
        data.put("stack", record.stack().name());
        if (!record.cleanup().isEmpty()) {
            data.put("cleanup", record.cleanup());
        }
        return data;
    }

    /** Creates or replaces ConfigMaps or Secrets with one call. The map has their data by their names. */
    public void write(String verb, String namespace, String kind, Map<String, Map<String, String>> objects) {
        if (objects.isEmpty()) {
            return;
        }
        StringBuilder input = new StringBuilder();
        objects.forEach((name, data) -> {
            Object metadata = Json.object("name", name, "labels", Json.object(OperationRecord.LABEL, "unfinished"));
            input.append("---\n")
                    .append(Json.write(
                            Json.object("apiVersion", "v1", "kind", kind, "metadata", metadata, "data", data)));
        });
        String[] names = resources(kind, objects.keySet());
        kube.write(
                "save the operation in " + names[0],
                () -> kube.get(namespace, names).stream()
                        .collect(Collectors.toMap(Document::name, saved -> Nodes.strings(saved.root(), "data")))
                        .equals(objects),
                namespace,
                input.toString(),
                verb,
                "-f",
                "-");
    }

    /** Deletes those of the ConfigMaps or Secrets that exist. */
    public void delete(String namespace, String kind, Collection<String> objects) {
        if (objects.isEmpty()) {
            return;
        }
        String[] names = resources(kind, objects);
        kube.write(
                "delete " + names[0],
                () -> kube.readAs("name", namespace, names).text().isBlank(),
                namespace,
                "",
                Lists.concat(List.of("delete", "--ignore-not-found", "--wait=false"), List.of(names))
                        .toArray(String[]::new));
    }

    public static String[] resources(String kind, Collection<String> names) {
        return names.stream()
                .map(name -> kind.toLowerCase(Locale.ROOT) + "/" + name)
                .toArray(String[]::new);
    }
}
