package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringTokenizer;
import org.jspecify.annotations.Nullable;

/** All manifests of one version, indexed so that a lookup takes time proportional to its result. */
public final class Documents {
    private static final String SEPARATORS = " \t\n,;=@\"'/[](){}:";

    /** By which a Service finds a single pod. Source: k8s.io/api apps/v1 StatefulSetPodNameLabel. */
    public static final String POD_NAME = "statefulset.kubernetes.io/pod-name";

    private final List<Document> all;
    private final Map<String, List<Document>> byNamespace = new HashMap<>();
    private final Map<String, List<Document>> byStack = new HashMap<>();
    private final Map<String, List<Document>> byName = new HashMap<>();
    private final Map<String, Workload> byKey = new HashMap<>();
    private final Map<String, List<Workload>> workloads = new HashMap<>();
    private final Map<String, List<Workload>> byLabel = new HashMap<>();

    private final NameIndex inWorkloads = new NameIndex(byNamespace, this::template);
    private final NameIndex inWorkloadsAndFiles = new NameIndex(
            byNamespace, each -> each.kind().equals("ConfigMap") ? Nodes.find(each.root(), "data") : template(each));

    public Documents(List<Document> all) {
        this.all = List.copyOf(all);
        for (Document document : all) {
            Groups.add(byNamespace, document.namespace(), document);
            Groups.add(byStack, document.stackId(), document);
            Groups.add(byName, document.namespace() + "/" + document.name(), document);
        }
        for (Workload workload : Workload.in(all)) {
            byKey.put(workload.document().key(), workload);
            Groups.add(workloads, workload.namespace(), workload);
            workload.podLabels()
                    .forEach((key, value) -> Groups.add(byLabel, label(workload.namespace(), key, value), workload));
        }
    }

    private static String label(String namespace, String key, String value) {
        return namespace + "/" + key + "=" + value;
    }

    public List<Document> all() {
        return all;
    }

    public List<Document> in(String namespace) {
        return byNamespace.getOrDefault(namespace, List.of());
    }

    /** Returns the objects with this {@link Document#stackId}. */
    public List<Document> ofStack(String stack) {
        return byStack.getOrDefault(stack, List.of());
    }

    /** Returns the objects of any kind with this name. */
    public List<Document> named(String namespace, String name) {
        return byName.getOrDefault(namespace + "/" + name, List.of());
    }

    /** Returns the ConfigMaps that a workload's pods refer to. */
    public List<Document> configMapsOf(Workload workload) {
        return ConfigNames.in(workload.template()).stream()
                .flatMap(name -> named(workload.namespace(), name).stream())
                .filter(document -> document.kind().equals("ConfigMap"))
                .toList();
    }

    /** The same workload in this version, whatever its template says. */
    public @Nullable Workload same(Workload workload) {
        return byKey.get(workload.document().key());
    }

    /** The object in this version, alone; none where it is not there. */
    public List<Document> same(Document document) {
        Workload workload = byKey.get(document.key());
        return workload == null ? List.of() : List.of(workload.document());
    }

    /** The workloads whose pods have all these labels, including those that the controller adds. */
    public List<Workload> selected(String namespace, Map<String, String> selector) {
        if (selector.isEmpty()) {
            return List.of();
        }
        Map<String, String> written = new HashMap<>(Labels.withoutState(selector));
        String pod = written.remove(POD_NAME);
        List<Workload> candidates = workloads.getOrDefault(namespace, List.of());
        for (Map.Entry<String, String> label : written.entrySet()) {
            List<Workload> those = byLabel.getOrDefault(label(namespace, label.getKey(), label.getValue()), List.of());
            candidates = those.size() < candidates.size() ? those : candidates;
        }
        return candidates.stream()
                .filter(workload -> workload.podLabels().entrySet().containsAll(written.entrySet()))
                .filter(workload -> pod == null
                        || (workload.isStatefulSet() && workload.pods().contains(pod)))
                .toList();
    }

    /** A workload whose pods refer to the object; null if there is none. */
    public @Nullable Document userOf(Document object) {
        for (Document document : workloadsNaming(object.namespace(), object.name())) {
            for (Workload workload : Workload.in(List.of(document))) {
                if (PodReferences.in(workload.template(), object.kind()).containsKey(object.name())) {
                    return document;
                }
            }
        }
        return null;
    }

    /** The ConfigMaps and workloads with a string that contains the name, alone or before a dot. */
    public Collection<Document> naming(String namespace, String name) {
        return inWorkloadsAndFiles.naming(namespace, first(name));
    }

    /** Like {@link #naming}, without the ConfigMaps, which have most of the text. */
    public Collection<Document> workloadsNaming(String namespace, String name) {
        return inWorkloads.naming(namespace, first(name));
    }

    private @Nullable Node template(Document document) {
        Workload workload = byKey.get(document.key());
        return workload == null ? null : workload.template();
    }

    /** The possible object names in a string: its words, each up to its first dot. */
    public static List<String> names(String text) {
        List<String> names = new ArrayList<>();
        StringTokenizer tokens = new StringTokenizer(text, SEPARATORS);
        while (tokens.hasMoreTokens()) {
            names.add(first(tokens.nextToken()));
        }
        return names;
    }

    private static String first(String name) {
        int dot = name.indexOf('.');
        return dot < 0 ? name : name.substring(0, dot);
    }
}
