package dev.statefulstack.internal.ops.preflight;

import static dev.statefulstack.internal.ops.preflight.ProbeJob.tree;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.WaitingReasons;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.ClusterJob;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.yaml.Json;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Tests whether the network plugin enforces NetworkPolicies, before a server is installed that nothing else protects.
 *
 * <p>One Job listens on two ports, a policy allows only one, and a second Job connects to both. The policy closes the other port in both
 * directions, because the namespace may have policies that allow more. The listener owns it, so Kubernetes removes all three after a kill.
 */
final class PolicyProbe {
    static final String NOT_ENFORCED = "a pod has connected to a port that a NetworkPolicy closes";
    private static final int OPEN = 24690;
    private static final int CLOSED = 24691;
    private static final String LABEL = "statefulstack.dev/policy-probe";

    private final Kube kube;
    private final ProbeJob pods;
    private final ClusterJob listener;
    private final ClusterJob client;

    private PolicyProbe(Preflight preflight, Workload server) {
        kube = preflight.session.kube;
        pods = new ProbeJob(server, List.of(), List.of());
        listener = preflight.session.waiter.job(server.namespace(), pods.name() + "-listener");
        client = preflight.session.waiter.job(server.namespace(), pods.name() + "-client");
    }

    /** Throws unless the new servers without authentication would be protected. One probe stands for all of them. */
    static void check(Preflight preflight) {
        List<Workload> servers = Workload.statefulSetsIn(preflight.applied()).stream()
                .filter(set ->
                        !set.document().description().network().probeImage().isEmpty())
                .filter(set -> Workload.statefulSetsIn(preflight.before).stream()
                        .noneMatch(old ->
                                old.document().stackId().equals(set.document().stackId())))
                .toList();
        if (servers.isEmpty()) {
            return;
        }
        preflight.session.log.heading("probing whether NetworkPolicies are enforced");
        String problem = new PolicyProbe(preflight, servers.getFirst()).run();
        if (!problem.isEmpty()) {
            String names = servers.stream()
                    .map(set -> set.document().stackId())
                    .distinct()
                    .collect(Collectors.joining(", "));
            boolean isCertain = problem.equals(NOT_ENFORCED);
            preflight.refuse(
                    (isCertain
                                    ? "NetworkPolicies are not enforced: "
                                    : "it is unknown whether NetworkPolicies are enforced: ")
                            + problem + ". Nothing else would protect " + names
                            + ", whose clients need no authentication",
                    "call .secure(), or "
                            + (isCertain
                                    ? "install a network plugin that enforces NetworkPolicies"
                                    : "let the probe run")
                            + ". If every pod may read and delete the data, call .insecure() on the stack");
        }
    }

    /** Returns what was found instead of an enforced policy; empty for nothing. */
    private String run() {
        discard();
        try {
            String serve = "nc -lk -p %d -e echo ok & nc -lk -p %d -e echo ok & wait".formatted(OPEN, CLOSED);
            create(listener, serve);
            createPolicy();
            String address = Nodes.text(awaitStart(listener), "status", "podIP");
            create(
                    client,
                    "ADDRESS='" + address.replaceAll("[^0-9a-fA-F.:]", "") + "'\n"
                            + Template.load("apply/policy-probe.sh")
                                    .fill(
                                            "open",
                                            Integer.toString(OPEN),
                                            "closed",
                                            Integer.toString(CLOSED),
                                            "not-enforced",
                                            NOT_ENFORCED));
            WorkloadStatus end = client.await(ProbeJob.DEADLINE, true);
            if (end == null) {
                return client + " has disappeared";
            }
            return end.isComplete()
                    ? ""
                    : client.log(end).strip().lines().reduce((_, last) -> last).orElse(client + " has failed");
        } catch (Unknown unknown) {
            return String.valueOf(unknown.getMessage());
        } finally {
            discard();
        }
    }

    private static final class Unknown extends RuntimeException {
        private static final long serialVersionUID = 1;

        Unknown(String why) {
            super(why.strip());
        }
    }

    private void discard() {
        client.discard(true);
        listener.discard(true);
    }

    private void create(ClusterJob job, String script) {
        String image = pods.workload().document().description().network().probeImage();
        Kube.Result created = job.create(pods.running(job.name(), image, script, LABEL));
        if (job.get().isEmpty()) {
            throw new Unknown("kubectl cannot create " + job + ": " + Kube.withoutEffect(created));
        }
    }

    private void createPolicy() {
        String owner = listener.get().stream()
                .findFirst()
                .orElseThrow(() -> new Unknown(listener + " has disappeared"))
                .uid();
        Map<String, ?> selector = Json.object("matchLabels", Json.object(LABEL, pods.name()));
        List<?> peers = List.of(Json.object("podSelector", selector));
        List<?> ports = List.of(Json.object("port", OPEN, "protocol", "TCP"));
        MapNode policy = tree(
                "apiVersion",
                "networking.k8s.io/v1",
                "kind",
                "NetworkPolicy",
                "metadata",
                Json.object(
                        "name", listener.name(),
                        "ownerReferences",
                                List.of(Json.object(
                                        "apiVersion",
                                        "batch/v1",
                                        "kind",
                                        "Job",
                                        "name",
                                        listener.name(),
                                        "uid",
                                        owner))),
                "spec",
                Json.object(
                        "podSelector", selector,
                        "policyTypes", List.of("Ingress", "Egress"),
                        "ingress", List.of(Json.object("from", peers, "ports", ports)),
                        "egress", List.of(Json.object("to", peers, "ports", ports))));
        Kube.Result created = kube.call(listener.namespace(), YamlWriter.write(List.of(policy)), "apply", "-f", "-");
        if (!kube.read(listener.namespace(), "networkpolicy/" + listener.name()).isFound()) {
            throw new Unknown("kubectl cannot create its NetworkPolicy: " + Kube.withoutEffect(created));
        }
    }

    /** Returns the Job's pod when it has started. */
    private MapNode awaitStart(ClusterJob job) {
        Timer timer = job.timer();
        for (Duration start = timer.now(); ; timer.sleep(Duration.ofSeconds(1))) {
            MapNode pod = kube.get(job.namespace(), "pods", "--selector=job-name=" + job.name()).stream()
                    .map(Document::root)
                    .findFirst()
                    .orElse(null);
            if (pod != null && Nodes.text(pod, "status", "phase").matches("Running|Succeeded|Failed")) {
                return pod;
            }
            MapNode container = Nodes.maps(pod, "status", "containerStatuses").stream()
                    .findFirst()
                    .orElse(null);
            boolean lacksImage = WaitingReasons.isFailedPull(Nodes.text(container, "state", "waiting", "reason"));
            if (timer.hasPassed(
                    pod == null || lacksImage ? ProbeRun.PATIENCE : ProbeJob.DEADLINE.dividedBy(2), start)) {
                throw new Unknown(
                        pod == null
                                ? job + " has no pod, as when a quota or a policy rejects it"
                                : lacksImage
                                        ? "its image cannot be pulled: "
                                                + Nodes.text(container, "state", "waiting", "message")
                                        : "the pod of " + job + " does not start");
            }
        }
    }
}
