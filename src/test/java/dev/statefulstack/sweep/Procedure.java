package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.apply.Apply;
import dev.statefulstack.internal.ops.backups.Backups;
import dev.statefulstack.internal.ops.cluster.Cluster;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.ops.cluster.Waiter;
import dev.statefulstack.internal.ops.engine.CommandUser;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.ops.engine.RunningStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.live.OperationRecords;
import dev.statefulstack.internal.ops.live.Roles;
import dev.statefulstack.internal.ops.replace.Replace;
import dev.statefulstack.internal.ops.rollout.RollingRestart;
import dev.statefulstack.internal.ops.rotate.Rotate;
import dev.statefulstack.internal.ops.runner.ProcedureRunner;
import dev.statefulstack.internal.ops.switchover.Switchover;
import dev.statefulstack.internal.plan.StackSystems;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.text.values.Lists;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * A command that changes a cluster, with the manifests that the cluster runs before it.
 *
 * @param before empty for an empty cluster
 */
record Procedure(String name, String before, Command command) {
    /** The user permits everything but a repair. */
    static final ProcedureFlags YES = new ProcedureFlags(
            Duration.ofSeconds(90), true, true, List.of(), List.of(), false, false, false, Console.DEFAULT_THROTTLE);

    static final List<SystemComparison> SYSTEMS =
            Lists.concat(List.of(new StackSystems(Leaders.SYSTEMS)), Systems.changes());

    /** Returns whether it has succeeded, or throws as the real command does. */
    interface Command {
        boolean run(Cluster cluster, CommandUser user, PrintStream out);
    }

    /** @param plan what was printed before the question */
    record Outcome(boolean isSuccess, String plan, String output) {}

    static Procedure apply(String name, String before, String after, String... risks) {
        return apply(
                name, before, Snapshot.ofFiles("", Map.of("shop.yaml", after)).withWholeStacks(), risks);
    }

    static Procedure apply(String name, String before, Snapshot manifests, String... risks) {
        return new Procedure(name, before, (cluster, user, out) -> {
            runner(cluster, accepting(risks), user, out).run(new Apply(manifests, SYSTEMS, false));
            return true;
        });
    }

    private static ProcedureFlags accepting(String... risks) {
        return new ProcedureFlags(
                YES.timeout(), true, true, List.of(), List.of(risks), false, false, false, Console.DEFAULT_THROTTLE);
    }

    static Procedure rotate(String name, String yaml, String secret) {
        return rotate(name, yaml, Snapshot.ofText("shop.yaml", yaml), secret);
    }

    static Procedure rotate(String name, String yaml, Snapshot manifests, String secret, String... risks) {
        return new Procedure(name, yaml, (cluster, user, out) -> {
            runner(cluster, accepting(risks), user, out).run(new Rotate(manifests, SYSTEMS, secret).procedure(false));
            return true;
        });
    }

    static Procedure switchover(String name, String yaml, String to) {
        return new Procedure(name, yaml, (cluster, user, out) -> {
            // Without a successor, each run is another switchover. So the user first looks whether the leader has
            // moved.
            if (to.isEmpty() && hasMoved(cluster)) {
                cluster.timer().sleep(Waiter.POLL);
                cluster.timer().sleep(Waiter.POLL);
                return true;
            }
            runner(cluster, YES, user, out).run(new Switchover(stack(cluster), to));
            return true;
        });
    }

    static Procedure promotion(String yaml, String risk) {
        return new Procedure("", yaml, (cluster, user, out) -> {
            runner(cluster, accepting(risk), user, out).run(new Switchover(stack(cluster), ""));
            return true;
        });
    }

    static Procedure restart(String name, String yaml) {
        return new Procedure(name, yaml, (cluster, user, out) -> {
            runner(cluster, YES, user, out).run(new RollingRestart(stack(cluster)));
            return true;
        });
    }

    static Procedure replace(String name, String yaml, String pod, String... risks) {
        ProcedureFlags options = new ProcedureFlags(
                YES.timeout(), true, false, List.of(), List.of(risks), false, false, false, Console.DEFAULT_THROTTLE);
        return new Procedure(name, yaml, (cluster, user, out) -> {
            RunningStack stack = stack(cluster);
            // Each run is another replacement, so the user first looks whether one is left to do.
            boolean hasBegun = !OperationRecords.read(cluster.kube(), List.of("shop"))
                    .of(stack.name())
                    .replacedPod()
                    .isEmpty();
            if (hasBegun
                    || !cluster.kube()
                            .get("shop", "persistentvolume/pv-data-" + pod)
                            .isEmpty()) {
                runner(cluster, options, user, out).run(new Replace(stack, pod, hasBegun));
            }
            return true;
        });
    }

    private static boolean hasMoved(Cluster cluster) {
        return Roles.ask(cluster.kube(), stack(cluster).found(), Kube.QUICK)
                .leader()
                .filter(pod -> !pod.endsWith("-1"))
                .isPresent();
    }

    static RunningStack stack(Cluster cluster) {
        return new RunningStack(
                cluster.kube(),
                LiveStacks.read(cluster.kube(), "shop", Leaders.SYSTEMS).getFirst());
    }

    static ProcedureRunner runner(Cluster cluster, ProcedureFlags options, CommandUser user, PrintStream out) {
        return new ProcedureRunner(cluster, Servers.DIAGNOSTICS, options, user, out);
    }

    static Procedure backups(String name, String yaml, Function<Backups, Backups.JobResult> job) {
        List<Document> documents = Snapshot.ofText("shop.yaml", yaml).documents();
        return new Procedure(name, yaml, (cluster, user, out) -> {
            Backups backups = Backups.in(documents, cluster, YES.timeout(), out).getFirst();
            return job.apply(backups).isSuccess() && backups.list().isSuccess();
        });
    }

    /** Returns a cluster that runs the former manifests, and has the keys of the backup store. */
    SimulatedCluster start() {
        SimulatedCluster cluster = new SimulatedCluster();
        Store.parse(Volumes.CLASSES).forEach(cluster.store::create);
        if (!before.isEmpty()) {
            cluster.store.create(Store.parse(
                            "{apiVersion: v1, kind: Secret, metadata: {name: s3, annotations: {statefulstack.dev/passphrase-copied: 'yes'}}, data: {access-key-id: YQ==, secret-access-key: Yg==}}")
                    .getFirst());
            Outcome outcome = apply("", "", before).run(cluster, cluster);
            assertThat(outcome.isSuccess()).as(outcome.output()).isTrue();
        }
        return cluster;
    }

    Outcome run(Kube kube, Timer timer) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, StandardCharsets.UTF_8);
        StringBuilder plan = new StringBuilder();
        CommandUser user = new CommandUser() {
            @Override
            public boolean approves() {
                plan.append(printed.toString(StandardCharsets.UTF_8));
                return true;
            }

            @Override
            public void diagnose(String namespace) {}
        };
        boolean isSuccess = false;
        try {
            isSuccess = command.run(new Cluster(kube, timer, "simulated", out), user, out);
        } catch (StoppedException | UnusableInputException | FaultyKubectl.Killed e) {
            out.println(e);
        }
        return new Outcome(isSuccess, plan.toString(), printed.toString(StandardCharsets.UTF_8));
    }

    @Override
    public String toString() {
        return name;
    }
}
