package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.MapNode;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What the manifests allow pods to do in the Kubernetes API. */
public final class ApiAccess {
    private final Map<String, Document> objects = new HashMap<>();
    private final Map<String, List<Document>> bindingsByAccount = new HashMap<>();
    private final Set<String> createdByAnyRole = new HashSet<>();

    public ApiAccess(List<Document> documents) {
        for (Document document : documents) {
            switch (document.kind()) {
                case "ServiceAccount" ->
                    objects.put(key(document.kind(), document.namespace(), document.name()), document);
                case "Role", "ClusterRole" -> addRole(document);
                case "RoleBinding", "ClusterRoleBinding" -> {
                    // By name alone: Kustomize and Helm fill in a subject's namespace.
                    for (MapNode subject : Nodes.maps(document.root(), "subjects")) {
                        Groups.add(bindingsByAccount, Nodes.text(subject, "name"), document);
                    }
                }
                default -> {}
            }
        }
    }

    private void addRole(Document role) {
        objects.put(key(role.kind(), role.namespace(), role.name()), role);
        for (MapNode rule : Nodes.maps(role.root(), "rules")) {
            if (Nodes.items(rule, "verbs").stream()
                    .anyMatch(verb -> List.of("create", "*").contains(Nodes.text(verb)))) {
                Nodes.items(rule, "resources").forEach(resource -> createdByAnyRole.add(Nodes.text(resource)));
            }
        }
    }

    /** Whether any Role or ClusterRole allows creating the resource. */
    public boolean mayCreate(String resource) {
        return createdByAnyRole.contains(resource) || createdByAnyRole.contains("*");
    }

    /** The pod's setting overrides that of its ServiceAccount. */
    public boolean lacksToken(Workload set) {
        String field = "automountServiceAccountToken";
        Document account = account(set);
        String mounts = set.pod(field) == null && account != null
                ? Nodes.text(account.root(), field)
                : Nodes.text(set.pod(field));
        return mounts.equals("false")
                && set.volumes().stream().noneMatch(volume -> Nodes.contains(volume, "serviceAccountToken"));
    }

    /** False for a ServiceAccount that is defined elsewhere, since its bindings will be there too. */
    public boolean lacksRole(Workload set) {
        String name = accountName(set);
        return (name.equals("default") || account(set) != null)
                && bindingsByAccount.getOrDefault(name, List.of()).stream()
                        .noneMatch(binding -> grantsRole(binding, set));
    }

    /** Returns the roles that the manifests bind to the pods' ServiceAccount, such as {@code Role reader}. */
    public List<String> roles(Workload set) {
        String account = accountName(set);
        return bindingsByAccount.getOrDefault(account, List.of()).stream()
                .filter(binding -> Nodes.maps(binding.root(), "subjects").stream()
                        .anyMatch(subject -> isAccountOf(set, subject, binding)))
                .map(binding -> Nodes.text(binding.root(), "roleRef", "kind") + " "
                        + Nodes.text(binding.root(), "roleRef", "name"))
                .distinct()
                .toList();
    }

    private static boolean isAccountOf(Workload set, MapNode subject, Document binding) {
        String named = Nodes.text(subject, "namespace");
        String namespace = named.isEmpty() ? binding.namespace() : named;
        return Nodes.text(subject, "kind").equals("ServiceAccount")
                && Nodes.text(subject, "name").equals(accountName(set))
                && (namespace.isEmpty() || set.namespace().isEmpty() || namespace.equals(set.namespace()));
    }

    private boolean grantsRole(Document binding, Workload set) {
        return Nodes.text(binding.root(), "roleRef", "kind").equals("ClusterRole")
                || objects.containsKey(key("Role", set.namespace(), Nodes.text(binding.root(), "roleRef", "name")));
    }

    public static String accountName(Workload set) {
        String name =
                Nodes.text(set.pod(set.pod("serviceAccountName") == null ? "serviceAccount" : "serviceAccountName"));
        return name.isEmpty() ? "default" : name;
    }

    private @Nullable Document account(Workload set) {
        return objects.get(key("ServiceAccount", set.namespace(), accountName(set)));
    }

    private static String key(String kind, String namespace, String name) {
        return kind + " " + namespace + "/" + name;
    }
}
