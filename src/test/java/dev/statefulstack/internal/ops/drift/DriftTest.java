package dev.statefulstack.internal.ops.drift;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ProgressLog;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.plan.report.EnvironmentReports;
import dev.statefulstack.internal.plan.report.MarkdownReport;
import dev.statefulstack.internal.plan.summary.Reports;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.KubernetesVersion;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DriftTest {
    private static final KafkaStack KAFKA = StatefulStack.kafka("kafka")
            .namespace("shop")
            .storage("5Gi", "fast")
            .topic("orders", 2, 3);
    private static final String MANIFESTS = KAFKA.yaml();
    private static final String READY = MANIFESTS.replace(
            "kind: StatefulSet\n", "kind: StatefulSet\nstatus: {replicas: 3, readyReplicas: 3, updatedReplicas: 3}\n");
    private static final String ERROR =
            "error: too few replicas; fix: statefulstack rebalance {stack} --factor orders=3\n";

    private static List<Document> parse(String yaml) {
        return Snapshot.ofText("test", yaml).documents();
    }

    private static Drift drift(String yaml) {
        return Drift.in(parse(yaml), null);
    }

    private static String run(int minute, int exitCode, String message) {
        return """
                ---
                apiVersion: v1
                kind: Pod
                metadata:
                  name: run-%1$d
                  namespace: shop
                  creationTimestamp: "2026-01-01T00:%1$02d:00Z"
                  labels: {app.kubernetes.io/name: kafka-resync, app.kubernetes.io/instance: kafka}
                spec: {containers: [{name: resync, volumeMounts: [{mountPath: %4$s}]}]}
                status:
                  containerStatuses:
                  - {name: resync, restartCount: 3, state: {terminated: {exitCode: %2$d, startedAt: "2026-01-01T00:%1$02d:05Z", message: "%3$s"}}}
                """.formatted(minute, exitCode, message.replace("\n", "\\n"), SecurePaths.DESIRED_STATE);
    }

    private static String claim(String name, String stack, String storageClass) {
        return """
                ---
                apiVersion: v1
                kind: PersistentVolumeClaim
                metadata: {name: %s, namespace: shop, labels: {app.kubernetes.io/name: kafka, app.kubernetes.io/instance: %s}}
                spec: {storageClassName: %s}
                """.formatted(name, stack, storageClass);
    }

    @Test
    void theNewestReportCounts() {
        Drift drift = drift(READY + run(2, 0, ERROR) + run(1, 0, ""));
        assertThat(drift.hasErrors()).isTrue();
        assertThat(drift.text())
                .startsWith(
                        "error: shop/kafka: too few replicas\n  fix: statefulstack rebalance kafka -n shop --factor orders=3\n");

        assertThat(drift(READY + run(1, 1, ERROR) + run(2, 0, "")).text()).isEmpty();
    }

    @Test
    void aLostReportIsUnknown() {
        String laterJob = READY.replace(
                "kind: Job\nmetadata:\n",
                "kind: Job\nstatus: {conditions: [{type: Complete, status: 'True'}]}\nmetadata:\n  creationTimestamp: '2026-01-01T00:02:00Z'\n");
        for (String objects : List.of(
                READY, laterJob + run(1, 0, ""), READY + run(1, 0, "").replace("instance: kafka", "instance: other"))) {
            assertThat(drift(objects).text()).startsWith("warning: shop/kafka: it is unknown");
        }
    }

    @Test
    void aJobThatKeepsFailingIsAnErrorUntilANewerOneReports() {
        String failing = READY + run(2, 1, "starting\nthe server rejects the login\n");
        assertThat(drift(failing + run(1, 0, "")).text())
                .startsWith("error: ")
                .contains("keeps failing: the server rejects the login");
        assertThat(drift(failing + run(3, 0, "")).text()).isEmpty();
    }

    @Test
    void aLongReportComesFromTheLog() {
        String log = ERROR
                + IntStream.range(0, 200)
                        .mapToObj(i -> "warning: surplus " + i + "; fix: declare it\n")
                        .collect(Collectors.joining());
        List<Document> objects = parse(READY + run(1, 0, log.substring(log.length() - 4096)));
        assertThat(Drift.in(objects, (timeout, input, words) -> new Kube.Result(0, log, ""))
                        .json())
                .hasSize(201);
        assertThat(Drift.in(objects, (timeout, input, words) -> Kube.Result.unfinished("timeout"))
                        .text())
                .startsWith("error: ")
                .contains("more differences");
    }

    @ParameterizedTest
    @CsvSource({
        "data-kafka-1, kafka, fast, ''",
        "data-kafka-1, kafka, standard, statefulstack replace kafka-1 -n shop --delete-data",
        "data-kafka-3, kafka, fast, kubectl -n shop delete pvc data-kafka-3",
        "data-kafka-broker-100, kafka, standard, keep it unless you have removed its StatefulSet",
        "data-kafka-old-0, kafka-old, standard, ''",
        "exports, kafka, standard, ''"
    })
    void volumesAreWarnings(String name, String stack, String storageClass, String fix) {
        Drift drift = drift(READY + run(1, 0, "") + claim(name, stack, storageClass));
        assertThat(drift.hasErrors()).isFalse();
        assertThat(drift.json()).hasSize(fix.isEmpty() ? 0 : 1);
        assertThat(drift.text()).contains(fix);
    }

    @Test
    void theLastExtraBrokerLeavesNoVolume() {
        KubernetesVersion version = KubernetesVersion.parse(KubernetesVersion.DEFAULT);
        assertThat(Systems.change(
                                Snapshot.ofText("old", KAFKA.moreBrokers(1).yaml()),
                                Snapshot.ofText("new", MANIFESTS),
                                version,
                                version)
                        .procedure())
                .containsSubsequence(
                        "Move the partitions",
                        "delete statefulset kafka-broker",
                        "Unregister",
                        "delete pvc data-kafka-broker-100");
    }

    @Test
    void noDeletionIsAdvisedWhileMembersAreDown() {
        String left = claim("data-kafka-3", "kafka", "fast");
        assertThat(drift(MANIFESTS + left).text()).contains("keep it").doesNotContain("delete");
        assertThat(drift(KAFKA.stopped().yaml() + left + run(1, 0, ERROR)).text())
                .isEmpty();
    }

    @Test
    void aFailedReadIsNeverTakenForNoDrift() {
        Kube withoutClaims = (timeout, input, words) -> words.toString().contains("persistentvolumeclaims")
                ? new Kube.Result(1, "", "Error from server (Forbidden): no PVCs")
                : new Kube.Result(0, words.contains("pods") ? run(1, 0, ERROR) : READY, "");
        assertThat(Drift.read(withoutClaims, parse(MANIFESTS)).text())
                .contains("too few replicas", "not compared", "no PVCs");
        assertThatThrownBy(() ->
                        Drift.read((timeout, input, words) -> Kube.Result.unfinished("timeout"), parse(MANIFESTS)))
                .hasMessageContaining("cannot read");
    }

    @Test
    void aPlanFailsUnlessItChangesTheDeclarations() {
        Kube kube =
                (timeout, input, words) -> new Kube.Result(0, words.contains("pods") ? run(1, 0, ERROR) : READY, "");
        KubernetesVersion version = KubernetesVersion.parse(KubernetesVersion.DEFAULT);
        for (String yaml : List.of(MANIFESTS, KAFKA.topic("mails", 1).yaml())) {
            Snapshot now = Snapshot.ofText("new", yaml);
            Change change = Systems.change(Snapshot.ofText("old", MANIFESTS), now, version, version);
            PlanDrift plan = new PlanDrift();
            EnvironmentReports reports = Reports.ofEach(Map.of("eu", change));
            assertThat(List.of(
                            plan.add("eu", new Cluster(kube, Timer.SYSTEM, "", System.err), now, change),
                            MarkdownReport.of(reports, plan.texts()),
                            plan.json(reports)))
                    .allMatch(text -> text.contains("too few replicas"));
            assertThat(plan.fails()).isEqualTo(yaml.equals(MANIFESTS));
        }
    }

    @Test
    void aWaitShowsTheProgressOfTheJob() {
        assertThatThrownBy(() -> awaitJob(READY, () -> run(1, 0, "").replace("terminated", "running")))
                .hasMessageContaining("(kafka: topic 2 of 30)");
    }

    @Test
    void aWaitEndsWhenAnAttemptAfterTheRolloutIsBlocked() {
        AtomicInteger minute = new AtomicInteger();
        Supplier<String> retrying = () -> run(minute.incrementAndGet(), 1, ERROR);
        assertThatThrownBy(() -> awaitJob(READY, retrying))
                .hasMessageContaining("fix: statefulstack rebalance kafka -n shop");
        assertThatThrownBy(() -> awaitJob(MANIFESTS, retrying)).hasMessageContaining("no progress");
        assertThatThrownBy(() -> awaitJob(READY, () -> run(1, 1, ERROR))).hasMessageContaining("no progress");
    }

    private static void awaitJob(String objects, Supplier<String> pod) {
        List<Document> job = parse(MANIFESTS).stream()
                .filter(each -> each.kind().equals("Job"))
                .toList();
        Kube kube = (timeout, input, words) -> new Kube.Result(
                0,
                words.contains("logs")
                        ? "progress: topic 1 of 30\nprogress: topic 2 of 30\nwaiting\n"
                        : words.contains("pods")
                                ? pod.get()
                                : words.contains("statefulsets")
                                        ? objects
                                        : YamlWriter.write(
                                                List.of(job.getFirst().root())),
                "");
        Timer timer = new Timer() {
            private Duration now = Duration.ZERO;

            @Override
            public Duration now() {
                return now;
            }

            @Override
            public void sleep(Duration duration) {
                now = now.plus(duration);
            }
        };
        new Waiter(kube, timer, new ProgressLog(new PrintStream(new ByteArrayOutputStream()), timer), namespace -> {})
                .untilAll(Duration.ofSeconds(30), job, WorkloadStatus::isComplete);
    }
}
