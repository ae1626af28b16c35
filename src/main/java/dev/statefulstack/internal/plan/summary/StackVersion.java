package dev.statefulstack.internal.plan.summary;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.BackupJobs;
import dev.statefulstack.internal.manifest.CallRecord;
import dev.statefulstack.internal.manifest.Claims;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.SecretNeeds;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.plan.Product;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.checks.ExternalAddressChange;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.ImageReference;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The objects of one stack in one version of the manifests, and the facts by which a person knows it. */
final class StackVersion {
    private final List<Document> documents;
    private final List<SystemComparison> systems;

    /** The StatefulSets; without any, the Deployments and DaemonSets. Exporters and proxies are no members. */
    private final List<Workload> members;

    private final boolean isBuiltIn;

    StackVersion(List<Document> documents, List<SystemComparison> systems) {
        this.documents = documents;
        this.systems = systems;
        List<Workload> all =
                Workload.in(documents.stream().filter(StackVersion::runsPods).toList());
        members = all.stream().anyMatch(Workload::isStatefulSet)
                ? all.stream()
                        .filter(each -> each.isStatefulSet() && !isExporter(each))
                        .toList()
                : all;
        isBuiltIn = members.stream().anyMatch(member -> systems.stream().anyMatch(system -> system.isBuiltIn(member)));
    }

    private static boolean isExporter(Workload set) {
        return set.document().isGenerated() && set.name().equals(set.document().stack() + "-metrics");
    }

    static boolean runsPods(Document document) {
        return List.of("StatefulSet", "Deployment", "DaemonSet").contains(document.kind());
    }

    List<Document> documents() {
        return documents;
    }

    /** Returns null if no object has a record that this version can read. */
    @Nullable
    CallRecord calls() {
        return documents.stream()
                .filter(Document::isGenerated)
                .map(each -> CallRecord.parse(CallRecord.textIn(each)))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }

    boolean hasOverlay() {
        return documents.stream().anyMatch(each -> each.kustomized() != null);
    }

    /** Returns whether the stack of a known system has generated it, so that its programs and Jobs are the library's. */
    boolean isBuiltIn() {
        return isBuiltIn;
    }

    /** Returns the system whose stack has generated it; null for none. */
    @Nullable
    SystemComparison system() {
        return systems.stream()
                .filter(system -> isBuiltIn && members.stream().anyMatch(system::owns))
                .findFirst()
                .orElse(null);
    }

    boolean isEmpty() {
        return documents.isEmpty();
    }

    boolean isMember(Document object) {
        return members.stream().anyMatch(member -> member.document().key().equals(object.key()));
    }

    int workloads() {
        return members.size();
    }

    boolean exists() {
        return !members.isEmpty();
    }

    boolean isGenerated() {
        return members.stream().allMatch(member -> member.document().isGenerated());
    }

    int pods() {
        return members.stream().mapToInt(Workload::replicas).sum();
    }

    boolean isAutoscaled() {
        return members.stream().anyMatch(Workload::isAutoscaled);
    }

    /** {@code PostgreSQL 18, 3 members, TLS, backups}. */
    List<String> facts() {
        Product product = product();
        List<String> facts = new ArrayList<>(List.of(
                product == null ? image() : (product.name() + " " + product.series()).strip(), size() + roles()));
        facts.addAll(features());
        facts.removeIf(String::isEmpty);
        return facts;
    }

    @Nullable
    Product product() {
        for (Workload member : members) {
            for (SystemComparison system : systems) {
                Product product = system.product(member);
                if (product != null) {
                    return product;
                }
            }
        }
        return null;
    }

    /** Without the registry and the digest, which would fill the line. */
    String image() {
        return values(member -> {
            ImageReference image = ImageReference.parse(Nodes.text(member.mainContainer(), "image"));
            return image == null ? "" : image.lastSegment() + (image.tag() == null ? "" : ":" + image.tag());
        });
    }

    /** {@code 3 members}. */
    String size() {
        if (members.stream().allMatch(member -> member.document().kind().equals("DaemonSet"))) {
            return "1 pod per node";
        }
        return isAutoscaled()
                ? "autoscaled replicas"
                : Counts.of(pods(), members.getFirst().isStatefulSet() ? "member" : "replica");
    }

    /** {@code (3 server, 3 sentinel)}, if the members have several roles. */
    private String roles() {
        Map<String, Integer> roles = new LinkedHashMap<>();
        members.forEach(member ->
                roles.merge(member.podLabels().getOrDefault(Labels.COMPONENT, ""), member.replicas(), Integer::sum));
        StringJoiner text = new StringJoiner(", ", " (", ")");
        roles.forEach((role, pods) -> text.add(pods + " " + role));
        return roles.size() < 2 || roles.containsKey("") ? "" : text.toString();
    }

    List<String> features() {
        List<String> features = new ArrayList<>();
        // On a custom system, .secure() only closes the NetworkPolicy.
        if (members.getFirst().isStatefulSet()
                && ((secureState() == SecureState.SECURE && product() != null)
                        || SecretNeeds.in(documents, systems).stream().anyMatch(need -> need.certificate() != null))) {
            features.add("TLS");
        }
        if (!BackupJobs.cronJobs(documents, BackupPaths.BACKUP).isEmpty()) {
            features.add("backups");
        }
        if (documents.stream().anyMatch(document -> document.kind().matches("(Service|Pod)Monitor"))) {
            features.add("monitoring");
        }
        return features;
    }

    /** The address for clients outside the cluster; empty for none. */
    String externalAddress() {
        return documents.stream()
                .map(each -> ExternalAddressChange.address(each, () -> documents, systems))
                .filter(address -> !address.isEmpty())
                .findFirst()
                .orElse("");
    }

    SecureState secureState() {
        return members.getFirst().document().secureState();
    }

    /** The sizes of each workload, by its name and then by what they measure. */
    Map<String, Map<String, String>> amounts() {
        Map<String, Map<String, String>> all = new TreeMap<>();
        for (Workload member : members) {
            Map<String, String> amounts = new LinkedHashMap<>();
            Node resources = Nodes.find(member.mainContainer(), "resources");
            amounts.put("CPU", Nodes.text(resources, "requests", "cpu"));
            String limit = Nodes.text(resources, "limits", "memory");
            amounts.put("memory", limit.isEmpty() ? Nodes.text(resources, "requests", "memory") : limit);
            amounts.put(
                    "storage",
                    member.claimTemplates().stream().map(Claims::size).collect(Collectors.joining(" + ")));
            amounts.put(
                    "StorageClass",
                    member.claimTemplates().stream()
                            .map(claim -> Claims.storageClass(claim).isEmpty()
                                            && Nodes.find(claim, "spec", "storageClassName") == null
                                    ? "(default)"
                                    : Claims.storageClass(claim))
                            .distinct()
                            .collect(Collectors.joining(" + ")));
            all.put(member.name(), amounts);
        }
        return all;
    }

    /** Whether it has PVCs, and keeps all of them. */
    boolean keepsVolumes(Predicate<Workload> losesThem) {
        return members.stream().anyMatch(member -> !member.claimTemplates().isEmpty())
                && members.stream().noneMatch(losesThem);
    }

    private String values(Function<Workload, String> value) {
        return members.stream().map(value).distinct().collect(Collectors.joining(", "));
    }
}
