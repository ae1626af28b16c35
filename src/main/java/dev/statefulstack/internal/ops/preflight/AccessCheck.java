package dev.statefulstack.internal.ops.preflight;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerSideApply;
import dev.statefulstack.internal.ops.cluster.Read;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Permission;
import dev.statefulstack.internal.plan.action.ResourceType;
import dev.statefulstack.internal.plan.action.Selection;
import dev.statefulstack.internal.plan.action.Write;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.internal.text.yaml.YamlDocument;
import dev.statefulstack.internal.text.yaml.YamlReader;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Asks the API server, in one kubectl call, whether the user has the permissions that the actions and their record need. */
record AccessCheck(Preflight preflight) {
    private static final ResourceType LEASE = new ResourceType("lease", "coordination.k8s.io", "leases");

    /** Any other resource without a namespace is in that of the context. */
    private static final List<String> CLUSTER_SCOPED = List.of("persistentvolumes", "storageclasses", "namespaces");

    void run() {
        List<Permission> needed = needed();
        List<YamlDocument> answers = review(
                "SelfSubjectAccessReview",
                needed.stream().map(AccessCheck::question).toList());
        List<Permission> denied = new ArrayList<>();
        for (int i = 0; i < answers.size(); i++) {
            if (!Nodes.text(answers.get(i).root(), "status", "allowed").equals("true")) {
                denied.add(needed.get(i));
            }
        }
        if (!denied.isEmpty()) {
            report(denied);
        }
    }

    private List<Permission> needed() {
        Set<Permission> needed = new LinkedHashSet<>();
        for (String namespace : preflight.namespaces()) {
            for (ResourceType type : List.of(ResourceType.CONFIG_MAP, LEASE)) {
                needed.addAll(type.permissions(namespace, "get", "list", "create", "update", "delete"));
            }
            needed.addAll(LEASE.permissions(namespace, "patch"));
            // Only the record of an apply has a Secret.
            if (!preflight.applied().isEmpty()) {
                needed.addAll(ResourceType.SECRET.permissions(namespace, "get", "create", "delete"));
            }
        }
        List<Selection> deleted = new ArrayList<>();
        for (Action action : preflight.actions) {
            if (action.kind() instanceof ActionKind.ApplyManifests apply) {
                for (Document manifest : apply.documents()) {
                    boolean exists =
                            preflight.former(manifest).isPresent() && !deleted.contains(Selection.of(manifest));
                    needed.addAll(ResourceType.of(manifest)
                            .permissions(manifest.namespace(), "get", exists ? "patch" : "create"));
                    if (ServerSideApply.isNeeded(manifest)) {
                        needed.addAll(ResourceType.of(manifest).permissions(manifest.namespace(), "patch"));
                    }
                }
            } else {
                needed.addAll(action.permissions());
            }
            if (action.kind() instanceof Write.Delete delete) {
                deleted.add(delete.objects());
            }
        }
        String own = needed.stream().anyMatch(AccessCheck::isInContext) ? namespaceOfContext() : "";
        return needed.stream()
                .map(each -> isInContext(each) ? new Permission(own, each.verb(), each.group(), each.resource()) : each)
                .distinct()
                .toList();
    }

    private static boolean isInContext(Permission permission) {
        return permission.namespace().isEmpty() && !CLUSTER_SCOPED.contains(permission.resource());
    }

    /** To a review, no namespace means all namespaces. kubectl names its own in a dry run, also in a pod, which has no kubeconfig. */
    private String namespaceOfContext() {
        String object = Json.write(
                Json.object("apiVersion", "v1", "kind", "ConfigMap", "metadata", Json.object("name", "statefulstack")));
        return new Read(preflight.session.kube.call(
                        "",
                        object,
                        "create",
                        "--dry-run=client",
                        "--validate=false",
                        "-o",
                        "jsonpath={.metadata.namespace}",
                        "-f",
                        "-"))
                .orThrow("its namespace")
                .text()
                .strip();
    }

    private static Object question(Permission permission) {
        String[] resource = (permission.resource() + "/").split("/", -1);
        return Json.object(
                "resourceAttributes",
                Json.object(
                        "namespace",
                        permission.namespace(),
                        "verb",
                        permission.verb(),
                        "group",
                        permission.group(),
                        "resource",
                        resource[0],
                        "subresource",
                        resource[1]));
    }

    /** Returns one answer for each question, or warns and returns none. The API server stores no review. */
    private List<YamlDocument> review(String kind, List<Object> questions) {
        String input = questions.stream()
                .map(spec -> "---\n"
                        + Json.write(Json.object("apiVersion", "authorization.k8s.io/v1", "kind", kind, "spec", spec)))
                .collect(Collectors.joining("\n"));
        Read read = new Read(
                        preflight.session.kube.call("", input, "create", "--validate=false", "-o", "yaml", "-f", "-"))
                .orThrowUnlessForbidden("your permissions");
        List<YamlDocument> answers = read.isUnknown()
                ? List.of()
                : YamlReader.read("kubectl", read.text()).documents();
        if (answers.size() != questions.size()) {
            preflight.warn("the preflight check skips your permissions, because the API server answers no " + kind);
            return List.of();
        }
        return answers;
    }

    private void report(List<Permission> denied) {
        List<Object> namespaces = denied.stream()
                .map(each -> each.namespace().isEmpty() ? "default" : each.namespace())
                .distinct()
                .<Object>map(name -> Json.object("namespace", name))
                .toList();
        List<MapNode> byName = review("SelfSubjectRulesReview", namespaces).stream()
                .flatMap(answer -> Nodes.maps(answer.root(), "status", "resourceRules").stream())
                .filter(rule -> !Nodes.items(rule, "resourceNames").isEmpty())
                .toList();
        // A role may grant it for just the objects in question, and the plural of a custom resource is a guess.
        List<Permission> uncertain = denied.stream()
                .filter(each -> (each.group().contains(".") && !each.group().endsWith(".k8s.io"))
                        || byName.stream()
                                .anyMatch(rule ->
                                        has(rule, "verbs", each.verb()) && has(rule, "resources", each.resource())))
                .toList();
        if (!uncertain.isEmpty()) {
            preflight.warn("you may lack these permissions for some objects: " + String.join("; ", lines(uncertain)));
        }
        List<Permission> missing =
                denied.stream().filter(each -> !uncertain.contains(each)).toList();
        if (!missing.isEmpty()) {
            preflight.refuse(
                    "you lack permissions that the steps need\n    " + String.join("\n    ", lines(missing)),
                    "ask an administrator to grant them, or to run this command");
        }
    }

    private static boolean has(MapNode rule, String list, String value) {
        return Nodes.items(rule, list).stream()
                .map(Nodes::text)
                .anyMatch(each -> each.equals(value) || each.equals("*"));
    }

    private static List<String> lines(List<Permission> permissions) {
        Map<String, String> verbs = new TreeMap<>();
        permissions.forEach(each -> verbs.merge(
                each.resource() + (each.namespace().isEmpty() ? " at the cluster scope" : " in " + each.namespace()),
                each.verb(),
                (first, next) -> first + ", " + next));
        return verbs.entrySet().stream()
                .map(each -> each.getValue() + " on " + each.getKey())
                .toList();
    }
}
