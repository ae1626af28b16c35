package dev.statefulstack.change;

import dev.statefulstack.internal.model.action.Action;
import dev.statefulstack.internal.model.action.Actions;
import dev.statefulstack.internal.model.action.Operation;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.StoppedWorkloads;
import dev.statefulstack.internal.model.manifest.Workload;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Orders the stop and the start of stacks that call {@code stopped()}. Its steps run just before the manifests are applied. They
 * change only numbers of replicas, so applying either version of the manifests ends an abandoned procedure.
 */
record StopOrder(Versions versions, List<SystemComparison> systems) {
    /** Adds the steps to the first verdict about such a stop or start. */
    void addTo(Verdicts verdicts) {
        List<StatefulSetPair> stopping = versions.sets().stream()
                .filter(set -> set.stops() && StoppedWorkloads.is(set.after().document()))
                .toList();
        List<StatefulSetPair> starting = versions.sets().stream()
                .filter(set -> set.starts() && StoppedWorkloads.is(set.before().document()))
                .toList();
        remedyOf(StopAndStart.STOPPED.id(), stopping, verdicts).forEach(remedy -> stop(stopping, remedy));
        remedyOf(StopAndStart.STARTED.id(), starting, verdicts).forEach(remedy -> start(starting, remedy));
    }

    private static List<Remedy> remedyOf(String rule, List<StatefulSetPair> sets, Verdicts verdicts) {
        return verdicts.all().stream()
                .filter(verdict -> verdict.id().equals(rule)
                        && sets.stream()
                                .anyMatch(
                                        set -> set.pair().equals(verdict.spot().object())))
                .limit(1)
                .map(Verdict::remedy)
                .toList();
    }

    private void stop(List<StatefulSetPair> sets, Remedy remedy) {
        Set<String> stacks = sets.stream().map(StopOrder::stack).collect(Collectors.toSet());
        List<Action> runs = new ArrayList<>();
        List<Workload> deployments = new ArrayList<>();
        for (Pair pair : versions.pairs()) {
            Document before = pair.before();
            Document after = pair.after();
            if (before == null || after == null) {
                continue;
            }
            if (pair.kind().equals("CronJob") && stacks.contains(after.stackId())) {
                runs.add(new Action(new Operation.AwaitRuns(before.name()), before));
            } else if (pair.kind().equals("Deployment")
                    && StoppedWorkloads.is(after)
                    && new Workload(before).replicas() > 0) {
                deployments.add(new Workload(before));
            }
        }
        remedy.justBefore("await-cronjobs", "Wait for the running Jobs of the CronJobs, such as a backup.", runs);
        remedy.justBefore(
                "stop-clients",
                "Stop the Deployments, which are clients of the servers.",
                stopDeployments(deployments));
        List<Action> preparation = new ArrayList<>();
        TreeMap<Integer, List<StatefulSetPair>> turns = new TreeMap<>();
        for (StatefulSetPair set : sets) {
            Shutdown shutdown = shutdown(set.before());
            preparation.addAll(shutdown.preparation());
            int turn = 2 * clientLevels(stack(set), sets, new HashSet<>()) + (shutdown.isEarly() ? 0 : 1);
            turns.computeIfAbsent(turn, key -> new ArrayList<>()).add(set);
        }
        remedy.justBefore("prepare-stop", "Prepare the servers for the stop.", preparation);
        // The manifests stop the last ones.
        for (List<StatefulSetPair> turn : turns.headMap(turns.lastKey()).values()) {
            remedy.justBefore(
                    "stop-servers:" + turn.get(0).after().name(),
                    "Stop " + names(turn) + " before the other servers.",
                    stopServers(turn));
        }
    }

    private static List<Action> stopDeployments(List<Workload> deployments) {
        List<Action> actions = new ArrayList<>();
        deployments.forEach(each -> actions.add(Actions.scale(each, 0)));
        for (Workload each : deployments) {
            actions.add(Actions.rolled(each.document()));
            // A Deployment's status leaves out the pods that are terminating.
            actions.add(Actions.of(each, new Operation.AwaitTerminated(each.selectorOption())));
        }
        return actions;
    }

    private List<Action> stopServers(List<StatefulSetPair> sets) {
        List<Action> actions = new ArrayList<>();
        for (StatefulSetPair set : sets) {
            Workload old = set.before();
            boolean losesData = old.hasPersistentVolumes() ? old.losesVolumesWhenScaled() : isServer(old);
            actions.add(
                    losesData
                            ? Actions.scale(old, 0).deletingData()
                            : Actions.scale(old, 0).disrupting());
        }
        sets.forEach(set -> actions.add(Actions.gone(set.before(), set.before().pods())));
        return actions;
    }

    /** Returns the length of the longest chain of stacks that lead to this one as clients, such as 1 for the etcd of a PostgreSQL. */
    private int clientLevels(String stack, List<StatefulSetPair> sets, Set<String> chain) {
        chain.add(stack);
        Pattern addresses = addresses(stack);
        int levels = 0;
        for (StatefulSetPair other : sets) {
            if (!chain.contains(stack(other)) && mentions(stack(other), addresses)) {
                levels = Math.max(levels, 1 + clientLevels(stack(other), sets, chain));
            }
        }
        chain.remove(stack);
        return levels;
    }

    private boolean mentions(String stack, Pattern addresses) {
        return versions.before().all().stream()
                .anyMatch(each -> each.kind().matches("StatefulSet|ConfigMap")
                        && each.stackId().equals(stack)
                        && Nodes.count(each.root(), addresses) > 0);
    }

    /** Matches the DNS names of the stack's Services, and nothing if it has none. */
    private Pattern addresses(String stack) {
        return Pattern.compile(versions.before().all().stream()
                .filter(each -> each.kind().equals("Service") && each.stackId().equals(stack))
                .map(service -> "|" + Pattern.quote(service.name() + "." + service.namespace() + ".svc"))
                .collect(Collectors.joining("", "(?<![\\w-])(?:(?!)", ")")));
    }

    /**
     * Members wait for each other, so all start at once. Clients, CronJobs and alerts follow with the manifests. If these change the
     * servers too, they must start them: the old pod template may be the reason for the stop.
     */
    private void start(List<StatefulSetPair> sets, Remedy remedy) {
        List<StatefulSetPair> servers =
                sets.stream().filter(set -> isServer(set.after())).toList();
        if (!servers.stream().allMatch(StopOrder::onlyStarts)) {
            return;
        }
        List<Action> actions = new ArrayList<>();
        servers.forEach(
                set -> actions.add(Actions.scale(set.before(), set.after().replicas())));
        servers.forEach(set -> actions.addAll(Actions.rolled(set.after())));
        remedy.justBefore(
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
