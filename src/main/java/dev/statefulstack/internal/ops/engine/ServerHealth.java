package dev.statefulstack.internal.ops.engine;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.DriftItem;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ParallelCalls;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.text.redact.Excerpt;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Runs the health checks of {@code doctor --ask-servers} in the members of one system. */
public final class ServerHealth {
    private static final int MAX_LENGTH = 200;

    /**
     * What the servers have said.
     *
     * @param problem the first sign of a degraded system, or else the first missing answer; empty for a healthy system
     * @param isAnswered false if the problem is a missing answer
     * @param unchecked how many optional checks cannot work
     * @param lag how much is left to replicate; 0 if that is unknown
     * @param suspects the pods that are degraded or do not answer, and {@link Fact#CLUSTER}
     * @param soleCopies the pods with the only copy of some data, if nothing else is wrong
     * @param crowded the pods that lack the memory to resync another member, which does not make them unhealthy
     */
    public record HealthReport(
            String problem,
            boolean isAnswered,
            boolean isForbidden,
            boolean hasFullVolume,
            int unchecked,
            long lag,
            Set<String> suspects,
            Set<String> soleCopies,
            Map<String, Usage> crowded) {
        public boolean isHealthy() {
            return problem.isEmpty();
        }
    }

    private record HealthQuery(Workload set, String pod, HealthCheck check, List<UsageCheck> usage) {}

    private final Kube kube;
    private final List<SystemOps> systems;

    public ServerHealth(Kube kube, List<SystemOps> systems) {
        this.kube = kube;
        this.systems = systems;
    }

    /** Runs all checks once. */
    public HealthReport ask(List<SetPods> sets, Guard.Scope scope) {
        List<HealthQuery> queries = queries(sets);
        List<Kube.Result> results = ParallelCalls.map(queries, this::answer);
        Set<String> clusters = new TreeSet<>();
        List<String> degraded = new ArrayList<>();
        List<String> unanswered = new ArrayList<>();
        Set<String> suspects = new TreeSet<>();
        Map<String, String> soleCopies = new TreeMap<>();
        Map<String, Usage> crowded = new TreeMap<>();
        long lag = 0;
        int unchecked = 0;
        boolean isForbidden = false;
        boolean hasFullVolume = false;
        for (int i = 0; i < queries.size(); i++) {
            HealthQuery query = queries.get(i);
            Kube.Result result = results.get(i);
            String answer = result.out() + result.err();
            // The settings of a third-party server are unknown, so a check that cannot work there is like none.
            boolean isOptional = query.check().isOptional()
                    || scope == Guard.Scope.ROTATING
                    || !query.set().document().isGenerated();
            boolean isAnswered = query.check().isAnsweredBy(answer);
            // kubectl's own errors quote the command, in which the pattern may occur.
            if (result.isUnfinished()
                    || result.isForbidden()
                    || !(isOptional ? query.check().answer().matcher(answer).find() : isAnswered)) {
                isForbidden |= result.isForbidden();
                suspects.add(query.pod());
                unanswered.add("pod/" + query.pod() + " does not answer its health check: "
                        + Excerpt.of(answer.isBlank() ? result.problem() : answer, MAX_LENGTH));
                continue;
            }
            unchecked += isAnswered ? 0 : 1;
            UsageCheck.read(query.usage(), query.check(), answer).stream()
                    .filter(Usage::lacksRoom)
                    .forEach(usage -> crowded.put(query.pod(), usage));
            for (Fact fact : query.check().facts().apply(answer)) {
                hasFullVolume |= fact.kind() == Fact.Kind.VOLUME_FULL;
                if (fact.kind() == Fact.Kind.DEGRADED
                        && !(scope == Guard.Scope.MEMBERS && fact.pod().equals(Fact.CLUSTER))
                        && sets.stream()
                                .noneMatch(members -> members.loses(fact.pod())
                                        || (scope == Guard.Scope.STAYING && members.hasLost(fact.pod())))) {
                    lag += fact.position();
                    suspects.add(pod(query, fact));
                    degraded.add(text(query, fact));
                } else if (fact.kind() == Fact.Kind.SOLE_COPY) {
                    soleCopies.put(pod(query, fact), text(query, fact));
                } else if (fact.kind() == Fact.Kind.MEMBER_OF) {
                    clusters.add(fact.what());
                }
            }
        }
        if (clusters.size() > 1) {
            degraded.add("the members form " + clusters.size() + " clusters");
        }
        if (!degraded.isEmpty() || !unanswered.isEmpty()) {
            soleCopies.clear();
        }
        degraded.addAll(soleCopies.values());
        String problem = (degraded.isEmpty() ? unanswered : degraded)
                .stream().findFirst().orElse("");
        return new HealthReport(
                problem,
                !degraded.isEmpty() || unanswered.isEmpty(),
                isForbidden,
                hasFullVolume,
                unchecked,
                lag,
                suspects,
                soleCopies.keySet(),
                crowded);
    }

    /** Asks the members of a StatefulSet for declared work that has failed, until one answers. */
    public List<DriftItem> failedWork(Workload set) {
        for (SystemOps system : systems) {
            HealthCheck check = system instanceof StackOps stack && stack.isMember(set) ? stack.failedWork() : null;
            if (check == null) {
                continue;
            }
            for (String pod : set.pods()) {
                Kube.Result result = answer(new HealthQuery(set, pod, check, List.of()));
                if (result.isSuccess() && check.isAnsweredBy(result.out())) {
                    return check.facts().apply(result.out()).stream()
                            .map(fact -> new DriftItem(
                                    true, fact.what(), "run apply, which restarts it and reports the cause"))
                            .toList();
                }
            }
            return List.of(new DriftItem(
                    false,
                    "no member says whether its work has failed",
                    "find the cause with statefulstack doctor --ask-servers"));
        }
        return List.of();
    }

    private List<HealthQuery> queries(List<SetPods> sets) {
        List<HealthQuery> queries = new ArrayList<>();
        for (SetPods members : sets) {

            for (SystemOps system : systems) {
                for (String pod : system.spec().owns(members.set()) ? members.names() : List.<String>of()) {
                    Workload set = members.expectedBy(pod);
                    system.allHealthChecks(set, pod)
                            .forEach(check -> queries.add(new HealthQuery(set, pod, check, system.usageOf(set))));
                }
            }
        }
        return queries;
    }

    private Kube.Result answer(HealthQuery query) {
        List<String> arguments =
                new ArrayList<>(List.of("exec", query.pod(), "-c", query.check().container(), "--"));
        arguments.addAll(query.check().program());
        return kube.run(Kube.QUICK, "", Kube.in(query.set().namespace(), arguments));
    }

    private static String pod(HealthQuery query, Fact fact) {
        return fact.pod().isEmpty() ? query.pod() : fact.pod();
    }

    private static String text(HealthQuery query, Fact fact) {
        String pod = pod(query, fact);
        return (pod.equals(Fact.CLUSTER) ? WorkloadStatus.resource(query.set().document()) : "pod/" + pod) + ": "
                + Excerpt.of(fact.what(), MAX_LENGTH);
    }
}
