package dev.statefulstack.internal.lint.fields;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.values.Texts;
import dev.statefulstack.plan.KubernetesVersion;
import java.util.HashMap;
import java.util.Map;
import java.util.StringTokenizer;

/** Versions of APIs that Kubernetes has removed, from {@code removed.txt}, which RemovedApisTest makes. */
public final class ApiVersions implements ManifestCheck {
    private static final Rule REMOVED = Rule.error(
            "api-version-removed",
            "the API server rejects the object: 'no matches for kind'",
            "k8s.io/api APILifecycleRemoved; Kubernetes documentation: deprecated API migration guide");

    /**
     * The version that removed a type.
     *
     * @param instead the replacement API; empty if there is none
     */
    private record Removal(KubernetesVersion since, String instead) {}

    private static final class Holder {
        static final Map<String, Removal> REMOVALS = new HashMap<>();

        static {
            StringTokenizer lines = new StringTokenizer(Texts.of("rules/removed.txt"), "\n");
            while (lines.hasMoreTokens()) {
                String line = lines.nextToken();
                if (!line.startsWith("#")) {
                    String[] words = line.split(" ", -1);
                    REMOVALS.put(
                            words[0] + " " + words[1],
                            new Removal(
                                    new KubernetesVersion(Integer.parseInt(words[2])),
                                    words.length > 3 ? words[3] : ""));
                }
            }
        }

        private Holder() {}
    }

    /** Whether Kubernetes has removed the type, or will. */
    static boolean isRemoved(String api, String kind) {
        return Holder.REMOVALS.containsKey(api + " " + kind);
    }

    @Override
    public void check(Inventory all) {
        KubernetesVersion version = all.version() == null ? KubernetesVersion.FLOOR : all.version();
        for (Document document : all.documents()) {
            String api = Nodes.text(document.root(), "apiVersion");
            Removal removal = Holder.REMOVALS.get(api + " " + document.kind());
            if (removal != null && version.isAtLeast(removal.since())) {
                document.report(
                        REMOVED,
                        "apiVersion",
                        "Kubernetes " + removal.since() + " removed " + document.kind() + " of " + api,
                        removal.instead().isEmpty() ? "remove the object" : "use " + removal.instead());
            }
        }
    }
}
