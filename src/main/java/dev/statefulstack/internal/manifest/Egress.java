package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.model.backup.GcsStore;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A destination that the pods of a generated workload connect to, besides each other.
 *
 * @param name how messages call it
 * @param port empty unless the kind is DNS or EXTERNAL
 * @param namespace of a Service; otherwise empty
 * @param pods the labels of the pods behind a Service; empty if they are unknown
 */
public record Egress(Kind kind, String name, String port, String namespace, List<Map<String, String>> pods) {
    private static final Pattern SERVICE =
            Pattern.compile("(?<![a-z0-9)}-])([a-z0-9-]{1,63})\\.([a-z0-9-]{1,63})\\.svc\\b");
    private static final Pattern URL = Pattern.compile("http(s?)://([^:/]+)(?::(\\d+))?");

    /** Decides which rules of a NetworkPolicy can allow the destination. */
    public enum Kind {
        DNS,
        API_SERVER,
        SERVICE,
        EXTERNAL
    }

    private Egress(Kind kind, String name, String port) {
        this(kind, name, port, "", List.of());
    }

    /** Returns the destinations that the manifests show. */
    public static Set<Egress> of(Workload workload, Inventory all) {
        Set<Egress> found = new LinkedHashSet<>();
        if (Nodes.text(workload.pod("automountServiceAccountToken")).equals("true")) {
            found.add(new Egress(Kind.API_SERVER, "the Kubernetes API server", ""));
        }
        Document scripts =
                all.configuration("ConfigMap", workload.namespace(), BackupSettingsFile.configMapOf(workload));
        if (scripts != null) {
            found.addAll(stores(workload, BackupSettingsFile.in(scripts)));
        }
        for (String text : all.addressesIn(workload)) {
            SERVICE.matcher(text)
                    .results()
                    .forEach(name ->
                            service(name.group(1), name.group(2), workload, all).ifPresent(found::add));
        }
        // Servers that upload their own snapshots have the store in a variable.
        for (Node variable : Nodes.all(workload.template(), "spec.containers.env")) {
            Nodes.maps(variable).stream()
                    .filter(each -> Nodes.text(each, "name").matches("(s3|gcs|azure)\\..*\\.endpoint"))
                    .forEach(each -> store(Nodes.text(each, "value"), workload).ifPresent(found::add));
        }
        if (!found.isEmpty() || workload.isStatefulSet()) {
            found.add(new Egress(Kind.DNS, "the cluster's DNS on UDP and TCP port 53", "53"));
        }
        return found;
    }

    /** Pods use a store if they have its passphrase. */
    private static List<Egress> stores(Workload workload, BackupSettingsFile file) {
        List<Egress> found = new ArrayList<>();
        for (String directory : List.of(BackupPaths.STORE, BackupPaths.SOURCE)) {
            BackupLocation location =
                    directory.equals(BackupPaths.STORE) ? workload.backup(file) : Inference.backup(file.restore());
            if (location != null
                    && !BackupJobs.secretAt(workload, BackupPaths.passphraseIn(directory))
                            .isEmpty()) {
                store(location.endpoint(), workload).ifPresent(found::add);
                if (location.url().startsWith(GcsStore.ROOT_URL)) {
                    found.add(
                            location.hasKeys()
                                    ? new Egress(Kind.EXTERNAL, "Google's token service on TCP port 443", "443")
                                    : new Egress(Kind.EXTERNAL, "GKE's metadata server on TCP port 80", "80"));
                } else if (!location.hasKeys()) {
                    found.add(new Egress(
                            Kind.EXTERNAL, "the token service of the workload identity on TCP port 443", "443"));
                }
            }
        }
        return found;
    }

    private static Optional<Egress> store(String endpoint, Workload workload) {
        Matcher url = URL.matcher(endpoint);
        if (!url.lookingAt()) {
            return Optional.empty();
        }
        String[] labels = url.group(2).split("\\.", -1);
        if (labels.length <= 2 || labels[2].equals("svc")) {
            String namespace = labels.length == 1 ? workload.namespace() : labels[1];
            return Optional.of(new Egress(
                    Kind.SERVICE,
                    labels.length <= 2 ? "the backup store " + endpoint : nameOf(labels[0], namespace),
                    "",
                    namespace,
                    List.of()));
        }
        String port = Objects.requireNonNullElse(url.group(3), url.group(1).isEmpty() ? "80" : "443");
        return Optional.of(
                new Egress(Kind.EXTERNAL, "the backup store " + url.group(2) + " on TCP port " + port, port));
    }

    private static Optional<Egress> service(String name, String namespace, Workload caller, Inventory all) {
        ServiceDocument service = all.service(namespace, name);
        List<Map<String, String>> pods = service == null
                ? List.of()
                : all.servedBy(service).stream().map(Workload::podLabels).toList();
        return (namespace.equals(caller.namespace()) && pods.contains(caller.podLabels()))
                        || (name.equals("kubernetes") && namespace.equals("default"))
                ? Optional.empty()
                : Optional.of(new Egress(Kind.SERVICE, nameOf(name, namespace), "", namespace, pods));
    }

    private static String nameOf(String service, String namespace) {
        return "the Service " + namespace + "/" + service;
    }
}
