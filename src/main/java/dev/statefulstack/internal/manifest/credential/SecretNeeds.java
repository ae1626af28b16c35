package dev.statefulstack.internal.manifest.credential;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.ExternalPods;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodReferences;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential.Format;
import dev.statefulstack.internal.model.Dns;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/** Derives from any manifests which Secrets they need, and from each system's {@link Credential}s what the keys hold. */
public final class SecretNeeds {
    /** A credential of a workload in one key. */
    private record Use(Workload workload, Credential credential) {}

    /** All references to one Secret. */
    private static final class References {
        final String namespace;
        final String name;
        final NavigableMap<String, List<Use>> keys = new TreeMap<>();
        final List<Workload> readers = new ArrayList<>();

        References(String namespace, String name) {
            this.namespace = namespace;
            this.name = name;
        }

        List<Use> uses(String key) {
            return keys.computeIfAbsent(key, first -> new ArrayList<>());
        }

        List<Use> uses(String key, Format format) {
            return keys.getOrDefault(key, List.of()).stream()
                    .filter(use -> use.credential().format() == format)
                    .toList();
        }

        boolean isOfLogin() {
            return uses(SecretNeed.CERTIFICATE, Format.CERTIFICATE).stream()
                    .allMatch(use -> !use.credential().user().isEmpty()
                            && use.credential().isOfClients());
        }

        boolean isCertificate() {
            return !uses(SecretNeed.CERTIFICATE, Format.CERTIFICATE).isEmpty()
                    && !uses(SecretNeed.PRIVATE_KEY, Format.CERTIFICATE).isEmpty();
        }
    }

    private final List<? extends CredentialSource> systems;
    private final StoredValues stored;
    private final StackServices services;
    private final Map<String, References> secrets = new TreeMap<>();
    private final List<SecretUse> allUses = new ArrayList<>();

    /** The Secrets that hold a system's credentials, by their name alone. */
    private final Map<String, Set<References>> originals = new HashMap<>();

    private SecretNeeds(List<Document> documents, List<? extends CredentialSource> systems) {
        this.systems = systems;
        Documents all = new Documents(documents);
        stored = new StoredValues(all);
        services = new StackServices(all);
    }

    /** Returns the Secrets that the pods need, sorted by namespace and name. */
    public static List<SecretNeed> in(List<Document> documents, List<? extends CredentialSource> systems) {
        SecretNeeds needs = new SecretNeeds(documents, systems);
        ExternalPods.andWorkloadsIn(documents).forEach(needs::read);
        return needs.secrets.values().stream().map(needs::need).toList();
    }

    /** Like {@link #in}, but only the Secrets with a {@link SecretNeed#certificate}. */
    public static List<SecretNeed> certificates(List<Document> documents, List<? extends CredentialSource> systems) {
        SecretNeeds needs = new SecretNeeds(documents, systems);
        ExternalPods.andWorkloadsIn(documents).forEach(needs::read);
        return needs.secrets.values().stream()
                .filter(References::isCertificate)
                .map(needs::need)
                .toList();
    }

    /** Returns the credentials that the systems' servers and Jobs read. Exporters, proxies and applications are their clients. */
    public static List<SecretUse> uses(List<Document> documents, List<? extends CredentialSource> systems) {
        SecretNeeds needs = new SecretNeeds(documents, systems);
        Workload.in(documents).forEach(needs::read);
        return needs.allUses.stream()
                .filter(use -> use.isOfJob()
                        || use.isOfBackups()
                        || (use.workload().isStatefulSet()
                                && systems.stream().anyMatch(system -> system.owns(use.workload()))))
                .toList();
    }

    /** Returns whether a container reads one of these keys of a Secret, even optionally. */
    public static boolean reads(Workload workload, String secret, List<String> keys) {
        return new ConfigReader(workload, ValueSource.SECRET, secret, new TreeSet<>(keys)).reads();
    }

