package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.ops.doctor.DiagnosedProblem.Kind;
import java.util.ArrayList;
import java.util.List;

/** Problems with the pods' DNS names, which come from the StatefulSet's headless Service. */
final class DnsProblems {
    private final DiagnosedSet members;
    private final String name;
    private final List<DiagnosedProblem> problems = new ArrayList<>();

    private DnsProblems(DiagnosedSet members) {
        this.members = members;
        name = members.set().serviceName();
    }

    static List<DiagnosedProblem> of(DiagnosedSet members) {
        DnsProblems names = new DnsProblems(members);
        if (!names.name.isEmpty() && members.live().isReadable("Service")) {
            names.service();
            members.pods().forEach(names::host);
        }
        return names.problems;
    }

    private void service() {
        Document found = members.live().find("Service", members.set().namespace(), name);
        if (found == null) {
            add(
                    "the Service " + name + " does not exist",
                    "without it, the pods have no DNS records",
                    "get",
                    "services");
            return;
        }
        ServiceDocument service = new ServiceDocument(found);
        if (!service.isHeadless()) {
            add(
                    "the Service " + name + " is not headless: it has the cluster IP " + service.text("clusterIP"),
                    "only a Service with clusterIP: None gives each pod a DNS record. The field is immutable, so delete the"
                            + " Service and apply it again",
                    "get",
                    "service",
                    name,
                    "-o",
                    "yaml");
        }
        if (!members.isSelectedBy(service.selector())) {
            add(
                    "the Service " + name + " selects " + service.selector() + ", but the pods have the labels "
                            + members.set().podLabels(),
                    "pods that it does not select have no DNS records",
                    "get",
                    "pods",
                    "--show-labels");
        } else if (members.live().isReadable("EndpointSlice")) {
            endpoints(service);
        }
    }

    /** Pods that are not ready have endpoints too, but no DNS records unless the Service sets publishNotReadyAddresses. */
    private void endpoints(ServiceDocument service) {
        for (LivePod pod : members.pods()) {
            String address = pod.status("podIP");
            if (pod.isRunning()
                    && !address.isEmpty()
                    && members.live().endpoints(service.document(), pod).isEmpty()) {
                problems.add(DiagnosedSet.problem(
                        Kind.CAUSE,
                        pod,
                        "the Service " + name + " selects it, but has no endpoint with its address " + address,
                        "without an endpoint the pod has no DNS record; the EndpointSlice controller should create one",
                        "get",
                        "endpointslices",
                        "-l",
                        "kubernetes.io/service-name=" + name));
            }
        }
        if (members.set().replicas() > 1
                && members.ready() == 0
                && members.pods().stream().anyMatch(LivePod::isRunning)
                && !service.text("publishNotReadyAddresses").equals("true")) {
            problems.add(members.problem(
                    Kind.NOT_READY,
                    "the Service " + name + " publishes no DNS records for pods that are not ready",
                    "members that need each other to become ready are deadlocked; set publishNotReadyAddresses",
                    "patch",
                    "service",
                    name,
                    "-p",
                    "{\"spec\":{\"publishNotReadyAddresses\":true}}"));
        }
    }

    /** Hostname and subdomain are set when the pod is created, and a recreated StatefulSet adopts the old pods. */
    private void host(LivePod pod) {
        String host = pod.spec("hostname") + "." + pod.spec("subdomain");
        if (!host.equals(pod.name() + "." + name)) {
            problems.add(DiagnosedSet.problem(
                    Kind.CAUSE,
                    pod,
                    "its DNS name is " + host + ", but its peers look up " + pod.name() + "." + name,
                    "a pod's hostname and subdomain are immutable; its replacement gets them from the StatefulSet",
                    "delete",
                    "pod",
                    pod.name()));
        }
    }

    private void add(String what, String why, String... next) {
        problems.add(members.problem(Kind.CAUSE, what, why, next));
    }
}
