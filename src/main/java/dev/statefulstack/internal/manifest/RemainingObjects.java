package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The objects of a Helm release that remain after a stack adopts its StatefulSets, such as a backup CronJob and its
 * dependencies.
 */
public final class RemainingObjects {
    /** Kinds that the stack replaces. The release's objects of these kinds, including its Jobs, served the old pods. */
    private static final List<String> REPLACED = List.of(
            "StatefulSet",
            "Job",
            "ConfigMap",
            "Secret",
            "Service",
            "ServiceAccount",
            "Role",
            "RoleBinding",
            "NetworkPolicy",
            "PodDisruptionBudget");

    private final List<Document> release;
    private final List<Document> remaining;

    public RemainingObjects(List<Document> release) {
        this.release = release;
        remaining = new ArrayList<>(release);
        remaining.removeIf(document -> REPLACED.contains(document.kind()));
    }

    /** Whether the object is still needed when the stack runs. */
    public boolean keeps(Document object) {
        return !REPLACED.contains(object.kind()) || userOf(object) != null;
    }

    /** Returns a remaining object that depends on this one, or null. */
    public @Nullable Document userOf(Document object) {
        for (Document document : remaining) {
            if (document.namespace().equals(object.namespace())
                    && (isCertificate(object, document)
                            || Workload.in(List.of(document)).stream().anyMatch(pods -> needs(pods, object)))) {
                return document;
            }
        }
        return null;
    }

    private static boolean isCertificate(Document object, Document ingress) {
        return object.kind().equals("Secret")
                && Nodes.maps(ingress.root(), "spec", "tls").stream()
                        .anyMatch(tls -> Nodes.text(tls, "secretName").equals(object.name()));
    }

    private boolean needs(Workload workload, Document object) {
        MapNode root = object.root();
        return switch (object.kind()) {
            case "Service" -> selects(workload, Nodes.strings(root, "spec", "selector"));
            case "NetworkPolicy" -> selects(workload, Nodes.strings(root, "spec", "podSelector", "matchLabels"));
            case "PodDisruptionBudget" -> selects(workload, Nodes.strings(root, "spec", "selector", "matchLabels"));
            case "RoleBinding" -> {
                Map<String, ?> accounts = PodReferences.in(workload.template(), "ServiceAccount");
                yield Nodes.maps(root, "subjects").stream()
                        .anyMatch(subject -> accounts.containsKey(Nodes.text(subject, "name")));
            }
            case "Role" ->
                release.stream()
                        .anyMatch(each -> each.kind().equals("RoleBinding")
                                && each.namespace().equals(object.namespace())
                                && Nodes.text(each.root(), "roleRef", "name").equals(object.name())
                                && needs(workload, each));
            default -> PodReferences.in(workload.template(), object.kind()).containsKey(object.name());
        };
    }

    private static boolean selects(Workload workload, Map<String, String> selector) {
        return Workload.selects(selector, workload.podLabels());
    }
}
