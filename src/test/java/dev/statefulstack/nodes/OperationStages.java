package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.SegmentStage.optional;
import static dev.statefulstack.nodes.SegmentStage.required;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.stack.Environment;
import java.util.ArrayList;
import java.util.List;

/** The stages of {@link OperationsNodesTest}. */
final class OperationStages {
    private static final String SERVERS = "-l app.kubernetes.io/instance=db,apps.kubernetes.io/pod-index";

    private OperationStages() {}

    static List<SegmentStage> of(TestedSystem system) {
        List<SegmentStage> stages = new ArrayList<>();
        if (system == TestedSystem.POSTGRESQL) {
            stages.add(required("switchover", run -> switchover(run, "")));
            stages.add(optional(
                    "switchover --to",
                    run -> assertThat(switchover(run, "--to db-0")).isEqualTo("db-0")));
        } else if (system.isOneOf(TestedSystem.ETCD, TestedSystem.VALKEY)) {
            stages.add(optional("switchover", run -> switchover(run, "")));
        }
        stages.add(optional(
                "status, shell and port-forward",
                run -> DailyChecks.check(run.scenario::run, run.scenario.namespace, "db")));
        stages.add(optional(
                "--login", run -> LoginChecks.check(run.scenario::run, system.script(), run.scenario.namespace, "db")));
        stages.add(optional("stop and start with kubectl", OperationStages::stopAndStartWithKubectl)
                .within(Budget.FULL_STOP));
        stages.add(optional("restart", run -> restart(run, system == TestedSystem.ETCD)));
        stages.add(optional("stop and start with apply", OperationStages::stopAndStartWithApply)
                .within(Budget.FULL_STOP));
        if (system == TestedSystem.POSTGRESQL) {
            stages.add(optional("stop and start with a late primary", OperationStages::stopAndStartWithLatePrimary)
                    .within(Budget.FULL_STOP));
        } else if (system == TestedSystem.ETCD) {
            stages.add(optional("a bad application and its revert", OperationStages::revertABadApplication));
        }
        return stages;
    }

    /** Returns the new primary. */
    private static String switchover(RunningStack run, String options) {
        String generations = generations(run);
        String printed = run.logged(run.commandLine("switchover db " + options));
        String primary = printed.strip().replaceFirst("(?s).*switched over to ", "");
        assertThat(printed).contains(" moves from ").doesNotContain(" moves from " + primary);
        assertThat(generations(run)).isEqualTo(generations);
        return primary;
    }

    /** @param isKilled whether a first run is killed when it has begun to replace the second pod */
    private static void restart(RunningStack run, boolean isKilled) {
        String generations = generations(run);
        List<String> old = pods(run);
        if (isKilled) {
            run.scenario.type(Applies.killed(run.commandLine("restart db"), "2 old pods: replacing"));
        }
        assertThat(run.logged(run.commandLine("restart db")).contains("3 old pods"))
                .isEqualTo(!isKilled);
        assertThat(pods(run)).hasSameSizeAs(old).doesNotContainAnyElementsOf(old);
        assertThat(generations(run)).isEqualTo(generations);
    }

    /** Argo CD and Flux stay in sync while these do. */
    private static String generations(RunningStack run) {
        return run.scenario.kubectl("get statefulsets -o jsonpath={..metadata.generation}");
    }

    private static List<String> pods(RunningStack run) {
        return run.scenario
                .kubectl("get pods " + SERVERS + " --no-headers -o custom-columns=:.metadata.uid")
                .lines()
                .toList();
    }

    /** Stops the whole environment, and so the application too. */
    private static void stopAndStartWithApply(RunningStack run) {
        run.declare(run.system.stack(), environment -> environment.secure().stopped());
        run.scenario.whileNobodyWrites(() -> {
            assertThat(run.command("apply --yes")).contains("deployment/orders");
            assertThat(run.scenario.kubectl("get pods --field-selector=status.phase=Running -o name"))
                    .isEmpty();
            assertThat(run.command("plan --live")).contains("nothing changes");
            run.scenario.type(NamespaceAdmin.MAIN + "doctor -n " + run.scenario.namespace);
            run.declare(run.system.stack(), Environment::secure);
            run.command("apply --yes");
        });
    }

    /** All servers stop at once, while the application writes. */
    private static void stopAndStartWithKubectl(RunningStack run) {
        stopWithKubectl(run);
        startWithKubectl(run);
        run.scenario.awaitWrites();
        if (run.system == TestedSystem.ELASTICSEARCH) {
            // It rejects its users until the shard of its security index has recovered.
            run.application.refusals.clear();
        } else if (run.system == TestedSystem.CASSANDRA) {
            run.application.refusals.removeIf(refusal -> refusal.contains(Protocol.CASSANDRA_WITHOUT_QUORUM));
        }
    }

    /** The primary stops last, with writes that only it has, and starts last. It stops too soon to record that the replicas have left. */
    private static void stopAndStartWithLatePrimary(RunningStack run) {
        run.logged(run.commandLine("switchover db --to db-0"));
        run.scenario.awaitWrites();
        run.scenario.kubectl("scale statefulset/db --replicas=1 && sleep 2");
        run.scenario.kubectl("scale statefulset/db --replicas=0");
        stopWithKubectl(run);
        run.scenario.kubectl("patch statefulset db -p '{\"spec\": {\"replicas\": 2, \"ordinals\": {\"start\": 1}}}'");
        run.scenario.kubectl("wait --for=jsonpath={.status.replicas}=2 --timeout=5m statefulset/db");
        run.scenario.kubectl("wait --for=jsonpath={.status.phase}=Running --timeout=5m pod/db-1 pod/db-2 && sleep 25");
        run.scenario.kubectl("patch statefulset db -p '{\"spec\": {\"replicas\": 3, \"ordinals\": null}}'");
        startWithKubectl(run);
    }

    private static void stopWithKubectl(RunningStack run) {
        run.declare(run.system.stack().stopped(), Environment::secure);
        run.scenario.kubectl("apply -f manifests.yaml");
        run.scenario.kubectl("wait --for=delete --timeout=10m pods " + SERVERS);
    }

    private static void startWithKubectl(RunningStack run) {
        run.declare(run.system.stack(), Environment::secure);
        run.scenario.kubectl("apply -f manifests.yaml");
        run.scenario.kubectl("rollout status --timeout=10m statefulsets");
    }

    /** {@code apply} gives up on an image that does not exist, and the Deployment's old pod stays throughout. */
    private static void revertABadApplication(RunningStack run) {
        String pods = "get pods -l app.kubernetes.io/instance=orders -o name";
        String before = run.scenario.kubectl(pods);
        run.scenario.type("sed 's|image: " + run.system.protocol().image() + "|&-missing|' manifests.yaml >bad.yaml");
        Result failed =
                run.scenario.run(NamespaceAdmin.MAIN + "apply --yes --timeout 45s bad.yaml 2>&1 | tee -a apply.log");
        assertThat(failed.out()).containsPattern("warning: Deployment .*/orders: .*ImagePull");
        assertThat(failed.exitCode()).isOne();
        run.command("apply --yes");
        run.scenario.eventually(
                "only the old pod is left",
                () -> assertThat(run.scenario.kubectl(pods)).isEqualTo(before));
    }
}
