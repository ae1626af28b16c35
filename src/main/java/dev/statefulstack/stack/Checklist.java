package dev.statefulstack.stack;

import dev.statefulstack.internal.model.Certificate;
import dev.statefulstack.stack.Requirement.Kind;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;

/** Formats the prerequisites of the first apply as a checklist. */
final class Checklist {
    private static final String INTRODUCTION = """
            Prerequisites for the first apply. Each command creates the item, or checks that it exists.
            Replace each <...> with your value, in single quotes.
            """;

    private static final String GENERATED =
            "You can skip the servers' passwords and certificates: statefulstack apply and secrets --create generate them.\n";

    private static final int MOST_NAMES = 5;

    private static final String INDENTED = "\n    ";

    private Checklist() {}

    /**
     * Formats the requirements of several environments, given by environment name. Identical requirements are listed once.
     *
     * @return an empty string if there are no requirements
     */
    static String text(Map<String, List<Requirement>> environments) {
        Map<List<Object>, Requirement.Joined> all = new LinkedHashMap<>();
        Map<List<Object>, List<String>> users = new LinkedHashMap<>();
        environments.forEach((environment, requirements) -> {
            for (Requirement requirement : requirements) {
                all.computeIfAbsent(requirement.identity(), first -> new Requirement.Joined(requirement))
                        .add(requirement);
                users.computeIfAbsent(requirement.identity(), first -> new ArrayList<>())
                        .add(Environments.title(environment));
            }
        });
        Map<List<String>, List<Requirement>> sections = new LinkedHashMap<>();
        all.forEach((identity, requirement) -> sections.computeIfAbsent(users.get(identity), first -> new ArrayList<>())
                .add(requirement.all()));
        List<Map.Entry<List<String>, List<Requirement>>> widestFirst = new ArrayList<>(sections.entrySet());
        widestFirst.sort(Comparator.comparingInt(section -> -section.getKey().size()));
        StringBuilder text = new StringBuilder(all.isEmpty() ? "" : INTRODUCTION);
        if (all.values().stream().anyMatch(each -> each.all().kind() == Kind.SECRET)) {
            text.append(GENERATED);
        }
        for (Map.Entry<List<String>, List<Requirement>> section : widestFirst) {
            if (environments.size() > 1) {
                text.append("\n== ").append(String.join(", ", section.getKey())).append('\n');
            }
            for (Requirement requirement : section.getValue()) {
                text.append("\n[ ] ").append(entry(requirement)).append('\n');
            }
        }
        return text.toString();
    }

    /** One requirement in several lines, without a final newline. */
    static String entry(Requirement requirement) {
        StringBuilder text = new StringBuilder(title(requirement));
        // Omit the stack name if it only repeats the requirement's name.
        if (!requirement.stacks().isEmpty()
                && requirement.kind() != Kind.NAMESPACE
                && requirement.kind() != Kind.QUOTA
                && !requirement.stacks().equals(Collections.singleton(requirement.name()))) {
            text.append(", for ").append(names(requirement.stacks()));
        }
        requirement
                .keys()
                .forEach((key, holds) ->
                        text.append(INDENTED).append(key).append(": ").append(holds));
        text.append(INDENTED).append(command(requirement));
        if (requirement.value().equals(Requirement.TLS)
                && requirement.keys().values().stream().allMatch(Certificate::takesIssuer)) {
            text.append(INDENTED).append("or issue it with cert-manager: .certificateFrom(Issuer.named(\"...\"))");
        }
        return text.toString();
    }

    private static String names(Set<String> stacks) {
        int more = stacks.size() - MOST_NAMES;
        return more < 2
                ? String.join(", ", stacks)
                : String.join(", ", new ArrayList<>(stacks).subList(0, MOST_NAMES)) + " and " + more + " others";
    }

