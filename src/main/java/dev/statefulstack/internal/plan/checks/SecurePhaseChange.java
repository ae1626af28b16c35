package dev.statefulstack.internal.plan.checks;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.SecurePaths;
import dev.statefulstack.internal.model.SecureState;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.steps.ProcedureKind;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Leads a running cluster through the phases of {@code secure()}: one at a time, and each only after the one before has finished. */
public final class SecurePhaseChange {
    private static final Rule SKIPPED = Rule.error(
            "secure-changed-on-running-cluster",
            "members with and without TLS reject each other, so the rolling update stalls with the cluster split, and all"
                    + " clients are locked out",
            "statefulstack");
    private static final Rule PHASE = Rule.info(
            "secure-phase",
            "each phase accepts the connections of the phase before, so members can differ by one",
            "statefulstack");

    private final Versions versions;
    private final List<SystemComparison> systems;
    private final Verdicts verdicts;

    /** The StatefulSets of one stack. */
    private final List<StatefulSetPair> sets;

    private final SecureState from;
    private final SecureState to;

    private SecurePhaseChange(
            Versions versions, List<SystemComparison> systems, Verdicts verdicts, List<StatefulSetPair> sets) {
        this.versions = versions;
        this.systems = systems;
        this.verdicts = verdicts;
        this.sets = sets;
        from = sets.getFirst().before().document().secureState();
        to = sets.getFirst().after().document().secureState();
    }

    public static void check(Versions versions, List<SystemComparison> systems, Verdicts verdicts) {
        Map<String, List<StatefulSetPair>> stacks = new TreeMap<>();
        for (StatefulSetPair set : versions.sets()) {
            if (set.before().document().secureState() != set.after().document().secureState()) {
                stacks.computeIfAbsent(set.after().document().stackId(), first -> new ArrayList<>())
                        .add(set);
            }
        }
        stacks.values().forEach(sets -> new SecurePhaseChange(versions, systems, verdicts, sets).check());
    }

    private void check() {
        if (sets.stream().noneMatch(this::isOfServers)) {
            return;
        }
        if (sets.getFirst().leavesHelm()) {
            refuse(
                    "the chart's cluster is taken over and secured at once",
                    "take it over without .secure first, then apply "
                            + from.next().call());
        } else if (from == SecureState.SECURE) {
            refuse(
                    to.isPhase()
                            ? "the cluster is secure, and cannot go back to " + to.call()
                            : "the cluster exists, and its stack no longer calls secure()",
                    "keep .secure() on this stack or its environment");
        } else if (to == from.next()) {
            advance();
        } else if (from == to.next()) {
            report(
                    "back to " + to.call(),
                    Fix.steps()
                            .before(
                                    "leave-phase",
                                    "Make sure that no application depends on " + from.call()
                                            + " any more, and that the stack's last Job has completed.",
                                    List.of(Actions.notice())));
        } else {
            String between = (to.compareTo(from) > 0 ? from : to).next().call();
            refuse("the cluster exists, and " + to.call() + " skips a phase", "apply " + between + " first");
        }
    }

    /** In a custom stack, {@code secure} changes only the NetworkPolicy. */
    private boolean isOfServers(StatefulSetPair set) {
        return mountsCredentials(set.before())
                || mountsCredentials(set.after())
                || ((from.isPhase() || to.isPhase()) && systems.stream().anyMatch(system -> system.owns(set.after())));
    }

    /** Elasticsearch has its certificates elsewhere. */
    private static boolean mountsCredentials(Workload set) {
        return SecurityChange.mountPaths(set).stream()
                .anyMatch(path -> path.startsWith(SecurePaths.ROOT) || path.endsWith("/members-tls"));
    }

    private void advance() {
        Set<String> opened = new TreeSet<>();
        for (StatefulSetPair set : to == SecureState.SECURE ? sets : List.<StatefulSetPair>of()) {
            Set<String> ports = ports(set.after());
            ports.removeAll(ports(set.before()));
            opened.addAll(ports);
        }
        if (!opened.isEmpty()) {
            refuse(
                    "the last phase may only close ports, and it opens or reassigns " + String.join(", ", opened),
                    "remove the options that set these ports; the secure connections keep those of the phases");
            return;
        }
        Fix plannedFix = Fix.steps();
        if (from.isPhase()) {
            plannedFix.before("await-phase", "Wait until " + from.call() + " has reached all members.", finished());
        }
        String stack = sets.getFirst().after().document().stackId();
        switch (to) {
            case PREPARE ->
                plannedFix.after(
                        "next-phase",
                        "Next for " + stack + ": apply " + to.next().call() + ". " + switching(),
                        List.of(Actions.notice()));
            case SWITCH ->
                plannedFix.after(
                        "next-phase",
                        "Next for " + stack
                                + ": switch all other applications to TLS and their logins now, then apply .secure().",
                        List.of(Actions.notice()));
            default ->
                plannedFix.before(
                        "last-phase",
                        "From now on, " + stack
                                + " admits only declared clients with TLS and a login. All applications must have switched.",
                        List.of(Actions.notice()));
        }
        report(to.call(), plannedFix);
    }

    private String switching() {
        for (StatefulSetPair set : sets) {
            for (SystemComparison system : systems) {
                String reason = system.owns(set.after()) ? system.switchDowntime(set.after()) : "";
                if (!reason.isEmpty()) {
                    return "That phase " + reason + ". Applications switch with it.";
                }
            }
        }
        return "Applications stay as they are, and switch with that phase.";
    }

    /** Argo CD and Flux may not have completed the previous commit. */
    private List<Action> finished() {
        List<Action> waits = new ArrayList<>();
        sets.forEach(set -> waits.addAll(Actions.rolled(set.before())));
        String stack = sets.getFirst().before().document().stackId();
        for (Workload workload : Workload.in(versions.before().all())) {
            Document job = workload.document();
            if (job.kind().equals("Job")
                    && job.stackId().equals(stack)
                    && job.secureState() == from
                    && SecurityChange.mountPaths(workload).contains(SecurePaths.DESIRED_STATE)) {
                waits.add(Actions.completed(job));
            }
        }
        return waits.isEmpty() ? List.of(Actions.notice()) : waits;
    }

    private static Set<String> ports(Workload set) {
        Set<String> ports = new TreeSet<>();
        for (MapNode container : set.containers()) {
            Nodes.maps(container, "ports")
                    .forEach(port ->
                            ports.add(Nodes.text(port, "containerPort") + " (" + Nodes.text(port, "name") + ")"));
        }
        return ports;
    }

    private void report(String what, Fix plannedFix) {
        verdicts.add(Effect.IN_PLACE, PHASE, spot(), what, plannedFix.partOf(ProcedureKind.SECURE_PHASE));
    }

    private void refuse(String what, String fix) {
        verdicts.add(Effect.AT_RISK, SKIPPED, spot(), what, fix);
    }

    private Spot spot() {
        return sets.getFirst().pair().spot("metadata", "annotations");
    }
}
