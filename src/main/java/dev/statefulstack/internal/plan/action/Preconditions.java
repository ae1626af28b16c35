package dev.statefulstack.internal.plan.action;

import dev.statefulstack.internal.manifest.Workload;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Builds the checks for {@link Action#requiring}. Days can pass between two steps, so what an earlier step has achieved is read from the
 * cluster again, and restored if that is safe.
 */
public final class Preconditions {
    private Preconditions() {}

    /** Returns a check that throws, or waits, until the action may run. */
    public static Action of(Workload set, Consumer<Console> check) {
        return Actions.of(set, new ActionKind.SystemProcedure(List.of("status", set.name()), false, check));
    }

    /** Returns a check that asks a stack's servers. The ports and passwords of third-party servers are unknown, so they get none. */
    public static List<Action> ofServers(Workload set, Consumer<Console> check) {
        return set.document().isGenerated() ? List.of(of(set, check)) : List.of();
    }

    /** Like {@link #ofServers}, before these pods stop. It passes if an interrupted run has scaled the StatefulSet down already. */
    public static List<Action> beforeStop(Workload set, List<String> pods, Consumer<Console> check) {
        return ofServers(set, console -> {
            if (members(console, set)
                    .map(live -> !Collections.disjoint(live, pods))
                    .orElse(true)) {
                console.say("checking that " + String.join(", ", pods) + " can stop");
                check.accept(console);
            }
        });
    }

    /** Returns the check that these pods are no members, and have terminated. */
    public static Action stopped(Workload set, List<String> pods) {
        return of(set, console -> {
            for (String member : members(console, set).orElse(List.of())) {
                if (pods.contains(member)) {
                    throw console.failure(
                            set.document() + " has been scaled up, so " + member + " is a member again",
                            "find out who has scaled it, such as an autoscaler, Argo CD or Flux, and undo that");
                }
            }
            console.await(() -> pods.stream()
                    .filter(pod -> console.read("pod/" + pod).isPresent())
                    .map(pod -> pod + " is terminating")
                    .findFirst()
                    .orElse(""));
        });
    }

    private static Optional<List<String>> members(Console console, Workload set) {
        return console.read("statefulset/" + set.name()).map(live -> new Workload(live).pods());
    }
}
