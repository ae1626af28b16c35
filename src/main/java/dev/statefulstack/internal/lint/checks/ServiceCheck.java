package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.MemberAddress;
import dev.statefulstack.internal.manifest.MemberAddresses;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.PodIndex;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Labels;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** Checks which pods a Service selects and publishes. */
final class ServiceCheck implements ManifestCheck {
    private static final Rule NOT_PUBLISHED = Rule.warning(
            "headless-missing-publish-not-ready",
            "the DNS names of unready pods do not resolve, but members must discover each other before they are ready",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go podToEndpoint");
    private static final Rule CLIENTS = Rule.warning(
            "client-service-publishes-not-ready",
            "clients are sent to pods that are unready or terminating",
            "Kubernetes API: ServiceSpec.publishNotReadyAddresses");
    private static final Rule ANNOTATION = Rule.warning(
            "tolerate-unready-annotation",
            "Kubernetes reads only the field publishNotReadyAddresses",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go podToEndpoint");
    private static final Rule NOTHING = Rule.warning(
            "service-selects-nothing",
            "the Service has no endpoints",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go");
    static final Rule FOREIGN = Rule.warning(
            "headless-selects-foreign-pods",
            "the Service's DNS records mix pods that probably provide different services",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go");
    private static final Rule TYPE = Rule.error(
            "headless-illegal-type",
            "the API server rejects the Service: clusterIP None is valid only for the type ClusterIP",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go validateServiceClusterIPsRelatedFields");

    private static final String TOLERATE = "service.alpha.kubernetes.io/tolerate-unready-endpoints";

    /** Parts of the names of peer discovery variables. */
    private static final Pattern FINDS_MEMBERS =
            Pattern.compile("join|seed|peer|members|discover", Pattern.CASE_INSENSITIVE);

    @Override
    public void check(Inventory all) {
        Map<Document, List<Workload>> governed = new HashMap<>();
        for (Workload set : all.sets()) {
            ServiceDocument service = all.governing(set);
            if (service != null) {
                Groups.add(governed, service.document(), set);
                published(set, service, all);
            }
        }
        for (ServiceDocument service : all.services()) {
            List<Workload> sets = governed.getOrDefault(service.document(), List.of());
            check(service, sets, all);
        }
    }

    private static void published(Workload set, ServiceDocument service, Inventory all) {
        // Another rule reports a Service that is not headless.
        if (service.publishesNotReady() || service.hasClusterIp() || set.replicas() < 2) {
            return;
        }
        Set<Integer> named = new HashSet<>();
        for (MemberAddress member : all.addresses().between(set)) {
            if (member.labels().size() > 1 && member.labels().get(1).equals(service.name())) {
                named.add(member.ordinal());
            }
        }
        // A member that refers to only one other member may simply wait until that one is ready.
        boolean erlang = ErlangNames.areUnder(service.name(), set);
        boolean looksUp = looksUp(service, set, all);
        if ((named.size() > 1 || erlang || looksUp) && !set.isReadyAtOnce()) {
            // For other systems, the first pod may be able to become ready alone.
            boolean needed = looksUp
                    || erlang
                    || Quorum.votersOf(set, all) != null
                    || !set.document().isFromFile();
            service.report(
                    needed ? NOT_PUBLISHED : NOT_PUBLISHED.as(Severity.INFO),
                    "spec.publishNotReadyAddresses",
                    "members of " + set.name()
                            + (looksUp ? " discover each other through " : " connect to each other by DNS names under ")
                            + service.name()
                            + ", which publishes only ready pods",
                    "set publishNotReadyAddresses: true");
        }
    }

    /** Whether a peer discovery variable has the Service's name, which resolves to all members. */
    private static boolean looksUp(ServiceDocument service, Workload set, Inventory all) {
        for (MemberAddresses.Token token : all.addresses().others()) {
            MemberAddress.Use use = token.use();
            if (use.workload().document() == set.document()
                    && token.labels().getFirst().equals(service.name())
                    && FINDS_MEMBERS.matcher(use.variable()).find()
                    && (token.index() == 0 || Nodes.text(use.value()).charAt(token.index() - 1) != '.')) {
                return true;
            }
        }
        return false;
    }

    private static void check(ServiceDocument service, List<Workload> sets, Inventory all) {
        Document document = service.document();
        if (sets.isEmpty()
                && service.hasClusterIp()
                && service.publishesNotReady()
                && !Labels.PRIMARY.equals(service.selector().get(Labels.STATE))
                && !PodIndex.isForOnePod(service.selector())) {
            document.report(
                    hasGoverningService(service, all) ? CLIENTS : CLIENTS.as(Severity.INFO),
                    "spec.publishNotReadyAddresses",
                    service.name() + " publishes pods that are not ready",
                    "remove the field; members need it only on their headless Service");
        }
        if (Nodes.find(document.root(), "metadata", "annotations", TOLERATE) != null && !service.publishesNotReady()) {
            document.report(
                    ANNOTATION,
                    "metadata.annotations",
                    TOLERATE + " has no effect any more",
                    "set spec.publishNotReadyAddresses: true instead");
        }
        String type = service.text("type");
        if (service.isHeadless() && (type.equals("NodePort") || type.equals("LoadBalancer"))) {
            document.report(
                    TYPE,
                    "spec.type",
                    "clusterIP is None, and the type is " + type,
                    "use a headless Service for members and another one for clients");
        }
        if (service.selector().isEmpty() || service.isExternalName()) {
            return;
        }
        List<Workload> served = all.pods().servedBy(document.namespace(), service.selector());
        if (served.isEmpty() && sets.isEmpty() && all.seesPodsOf(document.namespace())) {
            document.report(
                    isForPodsHere(service, all) ? NOTHING : NOTHING.as(Severity.INFO),
                    "spec.selector",
                    "no pod in these manifests has the labels " + service.selector(),
                    "use the labels of the pods that it should route to");
        }
        if (service.isHeadless()) {
            foreign(service, sets, served, all);
        }
    }

    /** Whether the members get their DNS names from another Service, so that this one is for clients. */
    private static boolean hasGoverningService(ServiceDocument service, Inventory all) {
        for (Workload workload : all.servedBy(service)) {
            if (workload.isStatefulSet() && all.governing(workload) != null) {
                return true;
            }
        }
        return !service.document().isFromFile();
    }

    /** Whether pods lack only one label key, which a server may add to its leader at runtime, as Vault does. */
    private static boolean isLabelledLater(ServiceDocument service, Inventory all) {
        for (String key : service.selector().keySet()) {
            Map<String, String> rest = new HashMap<>(service.selector());
            rest.remove(key);
            for (Workload workload : all.pods().servedBy(service.document().namespace(), rest)) {
                if (!workload.podLabels().containsKey(key)) {
                    return true;
                }
            }
        }
        return false;
    }

    /** Whether a workload refers to the Service itself, and not to one of its pods. */
    private static boolean isCalled(ServiceDocument service, Inventory all) {
        Pattern name = Pattern.compile("(?<![\\w.-])" + Pattern.quote(service.name()) + "(?![\\w-])");
        for (Workload workload : all.workloads()) {
            for (String text : all.addressesIn(workload)) {
                if (name.matcher(text).find()) {
                    return true;
                }
            }
        }
        return false;
    }

    /**
     * Whether it nearly selects pods in the input. Otherwise it probably belongs to a disabled component, or selects a
     * label that a server sets at runtime.
     */
    private static boolean isForPodsHere(ServiceDocument service, Inventory all) {
        if (isLabelledLater(service, all)) {
            return false;
        }
        for (Workload workload : all.workloads()) {
            if (!workload.isWithoutSelector()
                    && workload.namespace().equals(service.document().namespace())
                    && isNearMiss(service.selector(), workload.podLabels(), () -> !hasClientService(workload, all))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether a selector that selects nothing is most likely meant for pods with these labels.
     *
     * @param alone whether nothing else selects the pods
     */
    static boolean isNearMiss(Map<String, String> selector, Map<String, String> labels, BooleanSupplier alone) {
        int different = 0;
        boolean near = false;
        for (Map.Entry<String, String> wanted : selector.entrySet()) {
            String label = labels.getOrDefault(wanted.getKey(), "");
            if (!label.equals(wanted.getValue())) {
                different++;
                near = !Nearest.to(wanted.getValue(), List.of(label)).isEmpty();
            }
        }
        return different == 1 && (near || alone.getAsBoolean());
    }

    private static boolean hasClientService(Workload workload, Inventory all) {
        for (ServiceDocument service : all.services()) {
            if (service.hasClusterIp()
                    && service.document().namespace().equals(workload.namespace())
                    && Workload.selects(service.selector(), workload.podLabels())) {
                return true;
            }
        }
        return false;
    }

    /** Several StatefulSets, such as racks, may share one headless Service if each has it as serviceName. */
    private static void foreign(ServiceDocument service, List<Workload> sets, List<Workload> served, Inventory all) {
        for (Workload other : served) {
            boolean named = other.isStatefulSet() && other.serviceName().equals(service.name());
            if (!named && !sets.isEmpty()) {
                service.report(
                        // If the Service only provides pod DNS names, additional pods do no harm.
                        isCalled(service, all) ? FOREIGN : FOREIGN.as(Severity.INFO),
                        "spec.selector",
                        "the headless Service of " + sets.getFirst().document() + " also selects the pods of "
                                + other.document(),
                        "use labels that only the StatefulSet's pods have");
                return;
            }
        }
    }
}
