package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.spec.ProbeAdvice;
import dev.statefulstack.internal.systems.spec.Standalone;
import dev.statefulstack.internal.systems.spec.SystemRule;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.Objects;

/** Consul servers, with the official image. */
public final class Consul extends OtherServerBase {
    /** The endpoint always returns 200, so only a command that inspects the response waits for a leader. */
    private static final String LEADER = "/v1/status/leader.*(grep|\\[|test )";

    /** The last one before 2.0. */
    private static final Version LAST = Version.of(1, 21, 0);

    public Consul() {
        super("consul");
    }

    // hashicorp/docker-consul 0.X/docker-entrypoint.sh.
    @Override
    public Data data() {
        return new Data("/consul/data", List.of("-data-dir", "data_dir"));
    }

    // The HTTP API, and DNS.
    @Override
    public List<Integer> ports() {
        return List.of(8500, 8600);
    }

    // hashicorp/consul website/content/docs/install/bootstrapping.mdx.
    @Override
    public Standalone standalone() {
        return new Standalone(
                "(?i)join",
                "keep one pod: the manifests give the servers no address to join. Add -retry-join with the headless"
                        + " Service when you scale up");
    }

    @Override
    public List<SystemRule> serverRules() {
        return List.of(
                ProbeAdvice.unsuitable(
                        Rule.warning(
                                "consul-leader-to-live",
                                "after a loss of quorum, Kubernetes restarts the remaining servers",
                                "Consul documentation: HTTP API, status; hashicorp/consul-k8s"
                                        + " charts/consul/templates/server-statefulset.yaml"),
                        ProbeAdvice.LIVENESS,
                        LEADER,
                        "the probe checks for a leader",
                        "remove the probe, or use tcpSocket"),
                ProbeAdvice.orderedStartDeadlock(
                        Rule.warning(
                                "consul-ordered-start",
                                "the servers that could elect a leader are created only when the first one is ready, so none"
                                        + " ever becomes ready",
                                "hashicorp/consul website/content/docs/install/bootstrapping.mdx"),
                        Consul::waitsForOthers,
                        LEADER));
    }

    /** A server that expects only itself elects itself. */
    private static boolean waitsForOthers(Server server) {
        return !Nodes.contains(server.container(), "bootstrap-expect=1")
                && !Nodes.contains(server.container(), "-bootstrap ");
    }

    record Running(SystemSpec spec) implements PlanAndOps {
        /**
         * A server that runs {@code consul leave} rejoins, because Kubernetes restarts its container. Autopilot removes a server
         * whose pod is deleted, as long as the others have a quorum. Source: Consul documentation: autopilot, dead server cleanup.
         */
        @Override
        public Fix scaleDown(StatefulSetPair set) {
            int next = set.before().replicas() - 1;
            return set.after().replicas() < next
                    ? Fix.of("remove one server at a time: apply replicas: " + next
                            + ", and wait until consul operator raft list-peers no"
                            + " longer lists the removed server. Removing several at once can lose the quorum")
                    : Fix.steps()
                            .after(
                                    "check-peers",
                                    "After a minute, check that consul operator raft list-peers no longer lists the removed server. End"
                                            + " with an odd number of servers.",
                                    List.of());
        }

        /** Source: Consul documentation: upgrade instructions. */
        @Override
        public Fix upgrade(StatefulSetPair set) {
            Version was = Objects.requireNonNull(spec.version(set.before()));
            Version is = Objects.requireNonNull(spec.version(set.after()));
            boolean isNewMajor = is.major() > was.major();
            int next = Math.min(was.minor() + 2, LAST.minor());
            if (isNewMajor ? !was.isAtLeast(LAST) : is.minor() > was.minor() + 2) {
                return Fix.of("upgrade to " + was.major() + "." + next
                        + " first: Consul supports upgrades across at most two minor versions"
                        + (isNewMajor
                                ? ", and to " + is.major() + ".0 from " + LAST.major() + "." + LAST.minor()
                                : ""));
            }
            return Fix.steps().before("snapshot", "Take a snapshot: consul snapshot save.", List.of());
        }

        // Consul documentation: HTTP API, status.
        @Override
        public HealthCheck health(Server server) {
            return new HealthCheck(
                            server.text("name"),
                            List.of("curl", "-s", "http://127.0.0.1:8500/v1/status/leader"),
                            "^\\s*\"",
                            answer -> answer.contains("\"\"") ? "it has no leader, so the servers have no quorum" : "")
                    .unlessToolFails();
        }
    }
}
