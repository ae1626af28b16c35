package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.spec.ProbeAdvice;
import dev.statefulstack.internal.systems.spec.SystemRule;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;

/**
 * MinIO. There is no default data directory: each server gets it as an argument. Sources:
 * minio/docs source/operations/concepts.rst; minio/minio issues 16696 and 18293.
 */
public final class Minio extends OtherServerBase {
    private static final String VOLUMES = "MINIO_VOLUMES";

    // Servers authenticate to each other with the root credentials.
    private static final List<Credential> CREDENTIALS = List.of(Credential.of("root credentials", Credential.Read.START)
            .variables("MINIO_(ROOT_USER|ROOT_PASSWORD|ACCESS_KEY|SECRET_KEY)")
            .shared());

    public Minio() {
        super("minio");
    }

    @Override
    public List<Credential> credentials(MapNode container) {
        return CREDENTIALS;
    }

    @Override
    public List<SystemRule> serverRules() {
        return List.of(ProbeAdvice.unsuitable(
                Rule.warning(
                        "minio-quorum-to-live",
                        "after a loss of quorum, Kubernetes restarts the remaining servers, so the quorum never recovers",
                        "minio/docs source/operations/monitoring/healthcheck-probe.rst"),
                ProbeAdvice.LIVENESS,
                "^/minio/health/cluster",
                "the probe checks the cluster's quorum",
                "probe /minio/health/live instead"));
    }

    record Running(SystemSpec spec) implements PlanAndOps {
        @Override
        public Fix scaleUp(StatefulSetPair set) {
            List<String> was = pools(set.before());
            if (addsPools(was, pools(set.after()))) {
                return Fix.steps().stopFirst(set);
            }
            if (was.isEmpty() && spec.servers(set.before()).stream().anyMatch(Running::hidesPools)) {
                return Fix.steps()
                        .before(
                                "check-pools",
                                "Check the value of MINIO_VOLUMES: MinIO cannot change the number of drives in a pool, so the new pods must"
                                        + " be a separate pool there.",
                                List.of());
            }
            return was.isEmpty()
                    ? Fix.of("keep " + pods(set)
                            + ": each pod would be a separate data store. Deploy a distributed MinIO in a new"
                            + " StatefulSet, and copy the buckets with mc mirror")
                    : Fix.of(
                            "keep " + pods(set)
                                    + ": MinIO cannot change the number of drives in a pool. Create another StatefulSet,"
                                    + " and add its pods as a second pool: a second argument, after the first one, in both StatefulSets");
        }

        @Override
        public Fix scaleDown(StatefulSetPair set) {
            List<String> was = pools(set.before());
            if (was.isEmpty()) {
                return Fix.steps()
                        .before(
                                "copy-buckets",
                                "Copy the buckets of the removed pods with mc mirror: each pod is a separate data store.",
                                List.of());
            }
            return addsPools(pools(set.after()), was)
                    ? Fix.steps()
                            .before(
                                    "decommission",
                                    "Run mc admin decommission start for the removed pool, and wait until it is complete.",
                                    List.of())
                            .stopFirst(set)
                    : Fix.of("keep " + pods(set)
                            + ": MinIO cannot change the number of drives in a pool. You can only remove a whole"
                            + " pool, after mc admin decommission");
        }

        /** The drive addresses, one string per pool; empty for a standalone server. */
        private List<String> pools(Workload set) {
            List<String> pools = new ArrayList<>();
            for (Server server : spec.servers(set)) {
                List<String> texts =
                        new ArrayList<>(List.of(server.env(VOLUMES), server.env("MINIO_DISTRIBUTED_NODES")));
                texts.addAll(Nodes.commandLine(server.container()));
                for (String text : texts) {
                    for (String word : text.split("\\s+", -1)) {
                        if (word.contains("...}") || word.contains("://")) {
                            pools.add(word);
                        }
                    }
                }
            }
            return pools;
        }

        private static boolean hidesPools(Server server) {
            return server.mayBeSetElsewhere(VOLUMES) || server.variable("MINIO_CONFIG_ENV_FILE") != null;
        }

        private static boolean addsPools(List<String> few, List<String> many) {
            return !few.isEmpty()
                    && few.size() < many.size()
                    && many.subList(0, few.size()).equals(few);
        }

        private static String pods(StatefulSetPair set) {
            int number = set.before().replicas();
            return number == 1 ? "one pod" : number + " pods";
        }
    }
}
