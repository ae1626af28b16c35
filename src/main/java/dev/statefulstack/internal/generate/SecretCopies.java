package dev.statefulstack.internal.generate;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.ApplicationOptions;
import dev.statefulstack.internal.generate.options.CallSite;
import dev.statefulstack.internal.generate.options.CommonOptions;
import dev.statefulstack.internal.generate.options.Options;
import dev.statefulstack.internal.manifest.credential.SecretNeed;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The objects by which the External Secrets Operator copies what {@code uses} needs into an application's namespace.
 *
 * <p>RBAC cannot limit access to keys, and an original may also hold the server's private key or other passwords. So a copy takes two
 * steps. In the server's namespace, the operator extracts the keys that the applications read into {@code SECRET.for.NAMESPACE}. The
 * applications' namespace may get only these extracts.
 *
 * <p>Sources: external-secrets/external-secrets docs/provider/kubernetes.md; providers/v1/kubernetes/client.go and validate.go, by which
 * {@code get} on named Secrets is enough.
 */
public final class SecretCopies {
    private static final Rule NOT_COPIED = Rule.fatal(
            "server-in-other-namespace",
            "pods read Secrets only in their own namespace, and a copy has only the keys that .uses needs from one server",
            "external-secrets/external-secrets docs/provider/kubernetes.md");

    private static final String OPERATOR = "external-secrets.io/v1";
    private static final String RBAC = "rbac.authorization.k8s.io";

    /**
     * An object without its labels.
     *
     * @param server the stack whose Secrets it copies, as {@code NAMESPACE/NAME}
     * @param fields the top-level fields after {@code metadata}
     */
    public record Part(
            String server,
            String apiVersion,
            String kind,
            String namespace,
            String name,
            Map<String, @Nullable Object> fields) {}

    /**
     * What connections read from one Secret of their clients' namespace.
     *
     * @param homes the namespaces of their servers
     */
    private record WiredSecret(Set<String> keys, Set<String> homes) {}

    /** By namespace and Secret. A client that is wired by hand gets no copy. */
    private final Map<String, WiredSecret> wired = new HashMap<>();

    /** The stacks that have the option. Two definitions of one environment can differ, and then that of either side is enough. */
    private final Set<String> generating = new HashSet<>();

    private final List<Part> parts = new ArrayList<>();
    private final List<Finding> findings = new ArrayList<>();

    /** Notes a stack, and the keys that it gets from the servers that it uses. */
    public void addStack(String namespace, Options options) {
        if (options.setting(CommonOptions.EXTERNAL_SECRETS) != null) {
            generating.add(namespace + "/" + options.stack());
        }
        Connections.Resolved resolved = options.find(ApplicationOptions.WIRING);
        if (resolved == null) {
            return;
        }
        for (Connection connection : resolved.connections()) {
            for (Env.SecretKey key : connection.secretKeys()) {
                WiredSecret secret = wired.computeIfAbsent(
                        namespace + "/" + key.secret(), first -> new WiredSecret(new HashSet<>(), new TreeSet<>()));
                secret.keys().add(key.key());
                secret.homes().add(connection.view().namespace());
            }
        }
    }

    /** Derives the objects for those of the environment's Secrets that are copies. Call it once, after {@link #addStack}. */
    public void copy(List<SecretNeed> needs, CallSite line) {
        Map<String, SecretNeed> byId = new HashMap<>();
        needs.forEach(need -> byId.put(need.toString(), need));
        Map<String, List<SecretNeed>> byServer = new TreeMap<>();
        for (SecretNeed need : needs) {
            WiredSecret secret = wired.get(need.toString());
            if (secret == null || !need.provider().isEmpty()) {
                continue;
            }
            List<String> servers = secret.homes().stream()
                    .filter(home -> !home.equals(need.namespace()))
                    .map(home -> byId.get(home + "/" + need.name()))
                    .map(original -> original == null ? "" : serverOf(original))
                    .filter(server -> !server.isEmpty())
                    .toList();
            if (servers.isEmpty() || !isWanted(need, servers)) {
                continue;
            }
            List<String> others = need.keys().keySet().stream()
                    .filter(key -> !secret.keys().contains(key))
                    .toList();
            boolean hasTwoSources = secret.homes().size() > 1 || !serverOf(need).isEmpty();
            if (!hasTwoSources && others.isEmpty()) {
                byServer.computeIfAbsent(servers.getFirst(), first -> new ArrayList<>())
                        .add(need);
                continue;
            }
            findings.add(new Finding(
                    NOT_COPIED,
                    ".externalSecrets()",
                    "the Secret " + need + " cannot be copied from " + String.join(" and ", servers)
                            + (hasTwoSources
                                    ? ", because servers in two namespaces have a Secret of that name"
                                    : ", because pods also read " + String.join(", ", others)),
                    hasTwoSources
                            ? "rename one server or its Secret, or move an application to another namespace"
                            : "give the other keys a Secret of their own, or add an ExternalSecret for all keys with .with(...)",
                    line.toString()));
        }
        byServer.forEach(this::export);
    }

