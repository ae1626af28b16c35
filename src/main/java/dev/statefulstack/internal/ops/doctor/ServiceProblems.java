package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServiceDocument;
import dev.statefulstack.internal.ops.doctor.DiagnosedProblem.Kind;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Problems of client Services and PodDisruptionBudgets. */
final class ServiceProblems {
    /** Values of the labels that a failover manager puts on running pods. */
    private static final Pattern PRIMARY = Pattern.compile("primary|master|leader");

    private static final Pattern REPLICA = Pattern.compile("replica|slave|standby|secondary|follower");

    /** Seconds that the controller may take to add a ready pod to the endpoints. */
    private static final int SYNC_DELAY = 30;

    private final DiagnosedSet members;
    private final LiveObjects live;
    private final ServiceDocument service;
    private final Selections.Backends backends;

    private ServiceProblems(DiagnosedSet members, Selections.Backends backends) {
        this.members = members;
        this.backends = backends;
        live = members.live();
        service = backends.service();
    }

    static List<DiagnosedProblem> of(DiagnosedSet members) {
        List<DiagnosedProblem> reasons = new ArrayList<>();
        for (Selections.Backends backends : members.services()) {
            ServiceDocument service = backends.service();
            if (!service.isHeadless()
                    && !service.isExternalName()
                    && !service.name().equals(members.set().serviceName())) {
                new ServiceProblems(members, backends).addTo(reasons);
            }
        }
        missing(members, reasons);
        for (Document budget : members.budgets()) {
            if (Nodes.text(budget.root(), "status", "disruptionsAllowed").equals("0")) {
                budget(members, budget, reasons);
            }
        }
        return reasons;
    }

    /** The client Services that the StatefulSet's stack generates, and that do not exist. */
    private static void missing(DiagnosedSet members, List<DiagnosedProblem> reasons) {
        if (!members.live().isReadable("Service")) {
            return;
        }
        members.systems().stream()
                .flatMap(system -> system.clientServicesOf(members.set()).stream())
                .distinct()
                .filter(name -> members.live().find("Service", members.set().namespace(), name) == null)
                .forEach(name -> reasons.add(members.problem(
                        Kind.UNRELATED,
                        "the client Service " + name + " does not exist",
                        "clients that use its name cannot connect; apply all manifests of the stack again",
                        "get",
                        "services")));
    }

    /** The Service may also select pods of other StatefulSets, so its endpoints decide if they are readable. */
    private void addTo(List<DiagnosedProblem> reasons) {
        if (live.isReadable("EndpointSlice") && live.hasReadyEndpoint(service.document())) {
            missingEndpoints(reasons);
            return;
        }
        DiagnosedProblem reason = service.selector().isEmpty() ? withoutSelector() : withoutEndpoints();
        if (reason != null) {
            reasons.add(reason);
        }
    }

    private void missingEndpoints(List<DiagnosedProblem> reasons) {
        // A Service may select one pod of a large StatefulSet, or the pods of many.
        for (LivePod pod : backends.pods().size() < members.pods().size() ? backends.pods() : members.pods()) {
            long since = pod.readinessChanged();
            if (pod.isReady()
                    && !pod.isBeingDeleted()
                    && members.has(pod)
                    && since > 0
                    && live.now() - since > SYNC_DELAY
                    && pod.hasLabels(service.selector())
                    && live.endpoints(service.document(), pod).stream().noneMatch(SliceEndpoint::isReady)) {
                String what =
                        "it is ready, but is not an endpoint of the Service " + service.name() + ", which selects it";
                reasons.add(DiagnosedSet.problem(Kind.UNRELATED, pod, what, "it gets no requests", endpointSlices()));
            }
        }
    }

    private @Nullable DiagnosedProblem withoutSelector() {
        if (!live.isReadable("EndpointSlice")) {
            return null;
        }
        return unreachable(
                members.ready() == 0 ? Kind.CONSEQUENCE : Kind.NOT_READY,
                "it has no selector and no endpoints",
                "a failover manager such as Patroni points it at the primary, so there may be no primary",
                logs());
    }

    private @Nullable DiagnosedProblem withoutEndpoints() {
        boolean isOfTemplate = members.set()
                .podLabels()
                .entrySet()
                .containsAll(service.selector().entrySet());
        if (!live.isReadable("Pod")) {
            return members.ready() == 0 ? noneReady() : null;
        }
        if (backends.ready() > 0) {
            return live.isReadable("EndpointSlice")
                    ? unreachable(Kind.CAUSE, "it selects ready pods, but has no endpoints", "", endpointSlices())
                    : null;
        }
        if (!backends.pods().isEmpty() || isOfTemplate) {
            return members.isFullyReady() && backends.pods().isEmpty() ? null : noneReady();
        }
        for (Map.Entry<String, String> label : service.selector().entrySet()) {
            if (members.set().podLabels().containsKey(label.getKey())) {
                continue;
            }
            String none = "no pod has the label " + label.getKey() + "=" + label.getValue();
            if (PRIMARY.matcher(label.getValue()).matches()) {
                Kind kind = members.ready() == 0 ? Kind.CONSEQUENCE : Kind.NOT_READY;
                return unreachable(
                        kind, "there is no primary: " + none, "that is normal only during a failover", logs());
            }
            if (REPLICA.matcher(label.getValue()).matches()) {
                return members.set().replicas() == 1
                        ? null
                        : unreachable(Kind.CONSEQUENCE, "there is no replica: " + none, "", logs());
            }
            if (label.getKey().equals(LivePod.NAME_LABEL) && !members.isFullyReady()) {
                return noneReady();
            }
        }
        return members.problem(
                Kind.CAUSE,
                "the Service " + service.name() + " selects no pod: its selector is " + service.selector()
                        + ", but the pods have the labels " + members.set().podLabels(),
                "its clients cannot connect",
                "get",
                "service",
                service.name(),
                "-o",
                "yaml");
    }

    private DiagnosedProblem noneReady() {
        return unreachable(Kind.CONSEQUENCE, "no pod behind it is ready", "", "get", "pods", "-o", "wide");
    }

    private DiagnosedProblem unreachable(Kind kind, String because, String why, String... next) {
        return members.problem(
                kind, "clients of the Service " + service.name() + " cannot connect: " + because, why, next);
    }

    private String[] logs() {
        return new String[] {"logs", "statefulset/" + members.set().name(), "--all-containers", "--tail=50"};
    }

    private String[] endpointSlices() {
        return new String[] {"get", "endpointslices", "-l", "kubernetes.io/service-name=" + service.name()};
    }

    /** While any pod that a PodDisruptionBudget covers is being replaced, it is normal that no disruption is allowed. */
    private static void budget(DiagnosedSet members, Document budget, List<DiagnosedProblem> reasons) {
        boolean isFull = Nodes.integer(budget.root(), 0, "status", "currentHealthy")
                >= Nodes.integer(budget.root(), 0, "status", "expectedPods");
        if (members.isFullyReady() && !isFull) {
            return;
        }
        reasons.add(members.problem(
                members.isFullyReady() ? Kind.UNRELATED : Kind.CONSEQUENCE,
                "the PodDisruptionBudget " + budget.name() + " blocks evictions"
                        + (members.isFullyReady() ? ", although all pods are ready" : " until more pods are ready"),
                "nodes cannot be drained",
                "describe",
                "pdb",
                budget.name()));
    }
}
