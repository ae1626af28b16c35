package dev.statefulstack.internal.plan.steps;

import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.StoppedWorkloads;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.DesiredState;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Shutdown;
import dev.statefulstack.internal.plan.StackDependencies;
import dev.statefulstack.internal.plan.StackSystems;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.checks.StopAndStart;
import dev.statefulstack.internal.plan.diff.Comparison;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/**
 * Orders the stop and the start of stacks that call {@code stopped()}. Its steps run just before the manifests are applied. They
 * change only numbers of replicas, or apply a stopped manifest, so applying either version of the manifests ends an abandoned procedure.
 */
public record StopOrder(Versions versions, List<SystemComparison> systems) {
    /** Adds the steps to the first verdict about such a stop or start. */
    public void addTo(Verdicts verdicts) {
        List<StatefulSetPair> stopping = versions.sets().stream()
                .filter(set -> set.stops() && StoppedWorkloads.is(set.after().document()))
                .toList();
        List<StatefulSetPair> starting = versions.sets().stream()
                .filter(set -> set.starts() && StoppedWorkloads.is(set.before().document()))
                .toList();
        fixOf(StopAndStart.STOPPED.id(), stopping, verdicts).forEach(fix -> stop(stopping, fix));
        fixOf(StopAndStart.STARTED.id(), starting, verdicts).forEach(fix -> start(starting, fix));
    }

    private static List<Fix> fixOf(String rule, List<StatefulSetPair> sets, Verdicts verdicts) {
        Set<String> keys = sets.stream().map(set -> set.pair().document().key()).collect(Collectors.toSet());
        return verdicts.all().stream()
                .filter(verdict -> verdict.id().equals(rule)
                        && keys.contains(verdict.spot().object().document().key()))
                .limit(1)
                .map(Verdict::remedy)
                .toList();
    }

    private void stop(List<StatefulSetPair> sets, Fix fix) {
        Set<String> stacks = sets.stream().map(StopOrder::stack).collect(Collectors.toSet());
        List<Action> runs = new ArrayList<>();
        List<Workload> deployments = new ArrayList<>();
        for (Pair pair : versions.pairs()) {
            Document before = pair.before();
            Document after = pair.after();
            if (before == null || after == null) {
                continue;
            }
            // A resync can be killed at any line, and retries for as long as a connector fails.
            if (pair.kind().equals("CronJob") && stacks.contains(after.stackId()) && !isResync(before)) {
                runs.add(new Action(new ActionKind.AwaitRuns(before.name()), before));
            } else if (pair.kind().equals("Deployment")
                    && StoppedWorkloads.is(after)
                    && new Workload(before).replicas() > 0) {
                deployments.add(new Workload(before));
            }
        }
        fix.justBefore("await-cronjobs", "Wait for the running Jobs of the CronJobs, such as a backup.", runs);
        fix.justBefore(
                "stop-clients",
                "Stop the Deployments, which are clients of the servers.",
                stopDeployments(deployments));
        List<Action> preparation = new ArrayList<>();
        TreeMap<Integer, List<StatefulSetPair>> turns = new TreeMap<>();
        Map<String, List<String>> clients = clientsAmong(stacks);
        Map<String, Integer> levels = new HashMap<>();
        for (StatefulSetPair set : sets) {
            Shutdown shutdown = shutdown(set.before());
            preparation.addAll(shutdown.preparation());
            int turn = 2 * clientLevels(stack(set), clients, levels) + (shutdown.isEarly() ? 0 : 1);
            turns.computeIfAbsent(turn, key -> new ArrayList<>()).add(set);
        }
        fix.justBefore("prepare-stop", "Prepare the servers for the stop.", preparation);
        // The manifests stop the last ones.
        for (List<StatefulSetPair> turn : turns.headMap(turns.lastKey()).values()) {
            fix.justBefore(
                    "stop-servers:" + turn.getFirst().after().name(),
                    "Stop " + names(turn) + " before the other servers.",
                    stopServers(turn));
        }
    }

    private static boolean isResync(Document cronJob) {
        return cronJob.isGenerated() && Nodes.named(new Workload(cronJob).containers(), DesiredState.CRON_JOB) != null;
    }

