package dev.statefulstack.internal.ops.status;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.backup.BackupPaths;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.drift.Drift;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.ops.live.Answers;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.LiveStacks;
import dev.statefulstack.internal.ops.live.OperationRecord;
import dev.statefulstack.internal.ops.live.Roles;
import dev.statefulstack.internal.plan.RolloutHold;
import dev.statefulstack.internal.plan.SystemComparison;
import dev.statefulstack.internal.text.redact.Excerpt;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** {@code status}: asks all stacks at once. Besides the commands in pods, it makes nine calls for each namespace. */
public final class Status {
    private final List<StackStatus> stacks;
    private final Instant now;

    private Status(List<StackStatus> stacks, Instant now) {
        this.stacks = stacks;
        this.now = now;
    }

    /** What all systems know about their health and their certificates. */
    public record Knowledge(List<SystemOps> operations, List<SystemComparison> credentials) {}

    /** Finds the stacks of a namespace, without pods. One whose StatefulSet an operation has deleted for the moment has no workload. */
    public static List<LiveStack> stacks(Kube kube, String namespace, Map<String, StackOps> systems) {
        List<LiveStack> stacks = new ArrayList<>(LiveStacks.readWithoutPods(kube, namespace, systems));
        for (OperationRecord record :
                UnfinishedOperations.read(kube, namespace, stacks).unfinished()) {
            if (stacks.stream()
                    .noneMatch(stack -> stack.name().equals(record.stack().name()))) {
                stacks.add(new LiveStack(
                        namespace, record.stack().name(), StatusCell.UNKNOWN, null, List.of(), List.of(), List.of()));
            }
        }
        return stacks;
    }

    /**
     * Asks the stacks.
     *
     * @param live their pods are read here
     * @param absent declared stacks that the cluster lacks
     * @param timeout for the commands in one pod
     */
    public static Status read(
            Kube kube, List<LiveStack> live, List<LiveStack> absent, Knowledge systems, Duration timeout, Instant now) {
        Reader reader = new Reader(kube, systems, timeout, now);
        List<StackStatus> all = new ArrayList<>();
        reader.fetch(live.stream().filter(stack -> !stack.main().isEmpty()).toList())
                .forEach(checks -> all.add(reader.status(checks)));
        Stream.concat(live.stream().filter(stack -> stack.main().isEmpty()), absent.stream())
                .forEach(stack -> all.add(reader.absent(stack)));
        return new Status(all, now);
    }

    /** Returns a copy with the consumer groups, which cost one more command for each stack that has any. */
    public Status withConsumers(Kube kube, Duration timeout) {
        Answers answers = new Answers(kube, timeout);
        return new Status(
                stacks.stream()
                        .map(each -> each.isAbsent() ? each : each.with(Consumers.read(each.stack(), answers)))
                        .toList(),
                now);
    }

    /**
     * Returns a copy that also reports the workloads whose replicas are not as declared.
     *
     * @param declared the stacks of the manifests, by the {@link LiveStack#id} of the running ones
     */
    public Status comparedWith(Map<String, LiveStack> declared) {
        List<StackStatus> compared = new ArrayList<>();
        for (StackStatus each : stacks) {
            LiveStack wanted =
                    each.isAbsent() ? null : declared.get(each.stack().id());
            compared.add(wanted == null ? each : each.with(ReplicaDifferences.of(each.stack(), wanted)));
        }
        return new Status(compared, now);
    }

    /** Whether every stack is healthy or stopped, and everything could be read. */
    public boolean isWell() {
        return stacks.stream().allMatch(StackStatus::isWell);
    }

    /** Returns the table. The context is for the commands that it suggests, and empty for the current one. */
    public String text(boolean withMembers, String context) {
        return new StatusText(now, context).of(stacks, withMembers);
    }

    public String json(String context) {
        return StatusJson.of(stacks, isWell(), context);
    }

    private static final class Reader {
        private final Kube kube;
        private final Knowledge systems;
        private final Instant now;
        private final Answers answers;
        private final Map<String, BackupRuns> backups = new ConcurrentHashMap<>();
        private final Map<String, Expiries> certificates = new ConcurrentHashMap<>();
        private final Map<String, Drift> drifts = new ConcurrentHashMap<>();
        private final Map<String, String> unreadDrifts = new ConcurrentHashMap<>();
        private final Map<String, Suspensions> suspensions = new ConcurrentHashMap<>();

        private final Map<String, UnfinishedOperations> operations = new ConcurrentHashMap<>();

        Reader(Kube kube, Knowledge systems, Duration timeout, Instant now) {
            this.kube = kube;
            this.systems = systems;
            this.now = now;
            answers = new Answers(kube, timeout);
        }

        /** Returns the checks of each stack, once all have run. */
        List<ServerChecks> fetch(List<LiveStack> live) {
            List<Runnable> reads = reads(live);
            List<ServerChecks> checks = new ArrayList<>();
            Runnable pods = () -> checks.addAll(checks(LiveStacks.withPods(kube, live), LiveStack.Member::isRunning));
            if (live.stream().flatMap(stack -> stack.sets().stream()).allMatch(Reader::isReady)) {
                // The commands need not wait for the list of pods. If that differs after all, the missing ones follow.
                reads.addFirst(pods);
                answers.fetch(queries(checks(live, member -> true)), reads);
                answers.fetch(queries(checks));
            } else {
                pods.run();
                answers.fetch(queries(checks), reads);
            }
            return checks;
        }

