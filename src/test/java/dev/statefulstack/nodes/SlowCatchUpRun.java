package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.IntConsumer;
import java.util.stream.Stream;
import tools.jackson.databind.ObjectMapper;

/** Rolling updates in which the first member's catch-up outlasts the next member's preStop hook. */
final class SlowCatchUpRun implements AutoCloseable {
    /** The hooks wait for 8 minutes. The rest covers the first pod's start, minReadySeconds, and the second pod's stop. */
    private static final Duration THROTTLED = Duration.ofMinutes(11);

    final Scenario scenario;
    private final SlowCatchUp catchUp;
    private int revision;
    private List<String> order = List.of();

    SlowCatchUpRun(SlowCatchUp catchUp) throws IOException {
        this.catchUp = catchUp;
        scenario = new Scenario(catchUp.profile().system().script(), "client");
        scenario.diagnose(false);
    }

    void start() {
        scenario.start(yaml());
        scenario.keepWriting(new Application(scenario, catchUp.profile().protocol()));
        scenario.describeWorkload(() -> "a catch-up of " + THROTTLED.toMinutes() + " minutes");
    }

    private String yaml() {
        return scenario.type("statefulstack run " + scenario.file("stack.jsh", catchUp.script(revision)));
    }

    /** @param check gets the number of pods that were stopped during the catch-up */
    void rollByKubectl(IntConsumer check) {
        roll(
                "slow catch-up by kubectl",
                "db-0",
                "kubectl apply -f manifests.yaml; kubectl -n production rollout status statefulset/db --timeout=25m",
                check);
    }

    void rollByApply(IntConsumer check) {
        String leader = new ObjectMapper()
                .readTree(scenario.ask("status db --format json --timeout=120s -n production")
                        .out())
                .findPath("leader")
                .asString("");
        roll(
                "slow catch-up by apply",
                leader,
                "statefulstack apply --yes --timeout " + catchUp.timeout() + " manifests.yaml",
                check);
    }

    private void roll(String stage, String last, String command, IntConsumer check) {
        if (!RunRecord.selects(stage)) {
            return;
        }
        revision++;
        scenario.file("manifests.yaml", yaml());
        order = Stream.of("db-2", "db-1", "db-0")
                .sorted(Comparator.comparing(last::equals))
                .toList();
        scenario.kubectl("wait statefulset/db --for=jsonpath={.status.availableReplicas}=3 --timeout=5m");
        inShell(catchUp.throttle());
        List<String> before = uids();
        scenario.stage(stage, () -> {
            var rollout = CompletableFuture.runAsync(
                    () -> scenario.type("{ " + command + "; } 2>&1 | tee -a apply.log", Duration.ofMinutes(25)),
                    task -> new Thread(task, "operator").start());
            scenario.eventually(
                    "the first pod is replaced",
                    () -> assertThat(rollout.isDone() || !before.containsAll(uids()))
                            .isTrue());
            inShell(catchUp.whileDown());
            rollout.copy()
                    .completeOnTimeout(null, THROTTLED.toSeconds(), TimeUnit.SECONDS)
                    .join();
            int stopped = 3 - (int) uids().stream().filter(before::contains).count();
            inShell(catchUp.lift());
            rollout.join();
            assertThat(uids()).hasSize(3).doesNotContainAnyElementsOf(before);
            check.accept(stopped);
        });
    }

    /** Leaves out the pods that are terminating. */
    private List<String> uids() {
        return scenario.kubectl("get pods -l apps.kubernetes.io/pod-index -o go-template='{{range .items}}"
                        + "{{if not .metadata.deletionTimestamp}}{{println .metadata.uid}}{{end}}{{end}}'")
                .lines()
                .toList();
    }

    private void inShell(String commands) {
        if (!commands.isEmpty()) {
            String file = scenario.file(
                    "commands.sh", commands.replace("$FIRST", order.get(0)).replace("$LAST", order.get(2)));
            // The pod that runs them may be the next to stop.
            scenario.eventually(
                    "the servers have run: " + commands,
                    () -> scenario.type(
                            "statefulstack shell db --timeout=120s -n production -- bash -ec \"$(cat " + file + ")\""));
        }
    }

    @Override
    public void close() {
        scenario.close();
    }
}
