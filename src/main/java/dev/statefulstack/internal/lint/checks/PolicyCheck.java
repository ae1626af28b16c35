package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.MemberAddress;
import dev.statefulstack.internal.manifest.Policies;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.manifest.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** Checks for NetworkPolicies that block traffic between members, or from a load balancer. */
final class PolicyCheck implements ManifestCheck {
    private static final Rule BLOCKS_MEMBERS = Rule.warning(
            "policy-parts-members",
            "a pod that a NetworkPolicy selects accepts only explicitly allowed traffic, so the members cannot form a cluster",
            "Kubernetes documentation: network policies; hashicorp/vault-helm issue 481");

    static final Rule NO_DNS = Rule.warning(
            "policy-blocks-dns",
            "members connect to each other by DNS name, and a pod that an egress policy selects sends only explicitly allowed"
                    + " traffic",
            "Kubernetes documentation: network policies; apache/couchdb-helm issue 48");

    private static final Rule BLOCKS_EXTERNAL = Rule.warning(
                    "policy-blocks-external-clients",
                    "clients outside the Kubernetes cluster match no pod or namespace selector, so their connections time out",
                    "Kubernetes documentation: network policies")
            .fixInJava(
                    "for PostgreSQL, RabbitMQ or Kafka, call .external(...) instead of editing the Service. Otherwise add a NetworkPolicy with an ipBlock");

    @Override
    public void check(Inventory all) {
        Map<Document, List<Document>> policies = Policies.selecting(all.workloads(), all);
        for (Workload set : all.sets()) {
            List<MemberAddress> members = all.addresses().between(set);
            if (set.replicas() > 1 && !members.isEmpty()) {
                check(set, members, policies.getOrDefault(set.document(), List.of()));
            }
        }
        for (ServiceDocument service : all.services()) {
            if (service.text("type").matches("LoadBalancer|NodePort")) {
                all.servedBy(service).stream()
                        .filter(set -> blocks(service, set, policies.getOrDefault(set.document(), List.of())))
                        .findFirst()
                        .ifPresent(
                                set -> service.report(
                                        BLOCKS_EXTERNAL,
                                        "spec.type",
                                        "the NetworkPolicy of " + set.name()
                                                + " admits only pods to the ports of this Service",
                                        "add an ingress rule with the clients' addresses as ipBlock, and set externalTrafficPolicy: Local"));
            }
        }
    }

    /** A Service with one open port may keep its others for pods. */
    private static boolean blocks(ServiceDocument service, Workload set, List<Document> selecting) {
        Policies ingress = Policies.ingress(set, selecting);
        return !service.ports().isEmpty()
                && service.ports().stream()
                        .noneMatch(port ->
                                ingress.allowsExternalClients(ServiceDocument.target(port, set.allContainers())));
    }

    private static void check(Workload set, List<MemberAddress> members, List<Document> selecting) {
        TreeSet<String> ports = new TreeSet<>();
        for (MemberAddress member : members) {
            ports.addAll(member.ports());
        }
        Policies out = Policies.egress(set, selecting);
        for (Policies policies : List.of(Policies.ingress(set, selecting), out)) {
            List<String> closed = new ArrayList<>();
            for (String port : ports) {
                if (!policies.allowsMembers(port)) {
                    closed.add(port);
                }
            }
            if (!closed.isEmpty()) {
                policies.policies()
                        .getFirst()
                        .report(
                                BLOCKS_MEMBERS,
                                "spec",
                                "traffic between the pods of " + set.name() + " is blocked on "
                                        + String.join(", ", closed),
                                "allow these ports " + (policies == out ? "to" : "from") + " pods with the labels "
                                        + set.selector());
            }
        }
        if (!out.allowsDns()) {
            out.policies()
                    .getFirst()
                    .report(
                            NO_DNS,
                            "spec",
                            "DNS queries from the pods of " + set.name() + " are blocked",
                            "allow UDP and TCP port 53 to the pods k8s-app=kube-dns in the namespace kube-system");
        }
    }
}
