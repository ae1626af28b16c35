package dev.statefulstack.internal.plan.diff;

import dev.statefulstack.internal.manifest.ConfigNames;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Workload;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The versions of ConfigMaps whose names end with a content hash. A name without a hash counts as one more version. */
public final class ConfigVersions {
    private ConfigVersions() {}

    /** What all versions of a ConfigMap have in common; empty for other kinds. */
    public static String family(Document document) {
        return document.kind().equals("ConfigMap") ? document.namespace() + "/" + ConfigNames.baseName(document) : "";
    }

    public static Set<String> families(List<Document> documents) {
        Set<String> families = new HashSet<>();
        documents.forEach(document -> families.add(family(document)));
        families.remove("");
        return families;
    }

    /** Namespace and name of each ConfigMap that the pod templates refer to. */
    public static Set<String> referenced(List<Document> documents) {
        Set<String> referenced = new HashSet<>();
        for (Workload workload : Workload.in(documents)) {
            ConfigNames.in(workload.template()).forEach(name -> referenced.add(workload.namespace() + "/" + name));
        }
        return referenced;
    }

    public static String id(Document configMap) {
        return configMap.namespace() + "/" + configMap.name();
    }

    /**
     * The old ConfigMaps that new ones replace under another name, by the {@link Document#key} of the new ones. A cluster has
     * many versions, after a revert even the new one: the predecessor is the one that its workloads refer to.
     */
    public static Map<String, Document> predecessors(List<Document> before, List<Document> after) {
        Map<String, Document> found = new HashMap<>();
        if (before.stream().noneMatch(ConfigNames::hasHash) && after.stream().noneMatch(ConfigNames::hasHash)) {
            return found;
        }
        Set<String> taken = new HashSet<>();
        after.forEach(document -> taken.add(document.key()));
        Map<String, List<Document>> versions = new HashMap<>();
        before.forEach(document -> Groups.add(versions, family(document), document));
        versions.remove("");
        // A finished Job keeps its reference until it is deleted.
        Set<String> referenced = referenced(
                before.stream().filter(each -> !each.kind().equals("Job")).toList());
        for (Document document : after) {
            List<Document> old = versions.getOrDefault(family(document), List.of());
            boolean exists = old.stream().anyMatch(each -> each.name().equals(document.name()));
            if (exists && (referenced.contains(id(document)) || !ConfigNames.hasHash(document))) {
                continue;
            }
            old.stream()
                    .filter(each -> !taken.contains(each.key()) && (!exists || referenced.contains(id(each))))
                    .max(Comparator.comparing(each -> referenced.contains(id(each))))
                    .ifPresent(each -> {
                        found.put(document.key(), each);
                        taken.add(each.key());
                    });
        }
        return found;
    }
}