    private void read(Workload workload) {
        Map<String, References> required = new HashMap<>();
        PodReferences.in(workload.template(), ValueSource.SECRET).forEach((name, keys) -> {
            References secret = secrets.computeIfAbsent(
                    workload.namespace() + "/" + name, id -> new References(workload.namespace(), name));
            secret.readers.add(workload);
            keys.forEach(secret::uses);
            if (Nodes.named(Nodes.maps(workload.template(), "spec", "imagePullSecrets"), name) != null) {
                secret.uses(SecretNeed.PULL_CREDENTIALS);
            }
            required.put(name, secret);
        });
        if (required.isEmpty()) {
            return;
        }
        List<MapNode> containers = new ArrayList<>(workload.allContainers());
        // An init container has ended when a command runs, so its use counts only if no running container has the same.
        containers.sort(Comparator.comparing(workload.initContainers()::contains));
        Set<List<String>> seen = new HashSet<>();
        for (MapNode container : containers) {
            ContainerValues values = new ContainerValues(workload, container, stored);
            List<Credential> credentials = new ArrayList<>(Credential.in(workload, container, systems));
            credentials.addAll(BackupCredentials.ALL);
            for (Credential credential : credentials) {
                values.of(credential).values().stream().flatMap(List::stream).forEach(source -> {
                    References secret = source.kind().equals(ValueSource.SECRET) ? required.get(source.name()) : null;
                    if (secret != null && !source.key().isEmpty()) {
                        secret.uses(source.key()).add(new Use(workload, credential));
                        if (seen.add(List.of(secret.name, source.key(), credential.name()))
                                || !workload.initContainers().contains(container)) {
                            allUses.add(new SecretUse(
                                    workload, Nodes.text(container, "name"), secret.name, source.key(), credential));
                        }
                        originals
                                .computeIfAbsent(secret.name, name -> new LinkedHashSet<>())
                                .add(secret);
                    }
                });
            }
        }
    }

    private SecretNeed need(References secret) {
        NavigableMap<String, SecretNeed.Key> keys = new TreeMap<>();
        secret.keys.keySet().forEach(key -> keys.put(key, key(secret, key)));
        Document provider = stored.provider(secret.namespace, ValueSource.SECRET, secret.name);
        return new SecretNeed(
                secret.namespace,
                secret.name,
                keys,
                List.copyOf(secret.readers),
                provider == null ? "" : provider.kind(),
                certificate(secret));
    }

    private SecretNeed.Key key(References secret, String key) {
        if (secret.uses(key).stream().anyMatch(use -> use.credential().equals(BackupCredentials.OF_SOURCE))) {
            return SecretNeed.Key.manual(BackupCredentials.OF_SOURCE.name(), "");
        }
        for (Workload reader : secret.readers) {
            SecretCopy copy = SecretCopy.in(reader.document(), secret.name);
            if (copy != null) {
                return SecretNeed.Key.manual(
                        copy.source() + "; statefulstack requirements prints the command that copies it", "");
            }
        }
        Format format = format(secret, key);
        List<Use> uses = format == Format.CERTIFICATE
                ? secret.uses(SecretNeed.CERTIFICATE, format)
                : format == Format.MANUAL ? secret.uses(key) : secret.uses(key, format);
        if (uses.isEmpty()) {
            References original = original(secret, key);
            return original == null
                    ? SecretNeed.Key.manual(
                            key.equals(SecretNeed.PULL_CREDENTIALS) ? "credentials of the registry" : "", "")
                    : SecretNeed.Key.manual(
                            "copy from " + original.namespace + "/" + original.name, original.namespace);
        }
        Credential first = uses.getFirst().credential();
        if (format == Format.MANUAL) {
            return SecretNeed.Key.manual(first.name(), "");
        }
        Map<String, List<Workload>> servers = new LinkedHashMap<>();
        uses.forEach(use -> servers.put(use.workload().document().stack(), services.statefulSets(use.workload())));
        return new SecretNeed.Key(
                format,
                format == Format.CERTIFICATE ? "certificate" : first.name(),
                uses.stream().anyMatch(use -> use.credential().read() == Credential.Read.BOOTSTRAP),
                uses.stream().anyMatch(use -> use.credential().agreement() == Credential.Agreement.VALUE),
                servers.values().stream().flatMap(List::stream).toList(),
                "",
                first.initialText());
    }

