package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Nearest;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.MemberAddress;
import dev.statefulstack.internal.manifest.MemberAddresses;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Names;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Checks that peer addresses refer to pods that will exist. */
final class PeerAddresses implements ManifestCheck {
    private static final Rule ORDINAL = Rule.error(
            "peer-ordinal-out-of-range",
            "no pod will ever have this name, so the other members wait for it forever",
            "kubernetes/kubernetes pkg/controller/statefulset/stateful_set_utils.go getStartOrdinal, getEndOrdinal");
    private static final Rule SERVICE = Rule.error(
            "peer-wrong-service",
            "pods have DNS names only under the Service in their StatefulSet's serviceName",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go ShouldSetHostname");
    private static final Rule NAMESPACE = Rule.error(
            "peer-wrong-namespace",
            "the name does not resolve, or resolves to a pod of another stack",
            "Kubernetes DNS specification");
    private static final Rule MALFORMED = Rule.error(
            "peer-malformed-fqdn",
            "pod DNS names are <pod>.<service>.<namespace>.svc.<cluster domain>; other forms do not resolve",
            "coredns plugin/kubernetes/parse.go");
    private static final Rule BARE = Rule.error(
            "peer-bare-hostname",
            "a bare pod name resolves only within that pod",
            "kubernetes/kubernetes pkg/kubelet/kubelet_pods.go managedHostsFileContent; Kubernetes DNS specification");
    private static final Rule PORT = Rule.warning(
            "peer-port-not-exposed",
            "neither the pods nor their Service declare the port, so most likely nothing listens there",
            "Kubernetes API: containerPort");
    private static final Rule CLIENT_SERVICE = Rule.warning(
            "peer-via-client-service",
            "the address routes to any ready member, possibly to the caller itself",
            "Kubernetes DNS specification");
    private static final Rule DOMAINS = Rule.warning(
            "peer-cluster-domain-mixed",
            "a Kubernetes cluster has only one DNS domain, so names under another domain do not resolve",
            "kubernetes/kubernetes pkg/kubelet/network/dns/dns.go generateSearchesForDNSClusterFirst");
    private static final Rule SRV = Rule.error(
            "srv-name-unknown", "only named ports of a Service have SRV records", "Kubernetes DNS specification");

    private static final Rule NO_NAMES = Rule.error(
            "headless-deploy-pod-name",
            "pods of a Deployment have no ordinals and no stable DNS names",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go ShouldSetHostname");

    @Override
    public void check(Inventory all) {
        Domains domains = new Domains(all.addresses().members());
        Map<Document, Set<String>> declared = new HashMap<>();
        for (MemberAddress member : all.addresses().members()) {
            if (member.owner().isDeployment()) {
                deployment(member, all);
            } else if (!domains.isElsewhere(member) && set(member, all)) {
                ports(member, all, declared);
                domain(member, domains);
            }
        }
        for (MemberAddresses.Token token : all.addresses().others()) {
            if (token.labels().getFirst().startsWith("_")) {
                srv(token, all);
            } else if (isOwnName(token)) {
                own(token, all);
            } else if (!elsewhere(token, all) && token.listed()) {
                clientService(token, all);
            }
        }
    }

    /** Whether a pod refers to its own DNS name: {@code $(POD_NAME).kafka-headless.production.svc}. */
    private static boolean isOwnName(MemberAddresses.Token token) {
        String text = Nodes.text(token.use().value());
        int end = token.index() - 2;
        int start = text.lastIndexOf("$(", token.index());
        if (start < 0 || !text.startsWith(").", end)) {
            return false;
        }
        String variable = text.substring(start + 2, end);
        for (MapNode container : token.use().workload().containers()) {
            MapNode source = Nodes.named(Nodes.maps(container, "env"), variable);
            if (source != null
                    && Nodes.text(source, "valueFrom", "fieldRef", "fieldPath").equals("metadata.name")) {
                return true;
            }
        }
        return false;
    }

    private static void own(MemberAddresses.Token token, Inventory all) {
        Workload set = token.use().workload();
        List<String> labels = token.labels();
        if (elsewhere(token, all)
                || labels.size() < 3
                || !labels.get(1).equals(set.namespace())
                || all.governing(set) == null) {
            return;
        }
        String service = labels.get(0);
        // Another rule reports a typo in the name.
        boolean slip = all.service(set.namespace(), service) == null
                && !Nearest.to(service, List.of(set.serviceName()), 2).isEmpty();
        if (!slip && !service.equals(set.serviceName())) {
            token.report(
                    SERVICE,
                    "the DNS names of the pods of " + set.name() + " are under " + set.serviceName(),
                    "write " + set.serviceName() + "." + set.namespace() + ".svc");
        }
    }

    private static void deployment(MemberAddress member, Inventory all) {
        List<String> labels = member.labels();
        Workload deployment = member.owner();
        if (labels.size() > 1 && all.service(deployment.namespace(), labels.get(1)) != null) {
            member.report(
                    NO_NAMES,
                    deployment.name() + " is a Deployment",
                    "use the name of a Service that selects its pods, or a StatefulSet");
        }
    }

    /** Reports a wrong name, and returns whether the name is valid. */
    private static boolean set(MemberAddress member, Inventory all) {
        Workload set = member.owner();
        if (set.replicas() == 0) {
            // The StatefulSet is scaled to zero, so its addresses are not in use.
            return false;
        }
        List<String> labels = member.labels();
        String service = set.serviceName();
        int size = labels.size();
        if (!set.hasOrdinal(member.ordinal())
                && !(member.ordinal() > set.firstOrdinal() && Autoscaling.isScaled(set, all))) {
            int last = set.firstOrdinal() + set.replicas() - 1;
            return wrong(
                    member,
                    ORDINAL,
                    set.name() + " has the ordinals " + set.firstOrdinal() + " to " + last,
                    "use an ordinal in that range, or change replicas if the list is derived from it");
        }
        if (size == 1) {
            return (set.replicas() == 1 && member.isBetweenMembers())
                    || wrong(
                            member,
                            BARE,
                            "the pod name is not followed by the name of its Service",
                            "write " + labels.get(0) + "." + (service.isEmpty() ? "<service>" : service));
        }
        if (!service.isEmpty() && all.governing(set) == null && set.document().isFromFile()) {
            // Another rule reports the missing Service, and serviceName may be the wrong name.
            return false;
        }
        if (!labels.get(1).equals(service)) {
            return wrong(
                    member,
                    SERVICE,
                    service.isEmpty()
                            ? set.name() + " has no serviceName"
                            : "the DNS names of the pods of " + set.name() + " are under " + service,
                    "write " + labels.get(0) + "." + (service.isEmpty() ? "<service>" : service));
        }
        if (size > 2 && labels.get(2).equals("svc") && !set.namespace().equals("svc")) {
            return wrong(
                    member,
                    MALFORMED,
                    "the namespace is missing",
                    "write " + labels.get(0) + "." + service + "." + namespace(set) + ".svc");
        }
        if (size > 2 && !set.namespace().isEmpty() && !labels.get(2).equals(set.namespace())) {
            return wrong(
                    member,
                    NAMESPACE,
                    set.name() + " is in the namespace " + set.namespace(),
                    "write " + labels.get(0) + "." + service + "." + set.namespace());
        }
        if (size > 3 && !labels.get(3).equals("svc")) {
            return wrong(
                    member,
                    MALFORMED,
                    "'svc' is missing after the namespace",
                    "write " + labels.get(0) + "." + service + "." + labels.get(2) + ".svc");
        }
        return true;
    }

    private static boolean wrong(MemberAddress member, Rule rule, String why, String fix) {
        member.report(rule, why, fix);
        return false;
    }

    private static String namespace(Workload set) {
        return set.namespace().isEmpty() ? "<namespace>" : set.namespace();
    }

    /** @param declared caches the ports of each StatefulSet */
    private static void ports(MemberAddress member, Inventory all, Map<Document, Set<String>> declared) {
        if (member.ports().isEmpty()) {
            return;
        }
        Set<String> known = declared.get(member.owner().document());
        if (known == null) {
            known = declared(member.owner(), all);
            declared.put(member.owner().document(), known);
        }
        // Declaring ports is optional, and without any there is nothing to compare.
        if (known.isEmpty()) {
            return;
        }
        for (String port : member.ports()) {
            if (Names.isDecimal(port, 5) && !known.contains(port)) {
                member.report(
                        PORT,
                        "no container of " + member.owner().name() + " declares the port " + port,
                        "use a port of the pods, or declare this one");
                return;
            }
        }
    }

    /** Returns the container ports of a StatefulSet and, if there are any, the ports of its Service. */
    private static Set<String> declared(Workload set, Inventory all) {
        Set<String> declared = new HashSet<>();
        for (MapNode container : set.allContainers()) {
            for (MapNode port : Nodes.maps(container, "ports")) {
                declared.add(Nodes.text(port, "containerPort"));
            }
        }
        ServiceDocument service = declared.isEmpty() ? null : all.governing(set);
        if (service != null) {
            for (MapNode port : service.ports()) {
                declared.add(Nodes.text(port, "port"));
                declared.add(Nodes.text(port, "targetPort"));
            }
        }
        return declared;
    }

    private static void domain(MemberAddress member, Domains domains) {
        String usual = domains.usual(member);
        if (!member.domain().isEmpty() && !member.domain().equals(usual) && domains.isFirst(member)) {
            member.report(
                    DOMAINS,
                    "other addresses use the cluster domain " + usual,
                    "use the kubelet's clusterDomain everywhere");
        }
    }

    /** The cluster domains in the addresses of each StatefulSet. */
    private static final class Domains {
        private final Map<Document, Map<String, Set<Integer>>> ordinals = new HashMap<>();
        private final Set<Document> reported = new HashSet<>();

        Domains(List<MemberAddress> members) {
            for (MemberAddress member : members) {
                String domain = member.domain();
                if (!domain.isEmpty()) {
                    add(member, domain);
                }
            }
        }

        private void add(MemberAddress member, String domain) {
            Map<String, Set<Integer>> own = ordinals.get(member.owner().document());
            if (own == null) {
                own = new LinkedHashMap<>();
                ordinals.put(member.owner().document(), own);
            }
            Set<Integer> named = own.get(domain);
            if (named == null) {
                named = new HashSet<>();
                own.put(domain, named);
            }
            named.add(member.ordinal());
        }

        /** Returns the domain that occurs first. */
        String usual(MemberAddress member) {
            Map<String, Set<Integer>> own = ordinals.get(member.owner().document());
            return own == null ? "" : own.keySet().iterator().next();
        }

        /** One ordinal under two domains means two Kubernetes clusters, each with a StatefulSet of that name. */
        boolean isElsewhere(MemberAddress member) {
            String domain = member.domain();
            String usual = usual(member);
            if (domain.isEmpty() || domain.equals(usual)) {
                return false;
            }
            Map<String, Set<Integer>> own = ordinals.getOrDefault(member.owner().document(), new HashMap<>());
            return !Collections.disjoint(
                    own.getOrDefault(domain, new HashSet<>()), own.getOrDefault(usual, new HashSet<>()));
        }

        boolean isFirst(MemberAddress member) {
            return reported.add(member.owner().document());
        }
    }

    /** {@code _kafka._tcp.kafka-headless.production.svc}. */
    private static void srv(MemberAddresses.Token token, Inventory all) {
        List<String> labels = token.labels();
        if (labels.size() < 3 || !labels.get(1).startsWith("_")) {
            return;
        }
        String namespace =
                labels.size() > 3 ? labels.get(3) : token.use().workload().namespace();
        ServiceDocument service = all.service(namespace, labels.get(2));
        if (service == null) {
            return;
        }
        String name = labels.get(0).substring(1);
        String protocol = labels.get(1).substring(1).toUpperCase(Locale.ROOT);
        for (MapNode port : service.ports()) {
            String own = Nodes.text(port, "protocol");
            if (Nodes.text(port, "name").equals(name) && (own.isEmpty() ? "TCP" : own).equals(protocol)) {
                return;
            }
        }
        token.report(
                SRV,
                service.name() + " has no port " + name + "/" + protocol,
                "use one of its ports " + names(service));
    }

    private static String names(ServiceDocument service) {
        StringBuilder names = new StringBuilder();
        for (MapNode port : service.ports()) {
            names.append(names.length() == 0 ? "" : ", ").append(Nodes.text(port, "name"));
        }
        return "(" + names + ")";
    }

    /**
     * Reports an address that has the StatefulSet's own Service with another namespace. Remote members may be intended if
     * that namespace has the Service too, or if the list also has local members.
     */
    private static boolean elsewhere(MemberAddresses.Token token, Inventory all) {
        MemberAddress.Use use = token.use();
        Workload set = use.workload();
        List<String> labels = token.labels();
        if (!set.isStatefulSet()
                || set.namespace().isEmpty()
                || labels.size() < 3
                || !labels.get(2).equals("svc")
                || !labels.get(0).equals(set.serviceName())
                || labels.get(1).equals(set.namespace())
                || all.service(labels.get(1), labels.get(0)) != null
                || namesOwn(Nodes.text(use.value()), labels.get(0), labels.get(1))) {
            return false;
        }
        token.report(
                NAMESPACE,
                set.name() + " and its Service are in the namespace " + set.namespace(),
                "write " + labels.get(0) + "." + set.namespace() + ".svc");
        return true;
    }

    /** Whether the Service's name also occurs without that namespace. */
    private static boolean namesOwn(String text, String service, String namespace) {
        String foreign = service + "." + namespace + ".";
        for (int at = text.indexOf(service); at >= 0; at = text.indexOf(service, at + 1)) {
            if (!text.startsWith(foreign, at)) {
                return true;
            }
        }
        return false;
    }

    private static void clientService(MemberAddresses.Token token, Inventory all) {
        MemberAddress.Use use = token.use();
        Workload set = use.workload();
        if (!set.isStatefulSet()) {
            return;
        }
        ServiceDocument service = named(token.labels(), set, all);
        if (service != null && service.hasClusterIp() && Workload.selects(service.selector(), set.podLabels())) {
            token.report(
                    CLIENT_SERVICE,
                    service.name() + " is one address for all members",
                    "list each member's DNS name, or use their headless Service"
                            + (set.serviceName().isEmpty() ? "" : " " + set.serviceName()));
        }
    }

    private static @Nullable ServiceDocument named(List<String> labels, Workload from, Inventory all) {
        boolean here = labels.size() < 2 || labels.get(1).equals(from.namespace());
        return here ? all.service(from.namespace(), labels.get(0)) : null;
    }
}
