package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.util.List;

/** The secure server {@code db} through the daily operations, while the application of a {@link SecuringRun} writes to it. {@code -Ddaily.only=REGEX} selects stages by name. */
final class DailyRun implements AutoCloseable {
    private static final String SERVERS = "-l app.kubernetes.io/instance=db,apps.kubernetes.io/pod-index";

    private final SecuringRun run;
    private final String system;
    private final String namespace;
    private final ServerBase<?> stack;

    /** Starts the stack and the application. */
    DailyRun(String system, Protocol protocol, ServerBase<?> stack) throws IOException {
        run = new SecuringRun(system, "daily", protocol);
        namespace = system + "-daily";
        this.system = system;
        this.stack = stack;
        run.manifests(stack, Environment::secure);
        run.stage("the first start", () -> run.command("apply --yes"));
    }

    private void stage(String name, Runnable action) {
        if (name.matches(System.getProperty("daily.only", ".*"))) {
            run.stage(name, action);
        }
    }

    private String verb(String arguments) {
        return SecuringRun.MAIN + arguments + " -n " + namespace + " --yes";
    }

    private String type(String command) {
        return run.type(command + " 2>&1 | tee -a apply.log");
    }

    void statusShellAndPortForward() {
        stage("status, shell and port-forward", () -> DailyChecks.check(run::run, namespace, "db"));
        stage("--login", () -> LoginChecks.check(run::run, system, namespace, "db"));
    }

    void switchover() {
        stage("switchover", () -> switchover(""));
    }

    void switchoverTo(String pod) {
        stage("switchover --to", () -> assertThat(switchover("--to " + pod)).isEqualTo(pod));
    }

    /** Returns the new primary. */
    private String switchover(String options) {
        String generations = generations();
        String printed = type(verb("switchover db " + options));
        String primary = printed.strip().replaceFirst("(?s).*switched over to ", "");
        assertThat(printed).contains(" moves from ").doesNotContain(" moves from " + primary);
        assertThat(generations()).isEqualTo(generations);
        return primary;
    }

    /** @param isKilled whether a first run is killed when it has begun to replace the second pod */
    void restart(boolean isKilled) {
        stage("restart", () -> {
            String generations = generations();
            List<String> old = pods();
            if (isKilled) {
                run.type(Applies.killed(verb("restart db"), "pod 2/"));
            }
            assertThat(type(verb("restart db")).contains("pod 1/")).isEqualTo(!isKilled);
            assertThat(pods()).hasSameSizeAs(old).doesNotContainAnyElementsOf(old);
            assertThat(generations()).isEqualTo(generations);
        });
    }

    /** Argo CD and Flux stay in sync while these do. */
    private String generations() {
        return run.kubectl("get statefulsets -o jsonpath={..metadata.generation}");
    }

    private List<String> pods() {
        return run.kubectl("get pods " + SERVERS + " --no-headers -o custom-columns=:.metadata.uid")
                .lines()
                .toList();
    }

    /** Stops the whole environment, and so the application too. */
    void stopAndStartWithApply() {
        stage("stop and start with apply", () -> {
            run.manifests(stack, environment -> environment.secure().stopped());
            run.whileNobodyWrites(() -> {
                timed("the stop", () -> assertThat(run.command("apply --yes")).contains("deployment/orders"));
                assertThat(run.kubectl("get pods --field-selector=status.phase=Running -o name"))
                        .isEmpty();
                assertThat(run.command("plan --live")).contains("nothing changes");
                run.type(SecuringRun.MAIN + "doctor -n " + namespace);
                run.manifests(stack, Environment::secure);
                timed("the start", () -> run.command("apply --yes"));
            });
        });
    }

    /** All servers stop at once, while the application writes. */
    void stopAndStartWithKubectl() {
        stage("stop and start with kubectl", () -> {
            timed("the stop", this::stopWithKubectl);
            timed("the start", this::startWithKubectl);
            // Elasticsearch rejects its users until the shard of its security index has recovered.
            if (namespace.startsWith("elasticsearch")) {
                run.forgetRefusals(refusal -> true);
            } else if (namespace.startsWith("cassandra")) {
                run.forgetRefusals(refusal -> refusal.contains(Protocol.CASSANDRA_WITHOUT_QUORUM));
            }
        });
    }

    /**
     * The worst order for a system with a primary: it stops last, with writes that only it has, and it starts last. It stops too soon to
     * record that the replicas have left.
     */
    void stopAndStartWithLatePrimary() {
        stage("stop and start with a late primary", () -> {
            type(verb("switchover db --to db-0"));
            run.awaitWrites();
            run.kubectl("scale statefulset/db --replicas=1 && sleep 2");
            run.kubectl("scale statefulset/db --replicas=0");
            stopWithKubectl();
            run.kubectl("patch statefulset db -p '{\"spec\": {\"replicas\": 2, \"ordinals\": {\"start\": 1}}}'");
            run.kubectl("wait --for=jsonpath={.status.replicas}=2 --timeout=5m statefulset/db");
            run.kubectl("wait --for=jsonpath={.status.phase}=Running --timeout=5m pod/db-1 pod/db-2 && sleep 25");
            run.kubectl("patch statefulset db -p '{\"spec\": {\"replicas\": 3, \"ordinals\": null}}'");
            startWithKubectl();
        });
    }

    private void stopWithKubectl() {
        run.manifests(stack.stopped(), Environment::secure);
        run.kubectl("apply -f manifests.yaml");
        run.kubectl("wait --for=delete --timeout=10m pods " + SERVERS);
    }

    private void startWithKubectl() {
        run.manifests(stack, Environment::secure);
        run.kubectl("apply -f manifests.yaml");
        run.kubectl("rollout status --timeout=10m statefulsets");
    }

    private void timed(String what, Runnable work) {
        long begin = System.nanoTime();
        work.run();
        run.say("  " + what + ": " + (System.nanoTime() - begin) / 1_000_000_000 + " s");
    }

    /** The last check. It also frees the cluster. */
    void finish() {
        run.finish();
    }

    @Override
    public void close() {
        run.close();
    }
}
