package dev.statefulstack.sweep;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Manifests;
import java.util.List;

/** A user who runs one command after another in a simulated cluster. */
record Operator(SimulatedCluster cluster) {
    static Operator with(AnyStack... stacks) {
        return new Operator(
                Procedure.apply("", Manifests.of(stacks).yaml(), "").start().copy());
    }

    static Procedure applying(AnyStack... stacks) {
        return Procedure.apply("", "", Manifests.of(stacks).yaml());
    }

    /** Kills the command after its first call that matches. */
    Operator interrupts(Procedure command, String call) {
        boolean[] isDead = {false};
        Procedure.Outcome outcome = command.run(
                (timeout, input, words) -> {
                    if (isDead[0]) {
                        throw new FaultyKubectl.Killed();
                    }
                    isDead[0] = String.join(" ", words).matches("(?s).*" + call + ".*");
                    return cluster.run(timeout, input, words);
                },
                cluster);
        assertThat(isDead[0]).as(outcome.output()).isTrue();
        cluster.controllers.tick();
        return this;
    }

    String succeeds(Procedure command) {
        Procedure.Outcome outcome = command.run(cluster, cluster);
        assertThat(outcome.isSuccess()).as(outcome.output()).isTrue();
        return outcome.output();
    }

    /** Runs a command that must succeed, and leave no record. */
    String finishes(Procedure command) {
        String output = succeeds(command);
        assertThat(records()).as(output).isEmpty();
        assertThat(cluster.witness.unsafe).as(output).isEmpty();
        return output;
    }

    String fails(Procedure command) {
        Procedure.Outcome outcome = command.run(cluster, cluster);
        assertThat(outcome.isSuccess()).as(outcome.output()).isFalse();
        return outcome.output();
    }

    List<String> records() {
        return cluster.store.objects.keySet().stream()
                .filter(key -> key.matches("(configmap|secret)/statefulstack-.*"))
                .toList();
    }

    String field(String key, String pointer) {
        return Store.text(cluster.store.objects.get(key), pointer);
    }
}
