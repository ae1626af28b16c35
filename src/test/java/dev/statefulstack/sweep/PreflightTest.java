package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Environment;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** What would stop a procedure halfway is found before its first write. */
@Tag("exhaustive")
class PreflightTest {
    private static final PostgreSqlStack DB =
            StatefulStack.postgresql("db").namespace("shop").storage("5Gi").memory("1Gi");
    private static final PostgreSqlStack SAVED = DB.backup(Backup.toS3("s3://backups/shop", "s3"));
    private static final String OLDER =
            SAVED.image("timescale/timescaledb-ha:pg17.12-ts2.32.1-oss").yaml();
    private static final Procedure UPGRADE = Procedure.apply("upgrade", OLDER, SAVED.yaml());
    private static final Procedure MOVE =
            Procedure.apply("move", DB.yaml(), DB.storage("5Gi", "fast").yaml());
    private static final Procedure GROW =
            Procedure.apply("grow", DB.yaml(), DB.storage("8Gi").yaml());
    private static final Procedure REPLACE = Procedure.replace("replace", DB.yaml(), "db-2");
    private static final Procedure RESTART = Procedure.restart("restart", DB.yaml());
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("shop").topic("orders", 1);
    private static final Procedure NEW_JDK = Procedure.apply(
            "JDK", KAFKA.yaml(), KAFKA.jdkImage("registry.example.com/jdk:21").yaml());
    private static final Map<String, SimulatedCluster> STARTS = new ConcurrentHashMap<>();

    private static final Consumer<SimulatedCluster> LOCAL_DISKS = cluster ->
            cluster.store.objects.get("storageclass/standard").put("provisioner", "kubernetes.io/no-provisioner");

    private static SimulatedCluster start(Procedure procedure) {
        return STARTS.computeIfAbsent(procedure.before(), yaml -> procedure.start())
                .copy();
    }

    private static Consumer<SimulatedCluster> denied(String permission) {
        return cluster -> cluster.admission.denied.add(permission);
    }

    private static Consumer<SimulatedCluster> object(String kind, String name, String fields) {
        return cluster ->
                cluster.store.create(Store.parse("{apiVersion: v1, kind: %s, metadata: {name: %s, namespace: shop}, %s}"
                                .formatted(kind, name, fields))
                        .getFirst());
    }

    private static Consumer<SimulatedCluster> quota(String key, String used, String hard) {
        return object(
                "ResourceQuota",
                "team",
                "spec: {hard: {%s: '%s'}}, status: {used: {%1$s: '%s'}}".formatted(key, hard, used));
    }

    private static Object[] row(Procedure procedure, Consumer<SimulatedCluster> setup, String message) {
        return new Object[] {procedure, setup, message};
    }

    static Stream<Object[]> obstacles() {
        return Stream.of(
                row(UPGRADE, denied("delete persistentvolumeclaims"), "delete on persistentvolumeclaims in shop"),
                row(MOVE, denied("patch persistentvolumes"), "patch on persistentvolumes at the cluster scope"),
                row(GROW, denied("create statefulsets"), "create on statefulsets in shop"),
                row(REPLACE, denied("create pods/exec"), "create on pods/exec in shop"),
                row(RESTART, denied("delete configmaps"), "delete on configmaps in shop"),
                row(
                        Procedure.rotate(
                                "rotate",
                                StatefulStack.rabbitmq("mq").namespace("shop").yaml(),
                                "mq:erlang-cookie"),
                        denied("patch statefulsets"),
                        "patch on statefulsets in shop"),
                row(UPGRADE, quota("pods", "3", "3"), "need 4 of pods, and the ResourceQuota team allows 3"),
                row(RESTART, quota("memory", "3Gi", "2Gi"), "need 3Gi of memory"),
                row(RESTART, quota("limits.cpu", "0", "8"), "a container has no limits.cpu"),
                row(GROW, quota("requests.storage", "15Gi", "20Gi"), "need 24Gi of requests.storage"),
                row(MOVE, quota("fast.storageclass.storage.k8s.io/requests.storage", "0", "10Gi"), "need 15Gi"),
                row(NEW_JDK, cluster -> cluster.admission.missingImages = ".*jdk:21", "jdk:21 cannot be pulled"),
                row(REPLACE, LOCAL_DISKS, "the new data-db-2 would stay Pending"),
                row(
                        Procedure.apply(
                                "registry",
                                OLDER,
                                Environment.only(SAVED)
                                        .registry("mirror.example.com")
                                        .yaml()),
                        cluster -> cluster.admission.missingImages = "mirror.*busybox.*",
                        "cannot be pulled: not found"),
                row(
                        MOVE,
                        cluster -> cluster.admission.unschedulable = "3 node(s) had volume node affinity conflict",
                        "gets no volume of the class fast"));
    }

    @ParameterizedTest(name = "{0}: {2}")
    @MethodSource("obstacles")
    void anObstacleLeavesTheClusterAsItWas(Procedure procedure, Consumer<SimulatedCluster> setup, String message) {
        SimulatedCluster cluster = start(procedure);
        setup.accept(cluster);
        Map<String, String> state = cluster.witness.state();
        Set<String> objects = new TreeSet<>(cluster.store.objects.keySet());

        Procedure.Outcome outcome = procedure.run(cluster, cluster);

        assertThat(outcome.output()).containsSubsequence("preflight check has failed", message, "fix: ");
        assertThat(cluster.witness.state()).isEqualTo(state);
        assertThat(cluster.store.objects).containsOnlyKeys(objects);
    }

