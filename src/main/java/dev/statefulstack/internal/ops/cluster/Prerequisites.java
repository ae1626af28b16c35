package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import java.util.Comparator;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Objects that the API server looks up when it admits another object, such as the Role of a RoleBinding. */
public final class Prerequisites {
    /** In the order in which they are applied. */
    private static final List<String> KINDS = List.of(
            "Namespace",
            "CustomResourceDefinition",
            "PriorityClass",
            "RuntimeClass",
            "StorageClass",
            "ResourceQuota",
            "LimitRange",
            "ServiceAccount",
            "ClusterRole",
            "Role");

    private static final int RETRIES = 5;

    private Prerequisites() {}

    /** Returns the manifests with the prerequisites first, and the others in their order. */
    public static List<Document> first(List<Document> manifests) {
        return manifests.stream()
                .sorted(Comparator.comparingInt(
                        each -> KINDS.contains(each.kind()) ? KINDS.indexOf(each.kind()) : KINDS.size()))
                .toList();
    }

    /** Runs {@code kubectl apply}, and again while its error can come from a prerequisite that is not in effect yet, such as a new CRD. */
    public static Kube.Result retrying(List<Document> applied, Timer timer, Supplier<Kube.Result> apply) {
        Kube.Result result = apply.get();
        for (int retry = 0; retry < RETRIES && !result.isSuccess() && mayLag(applied, result.err()); retry++) {
            timer.sleep(Waiter.POLL);
            result = apply.get();
        }
        return result;
    }

    private static boolean mayLag(List<Document> applied, String error) {
        return applied.stream().anyMatch(each -> !behind(error, each, applied).isEmpty());
    }

    /** Returns the manifests whose absence or former state can cause this error for an object. */
    static List<Document> behind(String error, Document rejected, List<Document> manifests) {
        return manifests.stream()
                .filter(each -> !each.equals(rejected) && isVisible(each, rejected) && explains(each, rejected, error))
                .toList();
    }

    private static boolean isVisible(Document prerequisite, Document rejected) {
        return prerequisite.namespace().isEmpty()
                || rejected.namespace().isEmpty()
                || prerequisite.namespace().equals(rejected.namespace());
    }

    private static boolean explains(Document prerequisite, Document rejected, String error) {
        String name = prerequisite.name();
        String notFound = " \"" + name + "\" not found";
        return switch (prerequisite.kind()) {
            case "Namespace" ->
                error.contains("namespaces" + notFound)
                        || (name.equals(rejected.namespace()) && error.contains("violates PodSecurity"));
            case "CustomResourceDefinition" ->
                defines(prerequisite, rejected)
                        && (error.contains("no matches for kind")
                                || error.contains("unknown field")
                                || error.contains(" is invalid"));
            case "PriorityClass" -> error.contains("no PriorityClass with name " + name + " ");
            case "StorageClass" ->
                name.equals(Nodes.text(rejected.root(), "spec", "storageClassName"))
                        && error.contains("must support resize");
            case "ResourceQuota" ->
                error.contains("exceeded quota: " + name + ",") || error.contains("failed quota: " + name + ":");
            // Its defaults can also satisfy a quota.
            case "LimitRange" ->
                error.contains(" usage per ") || error.contains(" ratio per ") || error.contains("failed quota: ");
            // The check for privilege escalation reads the role, but its error has the kind and name of the binding.
            case "Role", "ClusterRole" ->
                prerequisite.kind().equals(Nodes.text(rejected.root(), "roleRef", "kind"))
                        && name.equals(Nodes.text(rejected.root(), "roleRef", "name"))
                        && (error.contains("\" not found") || error.contains("attempting to grant RBAC permissions"));
            // ServiceAccounts and RuntimeClasses, and whatever an admission webhook fails to get.
            default ->
                error.contains(notFound)
                        && Pattern.compile("(?i)\\b" + Pattern.quote(prerequisite.kind()) + "(e?s)?(\\.[\\w.-]+)?"
                                        + Pattern.quote(notFound))
                                .matcher(error)
                                .find();
        };
    }

    private static boolean defines(Document definition, Document object) {
        return Nodes.text(definition.root(), "spec", "group").equals(object.group())
                && Nodes.text(definition.root(), "spec", "names", "kind").equals(object.kind())
                && Nodes.maps(definition.root(), "spec", "versions").stream()
                        .anyMatch(version ->
                                Nodes.text(object.root(), "apiVersion").endsWith("/" + Nodes.text(version, "name")));
    }
}
