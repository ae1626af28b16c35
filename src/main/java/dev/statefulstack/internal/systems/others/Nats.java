package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.spec.ProbeAdvice;
import dev.statefulstack.internal.systems.spec.Standalone;
import dev.statefulstack.internal.systems.spec.SystemRule;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;

/**
 * NATS servers. Those with a PVC run JetStream, since nothing else writes to disk. The data directory is unknown: only the
 * configuration names it, and that is often in a Secret.
 */
public final class Nats extends OtherServerBase {
    /** Query parameters make the endpoint check less. */
    private static final String WHOLE = "^/healthz$";

    public Nats() {
        super("nats");
    }

    // The HTTP server for monitoring.
    @Override
    public List<Integer> ports() {
        return List.of(8222);
    }

    // NATS 2.15.1, tried: a removed server comes back after five minutes, or under a new name.
    @Override
    public List<String> identities() {
        return List.of("--server_name");
    }

    // nats-io/nats.docs running-a-nats-service/configuration/clustering/cluster_config.md.
    @Override
    public Standalone standalone() {
        return new Standalone(
                "route",
                "keep one pod: without routes, clients of one server do not get the messages of another. Add a cluster block with"
                        + " routes when you scale up");
    }

    @Override
    public List<SystemRule> serverRules() {
        return List.of(
                ProbeAdvice.unsuitable(
                        Rule.warning(
                                "nats-quorum-to-live",
                                "after a loss of quorum, Kubernetes restarts the remaining servers",
                                "NATS 2.15.1, tried: 503 while one of three servers runs; nats-io/k8s"
                                        + " helm/charts/nats/values.yaml"),
                        Nats::runsJetStream,
                        ProbeAdvice.LIVENESS,
                        WHOLE,
                        "the probe checks that JetStream has a leader",
                        "probe /healthz?js-enabled-only=true instead"),
                ProbeAdvice.orderedStartDeadlock(
                        Rule.warning(
                                "nats-ordered-start",
                                "the pods that could elect a leader are created only when the first one is ready, so none"
                                        + " ever becomes ready",
                                "nats-io/k8s issue 594; NATS 2.15.1, tried: 503 while one of three servers runs"),
                        Nats::runsJetStream,
                        WHOLE));
    }

    private static boolean runsJetStream(Server server) {
        return server.replicas() > 1 && !server.set().claimTemplates().isEmpty();
    }

    record Running(SystemSpec spec) implements PlanAndOps {
        // nats-io/nats.docs jetstream_clustering/administration.md.
        @Override
        public Fix scaleUp(StatefulSetPair set) {
            return manualSteps(
                    set, "", "Existing streams keep their replicas. Change them with nats stream edit --replicas.");
        }

        @Override
        public Fix scaleDown(StatefulSetPair set) {
            return manualSteps(
                    set,
                    "Run nats server cluster peer-remove %s; otherwise it keeps counting toward the quorum.",
                    "Wait five minutes before you add %s again: until then, the other servers reject its name.");
        }

        @Override
        public HealthCheck health(Server server) {
            return new HealthCheck(
                            server.text("name"),
                            List.of("wget", "-qO-", "http://127.0.0.1:8222/healthz"),
                            "\"status\"|HTTP/1.1 503",
                            answer -> answer.contains("\"ok\"")
                                    ? ""
                                    : "it is unhealthy: it sees no JetStream leader, or has not caught up with it yet")
                    .unlessToolFails();
        }
    }
}
