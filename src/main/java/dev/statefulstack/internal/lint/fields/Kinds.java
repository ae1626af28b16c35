package dev.statefulstack.internal.lint.fields;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Placeholders;
import dev.statefulstack.internal.text.values.Texts;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Misspelt kinds, API groups and versions of Kubernetes' built-in types, which no other check would recognize. The group
 * of a custom resource has a dot, so it counts only if it is a near miss of the group that has the same kind.
 */
public final class Kinds implements ManifestCheck {
    private static final String SOURCE = "kubernetes/kubernetes api/discovery";

    private static final Rule MISSPELT =
            Rule.error("kind-misspelt", "the API server rejects the object: 'no matches for kind'", SOURCE);

    private static final Rule UNKNOWN = Rule.warning(
            "kind-unknown",
            "the API server rejects the object, unless the cluster's version or distribution has the type",
            SOURCE);

    private static final class Known {
        /** The APIs that serve each kind. */
        static final Map<String, List<String>> APIS = new LinkedHashMap<>();

        /** The kinds of each group, in any version. */
        static final Map<String, List<String>> KINDS = new HashMap<>();

        static {
            for (String line : Texts.of("rules/kinds.txt").split("\n", -1)) {
                String[] words = line.split(" ", -1);
                for (int i = 1; i < words.length && !line.startsWith("#"); i++) {
                    APIS.computeIfAbsent(words[i], kind -> new ArrayList<>()).add(words[0]);
                    KINDS.computeIfAbsent(group(words[0]), group -> new ArrayList<>())
                            .add(words[i]);
                }
            }
        }

        private Known() {}
    }

    /** Returns the built-in kinds of each API group. */
    public static Map<String, List<String>> byGroup() {
        return Known.KINDS;
    }

    @Override
    public void check(Inventory all) {
        all.documents().forEach(Kinds::check);
        all.customResources().forEach(Kinds::check);
    }

    private static void check(Document document) {
        String api = Nodes.text(document.root(), "apiVersion");
        String kind = document.kind();
        if (Known.APIS.getOrDefault(kind, List.of()).contains(api)
                || api.isEmpty()
                || kind.isEmpty()
                || kind.endsWith("List")
                || ApiVersions.isRemoved(api, kind)
                || Placeholders.areIn(api + " " + kind)) {
            return;
        }
        List<String> ofGroup = Known.KINDS.get(group(api));
        String meant = Nearest.to(kind, Known.APIS.keySet(), 0);
        if (meant.isEmpty() && ofGroup != null) {
            meant = Nearest.to(kind, ofGroup, Math.min(2, kind.length() / 3));
        }
        if (meant.isEmpty()) {
            // Without a name, it is a file of a tool, such as a kubeconfig. So is one of a core version
            // that never existed, such as the v1beta1 of OpenShift's installer.
            if (ofGroup != null && !document.name().isEmpty() && !(group(api).isEmpty() && isPrerelease(api))) {
                document.report(
                        UNKNOWN,
                        "kind",
                        "Kubernetes has no kind " + kind + " in " + api,
                        "check kind and apiVersion with kubectl api-resources");
            }
            return;
        }
        List<String> apis = Known.APIS.getOrDefault(meant, List.of());
        String right = apis.contains(api) ? api : preferred(apis, group(api));
        boolean isOtherGroup = !group(right).equals(group(api));
        if (ofGroup == null && !isNearMiss(group(api), group(right))) {
            return;
        }
        // Alpha and beta versions come and go, and a kind that has only those may be stable in a newer Kubernetes.
        boolean mayExist = isPrerelease(right) || (meant.equals(kind) && !isOtherGroup && isPrerelease(api));
        List<String> fixes = new ArrayList<>();
        if (!right.equals(api)) {
            fixes.add("apiVersion: " + right);
        }
        if (!meant.equals(kind)) {
            fixes.add("kind: " + meant);
        }
        document.report(
                mayExist ? UNKNOWN : MISSPELT,
                meant.equals(kind) ? "apiVersion" : "kind",
                "Kubernetes has no kind " + kind + " in " + api,
                "write " + String.join(" and ", fixes));
    }

    /** The newest stable version, in the user's group if that has the kind. */
    private static String preferred(List<String> apis, String group) {
        List<String> inGroup =
                apis.stream().filter(api -> group(api).equals(group)).toList();
        List<String> candidates = inGroup.isEmpty() ? apis : inGroup;
        String best = candidates.getFirst();
        for (String api : candidates) {
            if (group(api).equals(group(best)) && (isPrerelease(best) || !isPrerelease(api))) {
                best = api;
            }
        }
        return best;
    }

    /** As {@code app}, {@code apps.k8s.io} and {@code networking.k8.io}. Projects of Kubernetes' SIGs use x-k8s.io. */
    private static boolean isNearMiss(String group, String builtIn) {
        String lower = group.toLowerCase(Locale.ROOT);
        String firstLabel = builtIn.isEmpty() ? "core" : builtIn.split("\\.", -1)[0];
        return !lower.contains(".")
                || lower.equals(firstLabel + ".k8s.io")
                || (!lower.endsWith(".x-k8s.io")
                        && !Nearest.to(lower, List.of(builtIn), 2).isEmpty());
    }

    private static boolean isPrerelease(String api) {
        return api.matches("(.*/)?v\\d+(alpha|beta)\\d+");
    }

    /** Empty for the core group. */
    private static String group(String api) {
        return api.substring(0, Math.max(0, api.indexOf('/')));
    }
}