        private static boolean isReady(Workload set) {
            return new WorkloadStatus(set.document()).ready() == set.replicas();
        }

        private List<ServerChecks> checks(List<LiveStack> stacks, Predicate<LiveStack.Member> runs) {
            return stacks.stream()
                    .map(stack -> new ServerChecks(stack, runs, systems.operations()))
                    .toList();
        }

        private static List<Answers.Query> queries(List<ServerChecks> checks) {
            return checks.stream().flatMap(each -> each.queries().stream()).toList();
        }

        private List<Runnable> reads(List<LiveStack> live) {
            List<Runnable> reads = new ArrayList<>();
            for (String namespace :
                    live.stream().map(LiveStack::namespace).distinct().toList()) {
                List<LiveStack> stacks = live.stream()
                        .filter(stack -> stack.namespace().equals(namespace))
                        .toList();
                reads.add(() -> readDrift(namespace, stacks));
                reads.add(() -> operations.put(namespace, UnfinishedOperations.read(kube, namespace, stacks)));
                reads.add(() -> suspensions.put(namespace, Suspensions.read(kube, namespace)));
                reads.add(() -> backups.put(namespace, new BackupRuns(kube, namespace)));
                reads.add(() ->
                        certificates.put(namespace, new Expiries(kube, namespace, stacks, systems.credentials())));
            }
            return reads;
        }

        private void readDrift(String namespace, List<LiveStack> stacks) {
            try {
                drifts.put(
                        namespace,
                        Drift.read(
                                kube,
                                stacks.stream()
                                        .flatMap(stack -> stack.sets().stream())
                                        .map(Workload::document)
                                        .toList()));
            } catch (UnusableInputException e) {
                unreadDrifts.put(namespace, String.valueOf(e.getMessage()));
            }
        }

        StackStatus status(ServerChecks servers) {
            LiveStack stack = servers.stack();
            StatusFindings findings = new StatusFindings();
            Objects.requireNonNull(operations.get(stack.namespace())).check(stack, findings);
            checkHold(stack, findings);
            checkReadiness(stack, findings);
            servers.checkHealth(answers, findings);
            Roles roles = Roles.of(stack, answers);
            findings.unseen.addAll(roles.failures());
            StatusCell<String> leader = servers.leader(roles, findings);
            List<StackStatus.MemberStatus> members = stack.members().stream()
                    .map(member -> servers.member(member, roles, answers, findings))
                    .toList();
            if (leader.isUnknown() && findings.problems.isEmpty() && findings.unseen.isEmpty()) {
                findings.unseen.add("no member reports the primary or leader");
            }
            StatusCell<Instant> backup = lastSuccess(stack, BackupPaths.BACKUP, findings);
            StatusCell<Instant> test = lastSuccess(stack, BackupPaths.TEST, findings);
            StatusCell<Instant> certificate =
                    Objects.requireNonNull(certificates.get(stack.namespace())).first(stack, now, findings);
            Objects.requireNonNull(suspensions.get(stack.namespace())).check(stack, findings);
            Optional.ofNullable(unreadDrifts.get(stack.namespace())).ifPresent(findings.unseen::add);
            return new StackStatus(
                    stack,
                    false,
                    leader,
                    members,
                    backup,
                    test,
                    certificate,
                    masked(findings.problems),
                    masked(findings.warnings),
                    masked(findings.unseen),
                    drifts.getOrDefault(stack.namespace(), Drift.NONE).of(stack),
                    Consumers.NONE,
                    ReplicaDifferences.NOT_COMPARED);
        }

        StackStatus absent(LiveStack stack) {
            StatusFindings findings = new StatusFindings();
            operations
                    .computeIfAbsent(
                            stack.namespace(), namespace -> UnfinishedOperations.read(kube, namespace, List.of()))
                    .check(stack, findings);
            return StackStatus.absent(stack, masked(findings.problems));
        }

        private static List<String> masked(Set<String> lines) {
            return lines.stream().map(Excerpt::of).toList();
        }

        private static void checkHold(LiveStack stack, StatusFindings findings) {
            for (Workload set : stack.sets()) {
                if (RolloutHold.isOn(set.document())) {
                    List<String> old = stack.members().stream()
                            .filter(member -> member.set().equals(set) && member.isOutdated())
                            .map(LiveStack.Member::name)
                            .toList();
                    findings.problems.add("the rollout of " + WorkloadStatus.resource(set.document()) + " is held"
                            + (old.isEmpty() ? "" : " before " + Counts.first(5, old)) + "; fix: " + RolloutHold.FIX);
                }
            }
        }

        private static void checkReadiness(LiveStack stack, StatusFindings findings) {
            stack.members().stream()
                    .filter(member -> !member.isReady())
                    .forEach(member -> findings.problems.add(member.name() + ": " + member.state()));
            for (Workload other : stack.others()) {
                WorkloadStatus status = new WorkloadStatus(other.document());
                if (status.ready() < status.desired() && !stack.isStopped()) {
                    findings.problems.add(WorkloadStatus.resource(other.document()) + ": " + status.ready() + " of "
                            + status.desired() + " pods are ready");
                }
            }
        }

        private StatusCell<Instant> lastSuccess(LiveStack stack, String purpose, StatusFindings findings) {
            return stack.sets().isEmpty()
                    ? StatusCell.none()
                    : Objects.requireNonNull(backups.get(stack.namespace())).lastSuccess(stack, purpose, now, findings);
        }
    }
}
