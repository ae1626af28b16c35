package dev.statefulstack.internal.ops.cluster;

import dev.statefulstack.change.Change;
import dev.statefulstack.internal.manifest.ClientPod;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.EmbeddedJson;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceAddress;
import dev.statefulstack.internal.plan.BlockedPods;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The running pods that have the address of a Service in their variables, arguments or ConfigMaps. Secrets are not read.
 *
 * @param unread what could not be searched; empty for nothing
 */
public record ClientPods(List<ClientPod> all, String unread) {
    /** kubectl prints maps and lists as JSON in one line. Whole pods of a large cluster would be too much to parse. */
    private static final String PODS = """
            jsonpath={range .items[?(@.status.phase=="Running")]}{.metadata.namespace}{"\\t"}{.metadata.name}{"\\t"}{.metadata.labels}{"\\t"}\
            {.spec.volumes..configMap.name} {.spec.containers[*]..configMapRef.name} {.spec.containers[*]..configMapKeyRef.name}{"\\t"}\
            {.spec.containers[*].env} {.spec.containers[*].command} {.spec.containers[*].args}{"\\n"}{end}""";

    private static final String CONFIG_MAPS = """
            jsonpath={range .items[*]}{.metadata.namespace}{"\\t"}{.metadata.name}{"\\t"}{.data}{"\\n"}{end}""";

    private static final Pattern HOST = Pattern.compile("(?<![\\w.-])([a-z0-9][a-z0-9.-]{0,252}+)(?::([0-9]{1,5}))?");

    /** Returns the plan with the pods that its NetworkPolicies are going to block. It reads the cluster only if there may be any. */
    public static Change addTo(Change change, List<Document> manifests, Kube kube) {
        if (!BlockedPods.matterIn(change)) {
            return change;
        }
        ClientPods pods = read(
                kube, manifests.stream().map(Document::namespace).distinct().toList());
        return BlockedPods.addTo(change, pods.all(), manifests, pods.unread());
    }

    /** Searches all namespaces, or only these if the user may not. */
    public static ClientPods read(Kube kube, List<String> namespaces) {
        Set<String> unread = new LinkedHashSet<>();
        List<String[]> pods = rows(kube, "pods", PODS, namespaces, unread);
        Set<String> known = new LinkedHashSet<>(namespaces);
        pods.forEach(pod -> known.add(pod[0]));
        Map<List<String>, String> files = new HashMap<>();
        if (!pods.isEmpty()) {
            rows(kube, "configmaps", CONFIG_MAPS, namespaces, unread)
                    .forEach(map -> files.put(List.of(map[0], map[1]), map[2]));
        }
        Map<List<String>, Set<List<String>>> inFiles = new HashMap<>();
        List<ClientPod> all = new ArrayList<>();
        for (String[] pod : pods.stream().filter(row -> row.length == 5).toList()) {
            Set<List<String>> addresses = addresses(pod[4], pod[0], known);
            for (String map : pod[3].split(" ", -1)) {
                addresses.addAll(inFiles.computeIfAbsent(
                        List.of(pod[0], map), key -> addresses(files.getOrDefault(key, ""), pod[0], known)));
            }
            Map<String, String> labels =
                    addresses.isEmpty() ? new HashMap<>() : Nodes.strings(EmbeddedJson.object("labels", pod[2]));
            addresses.forEach(each -> all.add(
                    new ClientPod(pod[0], pod[1], labels, new ServiceAddress(each.get(0), each.get(1)), each.get(2))));
        }
        return new ClientPods(all, String.join(", ", unread));
    }

    private static List<String[]> rows(
            Kube kube, String kind, String format, List<String> namespaces, Set<String> unread) {
        List<Read> reads = List.of(kube.readAs(format, "", kind, "--all-namespaces"));
        if (reads.getFirst().isUnknown()) {
            reads = namespaces.stream()
                    .map(each -> kube.readAs(format, each, kind))
                    .toList();
            unread.add(reads.stream().anyMatch(Read::isUnknown) ? kind : "other namespaces");
        }
        return reads.stream()
                .filter(Read::isFound)
                .flatMap(read -> read.text().lines())
                .map(line -> line.split("\t", 5))
                .filter(row -> row.length >= 3)
                .toList();
    }

    /** Returns the Service, namespace and port of each address. A word without a namespace counts only with a port. */
    private static Set<List<String>> addresses(String json, String own, Set<String> namespaces) {
        Set<List<String>> found = new LinkedHashSet<>();
        for (Matcher host = HOST.matcher(json.replaceAll("\\\\[nrt]", " ")); host.find(); ) {
            List<String> labels = List.of(host.group(1).split("\\.", -1));
            String port = host.group(2) == null ? "" : host.group(2);
            int end = labels.contains("svc") ? labels.indexOf("svc") : labels.size();
            if (end >= 2 && (end < labels.size() || namespaces.contains(labels.getLast()))) {
                found.add(List.of(labels.get(end - 2), labels.get(end - 1), port));
            } else if (labels.size() <= 2 && !port.isEmpty()) {
                found.add(List.of(labels.getLast(), own, port));
            }
        }
        return found;
    }
}
