package dev.statefulstack.resources;

import dev.statefulstack.plan.Plan;
import dev.statefulstack.plan.Rights;
import dev.statefulstack.plan.Role;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.ServiceAccount;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Builds the ServiceAccount, Role and RoleBinding. Generic resources avoid a dependency on fabric8's RBAC model. */
final class Accounts {
    private static final String GROUP = "rbac.authorization.k8s.io";

    private final ResourceFactory factory;
    private final Plan plan;

    Accounts(ResourceFactory factory, Plan plan) {
        this.factory = factory;
        this.plan = plan;
    }

    void addTo(List<HasMetadata> resources) {
        Rights rights = plan.placement().rights();
        String name = Objects.requireNonNull(plan.placement().serviceAccount());
        if (rights.makesAccount()) {
            ServiceAccount account = new ServiceAccount();
            account.setMetadata(factory.metadata(name, Role.ALL));
            account.setAutomountServiceAccountToken(false);
            resources.add(account);
        }
        List<Object> rules = new ArrayList<>();
        for (Rights.Grant grant : rights.grants()) {
            rules.add(rule(grant));
        }
        GenericKubernetesResource role = object("Role");
        role.setAdditionalProperty("rules", rules);
        resources.add(role);
        GenericKubernetesResource binding = object("RoleBinding");
        binding.setAdditionalProperty("roleRef", reference("Role", plan.labels().stack(), "apiGroup", GROUP));
        binding.setAdditionalProperty(
                "subjects",
                new ArrayList<>(List.of(reference(
                        "ServiceAccount", name, "namespace", plan.site().namespace()))));
        resources.add(binding);
    }

    private static Map<String, Object> rule(Rights.Grant grant) {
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
        object.setMetadata(factory.metadata(plan.labels().stack(), Role.ALL));
        return object;
    }
}