    /** The former manifest of an autoscaled Deployment undoes only a count that was applied, and not one of {@code kubectl scale}. */
    private Action toZero(Workload running) {
        Document stopped = Objects.requireNonNullElse(versions.after().same(running), running)
                .document();
        return StoppedWorkloads.is(stopped) && new Workload(StoppedWorkloads.started(stopped)).isAutoscaled()
                ? StepOrder.applyAlone(stopped)
                : Actions.scale(running, 0);
    }

    private List<Action> stopDeployments(List<Workload> deployments) {
        List<Action> actions = new ArrayList<>();
        deployments.forEach(each -> actions.add(toZero(each)));
        for (Workload each : deployments) {
            actions.add(Actions.rolled(each.document()));
            // A Deployment's status leaves out the pods that are terminating.
            actions.add(Actions.of(each, new ActionKind.AwaitTerminated(each.selectorOption())));
        }
        return actions;
    }

    private List<Action> stopServers(List<StatefulSetPair> sets) {
        List<Action> actions = new ArrayList<>();
        for (StatefulSetPair set : sets) {
            Workload old = set.before();
            boolean losesData =
                    old.hasPersistentVolumes() ? old.losesVolumesWhenScaled() : StackSystems.storesData(old, systems);
            actions.add(
                    losesData
                            ? Actions.scale(old, 0).deletingData()
                            : Actions.scale(old, 0).disrupting());
        }
        sets.forEach(set -> actions.add(Actions.gone(set.before(), set.before().pods())));
        return actions;
    }

    /** Returns the length of the longest chain of stacks that lead to this one as clients, such as 1 for the etcd of a PostgreSQL. */
    private static int clientLevels(String stack, Map<String, List<String>> clients, Map<String, Integer> known) {
        // A chain ends where it returns to a stack that is still being counted.
        Integer counted = known.putIfAbsent(stack, -1);
        if (counted != null) {
            return counted;
        }
        int levels = 0;
        for (String client : clients.getOrDefault(stack, List.of())) {
            levels = Math.max(levels, 1 + clientLevels(client, clients, known));
        }
        known.put(stack, levels);
        return levels;
    }

    /** Returns the clients of each stack. Two that name each other are peers, and stop together. */
    private Map<String, List<String>> clientsAmong(Set<String> stacks) {
        StackDependencies dependencies = StackDependencies.of(versions.before().all());
        Map<String, List<String>> clients = new HashMap<>();
        for (String client : new TreeSet<>(stacks)) {
            dependencies.needs(client).stream()
                    .filter(server -> !dependencies.needs(server).contains(client))
                    .forEach(server -> Groups.add(clients, server, client));
        }
        return clients;
    }

    /**
     * Members wait for each other, so all start at once. Clients, CronJobs and alerts follow with the manifests. If these change the
     * servers too, they must start them: the old pod template may be the reason for the stop.
     */
    private void start(List<StatefulSetPair> sets, Fix fix) {
        List<StatefulSetPair> servers =
                sets.stream().filter(set -> isServer(set.after())).toList();
        if (!servers.stream().allMatch(StopOrder::onlyStarts)) {
            return;
        }
        List<Action> actions = new ArrayList<>();
        servers.forEach(
                set -> actions.add(Actions.scale(set.before(), set.after().replicas())));
        servers.forEach(set -> actions.addAll(Actions.rolled(set.after())));
        fix.justBefore(
                "start-servers", "Start " + names(servers) + " before the clients, CronJobs and alerts.", actions);
    }

    private static boolean onlyStarts(StatefulSetPair set) {
        return Comparison.of(set.before().document(), set.after().document()).found().stream()
                .allMatch(difference -> difference.startsWith("metadata") || difference.startsWith("spec", "replicas"));
    }

    private boolean isServer(Workload set) {
        return systems.stream().anyMatch(system -> system.owns(set));
    }

    private Shutdown shutdown(Workload set) {
        return systems.stream()
                .filter(system -> system.owns(set))
                .map(system -> system.shutdown(set))
                .findFirst()
                .orElse(Shutdown.TOGETHER);
    }

    private static String stack(StatefulSetPair set) {
        return set.after().document().stackId();
    }

    private static String names(List<StatefulSetPair> sets) {
        return sets.stream()
                .map(set -> set.after().namespace() + "/" + set.after().name())
                .collect(Collectors.joining(", "));
    }
}