    static Stream<Object[]> passes() {
        return Stream.of(
                row(UPGRADE, quota("pods", "3", "4"), "probing timescale/timescaledb-ha:pg18"),
                row(NEW_JDK, cluster -> {}, "probing registry.example.com/jdk:21"),
                row(MOVE, quota("requests.storage", "15Gi", "15Gi"), "the class fast"),
                row(
                        RESTART,
                        quota("limits.cpu", "0", "8")
                                .andThen(object(
                                        "LimitRange",
                                        "cpu",
                                        "spec: {limits: [{type: Container, default: {cpu: '2'}}]}")),
                        "restarted"),
                row(RESTART, denied("list resourcequotas"), "warning: the preflight check skips resourcequotas"),
                row(
                        RESTART,
                        denied("delete pods").andThen(cluster -> cluster.admission.byName.add("delete pods")),
                        "warning: you may lack these permissions for some objects: delete on pods"),
                row(
                        MOVE,
                        cluster -> cluster.admission.unschedulable = "3 Insufficient cpu",
                        "is not scheduled: 3 Insufficient cpu"),
                row(
                        MOVE,
                        object("Node", "node-0", "spec: {}").andThen(cluster -> {
                            cluster.store
                                    .objects
                                    .get("pod/db-0")
                                    .withObject("/spec")
                                    .put("nodeName", "node-0");
                            cluster.store
                                    .objects
                                    .get("storageclass/fast")
                                    .setAll(Store.parse(
                                                    "allowedTopologies: [{matchLabelExpressions: [{key: zone, values: [b]}]}]")
                                            .getFirst());
                        }),
                        "db-0 needs room in another zone"),
                row(
                        REPLACE,
                        LOCAL_DISKS.andThen(
                                object(
                                        "PersistentVolume",
                                        "spare",
                                        "spec: {storageClassName: standard, capacity: {storage: 9Gi}}, status: {phase: Available}")),
                        "replaced db-2"));
    }

    @ParameterizedTest(name = "{0}: {2}")
    @MethodSource("passes")
    void whatFitsOrCannotBeCheckedRuns(Procedure procedure, Consumer<SimulatedCluster> setup, String message) {
        SimulatedCluster cluster = start(procedure);
        setup.accept(cluster);

        Procedure.Outcome outcome = procedure.run(cluster, cluster);

        assertThat(outcome.output()).contains(message);
        assertThat(outcome.isSuccess()).as(outcome.output()).isTrue();
        assertThat(cluster.store.objects.keySet()).noneMatch(key -> key.contains("probe"));
    }

    @Test
    void aPlainChangeIsNotProbed() {
        Procedure change = Procedure.apply(
                "",
                DB.yaml(),
                Environment.only(DB).registry("mirror.example.com").yaml());
        SimulatedCluster cluster = start(change);

        assertThat(change.run(cluster, cluster).output()).contains("applied").doesNotContain("probing");
    }

    @Test
    void aMemberThatIsDownGetsNoVolumeThatIsTooSmallForItsPeers() {
        Procedure replace = Procedure.replace("", DB.storage("2Gi").yaml(), "db-2");
        SimulatedCluster cluster = replace.start();
        cluster.store
                .all("persistentvolumeclaim")
                .forEach(claim -> claim.withObject("/spec/resources/requests").put("storage", "1000Gi"));
        cluster.servers.down.add("db-2");
        cluster.controllers.tick();

        Procedure.Outcome outcome = replace.run(cluster, cluster);

        assertThat(outcome.plan()).contains("data-db-2 has 1000Gi, and the new PVC gets the StatefulSet's 2Gi");
        assertThat(outcome.output()).contains("data-db-2 needs 3072 MiB");
        assertThat(cluster.witness.deleted).isEmpty();
    }

    @Test
    void aPendingPvcIsToldHowToGetTheOldDisk() {
        SimulatedCluster cluster = start(REPLACE);
        LOCAL_DISKS.accept(cluster);
        cluster.servers.down.add("db-2");
        cluster.controllers.tick();
        Kube withoutDisk = (timeout, input, words) -> {
            Kube.Result result = cluster.run(timeout, input, words);
            return result.withStdout(result.out().replace("pv-data-db-2-new", ""));
        };

        assertThat(REPLACE.run(withoutDisk, cluster).output())
                .containsSubsequence(
                        "warning: the new data-db-2 would stay Pending", "no progress", "patch pv pv-data-db-2 ");
    }

    @Test
    void anObstacleDoesNotProlongADowntime() {
        SimulatedCluster cluster = start(UPGRADE);
        UPGRADE.run(
                (timeout, input, words) -> words.containsAll(List.of("delete", "data-db-1"))
                        ? SimulatedCluster.error("token expired")
                        : cluster.run(timeout, input, words),
                cluster);
        cluster.admission.denied.add("get cronjobs");

        assertThat(UPGRADE.run(cluster, cluster).output())
                .containsSubsequence("warning: you lack permissions", "--replicas=2");
    }

    @Test
    void aServerWithoutAuthenticationNeedsEnforcedPolicies() {
        var etcd = StatefulStack.etcd("etcd").namespace("shop");
        Procedure install = Procedure.apply("", "", etcd.yaml());
        SimulatedCluster cluster = install.start();
        cluster.admission.enforcesPolicies = false;

        assertThat(install.run(cluster, cluster).output())
                .containsSubsequence("NetworkPolicies are not enforced", "shop/etcd", ".secure()", ".insecure()");
        assertThat(cluster.store.objects.keySet()).noneMatch(key -> key.matches("(statefulset|job|networkpolicy)/.*"));

        cluster.admission.enforcesPolicies = true;
        cluster.admission.missingImages = "busybox.*";
        assertThat(install.run(cluster, cluster).output())
                .containsSubsequence("it is unknown whether", "cannot be pulled");
        assertThat(Procedure.apply("", "", etcd.insecure().yaml())
                        .run(cluster, cluster)
                        .output())
                .contains("applied")
                .doesNotContain("probing");
    }
}
