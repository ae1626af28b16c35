package dev.statefulstack.internal.ops.apply;

import static dev.statefulstack.sweep.SimulatedCluster.error;
import static dev.statefulstack.sweep.SimulatedCluster.ok;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.engine.HealthGate;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.sweep.SimulatedCluster;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An unhealthy system blocks further disruption, but not its own repair. */
class HealthGateTest {
    private static final EtcdStack ETCD = StatefulStack.etcd("etcd")
            .namespace("shop")
            .bootstrapped()
            .memory("1Gi")
            .storage("10Gi");

    /** @param pods by ordinal: R and U are ready, and all others are not. U and X have the revision of an unfinished rollout, M was OOM-killed, and D had a full disk */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            setting      | RRR  | apply -f         | false | passes
            setting      | xRR  | apply -f         | false | blocked
            setting      | xRR  | apply -f         | true  | passes
            setting      | RRx  | apply -f         | false | passes
            setting      | RXR  | apply -f         | false | passes
            setting      | RXU  | apply -f         | false | blocked
            setting      | RXU  | apply -f         | true  | passes
            setting      | xxx  | apply -f         | false | passes
            setting      | xXR  | apply -f         | false | blocked
            more memory  | xRR  | apply -f         | false | blocked
            more memory  | MRR  | apply -f         | false | passes
            more memory  | MxR  | apply -f         | false | blocked
            setting      | MRR  | apply -f         | false | blocked
            less memory  | xRR  | apply -f         | false | blocked
            larger disks | xRR  | patch pvc        | false | passes
            larger disks | xRR  | --cascade=orphan | false | blocked
            larger disks | DRR  | --cascade=orphan | false | passes
            one less     | RxRR | member remove    | false | blocked
            one less     | RRRx | apply -f         | false | passes
            one less     | xRRx | apply -f         | false | blocked
            one less     | RxR  | delete pvc       | true  | blocked
            """)
    void gate(String change, String pods, String step, boolean isRepair, String expected) {
        String old = change.equals("one less")
                ? ETCD.replicas(4).allow("quorum-even", "a test").yaml()
                : ETCD.yaml();
        EtcdStack now = switch (change) {
            case "setting" -> ETCD.env("TZ", "UTC");
            case "more memory" -> ETCD.memory("2Gi");
            case "less memory" -> ETCD.memory("512Mi");
            case "larger disks" -> ETCD.storage("20Gi");
            default -> ETCD;
        };
        Plans plan = Plans.between(old, now.yaml());
        SimulatedCluster cluster = new SimulatedCluster()
                .answers("statefulset/etcd", ok(set(old, pods)))
                .answers("pod/etcd", ok(pods("etcd", pods)))
                // As while a member is replaced.
                .answers(
                        "status --cluster",
                        error("Error: context deadline exceeded\ncommand terminated with exit code 1"))
                .answers("endpoint status", ok("[{\"Status\": {\"leader\": 1}}]"))
                .answers(" exec ", ok("is healthy"));

        String message = blockage(plan, step, cluster, isRepair);

        assertThat(message).matches(expected.equals("passes") ? "" : "(?s).*(statefulset/etcd: |ready: etcd ).*");
    }

    /** @param replica the state of db-1 in Patroni's answer; all pods are ready */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            setting     | leader  | streaming | apply -f   | false |
            setting     | leader  | starting  | apply -f   | false | pod/db-1: it does not stream from the primary
            setting     | replica | running   | apply -f   | false | statefulset/db: no member is the primary
            setting     | replica | running   | apply -f   | true  |
            setting     | silent  | running   | apply -f   | false | pod/db-1 does not answer its health check: kubectl exited with code 137
            setting     | no tool | running   | apply -f   | false | does not answer its health check
            setting     | denied  | running   | apply -f   | false | get the permission create on pods/exec
            revert      | leader  | starting  | apply -f   | false |
            more memory | leader  | starting  | apply -f   | false | pod/db-1: it does not stream from the primary
            one less    | leader  | starting  | switchover | false | pod/db-1: it does not stream from the primary
            one less    | leader  | starting  | delete pvc | false | pod/db-1: it does not stream from the primary
            one less    | leader  | streaming | delete pvc | false |
            """)
    @Tag("exhaustive")
    void readyPodsAreAskedToo(
            String change, String role, String replica, String step, boolean isRepair, @Nullable String symptom) {
        PostgreSqlStack db =
                StatefulStack.postgresql("db").namespace("shop").replicas(2).memory("1Gi");
        String old = (change.equals("one less") ? db.replicas(3) : db).yaml();
        String now = switch (change) {
            case "one less" -> db.yaml();
            case "more memory" -> db.memory("2Gi").yaml();
            default -> db.env("TZ", "UTC").yaml();
        };
        // The switchover comes before the manifests, and the deletion after them.
        boolean hasThree = step.equals("switchover");
        String members =
                """
                {"members": [{"name": "db-0", "role": "%s", "state": "running"}, \
                {"name": "db-1", "role": "replica", "state": "%s"}%s]}
                """.formatted(role, replica, hasThree ? ", {\"name\": \"db-2\", \"state\": \"streaming\"}" : "");
        String states = hasThree ? "RRR" : "RR";
        String set = set(hasThree ? old : db.yaml(), states);
        SimulatedCluster cluster = new SimulatedCluster()
                .answers(
                        "statefulset/db",
                        ok(change.equals("revert") ? set.replace("updateRevision: a", "updateRevision: b") : set))
                .answers("pod/db", ok(pods("db", states)))
                .answers("psql", ok("sessions|96|0|1"))
                .answers(
                        "python3",
                        switch (role) {
                            case "silent" -> new Kube.Result(137, "", "");
                            case "no tool" -> error("exec: \"python3\": executable file not found in $PATH");
                            case "denied" ->
                                error("Error from server (Forbidden): cannot create resource \"pods/exec\"");
                            default -> ok(members);
                        });
        Plans plan = Plans.between(old, now);

        String message = blockage(plan, step, cluster, isRepair);

        assertThat(cluster.calls()).anyMatch(call -> call.startsWith("--namespace=shop exec db-1 -c db -- python3"));
        if (symptom == null) {
            assertThat(message).isEmpty();
        } else {
            assertThat(message)
                    .contains(
                            symptom,
                            role.matches("silent|denied|no tool") ? "add --skip-health-checks" : "add --repair");
        }
    }

    @ParameterizedTest
    @CsvSource({"300, 2Gi, false, false", "900, 2Gi, false, true", "900, 2Gi, true, false", "900, 4Gi, false, false"})
    void aPrimaryWithoutRoomForItsForkCanStillGetMoreMemory(
            long copied, String memory, boolean isRepair, boolean isBlocked) {
        var db = StatefulStack.valkey("db").namespace("shop").replicas(3);
        String sentinels = db.yaml().replaceFirst("\nkind: StatefulSet\n", "\n");
        SimulatedCluster cluster = new SimulatedCluster()
                .answers("statefulset/db", ok(set(db.yaml(), "RRR") + "---\n" + set(sentinels, "RRR")))
                .answers("pod/db", ok(pods("db", "RRR") + pods("db-sentinel", "RRR")))
                .answers(
                        "valkey-cli",
                        ok("master0:status=ok\nrole:master\nused_memory_rss:" + (1000 << 20) + "\naof_last_cow_size:"
                                + (copied << 20)));

        String message = blockage(
                Plans.between(db.yaml(), db.memory(memory).config("hz", "20").yaml()), "apply", cluster, isRepair);

        assertThat(message).matches(isBlocked ? "(?s).*memory in a resync 93% .*a larger .memory.size.*" : "");
    }

    /** Why the gate blocks the step; empty if it passes. */
    private static String blockage(Plans plan, String step, SimulatedCluster cluster, boolean isRepair) {
        ProcedureFlags options = new ProcedureFlags(
                Plans.TIMEOUT, true, true, List.of(), List.of(), isRepair, false, false, Console.DEFAULT_THROTTLE);
        RunnerOutput output = new RunnerOutput(cluster.answers("", ""));
        HealthGate gate = new HealthGate(output.cluster, output.waiter, output.log, options, Systems.operations());
        try {
            new Disruptions(plan.proposal(Snapshot.ofCluster(List.of())), plan.group())
                    .before(plan.step(step))
                    .forEach(gate::pass);
            return "";
        } catch (StoppedException e) {
            return String.valueOf(e.getMessage());
        }
    }

    private static String set(String manifests, String pods) {
        String set = List.of(manifests.split("---\n", -1)).stream()
                .filter(document -> document.contains("\nkind: StatefulSet\n"))
                .findFirst()
                .orElseThrow();
        return set
                + "status: {replicas: %d, updatedReplicas: %d, readyReplicas: %d, currentRevision: a, updateRevision: %s}\n"
                        .formatted(
                                pods.length(),
                                pods.length(),
                                pods.chars().filter(state -> state == 'R').count(),
                                pods.contains("X") ? "b" : "a");
    }

    private static String pods(String set, String states) {
        StringBuilder yaml = new StringBuilder();
        for (int i = 0; i < states.length(); i++) {
            yaml.append("""
                    ---
                    {apiVersion: v1, kind: Pod, metadata: {name: %s-%d, labels: {controller-revision-hash: %s}},
                     status: {conditions: [{type: Ready, status: "%s"}], containerStatuses: [{lastState: {terminated: %s}}]}}
                    """.formatted(
                            set,
                            i,
                            "UX".indexOf(states.charAt(i)) >= 0 ? "b" : "a",
                            "RU".indexOf(states.charAt(i)) >= 0 ? "True" : "False",
                            switch (states.charAt(i)) {
                                case 'M' -> "{reason: OOMKilled}";
                                case 'D' -> "{reason: Error, message: no space left on device}";
                                default -> "{reason: Error}";
                            }));
        }
        return yaml.toString();
    }
}
