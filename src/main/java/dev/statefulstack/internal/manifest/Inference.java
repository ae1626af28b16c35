package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.backup.S3Store;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Infers the facts of a {@link Description} for objects that lack one: those of older versions, third-party manifests, and pods. Commands
 * get these facts from {@link Document} and {@link Workload}, which read the description first.
 */
final class Inference {
    private static final Pattern SERVICE_ADDRESS = Pattern.compile(
            "(?<![\\w$(){}-])([\\w$(){}-]++)\\.([\\w$(){}-]++)\\.svc\\.([a-z0-9-]++(?:\\.[a-z0-9-]++)*+)");

    private Inference() {}

    static String stack(Document object) {
        String instance = object.label(Labels.INSTANCE);
        return instance.isEmpty() ? object.name() : instance;
    }

    static String system(Document object) {
        return object.label(Labels.NAME);
    }

    /** Returns the container with the most traits of a server. The position only breaks a tie, because patches put sidecars first. */
    static @Nullable MapNode container(Workload workload) {
        List<MapNode> containers = workload.containers();
        if (containers.size() < 2) {
            return containers.isEmpty() ? null : containers.getFirst();
        }
        Comparator<MapNode> order = Comparator.comparingInt(each -> traits(workload, each));
        if (workload.document().isGenerated()) {
            // Its pods have no description, but a generated server mounts all generated volumes.
            order = order.thenComparingInt(
                    each -> Nodes.items(each, "volumeMounts").size());
        }
        return Collections.max(containers, order);
    }

    private static int traits(Workload workload, MapNode container) {
        String name = Nodes.text(container, "name");
        Map<String, String> labels = workload.podLabels();
        String application = labels.getOrDefault(Labels.NAME, labels.getOrDefault("app", ""));
        boolean isNamesake = name.equals(workload.name()) || ("-" + application).endsWith("-" + name);
        boolean writesData = Nodes.maps(container, "volumeMounts").stream()
                .anyMatch(mount -> workload.hasClaimTemplate(Nodes.text(mount, "name"))
                        && !Nodes.text(mount, "readOnly").equals("true"));
        boolean isDefault = !workload.document().isGenerated()
                && name.equals(Nodes.text(
                        workload.template(), "metadata", "annotations", "kubectl.kubernetes.io/default-container"));
        boolean servesData = writesData && !Nodes.items(container, "ports").isEmpty();
        return (isNamesake ? 3 : 0) + (writesData ? 2 : 0) + (servesData ? 1 : 0) + (isDefault ? 1 : 0);
    }

    /** Returns one of the server's PVC templates, preferably {@code data}; empty if it mounts none. */
    static String dataVolume(Workload set) {
        List<String> mounted = set.serverVolumes();
        return mounted.contains("data") ? "data" : mounted.stream().findFirst().orElse("");
    }

    /**
     * Returns the domain in an address of one of the stack's own Services; empty if there is none. Any other host name with {@code .svc.}
     * may be outside the Kubernetes cluster.
     */
    static String clusterDomain(Workload workload, List<Document> stack) {
        Set<String> services = new HashSet<>(List.of(workload.serviceName()));
        stack.stream().filter(each -> each.kind().equals("Service")).forEach(each -> services.add(each.name()));
        return addresses(workload, stack)
                .filter(address ->
                        services.contains(address.group(1)) || address.group(1).contains("$"))
                .filter(address -> address.group(2).equals(workload.namespace())
                        || address.group(2).contains("$")
                        || workload.namespace().isEmpty())
                .map(address -> address.group(3))
                .findFirst()
                .orElse("");
    }

    /** Returns the namespace in which the members of a generated StatefulSet look for each other. */
    static String namespace(Workload set, List<Document> stack) {
        List<String> named = addresses(set, stack)
                .filter(address -> address.group(1).equals(set.serviceName()))
                .map(address -> address.group(2))
                .toList();
        boolean isOwn =
                named.isEmpty() || named.stream().anyMatch(each -> each.equals(set.namespace()) || each.contains("$"));
        return isOwn ? set.namespace() : named.getFirst();
    }

    /** Returns the full addresses of Services, those in the workload's main container first. */
    private static Stream<MatchResult> addresses(Workload workload, List<Document> stack) {
        return Stream.concat(
                        Nodes.texts(workload.mainContainer()).stream(),
                        stack.stream().flatMap(each -> each.runtimeTexts().stream()))
                .filter(text -> text.contains(".svc."))
                .flatMap(text -> SERVICE_ADDRESS.matcher(text).results());
    }

    /** Reads a store from its part of a {@link BackupSettingsFile}; null if that is empty. */
    static @Nullable BackupLocation backup(String settings) {
        // Manifests from before 0.3.0 name no root, because they know only S3. Their backups and operation records
        // still open.
        String root = BackupSettingsFile.value(settings, "root");
        return settings.isEmpty()
                ? null
                : new BackupLocation(
                        (root.isEmpty() ? S3Store.ROOT_URL : root) + BackupSettingsFile.value(settings, "bucket") + "/"
                                + BackupSettingsFile.value(settings, "path"),
                        BackupSettingsFile.value(settings, "endpoint"),
                        !BackupSettingsFile.value(settings, "key_file").isEmpty());
    }
}
