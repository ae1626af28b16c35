package dev.statefulstack.catalog;

import dev.statefulstack.change.Credential;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.check.Rule;
import dev.statefulstack.manifest.Nodes;
import dev.statefulstack.manifest.Server;
import dev.statefulstack.manifest.Workload;
import dev.statefulstack.system.Probes;
import dev.statefulstack.system.SystemSpec;
import dev.statefulstack.tree.Node;
import java.util.ArrayList;
import java.util.List;

/**
 * What is true of MinIO's servers. Nothing is said of their data: each one is told its directory. Sources:
 * minio/docs source/operations/concepts.rst; minio/minio issues 16696 and 18293.
 */
final class Minio {
    private static final String VOLUMES = "MINIO_VOLUMES";

    static final SystemSpec SPEC = SystemSpec.of("minio")
            // Servers authenticate to each other with the root credentials.
            .credentials(Credential.of("root credentials", Credential.Read.START)
                    .variables("MINIO_(ROOT_USER|ROOT_PASSWORD|ACCESS_KEY|SECRET_KEY)")
                    .shared())
            .growing(Minio::grow)
            .shrinking(Minio::shrink)
            .rules(Probes.wrong(
                    Rule.warning(
                            "minio-quorum-to-live",
                            "where too few members run, Kubernetes restarts those that are left, so the others never find enough",
                            "minio/docs source/operations/monitoring/healthcheck-probe.rst"),
                    Probes.LIVENESS,
                    "^/minio/health/cluster",
                    "the probe asks whether enough members run",
                    "ask /minio/health/live"));

    private Minio() {}

    private static Remedy grow(StatefulSetPair set) {
        List<String> was = pools(set.before());
        if (isPoolMore(was, pools(set.after()))) {
            return Remedy.steps().stopFirst(set);
        }
        if (was.isEmpty() && SPEC.servers(set.before()).stream().anyMatch(Minio::hidesPools)) {
            return Remedy.steps()
                    .before(
                            "Look where MINIO_VOLUMES is: MinIO never changes the number of drives of a pool, so new pods need a"
                                    + " pool of their own there.",
                            List.of());
        }
        return was.isEmpty()
                ? Remedy.fix("keep " + pods(set)
                        + ": each pod would be a store of its own. Make a distributed MinIO in a set"
                        + " of its own, and copy the buckets with mc mirror")
                : Remedy.fix(
                        "keep " + pods(set) + ": MinIO never changes the number of drives of a pool. Make another set,"
                                + " and name its pods in a second argument of both sets, behind the first one, as a second pool");
    }

    private static boolean hidesPools(Server server) {
        return server.isUnseen(VOLUMES) || server.variable("MINIO_CONFIG_ENV_FILE") != null;
    }

    private static Remedy shrink(StatefulSetPair set) {
        List<String> was = pools(set.before());
        if (was.isEmpty()) {
            return Remedy.steps()
                    .before(
                            "Copy the buckets of the pods that go with mc mirror: each pod is a store of its own.",
                            List.of());
        }
        return isPoolMore(pools(set.after()), was)
                ? Remedy.steps()
                        .before(
                                "Run mc admin decommission start for the pool that goes, and wait until it is complete.",
                                List.of())
                        .stopFirst(set)
                : Remedy.fix("keep " + pods(set)
                        + ": MinIO never changes the number of drives of a pool. Only a whole pool can"
                        + " go, after mc admin decommission");
    }

    private static boolean isPoolMore(List<String> few, List<String> many) {
        return !few.isEmpty()
                && few.size() < many.size()
                && many.subList(0, few.size()).equals(few);
    }

    private static String pods(StatefulSetPair set) {
        int number = set.before().replicas();
        return number == 1 ? "one pod" : number + " pods";
    }

    /** The addresses of the drives, one text for each pool; none where a server has its own drives only. */
    private static List<String> pools(Workload set) {
        List<String> pools = new ArrayList<>();
        for (Server server : SPEC.servers(set)) {
            List<String> texts = new ArrayList<>(List.of(server.env(VOLUMES), server.env("MINIO_DISTRIBUTED_NODES")));
            for (String field : List.of("command", "args")) {
                for (Node word : Nodes.items(server.container(), field)) {
                    texts.add(Nodes.text(word));
                }
            }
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
}
