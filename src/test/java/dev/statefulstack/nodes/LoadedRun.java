package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.Await;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.locks.LockSupport;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/**
 * A secure, monitored stack with its default memory, full and under load.
 *
 * <p>Each stage starts with healthy servers, the whole {@link Load} and a {@link Throttle}, and ends when {@code status} finds no
 * problem. A stage that has had an OOM kill, or makes no progress, has failed. The load and the throttle then end, so that the servers can
 * recover for the next stage.
 */
final class LoadedRun implements AutoCloseable {
    /** Twice the time in which the throttle lets three members copy all data. */
    private static final Duration LONGEST_STALL = Duration.ofSeconds(2 * 3 * 1000 / Throttle.MEMBERS);

    /** As long as a whole segment may take, because only a stall fails a stage. */
    private static final Duration LONGEST_COMMAND = Duration.ofMinutes(45);

    final BackupRun backups;
    final Scenario scenario;
    final Load load;
    final Throttle throttle;
    private final LoadProfile profile;
    private int revision;
    private String leader = "";
    private boolean needsRecovery;

    LoadedRun(LoadProfile profile) throws IOException {
        this.profile = profile;
        backups = new BackupRun(
                profile.system().script() + "-loaded", List.of(profile.system().script(), "monitoring", "load"));
        scenario = backups.scenario;
        scenario.diagnose(false);
        load = new Load(scenario, profile);
        throttle = new Throttle(scenario);
    }

    void startAndFill() {
        startAndFill(yaml());
    }

    void startAndFill(String yaml) {
        scenario.type(NamespaceAdmin.allowMovingData(scenario.namespace));
        if (profile.system() == TestedSystem.ELASTICSEARCH) {
            new SharedDirectory(scenario).start(yaml);
        } else {
            scenario.start(yaml);
        }
        scenario.keepWriting(new Application(scenario, profile.protocol()));
        scenario.describeWorkload(load::describe);
        scenario.stage("fill", () -> {
            load.fill();
            if (profile.system() == TestedSystem.POSTGRESQL) {
                awaitHealth();
                new PostgreSqlBulkLoad(this).finishFill();
            }
            awaitHealth();
        });
    }

    private String yaml() {
        return profile.yaml(scenario.namespace, revision);
    }

    /** Writes manifests that restart the servers. */
    void revise() {
        revision++;
        scenario.file("manifests.yaml", yaml());
    }

    /** The first revision adds the settings of a cluster that runs, such as Elasticsearch's {@code .bootstrapped()}. */
    void reviseOnce() {
        if (revision == 0 && profile.hasBootstrapSettings()) {
            revise();
            statefulstack("apply --yes manifests.yaml");
        }
    }

    void statefulstack(String arguments) {
        var result = scenario.run("statefulstack " + arguments + " 2>&1 | tee -a apply.log", LONGEST_COMMAND);
        if (result.exitCode() != 0) {
            throw new AssertionError(arguments + " exited with code " + result.exitCode() + "\n" + result.out());
        }
    }

    /** Returns the leader at the start of the stage, or the first pod in a system without one. */
    String leader() {
        return leader;
    }

    /** A default Valkey waits until its primary has loaded its files, and a replica has copied them. */
    Budget budgetOfKilledLeader() {
        return profile.system() == TestedSystem.VALKEY ? Budget.AWAITED_PRIMARY : Budget.FAILURE;
    }

    private void awaitHealth() {
        leader = Await.success("the stack is healthy", Await.LONG, Scenario.PAUSE, () -> {
            // This is cheap, while status starts programs in every member.
            scenario.kubectl("wait --for=condition=Ready --timeout=20s pod/db-{0,1,2}");
            String status = scenario.ask("status db --format json --timeout=120s -n production")
                    .out();
            JsonNode stack = new ObjectMapper().readTree(status).findParent("leader");
            // A value that is only unknown fails the stage "status", and not all others with it.
            assertThat(stack.required("problems")).as(status).isEmpty();
            assertThat(stack.path("leader").asString("")).as(status).isNotEqualTo("unknown");
            return stack.path("leader").isNull() ? "db-0" : stack.path("leader").asString();
        });
    }

    void stage(String name, Runnable action) {
        stage(name, () -> {}, action);
    }

    /** @param setUp runs before the measurement, and sets what the stage expects */
    void stage(String name, Runnable setUp, Runnable action) {
        if (!RunRecord.selects(name)) {
            return;
        }
        recover();
        setUp.run();
        // Kubernetes 1.37 replaces all pods at once that are ready but not yet available.
        scenario.kubectl("wait statefulset/db --for=jsonpath={.status.availableReplicas}=3 --timeout=5m");
        throttle.limitMembers();
        load.resetRate();
        try {
            scenario.stage(name, () -> supervise(action));
        } catch (AssertionError recorded) {
            needsRecovery = true;
        }
    }

    private void supervise(Runnable action) {
        FutureTask<String> task = new FutureTask<>(
                () -> {
                    load.start();
                    action.run();
                    awaitHealth();
                },
                "");
        new Thread(task, "operator").start();
        Instant end = Instant.now().plus(LONGEST_STALL);
        long steps = progress();
        while (!task.isDone() && !scenario.hasOomKill() && Instant.now().isBefore(end)) {
            LockSupport.parkNanos(Duration.ofSeconds(1).toNanos());
            if (progress() > steps) {
                steps = progress();
                end = Instant.now().plus(LONGEST_STALL);
            }
        }
        boolean isLate = Instant.now().isAfter(end);
        if (!task.isDone()) {
            relieve();
        }
        try {
            task.get();
        } catch (InterruptedException | ExecutionException e) {
            throw new AssertionError(Objects.requireNonNullElse(e.getCause(), e).getMessage(), e);
        }
        if (isLate) {
            throw new AssertionError("it made no progress for " + LONGEST_STALL.toSeconds() + " s under load");
        }
    }

    /** Counts the different lines that the commands have printed, without their times. They repeat a status that stands still. */
    private long progress() {
        try {
            return new String(Files.readAllBytes(scenario.folder.resolve("apply.log")), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.replaceFirst("^[ 0-9:]*", ""))
                    .distinct()
                    .count();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void relieve() {
        scenario.say("the stage has failed, so the load and the throttle end");
        load.stop();
        throttle.lift();
    }

    /** Finishes what a failed stage has begun. If the servers stay down, this ends the test. */
    private void recover() {
        if (needsRecovery) {
            relieve();
            scenario.within(Budget.FAILURE).stage("recovery", () -> {
                statefulstack("apply --yes --delete-data manifests.yaml");
                awaitHealth();
            });
            needsRecovery = false;
        }
    }

    @Override
    public void close() {
        try (backups) {
            throttle.lift();
        }
    }
}