    private boolean isWanted(SecretNeed copy, List<String> servers) {
        return servers.stream().anyMatch(generating::contains)
                || copy.readers().stream()
                        .anyMatch(
                                reader -> generating.contains(reader.document().stackId()));
    }

    private static String serverOf(SecretNeed original) {
        return original.keys().values().stream()
                .flatMap(key -> key.servers().stream())
                .map(server -> server.document().stackId())
                .sorted()
                .findFirst()
                .orElse("");
    }

    /** Returns the objects, in an order that depends only on their names. */
    public List<Part> parts() {
        return parts;
    }

    /** Returns an error for each Secret that needs a copy and cannot get one. */
    public List<Finding> findings() {
        return findings;
    }

    /** Each server has its own stores, so that they are in its sync wave. A namespace has no dot, so the names are unambiguous. */
    private void export(String server, List<SecretNeed> copies) {
        String home = server.substring(0, server.indexOf('/'));
        String stack = server.substring(home.length() + 1);
        String extractor = stack + ".extracts";
        String importer = stack + ".from." + home;
        Map<String, List<SecretNeed>> byNamespace = new TreeMap<>();
        copies.forEach(copy -> byNamespace
                .computeIfAbsent(copy.namespace(), first -> new ArrayList<>())
                .add(copy));
        store(server, home, extractor, home);
        grant(server, home, extractor, copies.stream().map(SecretNeed::name).toList(), home, extractor);
        byNamespace.forEach((namespace, own) -> {
            String suffix = ".for." + namespace;
            store(server, namespace, importer, home);
            grant(
                    server,
                    home,
                    stack + suffix,
                    own.stream().map(copy -> copy.name() + suffix).toList(),
                    namespace,
                    importer);
            for (SecretNeed copy : own) {
                String extract = copy.name() + suffix;
                // An extract is deleted with its ExternalSecret. A copy stays for the pods, also without
                // .externalSecrets().
                externalSecret(server, home, extract, spec(copy, extractor, copy.name(), extract, "Owner"));
                externalSecret(server, namespace, copy.name(), spec(copy, importer, extract, copy.name(), "Orphan"));
            }
        });
    }

    /** Adds a SecretStore, and the ServiceAccount of the same name as which it reads. */
    private void store(String server, String namespace, String name, String remoteNamespace) {
        parts.add(new Part(
                server, "v1", "ServiceAccount", namespace, name, Json.object("automountServiceAccountToken", false)));
        Object apiServerCa = Json.object("type", "ConfigMap", "name", "kube-root-ca.crt", "key", "ca.crt");
        Object provider = Json.object(
                "remoteNamespace",
                remoteNamespace,
                "server",
                Json.object("caProvider", apiServerCa),
                "auth",
                Json.object("serviceAccount", Json.object("name", name)));
        parts.add(new Part(
                server,
                OPERATOR,
                "SecretStore",
                namespace,
                name,
                Json.object("spec", Json.object("provider", Json.object("kubernetes", provider)))));
    }

    private void grant(
            String server,
            String namespace,
            String name,
            Collection<String> secrets,
            String accountNamespace,
            String account) {
        Object rule = Json.object(
                "apiGroups",
                List.of(""),
                "resources",
                List.of("secrets"),
                "resourceNames",
                List.copyOf(new TreeSet<>(secrets)),
                "verbs",
                List.of("get"));
        parts.add(new Part(server, RBAC + "/v1", "Role", namespace, name, Json.object("rules", List.of(rule))));
        Object subject = Json.object("kind", "ServiceAccount", "name", account, "namespace", accountNamespace);
        Object role = Json.object("apiGroup", RBAC, "kind", "Role", "name", name);
        parts.add(new Part(
                server,
                RBAC + "/v1",
                "RoleBinding",
                namespace,
                name,
                Json.object("roleRef", role, "subjects", List.of(subject))));
    }

    private void externalSecret(String server, String namespace, String name, Object spec) {
        parts.add(new Part(server, OPERATOR, "ExternalSecret", namespace, name, Json.object("spec", spec)));
    }

    /** The target is mutable and refreshed, so that a rotation reaches it. Without a template, it would inherit the labels by which tools prune. */
    private static Object spec(SecretNeed copy, String store, String source, String target, String creationPolicy) {
        List<Object> data = new ArrayList<>();
        for (String key : copy.keys().keySet()) {
            data.add(Json.object("secretKey", key, "remoteRef", Json.object("key", source, "property", key)));
        }
        return Json.object(
                "refreshPolicy",
                "Periodic",
                "refreshInterval",
                "1m0s",
                "secretStoreRef",
                Json.object("kind", "SecretStore", "name", store),
                "target",
                Json.object(
                        "name", target, "creationPolicy", creationPolicy, "template", Json.object("type", "Opaque")),
                "data",
                data);
    }
}
