package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * What an unfinished command remembers about a stack, in a ConfigMap. It lacks the stack's labels, so that no tool prunes it. It has no
 * signature, so it must not decide that a check is skipped before data is deleted.
 */
record Notes(Kube kube, String namespace, String name) {
    static Notes of(Kube kube, String command, String namespace, String stack) {
        return new Notes(kube, namespace, "statefulstack-" + command + "-" + stack);
    }

    /** Empty if nothing is stored. */
    String get(String key) {
        return data(entry()).getOrDefault(key, "");
    }

    private List<Document> entry() {
        return kube.get(namespace, "configmap/" + name);
    }

    private static Map<String, String> data(List<Document> entry) {
        Map<String, String> data = new TreeMap<>();
        entry.forEach(each -> data.putAll(Nodes.strings(each.root(), "data")));
        return data;
    }

    void put(String key, String value) {
        List<Document> entry = entry();
        Map<String, String> data = data(entry);
        data.put(key, value);
        kube.write(
                "save the progress in the ConfigMap " + name,
                () -> get(key).equals(value),
                namespace,
                Json.write(Json.object(
                        "apiVersion", "v1", "kind", "ConfigMap", "metadata", Json.object("name", name), "data", data)),
                entry.isEmpty() ? "create" : "replace",
                "-f",
                "-");
    }

    void delete() {
        kube.deleteConfigMap(namespace, name);
    }
}
