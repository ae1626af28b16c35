package dev.statefulstack.internal.plan;

import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.diff.ConfigVersions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;

/** Earlier versions of ConfigMaps in a cluster. They are exempt from pruning, so they stay until they are deleted manually. */
public final class UnusedConfigMaps {
    private UnusedConfigMaps() {}

    /** The generated ConfigMaps of which the new manifests have only other versions. */
    public static List<Document> superseded(List<Document> stored, List<Document> now) {
        Set<String> families = ConfigVersions.families(now);
        Set<String> current = new HashSet<>();
        now.forEach(document -> current.add(document.key()));
        return stored.stream()
                .filter(document -> document.isGenerated()
                        && families.contains(ConfigVersions.family(document))
                        && !current.contains(document.key()))
                .toList();
    }

    /** Names those that nothing refers to, with the command that deletes them; empty for none. */
    static String note(List<Document> stored, List<Document> now) {
        Set<String> used = ConfigVersions.referenced(stored);
        used.addAll(ConfigVersions.referenced(now));
        Set<String> withPods = new HashSet<>();
        Set<String> updating = new HashSet<>();
        for (Document document : stored) {
            if (document.kind().equals("Pod")) {
                withPods.add(document.namespace());
                ConfigNames.in(document.root()).forEach(name -> used.add(document.namespace() + "/" + name));
            } else if (isUpdating(document)) {
                updating.add(document.stackId());
            }
        }
        Map<String, List<Document>> unused = new TreeMap<>();
        for (Document document : superseded(stored, now)) {
            if (withPods.contains(document.namespace())
                    && !updating.contains(document.stackId())
                    && !used.contains(ConfigVersions.id(document))) {
                Groups.add(unused, document.namespace(), document);
            }
        }
        StringJoiner note = new StringJoiner(
                        "\n  ",
                        "note: no pod uses these earlier versions of ConfigMaps. Only kubectl rollout undo would need them:\n  ",
                        "")
                .setEmptyValue("");
        for (List<Document> documents : unused.values()) {
            List<String> words = new ArrayList<>(List.of("delete", "configmap"));
            documents.stream().map(Document::name).sorted().forEach(words::add);
            note.add(KubectlText.call(documents.getFirst(), words.toArray(String[]::new)));
        }
        return note.toString();
    }

    /** Until an update has finished, the controller may create a pod of the previous revision, although none exists now. */
    private static boolean isUpdating(Document document) {
        return (document.kind().equals("StatefulSet") || document.kind().equals("Deployment"))
                && (!document.isObserved()
                        || Nodes.integer(document.root(), 0, "status", "updatedReplicas")
                                < new Workload(document).replicas());
    }
}
