package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Samples;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.checks.StopAndStartTest;
import dev.statefulstack.internal.systems.catalog.SystemChecks;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.yaml.YamlWriter;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** The option {@code stopped()}: its manifests, and the plans that lead to them and back. */
class StoppedTest {
    private static final Backup STORE = Backup.toS3("s3://backups/shop", "s3");

    static List<Named<Environment>> environments() {
        return Samples.of(Systems.WITH_STACKS.stream()
                .map(system -> {
                    ServerBase<?> server = ((ServerBase<?>) system.stack().apply("db"))
                            .namespace("shop")
                            .replicas(3);
                    return Named.of(
                            system.name(),
                            Environment.only(server, orders(server))
                                    .secure()
                                    .backup(STORE)
                                    .monitoring(Prometheus.operator("release", "prometheus")));
                })
                .toList());
    }

    private static AnyStack orders(ServerBase<?> server) {
        return StatefulStack.deployment("orders")
                .namespace("shop")
                .image("orders:1.0.0")
                .uses(server);
    }

    private static List<Document> documents(String yaml) {
        return Snapshot.ofText("shop.yaml", yaml).documents();
    }

    private static Change plan(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static List<String> templates(String yaml) {
        return Workload.in(documents(yaml)).stream()
                .map(each -> each.document() + YamlWriter.write(List.of(each.template())))
                .toList();
    }

    /** The commands of each step, without their waits. */
    private static List<String> steps(Change change) {
        assertThat(change.isApplicable()).as(change.text()).isTrue();
        return change.steps().stream()
                .map(step -> step.commands().stream()
                        .filter(line -> !line.matches(".* (wait|rollout status|get pods) .*"))
                        .map(line -> line.replaceFirst("^(while )?kubectl (-n shop )?", "")
                                .replaceFirst(" (-o|-c|-f) .*", ""))
                        .toList()
                        .toString())
                .toList();
    }

    @ParameterizedTest
    @MethodSource("environments")
    void nothingRunsOrAlertsAndNoPodTemplateChanges(Environment running) {
        String yaml = running.stopped().yaml();

        assertThat(templates(yaml)).isEqualTo(templates(running.yaml()));
        assertThat(documents(yaml).toString())
                .isEqualTo(documents(running.yaml()).toString());
        assertThat(Workload.in(documents(yaml)))
                .allMatch(each -> each.document().kind().endsWith("Job")
                        ? Nodes.text(each.document().root(), "spec", "suspend").equals("true")
                        : each.replicas() == 0);
        assertThat(running.yaml()).contains(" alert: ");
        assertThat(yaml).doesNotContain(" alert: ").contains("rules: []");
    }

    @ParameterizedTest
    @MethodSource("environments")
    void aStoppedStackHasTheFindingsOfTheRunningOne(Environment running) {
        assertThat(rules(running.stopped().manifests().findings()))
                .isEqualTo(rules(running.manifests().findings()));
        assertThat(lint(running.stopped())).isEqualTo(lint(running));
    }

    private static List<String> lint(Environment environment) {
        return rules(
                SystemChecks.lint().text("shop.yaml", environment.yaml()).run().findings());
    }

    private static List<String> rules(List<Finding> findings) {
        return findings.stream().map(finding -> finding.rule().id()).toList();
    }

    @ParameterizedTest
    @MethodSource("environments")
    void theOnlyRiskIsTheDowntime(Environment running) {
        Change stop = plan(running.yaml(), running.stopped().yaml());
        Change start = plan(running.stopped().yaml(), running.yaml());

        assertThat(stop.of(Effect.FAILING)).extracting(Verdict::id).containsOnly("sts-stopped");
        assertThat(start.of(Effect.FAILING)).isEmpty();
        assertThat(steps(stop)).last().isEqualTo("[apply]");
        assertThat(steps(start)).hasSize(2).first().asString().contains("scale statefulset/db --replicas=3");
    }

    static Stream<Arguments> orders() {
        var etcd = StatefulStack.etcd("etcd").namespace("shop");
        var zookeeper = StatefulStack.zookeeper("zk").namespace("shop");
        return Stream.of(
                order("one StatefulSet", Environment.only(etcd)),
                order(
                        "a backup and a client",
                        Environment.only(etcd.backup(STORE), orders(etcd)),
                        "[get cronjob etcd-backup, get cronjob etcd-restore-test]",
                        "[scale deployment/orders --replicas=0]"),
                order(
                        "Sentinels",
                        Environment.only(
                                StatefulStack.valkey("db").namespace("shop").replicas(3)),
                        "[scale statefulset/db-sentinel --replicas=0]"),
                order(
                        "brokers",
                        Environment.only(
                                StatefulStack.kafka("db").namespace("shop").dedicatedControllers(3)),
                        "[scale statefulset/db-broker --replicas=0]"),
                order(
                        "data nodes",
                        Environment.only(StatefulStack.elasticsearch("db")
                                .namespace("shop")
                                .insecure()
                                .dedicatedMasters(3)),
                        "[exec db-data-0]",
                        "[scale statefulset/db-data --replicas=0]"),
                order(
                        "racks",
                        Environment.only(
                                StatefulStack.cassandra("db").namespace("shop").racks("a", "b", "c"))),
                order(
                        "a server that is a client",
                        Environment.only(
                                etcd,
                                zookeeper,
                                StatefulStack.postgresql("db").namespace("shop").leaderIn(etcd.clientView())),
                        "[scale statefulset/db --replicas=0, scale statefulset/zk --replicas=0]"));
    }

    private static Arguments order(String name, Environment running, String... steps) {
        return Arguments.of(
                Named.of(name, running),
                Stream.concat(Stream.of(steps), Stream.of("[apply]")).toList());
    }

    @ParameterizedTest
    @MethodSource("orders")
    void clientsStopBeforeTheirServers(Environment running, List<String> expected) {
        assertThat(steps(plan(running.yaml(), running.stopped().yaml()))).isEqualTo(expected);
    }

    @Test
    void aStartWithANewPodTemplateNeverRunsTheOldOne() {
        ServerBase<?> etcd = StopAndStartTest.stack("etcd");

        assertThat(steps(plan(etcd.stopped().yaml(), etcd.memory("3Gi").yaml())))
                .containsExactly("[apply]");
    }

    @Test
    void aNewLoginWaitsForTheStart() {
        ServerBase<?> etcd = StopAndStartTest.stack("etcd").secure();
        String stopped = Environment.only(etcd).stopped().yaml();

        assertThat(plan(stopped, Environment.only(etcd, orders(etcd)).stopped().yaml())
                        .steps())
                .flatMap(Step::commands)
                .noneMatch(line -> line.contains("condition=Complete"));
    }

    private static ServerBase<?> deletingVolumes(ServerBase<?> stack) {
        return stack.edit(
                StatefulSet.class,
                "db",
                set -> set.getSpec().getPersistentVolumeClaimRetentionPolicy().setWhenScaled("Delete"));
    }

    @Test
    void aStopThatDeletesTheVolumesIsAnError() {
        assertThat(rules(deletingVolumes(StopAndStartTest.stack("etcd").stopped())
                        .findings()))
                .contains("stopped-deletes-volumes");
    }

    static Stream<Arguments> refusals() {
        ServerBase<?> db = StopAndStartTest.stack("postgresql");
        ServerBase<?> mq = StopAndStartTest.stack("rabbitmq").stopped();
        ServerBase<?> ring =
                StatefulStack.cassandra("db").namespace("shop").withoutBackup().stopped();
        return Stream.of(
                Arguments.of("sts-stop-deletes-volumes", deletingVolumes(db), db.stopped()),
                Arguments.of("sts-resized-while-stopped", db, db.replicas(2).stopped()),
                Arguments.of(
                        "sts-resized-while-stopped",
                        db.stopped(),
                        db.replicas(2).stopped()),
                Arguments.of("sts-resized-while-stopped", db.stopped(), db.replicas(2)),
                Arguments.of("sts-change-needs-running-pods", ring.image("cassandra:4.1.12"), ring),
                Arguments.of(
                        "sts-change-needs-running-pods", ring.image("cassandra:4.1.12"), ring.image("cassandra:5.0.5")),
                Arguments.of("sts-change-needs-running-pods", mq, mq.storage("1Gi", "fast")),
                Arguments.of("sts-change-needs-running-pods", mq.image("rabbitmq:4.2.9-management"), mq));
    }

    @ParameterizedTest
    @MethodSource("refusals")
    void planRefusesWhatNeedsARunningCluster(String rule, ServerBase<?> old, ServerBase<?> now) {
        Change change = plan(old.yaml(), now.yaml());

        assertThat(change.isApplicable()).as(change.text()).isFalse();
        assertThat(change.verdicts())
                .filteredOn(Verdict::blocksApply)
                .extracting(Verdict::id)
                .contains(rule);
    }
}
