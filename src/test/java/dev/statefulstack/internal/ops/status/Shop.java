package dev.statefulstack.internal.ops.status;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.secrets.DatedSecrets;
import dev.statefulstack.internal.ops.secrets.PublicCertificates;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.sweep.SimulatedCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import tools.jackson.databind.json.JsonMapper;

/** Fills a simulated cluster with stacks that are well. Their servers answer in the formats of the real ones. */
public final class Shop {
    /** An hour after the certificate was issued. */
    @SuppressWarnings("TimeInStaticInitializer") // so is the certificate
    static final Instant NOW = Instant.now().plusSeconds(3600);

    static final String SHOP = Environment.only(
                    StatefulStack.postgresql("db").namespace("shop").replicas(3),
                    StatefulStack.kafka("kafka").namespace("shop").replicas(3),
                    StatefulStack.valkey("cache").namespace("shop"))
            .secure()
            .backup(Backup.toS3("s3://backups/shop", "s3-keys"))
            .yaml();

    private static final Map<String, String> CERTIFICATE = DatedSecrets.foreign(List.of("server"), 0);

    private static final String QUORUM = """
            NodeId\tDirectoryId           \tLogEndOffset\tLag\tLastFetchTimestamp\tLastCaughtUpTimestamp\tStatus  \t
            2     \tAAAAAAAAAAAAAAAAAAAAAA\t900         \t0  \t1700000000000     \t1700000000000        \tLeader  \t
            0     \tAAAAAAAAAAAAAAAAAAAAAA\t900         \t0  \t1700000000000     \t1700000000000        \tFollower\t
            1     \tAAAAAAAAAAAAAAAAAAAAAA\t900         \t0  \t1700000000000     \t1700000000000        \tFollower\t
            """;

    private static final String PRIMARY = """
            role:master\r
            slave0:ip=cache-0.cache-headless.shop.svc.cluster.local,port=6379,state=online,offset=500,lag=0\r
            slave1:ip=cache-2.cache-headless.shop.svc.cluster.local,port=6379,state=online,offset=500,lag=0\r
            master_repl_offset:500\r
            """;

    private Shop() {}

    /** Returns a cluster in which the manifests run. Its StatefulSets report nothing yet, so a command must look at the pods. */
    public static SimulatedCluster running(String manifests) {
        List<Workload> workloads =
                Workload.in(Snapshot.ofText("manifests", manifests).documents());
        SimulatedCluster cluster = new SimulatedCluster(workloads.getFirst().namespace()).install(manifests);
        for (String secret : PublicCertificates.presentedBy(workloads, Systems.changes())) {
            cluster.install(secret(secret, "{}", CERTIFICATE));
        }
        cluster.objects("pod/.*")
                .forEach(pod -> pod.withObject("/spec")
                        .put("nodeName", pod.at("/metadata/name").asString().replaceAll(".*-", "node-")));
        return cluster.install(secret("s3-keys", "{statefulstack.dev/passphrase-copied: 'yes'}", Map.of()))
                .edit("statefulset/.*", "status: null")
                .edit("cronjob/.*-backup", succeeded(5))
                .edit("cronjob/.*-restore-test", succeeded(2))
                .serversPrint(Shop::answer);
    }

    private static String secret(String name, String annotations, Map<String, String> data) {
        return "{apiVersion: v1, kind: Secret, metadata: {name: %s, annotations: %s}, data: %s}"
                .formatted(name, annotations, new JsonMapper().writeValueAsString(data));
    }

    private static String succeeded(int hoursAgo) {
        return "{metadata: {creationTimestamp: null}, status: {lastSuccessfulTime: '%s'}}"
                .formatted(NOW.minus(Duration.ofHours(hoursAgo)));
    }

    public static List<LiveStack> stacks(Kube kube) {
        return LiveStacks.read(kube, "shop", Systems.stackOps());
    }

    public static LiveStack stack(Kube kube, String name) {
        return LiveStacks.named(name, stacks(kube), "the test");
    }

    static Status status(Kube kube, Instant now) {
        return status(kube, stacks(kube), now);
    }

    static Status status(Kube kube, List<LiveStack> stacks, Instant now) {
        return Status.read(
                kube,
                stacks,
                List.of(),
                new Status.Knowledge(Systems.operations(), Systems.changes()),
                Kube.QUICK,
                now);
    }

    private static String answer(String call) {
        if (call.contains(": df ")) {
            return "/dev/sdb 10000000 1 " + (call.startsWith("db-1:") ? 5_900_000 : 8_800_000) + " 1% /data\n";
        }
        if (call.contains("memory.stat")) {
            return "anon 104857600\nshmem 524288000\nconnections 12\n";
        }
        if (call.contains(": python3")) {
            return """
                    {"members": [{"name": "db-0", "role": "replica", "state": "streaming", "lag": 3200000}, \
                    {"name": "db-1", "role": "leader", "state": "running"}, \
                    {"name": "db-2", "role": "sync_standby", "state": "streaming", "lag": 0}]}
                    {"state": "running", "role": "%s"}
                    replica 200 200 0
                    """.formatted(call.startsWith("db-1:") ? "primary" : "replica");
        }
        if (call.contains("-cli ")) {
            return call.contains("info sentinel")
                    ? "master0:name=cache,status=ok\r\n"
                    : call.startsWith("cache-1:") ? PRIMARY : "role:slave\r\nmaster_link_status:up\r\n";
        }
        return call.contains("kafka-metadata-quorum") ? QUORUM : "sessions|85|0|12\ndescribed\nchecked\n";
    }
}
