package dev.statefulstack.stack;

import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.options.ApplicationOptions;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Connection;
import dev.statefulstack.internal.model.Login;
import dev.statefulstack.internal.model.Security;
import dev.statefulstack.plan.Env;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Finds stacks that derive the same name for a Secret. No manifest has those Secrets, so the check for duplicate objects misses them. */
final class SecretCollisions {
    private static final Rule COLLISION = Rule.error(
            "secret-name-collides",
            "both stacks would get the same password, or could read and overwrite each other's credentials",
            "statefulstack");

    private SecretCollisions() {}

    /** Returns the Secrets that the stack uses under a name that the user has not written. */
    static Set<String> derivedBy(AnyStack stack, List<Document> documents) {
        Set<String> derived = new TreeSet<>();
        if (!(stack instanceof BuiltInBase<?> ours)) {
            return derived;
        }
        Security security = new Settings(ours.options()).security();
        String name = stack.name();
        derived.addAll(List.of(
                name + "-tls",
                name + "-admin",
                name + "-logins-trust",
                security.membersSecret(),
                security.monitoringPassword().secret()));
        for (Login login : security.logins()) {
            derived.add(
                    login.hasCertificate() ? security.certificateSecret(login) : security.loginSecret(login.name()));
        }
        Set<String> written = new HashSet<>();
        for (Setting<?> setting : ours.options().everything()) {
            if (setting.value() instanceof Env.SecretKey key) {
                (setting.isExplicit() && setting.arguments().contains(key.secret()) ? written : derived)
                        .add(key.secret());
            }
        }
        Set<String> used = new HashSet<>();
        Workload.in(documents).forEach(workload -> used.addAll(workload.secrets()));
        derived.retainAll(used);
        derived.removeAll(written);
        // No pod mounts the CAs.
        if (security.tlsSecret() != null && used.contains(security.tlsSecret())) {
            derived.add(name + "-ca");
        }
        if (used.contains(security.membersSecret())) {
            derived.add(name + "-members-ca");
        }
        if (used.contains(name + "-logins-trust")) {
            derived.add(name + "-logins-ca");
        }
        return derived;
    }

    /**
     * Finds servers of one name in two namespaces, whose Secrets have one name in a client's namespace. The client would trust the wrong
     * CA, or send the password of one server to the other.
     */
    static final class Namesakes {
        private record Key(String namespace, String serverName, String secret) {}

        /** The namespace of the server that needed the Secret first. */
        private final Map<Key, String> owners = new HashMap<>();

        /** A server has its TLS Secret even if no application uses it. */
        void addServer(StackBase<?> server) {
            String secret = new Settings(server.options()).security().tlsSecret();
            if (secret != null) {
                owners.put(new Key(server.namespace(), server.name(), secret), server.namespace());
            }
        }

        /** @param connections by the server's namespace and name */
        List<Finding> addClient(StackBase<?> client, Map<String, Connection> connections) {
            // Without another name, the variables have their own error.
            if (connections.values().stream().map(Connection::server).distinct().count() < connections.size()) {
                return List.of();
            }
            for (Map.Entry<String, Connection> each : connections.entrySet()) {
                String name = each.getKey().substring(each.getKey().indexOf('/') + 1);
                String namespace = each.getValue().view().namespace();
                for (Env.SecretKey key : each.getValue().secretKeys()) {
                    String first = owners.putIfAbsent(new Key(client.namespace(), name, key.secret()), namespace);
                    if (first != null && !first.equals(namespace)) {
                        return List.of(
                                new Settings(client.options())
                                        .finding(
                                                COLLISION,
                                                client.options().setting(ApplicationOptions.USES),
                                                "the servers " + first + "/" + name + " and " + each.getKey()
                                                        + " both need the Secret " + key.secret() + " in the namespace "
                                                        + client.namespace(),
                                                "rename one of the servers: the name in .uses changes only variables and paths"));
                    }
                }
            }
            return List.of();
        }
    }

    static List<Finding> check(List<EnvironmentServices> environments) {
        List<Finding> found = new ArrayList<>();
        for (EnvironmentServices environment : environments) {
            Map<List<String>, Links> owners = new HashMap<>();
            for (Links stack : environment.stacks()) {
                for (String secret : stack.derivedSecrets()) {
                    Links first = owners.putIfAbsent(List.of(stack.stack().namespace(), secret), stack);
                    // Stacks of the same name have their own error.
                    if (first != null
                            && !first.stack().name().equals(stack.stack().name())
                            && !first.allows(COLLISION)
                            && !stack.allows(COLLISION)) {
                        found.add(stack.finding(
                                COLLISION,
                                "the stacks " + first.stack().name() + " and "
                                        + stack.stack().name() + " both name a Secret " + secret,
                                "rename one of the stacks or logins, or give one stack another Secret, as with .adminPassword(secret, key)."
                                        + " If both run already, call .allow(\"" + COLLISION.id()
                                        + "\", reason) until you have moved one"));
                    }
                }
            }
        }
        return found;
    }
}
