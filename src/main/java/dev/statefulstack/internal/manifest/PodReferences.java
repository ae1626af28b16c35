package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** The objects that pods refer to by name, so that they do not start without them. */
public final class PodReferences {
    private PodReferences() {}

    /** The fields that refer to an object of the kind. Source: k8s.io/api core/v1 types.go. */
    static List<String> fields(String kind) {
        return switch (kind) {
            case "Secret" -> List.of("secret", "secretRef", "secretKeyRef", "imagePullSecrets");
            case "ConfigMap" -> List.of("configMap", "configMapRef", "configMapKeyRef");
            case "PersistentVolumeClaim" -> List.of("persistentVolumeClaim");
            case "ServiceAccount" -> List.of("serviceAccountName", "serviceAccount");
            default -> List.of();
        };
    }

    /** Returns the required objects of a kind by name, each with the keys that the pods read. */
    public static Map<String, Set<String>> in(Node template, String kind) {
        Map<String, Set<String>> found = new TreeMap<>();
        add(template, fields(kind), found);
        found.remove("");
        return found;
    }

    private static void add(Node node, List<String> fields, Map<String, Set<String>> found) {
        if (node instanceof ListNode list) {
            list.items().forEach(item -> add(item, fields, found));
        } else if (node instanceof MapNode map) {
            for (MapNode.Entry entry : map.entries()) {
                if (fields.contains(entry.key().text())) {
                    addNamed(entry.value(), found);
                }
                add(entry.value(), fields, found);
            }
        }
    }

    private static void addNamed(Node reference, Map<String, Set<String>> found) {
        if (reference instanceof ListNode list) {
            list.items().forEach(item -> addNamed(item, found));
        } else if (!(reference instanceof MapNode)) {
            keys(Nodes.text(reference), found);
        } else if (!Nodes.text(reference, "optional").equals("true")) {
            // Volumes call it secretName and claimName.
            Set<String> keys = keys(
                    Nodes.text(reference, "name")
                            + Nodes.text(reference, "secretName")
                            + Nodes.text(reference, "claimName"),
                    found);
            if (Nodes.find(reference, "key") != null) {
                keys.add(Nodes.text(reference, "key"));
            }
            Nodes.maps(reference, "items").forEach(item -> keys.add(Nodes.text(item, "key")));
        }
    }

    private static Set<String> keys(String name, Map<String, Set<String>> found) {
        return found.computeIfAbsent(name, first -> new TreeSet<>());
    }
}
