package dev.statefulstack.internal.manifest;

import java.util.List;
import java.util.regex.Pattern;

/** Searches the configuration of pods: their template, and the ConfigMaps that they read. */
public final class PodConfiguration {
    private PodConfiguration() {}

    /**
     * Whether the configuration may contain the pattern. A mounted Secret, or a ConfigMap that is not among the manifests,
     * may contain anything.
     */
    public static boolean mayContain(Pattern words, Workload pods, List<Document> manifests) {
        boolean hasSecretFiles = pods.volumes().stream().anyMatch(volume -> volume.get("secret") != null);
        if (hasSecretFiles || Nodes.count(pods.template(), words) > 0) {
            return true;
        }
        for (String name : PodReferences.in(pods.template(), "ConfigMap").keySet()) {
            if (mayContain(words, name, pods.namespace(), manifests)) {
                return true;
            }
        }
        return false;
    }

    private static boolean mayContain(Pattern words, String configMap, String namespace, List<Document> manifests) {
        for (Document document : manifests) {
            if (document.kind().equals("ConfigMap")
                    && document.name().equals(configMap)
                    && document.namespace().equals(namespace)) {
                // Keys may be names of variables.
                return words.matcher(Nodes.strings(document.root(), "data").toString())
                        .find();
            }
        }
        return true;
    }
}
