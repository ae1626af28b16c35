package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.ChangedObject;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.diff.Difference;
import dev.statefulstack.internal.plan.diff.KindDefaults;
import dev.statefulstack.internal.plan.diff.Values;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/**
 * A Service. Source: pkg/apis/core/validation/validation.go ValidateServiceUpdate, pkg/registry/core/service/storage
 * patchAllocatedValues.
 */
public final class ServiceChange {
    private static final String SOURCE =
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go ValidateServiceUpdate";

    private static final Rule ADDRESS = Rule.fatal(
            "service-cluster-ip-immutable",
            "a Service is either headless or has a cluster IP, and clusterIP is immutable",
            SOURCE);
    private static final Rule NONE_KEPT = Rule.warning(
            "service-headless-kept",
            "the API server silently keeps the old clusterIP: None",
            "kubernetes/kubernetes pkg/registry/core/service/storage patchAllocatedValues");
    private static final Rule LOAD_BALANCER_CLASS = Rule.fatal(
            "service-load-balancer-class-immutable", "loadBalancerClass is immutable once it is set", SOURCE);
    private static final Rule HEALTH_CHECK = Rule.fatal(
            "service-health-check-port-immutable", "healthCheckNodePort is immutable once it is allocated", SOURCE);
    private static final Rule FAMILY =
            Rule.fatal("service-ip-family-immutable", "the primary IP family is immutable", SOURCE);
    private static final Rule SELECTOR = Rule.error(
            "service-selector-misses-pods",
            "the Service loses all its endpoints, and the DNS names of its pods stop resolving as soon as DNS"
                    + " caches expire",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go ShouldPodBeInEndpoints");
    private static final Rule NOT_READY = Rule.error(
            "service-hides-not-ready",
            "members that are not ready disappear from DNS, so members that need each other to become ready never"
                    + " become ready",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go podToEndpoint");
    private static final Rule PORT_NAME = Rule.warning(
            "service-port-renamed",
            "the SRV records change to the new name immediately, and the old name no longer resolves",
            "coredns/coredns plugin/kubernetes; Kubernetes DNS specification");
    private static final Rule TARGET = Rule.warning(
            "service-target-port-gap",
            "a named targetPort is resolved in each pod, so pods without a port of that name are unreachable"
                    + " during the rolling restart",
            "kubernetes/kubernetes staging/src/k8s.io/endpointslice/utils.go FindPort");
    private static final Rule PORT_CLOSED = Rule.error(
            "service-port-closed",
            "clients that still use the port cannot connect",
            "Kubernetes documentation, Virtual IPs and Service Proxies");

    /** Fields that the API server allocates, and keeps if a later manifest omits them. */
    private static final List<String> ALLOCATED =
            List.of("clusterIPs", "ipFamilies", "ipFamilyPolicy", "healthCheckNodePort");

    private static final String NONE = "None";

    private final ChangedObject subject;
    private final Document before;
    private final Document after;
    private boolean addressSeen;

    public ServiceChange(ChangedObject subject, Document before, Document after) {
        this.subject = subject;
        this.before = before;
        this.after = after;
    }

    public void check() {
        address();
        renamedPorts();
        for (Difference difference : subject.below("spec")) {
            if (isDerived(difference)) {
                continue;
            }
            switch (difference.segment(1)) {
                case "selector" -> {
                    // Checked below, as a whole.
                }
                case "publishNotReadyAddresses" -> publishing(difference);
                case "loadBalancerClass" -> loadBalancerClass(difference);
                case "healthCheckNodePort" -> healthCheck(difference);
                case "ipFamilies" -> families(difference);
                case "ipFamilyPolicy" ->
                    allocated(
                            difference,
                            isHeadless(before)
                                    ? "pods with two addresses then count twice in the weights of SRV records"
                                    : "");
                case "ports" -> ports(difference);
                default -> allocated(difference, "");
            }
        }
        if (!subject.below("spec", "selector").isEmpty()) {
            selector();
        }
    }

    /** Whether the difference only follows from a change of the cluster IP or the type. */
    private boolean isDerived(Difference difference) {
        String field = difference.segment(1);
        boolean written =
                Nodes.find(before.root(), "spec", field) != null || Nodes.find(after.root(), "spec", field) != null;
        return !written
                || (addressSeen && List.of("clusterIP", "clusterIPs", "type").contains(field));
    }

    private void allocated(Difference difference, String what) {
        String field = difference.segment(1);
        boolean kept = (difference.after() == null || KindDefaults.isDefaulted(difference.after()))
                && (ALLOCATED.contains(field)
                        || field.equals("clusterIP")
                        || difference.path().contains("nodePort"));
        if (kept) {
            subject.add(
                    Effect.NOTHING,
                    CommonRules.KEPT,
                    difference,
                    Values.change(difference.redactor(), difference.before(), null));
        } else {
            subject.inPlace(difference, what);
        }
    }

    private static boolean isHeadless(Document service) {
        return address(service).equals(NONE);
    }

    private static String address(Document service) {
        return Nodes.text(service.root(), "spec", "clusterIP");
    }

    private static String type(Document service) {
        String type = Nodes.text(service.root(), "spec", "type");
        return type.isEmpty() ? "ClusterIP" : type;
    }

    private void address() {
        if (type(before).equals("ExternalName") || type(after).equals("ExternalName")) {
            return;
        }
        String old = address(before);
        String now = address(after);
        Spot spot = subject.pair().spot("spec", "clusterIP");
        if (old.equals(NONE) && !type(after).equals("ClusterIP")) {
            if (now.equals(NONE)) {
                addressSeen = true;
                subject.add(
                        Effect.REJECTED,
                        ADDRESS,
                        spot,
                        "clusterIP: None with the type " + type(after),
                        "keep the headless Service, and add another one of the type " + type(after));
            } else {
                reject(spot, "headless -> " + type(after));
            }
        } else if (old.equals(NONE) && now.isEmpty()) {
            addressSeen = true;
            subject.add(
                    Effect.IGNORED,
                    NONE_KEPT,
                    spot,
                    "clusterIP: None was removed, but the Service stays headless",
                    recreate());
        } else if (!now.isEmpty() && !old.equals(now)) {
            reject(spot, (old.isEmpty() ? "an allocated IP" : old) + " -> " + now);
        }
    }

    private void reject(Spot spot, String what) {
        addressSeen = true;
        if (isHeadless(before)) {
            for (StatefulSetPair set : subject.versions().sets()) {
                if (set.after().serviceName().equals(after.name())
                        && set.after().namespace().equals(after.namespace())) {
                    subject.add(
                            Effect.REJECTED,
                            ADDRESS,
                            spot,
                            what,
                            "keep clusterIP: None, which gives the pods of "
                                    + set.after().document()
                                    + " their DNS names, and add another Service for clients");
                    return;
                }
            }
        }
        subject.add(Effect.REJECTED, ADDRESS, spot, what, recreate());
    }

    private Fix recreate() {
        return Fix.steps()
                .replace(
                        after
                                + " is deleted and created again: its DNS names do not resolve in between, and resolvers may"
                                + " cache that for 30 seconds.",
                        List.of(Actions.delete(after)));
    }

    private void loadBalancerClass(Difference difference) {
        if (type(before).equals("LoadBalancer") && type(after).equals("LoadBalancer")) {
            subject.add(Effect.REJECTED, LOAD_BALANCER_CLASS, difference, difference.values(), recreate());
        } else {
            subject.inPlace(difference, "");
        }
    }

    private void healthCheck(Difference difference) {
        if (difference.after() != null && isChecked(before) && isChecked(after)) {
            subject.add(Effect.REJECTED, HEALTH_CHECK, difference, difference.values(), recreate());
        } else {
            allocated(difference, "");
        }
    }

    private static boolean isChecked(Document service) {
        return type(service).equals("LoadBalancer")
                && Nodes.text(service.root(), "spec", "externalTrafficPolicy").equals("Local");
    }

    private void families(Difference difference) {
        List<Node> old = Nodes.items(before.root(), "spec", "ipFamilies");
        List<Node> now = Nodes.items(after.root(), "spec", "ipFamilies");
        boolean primary =
                !old.isEmpty() && !now.isEmpty() && !Nodes.text(old.getFirst()).equals(Nodes.text(now.getFirst()));
        if (primary) {
            subject.add(Effect.REJECTED, FAMILY, difference, difference.values(), recreate());
        } else if (old.isEmpty() && now.size() == 1) {
            subject.add(
                    Effect.NOTHING,
                    CommonRules.KEPT,
                    difference,
                    difference.values() + "; rejected if the Service has the other IP family");
        } else {
            allocated(difference, "");
        }
    }

    private void selector() {
        Map<String, String> old = Nodes.strings(before.root(), "spec", "selector");
        Map<String, String> now = Nodes.strings(after.root(), "spec", "selector");
        List<Workload> lost = new ArrayList<>();
        boolean rolling = false;
        for (Workload workload : subject.versions().before().selected(before.namespace(), old)) {
            Workload next = subject.versions().after().same(workload);
            boolean stopsFirst = next != null
                    && Workload.selects(now, next.podLabels())
                    && new StatefulSetPair(subject.versions().pairOf(next.document()), workload, next)
                            .isTakenOverAfterStop();
            if (!stopsFirst && !Workload.selects(now, workload.podLabels())) {
                lost.add(workload);
                rolling |= next != null && Workload.selects(now, next.podLabels());
            }
        }
        Spot spot = subject.pair().spot("spec", "selector");
        boolean leadsElsewhere = !isHeadless(before)
                && !subject.versions()
                        .before()
                        .selected(before.namespace(), now)
                        .isEmpty();
        if (lost.isEmpty() || leadsElsewhere) {
            subject.add(Effect.IN_PLACE, CommonRules.IN_PLACE, spot, old + " -> " + now);
            return;
        }
        List<String> names = new ArrayList<>();
        for (Workload workload : lost) {
            names.add(workload.document().toString());
        }
        subject.add(
                Effect.AT_RISK,
                SELECTOR,
                spot,
                old + " -> " + now + ": it selects no running pod of " + String.join(", ", names)
                        + (rolling ? ", and matches none until the pods are replaced" : ""),
                rolling
                        ? "first add the new pod labels, and keep the old ones; when all pods are replaced, apply"
                                + " the new selector; then you can remove the old labels"
                        : "use labels that the pods have: those in their workload's selector never change");
    }

    private void publishing(Difference difference) {
        boolean hides =
                difference.after() == null || !Values.show(difference.after()).equals("true");
        if (hides && isHeadless(before)) {
            subject.add(
                    Effect.AT_RISK,
                    NOT_READY,
                    difference,
                    "members that are not ready are no longer published in DNS",
                    "keep publishNotReadyAddresses: true on the Service that gives members their DNS names");
        } else {
            subject.inPlace(difference, "");
        }
    }

    // ---- ports

    private void ports(Difference difference) {
        String field = difference.path().getLast();
        if (field.equals("name")) {
            subject.add(
                    Effect.IN_PLACE,
                    PORT_NAME,
                    difference,
                    difference.values(),
                    "first change the clients that use SRV records, so that they look up both names");
        } else if (isHeadless(after)) {
            allocated(difference, "clients of a headless Service connect to the pod's port directly");
        } else if (difference.after() == null && isPort(difference)) {
            closed(difference);
        } else if (field.equals("nodePort")
                && difference.before() != null
                && difference.after() != null
                && !after.isGenerated()) {
            subject.add(Effect.IN_PLACE, ExternalAddressChange.MOVED, difference, difference.values());
        } else {
            allocated(difference, "");
        }
    }

    /** Only a port that is replaced by another is certainly used by clients: many charts expose all ports of their pods. */
    private void closed(Difference difference) {
        boolean isReplaced =
                subject.below("spec", "ports").stream().anyMatch(other -> other.before() == null && isPort(other));
        if (!isReplaced) {
            subject.inPlace(difference, "clients of this port can no longer connect");
            return;
        }
        String port = Nodes.text(Objects.requireNonNull(difference.before()), "port");
        subject.add(
                Effect.AT_RISK,
                PORT_CLOSED,
                difference,
                difference.values(),
                Fix.steps()
                        .before(
                                "await-port-unused:" + after.name() + ":" + port,
                                "Wait until no client uses port " + port + " of " + after
                                        + ". Until then, keep it open next to the new one.",
                                List.of()));
    }

    /** Whether a whole port is added or removed, as opposed to one of its fields. */
    private static boolean isPort(Difference difference) {
        return difference.path().getLast().startsWith("[");
    }

    /** Reports a named targetPort that the pods get only with this change. */
    private void renamedPorts() {
        Map<String, String> selector = Nodes.strings(after.root(), "spec", "selector");
        for (Workload workload : subject.versions().before().selected(before.namespace(), selector)) {
            Workload next = subject.versions().after().same(workload);
            if (next == null) {
                continue;
            }
            for (MapNode port : Nodes.maps(after.root(), "spec", "ports")) {
                String target = Nodes.text(port, "targetPort");
                if (!target.isEmpty()
                        && portNames(next).contains(target)
                        && !portNames(workload).contains(target)) {
                    subject.add(
                            Effect.AT_RISK,
                            TARGET,
                            subject.pair().spot("spec.ports", Nodes.find(before.root(), "spec", "ports"), port),
                            "the port '" + target + "' is only in the new pods of " + next.document()
                                    + "; pods that are not replaced yet get no connections",
                            "use the port's number, or two steps: the number first, then both names");
                }
            }
        }
    }

    private static Set<String> portNames(Workload workload) {
        TreeSet<String> names = new TreeSet<>();
        for (MapNode container : workload.containers()) {
            for (MapNode port : Nodes.maps(container, "ports")) {
                names.add(Nodes.text(port, "name"));
            }
        }
        return names;
    }
}
