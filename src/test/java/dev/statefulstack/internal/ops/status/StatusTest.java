package dev.statefulstack.internal.ops.status;

import static dev.statefulstack.internal.ops.status.Shop.NOW;
import static dev.statefulstack.internal.ops.status.Shop.SHOP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.statefulstack.Samples;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.compat.JsonFields;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.doctor.ClusterReader;
import dev.statefulstack.internal.ops.doctor.Doctor;
import dev.statefulstack.internal.ops.doctor.Question;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.sweep.SimulatedCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

@Tag("exhaustive")
class StatusTest {
    private static final Kube.Result FORBIDDEN = new Kube.Result(1, "", "Error from server (Forbidden): no");

    private static final String FAILED_JOB = """
            ---
            apiVersion: batch/v1
            kind: Job
            metadata: {name: db-backup-1, namespace: shop, ownerReferences: [{name: db-backup}]}
            spec: {template: {spec: {containers: [{name: backup}]}}}
            status: {conditions: [{type: Failed, status: "True"}]}
            """;

    private final SimulatedCluster shop = Shop.running(SHOP);

    /** Lets the StatefulSets report that all their pods are ready. */
    private static SimulatedCluster settled(SimulatedCluster cluster) {
        return cluster.edit("statefulset/.*", "status: {readyReplicas: 3}");
    }

    private static SimulatedCluster withFailedBackup(SimulatedCluster cluster, Instant time) {
        return cluster.install(FAILED_JOB).edit("job/db-backup-1", "metadata: {creationTimestamp: '" + time + "'}");
    }

    /** The versions change with the default images. */
    private static String withoutVersions(String text) {
        return text.replaceAll("(?<=[a-z]) \\d+\\.[\\d.]+", "").replaceAll(" +", " ");
    }

    @Test
    void itPrintsWhatThePageShowsWithin80Columns() throws IOException {
        Status all = Shop.status(shop, NOW);
        String one = Shop.status(shop, List.of(Shop.stack(shop, "db")), NOW).text(true, "");

        assertThat(withoutVersions(Files.readString(Path.of("src/doc/operate/daily.md"))))
                .contains(withoutVersions(all.text(false, "")) + "```", withoutVersions(one) + "```");
        assertThat(all.text(true, "").lines()).allMatch(line -> line.length() <= 80);
        assertThat(all.isWell()).isTrue();
    }

    @Test
    void itPrintsThePromotionWhileValkeyWaitsForItsPrimary() {
        shop.answers(
                "info sentinel",
                "master0:name=cache,status=sdown,address=cache-0.cache-headless.shop.svc.cluster.local:6379,slaves=2,sentinels=3");

        Status status = Shop.status(shop, List.of(Shop.stack(shop, "cache")), NOW);

        assertThat(status.text(false, ""))
                .containsOnlyOnce("statefulstack switchover cache -n shop --accept-risk writes-lost");
        assertThat(status.isWell()).isFalse();
    }

    @Test
    void jsonTellsNoValueFromAnUnknownOne() {
        shop.answers("exec db-0 .*-- df", new Kube.Result(1, "", "df: I/O error"));

        assertThat(Shop.status(shop, NOW).json("").replaceAll("\\s+", " "))
                .startsWith("{ \"healthy\": false, \"stacks\": [ { \"name\": \"cache\", \"namespace\": \"shop\",")
                .contains(
                        "\"state\": \"unknown\", \"ready\": 3, \"replicas\": 3, \"leader\": \"db-1\", \"lag\": 3200000,"
                                + " \"lagUnit\": \"bytes\", \"diskPercent\": \"unknown\", \"lastBackup\": \"2",
                        "\"role\": \"primary\", \"lag\": null, \"diskPercent\": 41,",
                        "\"lastBackup\": null",
                        "\"unknown\": [ \"db-0 does not answer: df: I/O error\" ]");
    }

