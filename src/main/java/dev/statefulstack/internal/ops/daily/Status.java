package dev.statefulstack.internal.ops.daily;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.SystemComparison;
import dev.statefulstack.internal.model.health.Diagnostics;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.ParallelCalls;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.live.Answers;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.Roles;
import dev.statefulstack.internal.ops.secrets.PublicCertificates;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.plan.BackupPaths;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** {@code status}: asks all stacks at once. Besides the commands in pods, it makes three calls for each namespace. */
@Internal
public final class Status {
    private final List<StackStatus> stacks;
    private final Instant now;

    private Status(List<StackStatus> stacks, Instant now) {
        this.stacks = stacks;
        this.now = now;
    }

    /** What all systems know about their health and their certificates. */
    public record Knowledge(List<Diagnostics> diagnostics, List<SystemComparison> credentials) {}

    /**
     * Asks the stacks.
     *
     * @param absent declared stacks that the cluster lacks
     * @param timeout for each command in a pod
     */
    public static Status read(
            Kube kube, List<LiveStack> live, List<LiveStack> absent, Knowledge systems, Duration timeout, Instant now) {
        Reader reader = new Reader(kube, live, systems, timeout, now);
        reader.fetch();
        return new Status(
                Stream.concat(live.stream().map(reader::status), absent.stream().map(StackStatus::absent))
                        .toList(),
                now);
    }

    /** Whether every stack is healthy or stopped, and everything could be read. */
    public boolean isWell() {
        return stacks.stream().allMatch(StackStatus::isWell);
    }

    /** Returns the table. The context is for the commands that it suggests, and empty for the current one. */
    public String text(boolean withMembers, String context) {
        return new StatusText(now, context).of(stacks, withMembers);
    }

    public String json() {
        return StatusJson.of(stacks, isWell());
    }

    private static final class Reader {
        private final Kube kube;
        private final List<LiveStack> live;
        private final Knowledge systems;
        private final Instant now;
        private final Answers answers;
        private final IdentityHashMap<LiveStack, ServerChecks> checks = new IdentityHashMap<>();
        private final Map<String, BackupRuns> backups = new ConcurrentHashMap<>();
        private final Map<String, PublicCertificates> certificates = new ConcurrentHashMap<>();

        private final Map<String, Suspensions> suspensions = new ConcurrentHashMap<>();

        Reader(Kube kube, List<LiveStack> live, Knowledge systems, Duration timeout, Instant now) {
            this.kube = kube;
            this.live = live;
            this.systems = systems;
            this.now = now;
            answers = new Answers(kube, timeout);
            live.forEach(stack -> checks.put(stack, new ServerChecks(stack, systems.diagnostics())));
        }

        void fetch() {
            List<Answers.Query> queries = new ArrayList<>();
            live.forEach(stack -> queries.addAll(checksOf(stack).slowQueries()));
            live.forEach(stack -> queries.addAll(checksOf(stack).diskQueries()));
            List<Runnable> reads = new ArrayList<>(List.of(() -> answers.fetch(queries)));
            for (String namespace :
                    live.stream().map(LiveStack::namespace).distinct().toList()) {
                List<Workload> sets = live.stream()
                        .filter(stack -> stack.namespace().equals(namespace))
                        .flatMap(stack -> stack.sets().stream())
                        .toList();
                reads.add(() -> suspensions.put(namespace, Suspensions.read(kube, namespace)));
                reads.add(() -> backups.put(namespace, new BackupRuns(kube, namespace)));
                reads.add(() -> certificates.put(namespace, PublicCertificates.read(kube, namespace, secrets(sets))));
            }
            ParallelCalls.map(reads, read -> {
                read.run();
                return read;
            });
        }

        private ServerChecks checksOf(LiveStack stack) {
            return Objects.requireNonNull(checks.get(stack));
        }

        private List<String> secrets(List<Workload> sets) {
            return PublicCertificates.presentedBy(sets, systems.credentials());
        }

        StackStatus status(LiveStack stack) {
            Findings findings = new Findings();
            checkReadiness(stack, findings);
            ServerChecks servers = checksOf(stack);
            servers.checkHealth(answers, findings);
            Roles roles = Roles.of(stack, answers);
            findings.unseen.addAll(roles.failures());
            Value<String> leader = servers.leader(roles, findings);
            List<StackStatus.Member> members = stack.members().stream()
                    .map(member -> servers.member(member, roles, answers, findings))
                    .toList();
            if (leader.isUnknown() && findings.problems.isEmpty() && findings.unseen.isEmpty()) {
                findings.unseen.add("no member reports the primary or leader");
            }
            Value<Instant> backup = lastSuccess(stack, BackupPaths.BACKUP, findings);
            Value<Instant> test = lastSuccess(stack, BackupPaths.TEST, findings);
            Value<Instant> certificate = firstExpiry(stack, findings);
            Objects.requireNonNull(suspensions.get(stack.namespace())).check(stack, findings);
            return new StackStatus(
                    stack,
                    false,
                    leader,
                    members,
                    backup,
                    test,
                    certificate,
                    masked(findings.problems),
                    masked(findings.unseen));
        }

        private static List<String> masked(Set<String> lines) {
            return lines.stream()
                    .map(line -> Redactor.text(line).strip().replaceAll("\\s+", " "))
                    .toList();
        }

        private static void checkReadiness(LiveStack stack, Findings findings) {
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

        private Value<Instant> lastSuccess(LiveStack stack, String purpose, Findings findings) {
            return stack.sets().isEmpty()
                    ? Value.none()
                    : Objects.requireNonNull(backups.get(stack.namespace())).lastSuccess(stack, purpose, now, findings);
        }

        private Value<Instant> firstExpiry(LiveStack stack, Findings findings) {
            PublicCertificates all = Objects.requireNonNull(certificates.get(stack.namespace()));
            List<Instant> ends = new ArrayList<>();
            for (String secret : secrets(stack.sets())) {
                Optional<Instant> end = all.of(secret).flatMap(PublicCertificates.Parts::end);
                if (end.isEmpty()) {
                    if (all.problem().isEmpty()) {
                        findings.problems.add("the Secret " + secret + " is missing, or has no certificate");
                    } else {
                        findings.unseen.add("the certificates: " + all.problem());
                    }
                    return Value.unknown();
                }
                if (end.get().isBefore(now)) {
                    findings.problems.add("the certificate in the Secret " + secret + " has expired");
                }
                ends.add(end.get());
            }
            return ends.isEmpty() ? Value.none() : Value.of(Collections.min(ends));
        }
    }
}
