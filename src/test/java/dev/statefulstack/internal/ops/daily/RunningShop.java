package dev.statefulstack.internal.ops.daily;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.model.stack.SecurePaths;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.secrets.DatedSecrets;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.stack.Environment;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A kubectl for manifests whose pods are all ready. The answers have the formats of the real servers. */
final class RunningShop implements Kube {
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

    final List<String> calls = new CopyOnWriteArrayList<>();

    private final Map<String, Result> results = new LinkedHashMap<>();
    private final StringBuilder resyncPods = new StringBuilder();
    private String objects;

    RunningShop(String manifests) {
        Workload.in(Snapshot.ofText("manifests", manifests).documents()).stream()
                .filter(each -> each.name().endsWith("-resync"))
                .forEach(each -> resyncPods.append("""
                        ---
                        apiVersion: v1
                        kind: Pod
                        metadata: {name: %s-1, namespace: "%s", labels: %s}
                        spec: {containers: [{name: resync, volumeMounts: [{mountPath: %s}]}]}
                        status: {phase: Succeeded}
                        """.formatted(
                                each.name(),
                                each.namespace(),
                                each.podLabels().toString().replace("=", ": "),
                                SecurePaths.DESIRED_STATE)));
        StringBuilder all = new StringBuilder(manifests);
        for (Workload set : Workload.statefulSetsIn(Snapshot.ofText("manifests", requested(manifests, "statefulsets"))
                .documents())) {
            String container = Nodes.text(set.containers().getFirst(), "name");
            String labels = set.podLabels().toString().replace("=", ": ");
            set.pods()
                    .forEach(pod -> all.append(
                            """
                                    ---
                                    apiVersion: v1
                                    kind: Pod
                                    metadata: {name: %s, namespace: "%s", labels: %s}
                                    spec: {nodeName: node-%s}
                                    status:
                                      phase: Running
                                      conditions: [{type: Ready, status: "True"}]
                                      containerStatuses: [{name: %s, restartCount: 0, state: {running: {}}}]
                                    """.formatted(pod, set.namespace(), labels, pod.replaceAll(".*-", ""), container)));
        }
        objects = all.toString()
                .replaceAll("(kind: CronJob\n)(metadata:\n  name: \\S+-backup\n)", "$1" + succeeded(5) + "$2")
                .replaceAll("(kind: CronJob\n)(metadata:\n  name: \\S+-restore-test\n)", "$1" + succeeded(2) + "$2");
    }

    /** The StatefulSets report that all their pods are ready. */
    RunningShop settled() {
        return edit(all -> all.replace("kind: StatefulSet\n", "kind: StatefulSet\nstatus: {readyReplicas: 3}\n"));
    }

    private static String succeeded(int hoursAgo) {
        return "status: {lastSuccessfulTime: \"" + NOW.minus(Duration.ofHours(hoursAgo)) + "\"}\n";
    }

    RunningShop edit(UnaryOperator<String> change) {
        objects = change.apply(objects);
        return this;
    }

    /** Calls in which the pattern is found print this. */
    RunningShop answering(String pattern, String out) {
        results.put(pattern, new Result(0, out, ""));
        return this;
    }

    RunningShop failing(String pattern, Result result) {
        results.put(pattern, result);
        return this;
    }

    List<LiveStack> stacks() {
        return LiveStacks.read(this, "shop", Systems.administrations());
    }

    LiveStack stack(String name) {
        return LiveStacks.named(name, stacks(), "the test");
    }

    Status status(List<LiveStack> stacks, Instant now) {
        return Status.read(
                this, stacks, List.of(), new Status.Knowledge(Systems.diagnostics(), Systems.changes()), QUICK, now);
    }

    @Override
    public Result run(Duration timeout, String input, List<String> arguments) {
        String call = String.join(" ", arguments);
        calls.add(call);
        return call.contains(" -- sh -c (exec ") ? batch(arguments) : single(arguments);
    }

    /** Prints what the shell would, which {@code AnswersTest} runs. An error of kubectl ends the call. */
    private Result batch(List<String> arguments) {
        int shell = arguments.indexOf("--") + 1;
        StringBuilder out = new StringBuilder();
        for (String part : arguments.get(shell + 2).split("\\$\\?; ", -1)) {
            List<String> words = new ArrayList<>(arguments.subList(0, shell));
            Pattern.compile("\\{(\\d+)}")
                    .matcher(part)
                    .results()
                    .forEach(word -> words.add(arguments.get(shell + 3 + Integer.parseInt(word.group(1)))));
            Result result = single(words);
            if (result.isUnfinished() || result.isForbidden()) {
                return result.withStdout(out.toString());
            }
            out.append(result.out() + result.err() + "\nstatefulstack-exit-code " + result.exitCode() + "\n");
        }
        return new Result(0, out.toString(), "");
    }

    private Result single(List<String> arguments) {
        String call = String.join(" ", arguments);
        return results.entrySet().stream()
                .filter(each -> call.matches("(?s).*" + each.getKey() + ".*"))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseGet(() -> new Result(0, arguments.contains("exec") ? answer(call) : get(arguments), ""));
    }

    private String get(List<String> arguments) {
        if (arguments.contains("configmaps")) {
            return "";
        }
        if (arguments.toString().contains("-resync")) {
            return resyncPods.toString();
        }
        if (arguments.toString().contains("passphrase-copied")) {
            return "s3-keys=yes\n";
        }
        String secrets = arguments.stream()
                .filter(word -> word.startsWith("secret/"))
                .map(word -> word.replace("secret/", "") + ";" + CERTIFICATE.get("tls.crt") + ";"
                        + CERTIFICATE.get("ca.crt") + ";")
                .collect(Collectors.joining(" "));
        return secrets.isEmpty() ? requested(objects, String.join(" ", arguments)) : secrets;
    }

    /** Omits the large objects whose kind the call does not name, because parsing them would take most of a test's time. */
    private static String requested(String yaml, String call) {
        List<String> documents = new ArrayList<>(List.of(yaml.split("\n---\n", -1)));
        for (String kind : List.of("ConfigMap", "CronJob", "Job", "NetworkPolicy")) {
            if (!call.contains(kind.toLowerCase(Locale.ROOT).replaceFirst("y$", ""))) {
                documents.removeIf(document -> document.contains("\nkind: " + kind + "\n"));
            }
        }
        return String.join("\n---\n", documents) + "\n";
    }

    private static String answer(String call) {
        if (call.contains("-- df ")) {
            return "/dev/sdb 10000000 1 " + (call.contains(" db-1 ") ? 5_900_000 : 8_800_000) + " 1% /data\n";
        }
        if (call.contains("memory.stat")) {
            return "anon 104857600\nshmem 524288000\nconnections 12\n";
        }
        if (call.contains("-- python3")) {
            return """
                    {"members": [{"name": "db-0", "role": "replica", "state": "streaming", "lag": 3200000}, \
                    {"name": "db-1", "role": "leader", "state": "running"}, \
                    {"name": "db-2", "role": "sync_standby", "state": "streaming", "lag": 0}]}
                    {"state": "running", "role": "%s"}
                    replica 200 200 0
                    """.formatted(call.contains(" db-1 ") ? "primary" : "replica");
        }
        if (call.contains("-cli ")) {
            return call.contains("info sentinel")
                    ? "master0:name=cache,status=ok\r\n"
                    : call.contains(" cache-1 ") ? PRIMARY : "role:slave\r\nmaster_link_status:up\r\n";
        }
        return call.contains("kafka-metadata-quorum") ? QUORUM : "sessions|85|0|12\ndescribed\nchecked\n";
    }
}