    private static Format format(References secret, String key) {
        // A cluster id is also a usable password, but not the reverse.
        for (Format format : List.of(Format.BASE64_UUID, Format.PASSWORD, Format.TEXT)) {
            if (!secret.uses(key, format).isEmpty()) {
                return format;
            }
        }
        boolean isOfCertificate = List.of(
                        SecretNeed.CERTIFICATE, SecretNeed.PRIVATE_KEY, SecretNeed.CA, SecretNeed.COMBINED)
                .contains(key);
        return isOfCertificate && secret.isCertificate() ? Format.CERTIFICATE : Format.MANUAL;
    }

    /**
     * Finds the Secret in another namespace of which a client needs a copy. An equal name could be chance, so every reader
     * must also have the address of the server. A private key is copied only if it is a login's.
     */
    private @Nullable References original(References copy, String key) {
        List<References> found = new ArrayList<>();
        for (References other : originals.getOrDefault(copy.name, new LinkedHashSet<>())) {
            List<Use> uses = other.isCertificate() && (key.equals(SecretNeed.CA) || other.isOfLogin())
                    ? other.uses(SecretNeed.CERTIFICATE, Format.CERTIFICATE)
                    : other.uses(key, other.uses(key, Format.TEXT).isEmpty() ? Format.PASSWORD : Format.TEXT);
            if (!other.namespace.equals(copy.namespace)
                    && !uses.isEmpty()
                    && copy.readers.stream()
                            .allMatch(reader ->
                                    services.isCalledBy(uses.getFirst().workload(), reader))) {
                found.add(other);
            }
        }
        return found.size() == 1 ? found.getFirst() : null;
    }

    private SecretNeed.@Nullable ServerCertificate certificate(References secret) {
        if (!secret.isCertificate()) {
            return null;
        }
        List<Use> uses = new ArrayList<>(secret.uses(SecretNeed.CERTIFICATE, Format.CERTIFICATE));
        uses.sort((one, other) -> one.workload()
                .document()
                .stack()
                .compareTo(other.workload().document().stack()));
        Set<String> names = new LinkedHashSet<>();
        Set<String> required = new LinkedHashSet<>();
        Set<String> reloads = new LinkedHashSet<>();
        // A Job that borrows the certificate does not serve it.
        if (uses.stream().anyMatch(use -> use.credential().read() != Credential.Read.JOB)) {
            uses.removeIf(use -> use.credential().read() == Credential.Read.JOB);
        }
        for (Use use : uses) {
            Dns dns = services.dns(use.workload());
            names.addAll(services.certificateNames(use.workload(), dns));
            List<String> more = new ArrayList<>(
                    use.credential().moreNames(use.workload().document().stack(), dns));
            if (!use.credential().isOfMembers()) {
                more.addAll(services.externalNames(use.workload()));
            }
            names.addAll(more);
            required.addAll(services.publishedNames(
                    use.workload(), dns, use.credential().isOfMembers()));
            required.addAll(more);
            reloads.add(
                    use.credential().read() == Credential.Read.RELOAD
                            ? use.credential().instructions()
                            : "");
        }
        // For tools in the server's own pod, and for kubectl port-forward.
        names.addAll(List.of("localhost", "127.0.0.1"));
        String stack = uses.getFirst().workload().document().stack();
        Credential first = uses.getFirst().credential();
        // No pod may mount the key of the CA.
        boolean isMounted = secrets.containsKey(secret.namespace + "/" + stack + "-" + first.ca());
        String ca = stack + (isMounted ? "-signing-" : "-") + first.ca();
        if (!first.user().isEmpty()) {
            return new SecretNeed.ServerCertificate(
                    first.user(), ca, List.of(), List.of(), "", first.certificateDays());
        }
        return new SecretNeed.ServerCertificate(
                stack,
                ca,
                List.copyOf(names),
                List.copyOf(required),
                reloads.contains("") ? "" : String.join("; ", reloads),
                first.certificateDays());
    }
}