    private static String title(Requirement requirement) {
        String name = requirement.name();
        String value = requirement.value();
        return switch (requirement.kind()) {
            case KUBERNETES -> "Kubernetes " + value + " or later";
            case OPEN_SHIFT -> "OpenShift, which assigns the pods' user and group IDs";
            case REGISTRY -> "the images in the registry " + name;
            case NETWORK_POLICIES -> "a network plugin that enforces NetworkPolicies, such as Calico or Cilium";
            case CUSTOM_RESOURCE -> operator(value) + ", which installs the " + name + " CRD";
            case NODE_SETTING -> name + " of at least " + value + " on each node";
            case NODE_LABEL -> "nodes with the label " + selector(name, value);
            case NODES -> "at least " + value + " nodes that each quorum or replica set of that size can run on";
            case QUOTA ->
                "if the namespace " + requirement.namespace()
                        + " has a ResourceQuota: this room, which includes Jobs and restore tests" + INDENTED + value;
            case EGRESS -> "if the namespace " + requirement.namespace() + " restricts egress: access to " + name;
            case STORAGE_CLASS -> name.isEmpty() ? "a default StorageClass" : "the StorageClass " + name;
            case PERSISTENT_VOLUMES -> "a PersistentVolume of " + value + " without a StorageClass for each pod";
            case PRIORITY_CLASS -> "the PriorityClass " + name;
            case RUNTIME_CLASS -> "the RuntimeClass " + name;
            case CLUSTER_ISSUER -> "the ClusterIssuer " + name;
            case NAMESPACE -> "the namespace " + name;
            case ISSUER -> "the Issuer " + name;
            case SERVICE_ACCOUNT -> "the ServiceAccount " + name;
            case CONFIG_MAP -> "the ConfigMap " + name;
            case SECRET -> "the Secret " + name;
            case SECRET_COPY -> "the Secret " + name + ", which you must copy after you have applied its source";
        };
    }

    private static String selector(String key, String values) {
        return key + (values.isEmpty() ? "" : values.contains(",") ? " in (" + values + ")" : "=" + values);
    }

    private static String operator(String apiVersion) {
        return switch (group(apiVersion)) {
            case "external-secrets.io", "generators.external-secrets.io" ->
                "the External Secrets Operator 1.1.1 or later";
            case "cert-manager.io" -> "cert-manager";
            case "monitoring.coreos.com" -> "the Prometheus Operator";
            default -> "the operator for " + apiVersion;
        };
    }

    private static String group(String apiVersion) {
        return apiVersion.substring(0, apiVersion.indexOf('/'));
    }

    private static String command(Requirement requirement) {
        String name = requirement.name();
        String value = requirement.value();
        String inNamespace = "kubectl -n " + requirement.namespace();
        return switch (requirement.kind()) {
            case KUBERNETES -> "kubectl version";
            case OPEN_SHIFT -> "kubectl get securitycontextconstraints restricted-v2";
            case REGISTRY -> "statefulstack images --pairs   # each image, and where to copy it";
            case NETWORK_POLICIES -> "kubectl get daemonsets --all-namespaces";
            case CUSTOM_RESOURCE -> "kubectl api-resources --api-group=" + group(value);
            // The setting is node-wide, so any pod on the node can read it.
            case NODE_SETTING -> "kubectl debug node/<node> -it --image=busybox -- sysctl " + name;
            case NODE_LABEL ->
                "kubectl get nodes -l "
                        + (value.contains(",") ? "'" + selector(name, value) + "'" : selector(name, value));
            case NODES -> "kubectl get nodes";
            case QUOTA -> inNamespace + " describe resourcequotas";
            case EGRESS -> inNamespace + " describe networkpolicies";
            case STORAGE_CLASS -> ("kubectl get storageclass " + name).strip();
            case PERSISTENT_VOLUMES -> "kubectl get persistentvolumes";
            case PRIORITY_CLASS -> "kubectl get priorityclass " + name;
            case RUNTIME_CLASS -> "kubectl get runtimeclass " + name;
            case CLUSTER_ISSUER -> "kubectl get clusterissuer " + name;
            case NAMESPACE -> "kubectl create namespace " + name;
            case ISSUER -> inNamespace + " get issuer " + name;
            case SERVICE_ACCOUNT -> inNamespace + " create serviceaccount " + name;
            case CONFIG_MAP -> inNamespace + " create configmap " + name + data(requirement);
            case SECRET -> inNamespace + " create secret " + secret(requirement);
            case SECRET_COPY -> value;
        };
    }

    private static String secret(Requirement secret) {
        return switch (secret.value()) {
            case Requirement.REGISTRY ->
                "docker-registry " + secret.name()
                        + " --docker-server=<server> --docker-username=<user> --docker-password=<password>";
            case Requirement.TLS -> {
                StringJoiner files = new StringJoiner(" --from-file=", " --from-file=", "");
                secret.keys().keySet().forEach(files::add);
                yield "generic " + secret.name() + " --type=" + Requirement.TLS + files;
            }
            default -> "generic " + secret.name() + data(secret);
        };
    }

    private static String data(Requirement object) {
        if (object.keys().isEmpty()) {
            return " --from-file=<folder>";
        }
        StringBuilder data = new StringBuilder();
        for (String key : object.keys().keySet()) {
            boolean isFile = key.endsWith(".crt") || key.endsWith(".key") || key.endsWith(".pem");
            data.append(isFile ? " --from-file=" + key : " --from-literal=" + key + "=<value>");
        }
        return data.toString();
    }
}
