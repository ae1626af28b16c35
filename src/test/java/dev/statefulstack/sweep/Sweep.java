package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.sweep.FaultyKubectl.Call;
import dev.statefulstack.sweep.FaultyKubectl.Injection;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Runs one procedure with one fault at a time, and compares each result with that of an undisturbed run. */
final class Sweep {
    private final Procedure procedure;
    private final SimulatedCluster start;
    private final List<Call> calls;
    private final Map<String, String> goal;
    private final Set<String> approved;

    Sweep(Procedure procedure) {
        this.procedure = procedure;
        start = procedure.start();
        SimulatedCluster cluster = start.copy();
        FaultyKubectl kubectl = new FaultyKubectl(cluster, null);
        Procedure.Outcome outcome = procedure.run(kubectl, cluster);
        calls = kubectl.calls.stream()
                .sorted(Comparator.comparing(Call::text).thenComparingInt(Call::number))
                .toList();
        goal = cluster.witness.state();
        approved = cluster.witness.deleted;
        assertThat(outcome.isSuccess()).as(outcome.output()).isTrue();
        assertThat(cluster.witness.unsafe).as(outcome.output()).isEmpty();
        assertThat(goal)
                .as("the procedure changes something")
                .isNotEqualTo(start.copy().witness.state());
        for (String key : approved) {
            assertThat(outcome.plan()).containsPattern("delete .*\\b" + key.substring(key.indexOf('/') + 1) + "\\b");
        }
    }

    /** Returns each fault at each call, and each lasting fault at the first call of each site. */
    List<Injection> injections() {
        List<Injection> all = new ArrayList<>();
        for (Fault fault : Fault.values()) {
            Set<String> sites = new HashSet<>();
            for (Call call : calls.stream().filter(fault::matters).toList()) {
                all.add(new Injection(call, fault, false));
                // Most commands in a pod show their effect only in their output, so nothing can expose a kubectl that
                // always lies.
                boolean isBeyondProof =
                        fault == Fault.SUCCEEDS_WITHOUT_EFFECT && call.text().contains(" exec ");
                if (fault.canLast() && !isBeyondProof && sites.add(call.site())) {
                    all.add(new Injection(call, fault, true));
                }
            }
        }
        return all;
    }

    /** Returns the invariant that the fault breaks, with the output of the runs; empty for none. */
    String violation(Injection injection) {
        SimulatedCluster cluster = start.copy();
        FaultyKubectl kubectl = new FaultyKubectl(cluster, injection);
        StringBuilder output = new StringBuilder();
        String violation = run(cluster, kubectl, false, output);
        if (!kubectl.hasHit()) {
            violation = "the run has not made this call";
        }
        String member = firstMember(cluster);
        if (violation.isEmpty() && injection.fault().name().startsWith("MEMBER") && member != null) {
            Set<String> failed =
                    injection.fault() == Fault.MEMBER_GOES_DOWN ? cluster.servers.down : cluster.servers.cutOff;
            failed.add(member);
            cluster.controllers.tick();
            violation = run(cluster, cluster, false, output);
            failed.clear();
        }
        if (violation.isEmpty()) {
            cluster.controllers.tick();
            violation = run(cluster, cluster, true, output);
        }
        return violation.isEmpty() ? "" : procedure + ", " + injection + "\n" + violation + "\n" + output;
    }

    private static String firstMember(SimulatedCluster cluster) {
        return cluster.store.all("pod").stream()
                .filter(pod ->
                        Store.text(pod, "/metadata/ownerReferences/0/kind").equals("StatefulSet"))
                .map(Store::name)
                .findFirst()
                .orElse(null);
    }

    private String run(SimulatedCluster cluster, Kube kube, boolean mustSucceed, StringBuilder output) {
        Procedure.Outcome outcome = procedure.run(kube, cluster);
        output.append("--- run\n").append(outcome.output());
        if (!approved.containsAll(cluster.witness.deleted)) {
            return "it has deleted more than the plan lists: " + cluster.witness.deleted;
        }
        if (!cluster.witness.unsafe.isEmpty()) {
            return "it has disrupted an unhealthy system: " + cluster.witness.unsafe;
        }
        if (!outcome.isSuccess()) {
            return mustSucceed ? "a run without faults does not finish" : "";
        }
        Map<String, String> state = cluster.witness.state();
        Set<String> keys = new TreeSet<>(goal.keySet());
        keys.addAll(state.keySet());
        if (procedure.name().startsWith("rotation")) {
            // Old pods may be unable to log in, so a rotation continues without a switchover.
            keys.remove(Witness.SWITCHOVER);
        }
        return keys.stream()
                .filter(key -> !Objects.equals(goal.get(key), state.get(key)))
                .map(key -> "it has succeeded, but " + key + " is " + state.get(key) + " instead of " + goal.get(key))
                .collect(Collectors.joining("\n"));
    }
}
