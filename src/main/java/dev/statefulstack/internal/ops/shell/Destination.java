package dev.statefulstack.internal.ops.shell;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.StoppedException;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.Roles;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Chooses the member that {@code shell} and {@code port-forward} connect to. */
public final class Destination {
    private Destination() {}

    /**
     * Returns the named pod, or else the primary, or else a ready member that serves clients.
     *
     * @param pod the value of {@code --pod}
     * @param timeout for each command that asks for the primary
     */
    public static LiveStack.Member of(Kube kube, LiveStack stack, @Nullable String pod, Duration timeout) {
        StackOps system = system(stack);
        if (stack.isStopped()) {
            throw StoppedException.failed(stack + " is stopped\n  fix: start it, and run statefulstack apply");
        }
        List<LiveStack.Member> running = stack.members().stream()
                .filter(member -> member.isRunning() && system.servesClients(member.set()))
                .toList();
        String names = running.stream().map(LiveStack.Member::name).collect(Collectors.joining(", "));
        if (running.isEmpty()) {
            throw StoppedException.failed("no member of " + stack
                    + " that serves clients is running\n  fix: find the cause with statefulstack doctor");
        }
        if (pod != null) {
            return running.stream()
                    .filter(member -> member.name().equals(pod))
                    .findFirst()
                    .orElseThrow(() -> new UnusableInputException("--pod: '" + pod + "' is not a running member of "
                            + stack + " that serves clients\n  fix: name one of " + names));
        }
        if (system.leader() != StackOps.Leader.PRIMARY) {
            // A member that is not ready is still better than none: a repair may need the client.
            return running.stream()
                    .filter(LiveStack.Member::isReady)
                    .findFirst()
                    .orElse(running.getFirst());
        }
        Roles roles = Roles.ask(kube, stack, timeout);
        String why = roles.leaders().size() > 1
                ? "several members claim to be the primary of " + stack + ": " + String.join(", ", roles.leaders())
                : "no member says that it is the primary of " + stack
                        + roles.failures().stream().map(line -> "\n  " + line).collect(Collectors.joining());
        return roles.leader()
                .flatMap(stack::member)
                .orElseThrow(() -> StoppedException.failed(
                        why + "\n  fix: wait for the failover, or choose a member with --pod: " + names));
    }

    /** Whether the stack has no logins, and its applications connect without credentials. */
    public static boolean admitsEveryone(LiveStack stack) {
        return system(stack).admitsEveryone(servingSet(stack));
    }

    static Workload servingSet(LiveStack stack) {
        return stack.sets().stream()
                .filter(system(stack)::servesClients)
                .findFirst()
                .orElse(stack.sets().getFirst());
    }

    static StackOps system(LiveStack stack) {
        if (stack.ops() == null) {
            throw new UnusableInputException("the client and ports of " + stack
                    + " are unknown, because it is not a built-in system\n  fix: use kubectl exec or kubectl port-forward with "
                    + WorkloadStatus.resource(stack.main().getFirst().document()));
        }
        return stack.ops();
    }
}
