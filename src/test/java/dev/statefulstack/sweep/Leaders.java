package dev.statefulstack.sweep;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.health.Account;
import dev.statefulstack.internal.ops.health.ClientShell;
import dev.statefulstack.internal.ops.health.Forwarding;
import dev.statefulstack.internal.ops.health.Handover;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LoginShell;
import dev.statefulstack.internal.ops.health.Promotion;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.ops.health.RoleCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.UserComparison;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.internal.systems.spec.StackSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Which member leads in each stack of a simulated cluster. At first, it is the one with the ordinal 1. */
final class Leaders {
    /** The real systems and their switchovers, with one role check for all. The real ones have their own tests. */
    static final Map<String, StackOps> SYSTEMS = new TreeMap<>();

    static final String QUESTION = "role";
    private static final Pattern HANDOVER = Pattern.compile("(?:switchover .*--leader .*-|move-leader id)([0-9])$");

    private static final Pattern STAYING = Pattern.compile(" -e (\\w+-[0-9]+)");

    static {
        Systems.stackOps().forEach((name, real) -> SYSTEMS.put(name, new Simulated(real)));
    }

    /** How the leader has moved each time: {@code by command} or {@code by deletion}. */
    final List<String> moves = new ArrayList<>();

    private final Map<String, String> ordinals = new TreeMap<>();

    private static String stack(String pod) {
        return pod.substring(0, pod.indexOf('-'));
    }

    /** Elects another leader in each stack whose own is not among these ready members. */
    void failOver(List<String> ready) {
        for (String pod : ready) {
            if (ready.stream().noneMatch(other -> stack(other).equals(stack(pod)) && leads(other))) {
                ordinals.put(stack(pod), pod.substring(pod.lastIndexOf('-') + 1));
            }
        }
    }

    boolean leads(String pod) {
        return !pod.contains("sentinel") && pod.endsWith("-" + ordinals.getOrDefault(stack(pod), "1"));
    }

    /** Whether the command is the switchover before a scale-down, and does nothing because a remaining member leads. */
    boolean staysIn(String command) {
        return command.contains("stays ||")
                && STAYING.matcher(command).results().anyMatch(pod -> leads(pod.group(1)));
    }

    /** Returns null unless the command is about the leader. */
    Kube.Result exec(String pod, String command) {
        if (command.equals(QUESTION)) {
            return SimulatedCluster.ok(pod.contains("sentinel") ? "other" : leads(pod) ? "leader" : "follower");
        }
        Matcher handover = HANDOVER.matcher(command);
        if (!handover.find()) {
            return null;
        }
        if (!leads(pod)) {
            return SimulatedCluster.error(
                    command.contains("move-leader")
                            ? "Error: no leader endpoint given"
                            : "Error: Member " + pod + " is not the leader of cluster");
        }
        ordinals.put(stack(pod), handover.group(1));
        moves.add("by command");
        return SimulatedCluster.ok("done");
    }

    /** @param isReady whether clients notice it */
    void deleted(String pod, boolean isReady) {
        if (leads(pod)) {
            ordinals.put(stack(pod), pod.endsWith("-2") ? "1" : "2");
            if (isReady) {
                moves.add("by deletion");
            }
        }
    }

    private record Simulated(StackOps real) implements StackOps {
        @Override
        public StackSpec spec() {
            return real.spec();
        }

        @Override
        public Leader leader() {
            return real.leader();
        }

        @Override
        public RoleCheck roles(Workload set, String pod, List<Workload> sets) {
            return RoleCheck.ofMember(
                    new HealthCheck("server", List.of(QUESTION), "^(leader|follower|other)", answer -> ""),
                    answer -> List.of(
                            answer.equals("leader")
                                    ? Role.leader(answer)
                                    : answer.startsWith("follower")
                                            ? Role.follower("follower")
                                                    .unfitToLead(answer.replaceFirst("follower ?", ""))
                                            : Role.other(answer)));
        }

        @Override
        public UserComparison users() {
            return real.users();
        }

        @Override
        public Handover handover() {
            return real.handover();
        }

        @Override
        public Promotion promotion(Workload set, String pod) {
            return real.promotion(set, pod);
        }

        @Override
        public Action rebalance(List<Workload> sets, List<String> leaving, Map<String, Integer> factors) {
            return real.rebalance(sets, leaving, factors);
        }

        @Override
        public HealthCheck missingReplicas(Workload set) {
            return real.missingReplicas(set);
        }

        @Override
        public void abandon(List<Workload> sets, Console console) {
            real.abandon(sets, console);
        }

        @Override
        public boolean servesClients(Workload set) {
            return real.servesClients(set);
        }

        @Override
        public ReplacementSteps replacementSteps() {
            return real.replacementSteps();
        }

        @Override
        public ClientShell shell(Workload set, String pod) {
            return real.shell(set, pod);
        }

        @Override
        public LoginShell shellAs(Workload set, String pod, Account account) {
            return real.shellAs(set, pod, account);
        }

        @Override
        public Forwarding forwarding(Workload set, String pod, @Nullable Account account) {
            return real.forwarding(set, pod, account);
        }
    }
}