    @Test
    void aNearlyFullStackGetsAWarningWithItsOption() {
        shop.answers("exec db-2 .*pg_stat_activity", new Kube.Result(0, "sessions|7|0|90\n", ""));
        Status status = Shop.status(shop, List.of(Shop.stack(shop, "db")), NOW);

        assertThat(status.text(false, ""))
                .contains("db: warning: it is nearly full: connections 93% (90 of 97)", "max_connections");
        assertThat(status.json("").replaceAll("\\s+", " "))
                .contains("\"resource\": \"connections\", \"used\": 90, \"limit\": 97");
        assertThat(status.isWell()).isTrue();
    }

    @Test
    void jsonKeepsItsReleasedFields() throws IOException {
        assertThat(JsonFields.of(
                        Shop.status(shop, List.of(Shop.stack(shop, "db")), NOW).json("")))
                .containsAll(JsonFields.of(Files.readString(Path.of("src/test/compat/commands/status.json"))));
    }

    private static Arguments row(String what, UnaryOperator<SimulatedCluster> change, String... printed) {
        return arguments(what, change, printed);
    }

    static List<Arguments> troubles() {
        return Samples.of(Stream.of(
                        row(
                                "a missing pod",
                                shop -> shop.remove("pod/db-0"),
                                "db postgresql 2/3 db-1 unknown unknown",
                                "db-0 missing unknown unknown unknown 0 -",
                                "db: db-0: missing"),
                        row(
                                "a silent primary",
                                shop -> shop.answers("exec db-1 .*python3", Kube.Result.unfinished("timed out")),
                                "db postgresql 3/3 unknown",
                                "db-1 ready unknown unknown 41%",
                                "db: unknown: db-1 does not answer: timed out"),
                        row(
                                "a volume that hangs, before the pod's other checks",
                                shop -> shop.answers(
                                        "exec db-0 .*-- df",
                                        Kube.Result.unfinished("kubectl timed out after 30 seconds")),
                                "db-0 ready unknown unknown unknown",
                                "db: unknown: db-0 does not answer: kubectl timed out after 30 seconds"),
                        row(
                                "an error after log lines",
                                shop -> shop.answers(
                                        "exec db-2 .*-- df",
                                        new Kube.Result(
                                                1,
                                                "",
                                                "{\"level\":\"warn\"}\nError: late\ncommand terminated with exit code 1")),
                                "db: unknown: db-2 does not answer: Error: late\n"),
                        row(
                                "no permission to exec",
                                shop -> shop.answers("exec ", FORBIDDEN),
                                "kafka kafka 3/3 unknown unknown unknown",
                                "kafka: unknown: kafka-0 does not answer: Error from server (Forbidden)"),
                        row(
                                "no permission for CronJobs and Secrets",
                                shop -> shop.answers("(cronjobs|secret/)", FORBIDDEN),
                                "41% unknown unknown unknown",
                                "db: unknown: the CronJobs and Jobs: ",
                                "db: unknown: the certificates: "),
                        row(
                                "two primaries",
                                shop -> shop.answers("exec cache-0 .*-cli", "role:master\r\n"),
                                "cache: several members claim to lead: cache-0, cache-1"),
                        row(
                                "no primary",
                                shop -> shop.answers(
                                        "exec cache-1 .*-cli", "role:slave\r\nmaster_link_status:down\r\n"),
                                "6/6 none unknown",
                                "cache: cache-1: master_link_status:down",
                                "cache: no member is the primary or leader"),
                        row(
                                "a replica that the primary does not know",
                                shop -> shop.answers("exec cache-1 .*-cli", "role:master\r\n"),
                                "cache: unknown: no member reports the lag of cache-0"),
                        row(
                                "under-replicated partitions",
                                shop -> shop.answers(
                                        "kafka-topics",
                                        "Topic: orders Partition: 0 Leader: 0 Replicas: 0,1,2 Isr: 0,1\ndescribed\n"),
                                "kafka: 1 under-replicated partition, such as orders-0"),
                        row(
                                "a full volume",
                                shop -> shop.answers("exec kafka-1 .*-- df", "/dev/sdb 10000000 1 100 100% /data\n"),
                                " 100% ",
                                "kafka: kafka-1: the volume at /data is full"),
                        row(
                                "a failed backup",
                                shop -> withFailedBackup(shop, NOW.minusSeconds(60)),
                                "db: the last backup has failed"),
                        row(
                                "a missing certificate",
                                shop -> shop.answers("secret/", ""),
                                "db: the Secret db-members is missing, or has no certificate"))
                .toList());
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("troubles")
    void troubleFailsTheExitCode(String what, UnaryOperator<SimulatedCluster> change, String[] printed) {
        Status status = Shop.status(change.apply(shop), NOW);

        assertThat(withoutVersions(status.text(true, "staging")))
                .contains(printed)
                .endsWith("next: statefulstack doctor --ask-servers -n shop --context staging\n");
        assertThat(status.isWell()).isFalse();
    }

    /** A StatefulSet's status can be older than the list of pods. */
    @ParameterizedTest(name = "{0}")
    @MethodSource("troubles")
    void askingBeforeThePodsAreKnownShowsTheSame(
            String what, UnaryOperator<SimulatedCluster> change, String[] printed) {
        troubleFailsTheExitCode(what, each -> change.apply(settled(each)), printed);
    }

    @Test
    void eachPodIsAskedOnce() {
        assertThat(Shop.status(settled(shop), NOW).isWell()).isTrue();
        assertThat(shop.calls())
                .filteredOn(call -> call.contains(" exec "))
                .extracting(call -> call.split(" ", -1)[2])
                .hasSize(12)
                .doesNotHaveDuplicates();
    }

    @Test
    void unreadablePodsAreNotMissing() {
        List<LiveStack> stacks = Shop.stacks(settled(shop));
        assertThatThrownBy(() -> Shop.status(shop.answers(" pods ", FORBIDDEN), stacks, NOW))
                .isInstanceOf(UnusableInputException.class)
                .hasMessageStartingWith("kubectl cannot read the stacks in the namespace shop");
    }

    @Test
    void backupsAndCertificatesAge() {
        assertThat(Shop.status(shop, NOW.plus(Duration.ofDays(400))).text(false, ""))
                .contains(
                        "400d    400d    expired",
                        "db: no backup has succeeded for more than 36 hours",
                        "db: no restore test has succeeded",
                        "kafka: the certificate in the Secret kafka-tls has expired");
    }

    @Test
    void aFailureBeforeTheLastSuccessIsOver() {
        withFailedBackup(shop, NOW.minus(Duration.ofDays(1)));

        assertThat(Shop.status(shop, NOW).isWell()).isTrue();
    }

    @Test
    void aStoppedStackIsWellAndIsNotAsked() {
        shop.edit("statefulset/.*", "spec: {replicas: 0}");
        Status status = Shop.status(shop, NOW.plus(Duration.ofDays(30)));

        assertThat(withoutVersions(status.text(true, ""))).contains("db postgresql stopped - - - 30d");
        assertThat(status.isWell()).isTrue();
        assertThat(shop.calls()).noneMatch(call -> call.contains("exec"));
    }

    @Test
    void anApplicationHasALine() {
        SimulatedCluster application = Shop.running(StatefulStack.deployment("orders")
                .namespace("shop")
                .image("registry.example.com/orders:2.0.1")
                .replicas(2)
                .yaml());

        assertThat(withoutVersions(Shop.status(application.edit("deployment/orders", "status: null"), NOW)
                        .text(false, "")))
                .contains("orders deployment 0/2 - - - - - -", "orders: deployment/orders: 0 of 2 pods are ready");
    }

    @Test
    void anotherBrokerAnswersForASilentOne() {
        shop.answers("exec kafka-2 .*quorum", Kube.Result.unfinished("timed out"));

        assertThat(withoutVersions(Shop.status(shop, NOW).text(false, "")))
                .contains("kafka kafka 3/3 kafka-2 0", "kafka: unknown: kafka-2 does not answer");
    }

    @Test
    void callsForObjectsDoNotGrowWithTheStacksAndNoCommandRunsTwice() {
        Shop.status(shop, List.of(Shop.stack(shop, "db")), NOW);
        assertThat(shop.calls()).filteredOn(call -> !call.contains(" exec ")).hasSize(9);

        shop.forgetCalls();
        Shop.status(shop, NOW);
        assertThat(shop.calls()).filteredOn(call -> !call.contains(" exec ")).hasSize(9);
        assertThat(shop.calls())
                .doesNotHaveDuplicates()
                .allMatch(call -> call.matches("(?s)--namespace=shop (get|exec) .*"));
        assertThat(shop.calls())
                .filteredOn(call -> call.contains("kafka-metadata-quorum"))
                .hasSize(1);
        assertThat(shop.calls()).noneMatch(call -> call.contains("secret/") && !call.contains("-o jsonpath="));
    }

    @Test
    void doctorSuggestsCommandsInPlaceOfScripts() {
        List<Document> objects = shop.get("shop", "statefulsets,pods");
        Doctor doctor = new Doctor(objects, ClusterReader.kindsWithout(objects), Systems.operations());
        List<Question.Answer> timeouts = doctor.questions().stream()
                .filter(question -> String.join(" ", question.arguments()).matches("(?s).*(python3|kafka-topics).*"))
                .map(question -> new Question.Answer(question, "", true))
                .toList();

        assertThat(KubectlText.inContext(
                                "staging", doctor.report(List.of(), timeouts).text())
                        .lines())
                .filteredOn(line -> line.contains("next: "))
                .anyMatch(line -> line.endsWith("-- patronictl list"))
                .anyMatch(line -> line.endsWith("statefulstack status kafka -n shop --context staging"))
                .noneMatch(line -> line.matches(".*(python3|bash) -c.*"));
    }

    @Test
    void unreadableStacksAreNotAbsent() {
        assertThatThrownBy(() -> Shop.stacks(shop.answers("statefulsets", FORBIDDEN)))
                .hasMessageStartingWith("kubectl cannot read the stacks in the namespace shop");
    }

    @Test
    void aStackIsFoundByThePodsLabelsOrByAStatefulSet() {
        // Argo CD's label tracking.
        shop.edit("statefulset/.*", "metadata: {labels: {app.kubernetes.io/instance: argo}}");

        assertThat(Shop.stack(shop, "cache-sentinel").name()).isEqualTo("cache");
        assertThatThrownBy(() -> Shop.stack(shop, "argo"))
                .hasMessageContaining("name one of cache, db, kafka, or select");
    }

    @ParameterizedTest
    @CsvSource({"true, false", "false, true"})
    void aSuspensionIsAProblemUntilTheToolIsResumed(boolean isSuspended, boolean isWell) {
        shop.answers(
                "configmaps",
                new Kube.Result(
                        0,
                        "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {tool: FLUX, namespace: flux-system, name: shop, stacks: shop/db}}",
                        ""));
        shop.answers(
                "kustomizations",
                new Kube.Result(
                        0,
                        "{apiVersion: kustomize.toolkit.fluxcd.io/v1, kind: Kustomization, metadata: {name: shop}, spec: {suspend: "
                                + isSuspended + "}}",
                        ""));

        Status status = Shop.status(shop, NOW);
        assertThat(status.isWell()).isEqualTo(isWell);
        assertThat(status.text(false, "").contains("db: the Flux Kustomization flux-system/shop is suspended"))
                .isEqualTo(isSuspended);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"pod/.*-1 | 2 of 3 members (db-0, db-1)", "pod/.*-[12] | all 3 members (db-0, db-1, db-2)"})
    void membersOnOneNodeAreAWarning(String moved, String warning) {
        shop.edit(moved, "spec: {nodeName: node-0}");
        Status status = Shop.status(shop, NOW);

        assertThat(status.text(false, ""))
                .contains("db: warning: the node node-0 has " + warning, "3 members (cache-sentinel-0, ")
                .containsOnlyOnce("kafka: warning");
        assertThat(status.json("")).contains("\"warnings\"", warning);
        assertThat(status.isWell()).isTrue();
    }
}
