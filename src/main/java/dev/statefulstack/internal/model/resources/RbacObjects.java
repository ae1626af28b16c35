package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.model.PodRole;
import dev.statefulstack.internal.model.Rbac;
import dev.statefulstack.internal.model.StackModel;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Builds the ServiceAccount, Role and RoleBinding. Generic resources avoid a dependency on fabric8's RBAC model. */
final class RbacObjects {
    private static final String GROUP = "rbac.authorization.k8s.io";

    private final ResourceFactory factory;
    private final StackModel model;

    RbacObjects(ResourceFactory factory, StackModel model) {
        this.factory = factory;
        this.model = model;
    }

    void addTo(List<HasMetadata> resources) {
        Rbac rights = model.placement().rbac();
        String name = Objects.requireNonNull(model.placement().serviceAccount());
        if (rights.createsServiceAccount()) {
            ServiceAccount account = new ServiceAccount();
            account.setMetadata(factory.metadata(name, PodRole.ALL));
            account.setAutomountServiceAccountToken(false);
            resources.add(account);
        }
        List<Object> rules = new ArrayList<>();
        for (Rbac.Grant grant : rights.grants()) {
            rules.add(rule(grant));
        }
        GenericKubernetesResource role = object("Role");
        role.setAdditionalProperty("rules", rules);
        resources.add(role);
        GenericKubernetesResource binding = object("RoleBinding");
        binding.setAdditionalProperty(
                "roleRef", reference("Role", model.labels().stack(), "apiGroup", GROUP));
        binding.setAdditionalProperty(
                "subjects",
                new ArrayList<>(List.of(reference(
                        "ServiceAccount", name, "namespace", model.target().namespace()))));
        resources.add(binding);
    }

    private static Map<String, Object> rule(Rbac.Grant grant) {
        Map<String, Object> rule = new LinkedHashMap<>();
        rule.put("apiGroups", new ArrayList<>(List.of("")));
        rule.put("resources", new ArrayList<>(List.of(grant.resource())));
        if (!grant.names().isEmpty()) {
            rule.put("resourceNames", new ArrayList<>(grant.names()));
        }
        rule.put("verbs", new ArrayList<>(grant.verbs()));
        return rule;
    }

    private static Map<String, Object> reference(String kind, String name, String key, String value) {
        Map<String, Object> reference = new LinkedHashMap<>();
        reference.put("kind", kind);
        reference.put("name", name);
        reference.put(key, value);
        return reference;
    }

    private GenericKubernetesResource object(String kind) {
        GenericKubernetesResource object = new GenericKubernetesResource();
        object.setApiVersion(GROUP + "/v1");
        object.setKind(kind);
        object.setMetadata(factory.metadata(model.labels().stack(), PodRole.ALL));
        return object;
    }
}
