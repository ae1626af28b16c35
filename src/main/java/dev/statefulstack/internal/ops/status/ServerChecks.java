package dev.statefulstack.internal.ops.status;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.doctor.DiskSpace;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.ops.live.Answers;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.ops.live.Roles;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** What the members of one stack say about themselves: {@code doctor}'s health checks, their roles, and their disks. */
final class ServerChecks {
    private final LiveStack stack;
    private final Predicate<LiveStack.Member> runs;
    private final List<Answers.Query> health = new ArrayList<>();
    private final Map<String, Answers.Query> disks = new HashMap<>();

    ServerChecks(LiveStack stack, Predicate<LiveStack.Member> runs, List<SystemOps> systems) {
        this.stack = stack;
        this.runs = runs;
        for (LiveStack.Member member : stack.members()) {
            List<String> paths = volumes(member.set());
            if (!paths.isEmpty() && (stack.ops() == null || stack.ops().measuresDisks())) {
                disks.put(member.name(), new Answers.Query(member, DiskSpace.question(member.container(), paths)));
            }
            for (SystemOps system : systems) {
                if (runs.test(member) && system.spec().owns(member.set())) {
                    system.allHealthChecks(member.asStarted(), member.name())
                            .forEach(check -> health.add(new Answers.Query(member, check)));
                }
            }
        }
        List<Answers.Query> repetitions = Roles.repetitions(stack, runs);
        health.removeIf(query -> repetitions.stream().anyMatch(query::isSameCommand));
    }

    LiveStack stack() {
        return stack;
    }

    /** The paths at which the server mounts its PVCs. */
    private static List<String> volumes(Workload set) {
        return Nodes.maps(Server.of(set).container(), "volumeMounts").stream()
                .filter(mount -> set.hasClaimTemplate(Nodes.text(mount, "name")))
                .map(mount -> Nodes.text(mount, "mountPath"))
                .toList();
    }

    /** Returns all commands. The disks come first, because a full one can make the server hang. */
    List<Answers.Query> queries() {
        return Stream.of(disks.values(), usageQueries(), Roles.queries(stack, runs), health)
                .flatMap(Collection::stream)
                .filter(query -> runs.test(query.member()))
                .toList();
    }

    /** Reports what the health checks have found. */
    void checkHealth(Answers answers, StatusFindings findings) {
        Set<String> clusters = new TreeSet<>();
        for (Answers.Query query : health) {
            Answers.Answer answer = answers.to(query);
            if (!answer.isGiven()) {
                if (!isOptional(answer)) {
                    findings.unseen.add(answer.failure());
                }
                continue;
            }
            for (Fact fact : query.check().facts().apply(answer.text())) {
                String pod = fact.pod().isEmpty() ? query.member().name() : fact.pod();
                switch (fact.kind()) {
                    case MEMBER_OF -> clusters.add(fact.what());
                    case PROBLEM, DEGRADED, SOLE_COPY, CAUSE, VOLUME_FULL ->
                        findings.problems.add((pod.equals(Fact.CLUSTER) ? "" : pod + ": ") + fact.what());
                    case WARNING -> findings.warnings.add(fact.what());
                    default -> {}
                }
            }
        }
        if (clusters.size() > 1) {
            findings.problems.add("the members form " + clusters.size() + " clusters");
        }
    }

    /** The image of a custom stack may lack the program. */
    private boolean isOptional(Answers.Answer answer) {
        return stack.ops() == null
                && !answer.result().isForbidden()
                && answer.query()
                        .check()
                        .unlessToolIsMissing()
                        .answer()
                        .matcher(answer.text())
                        .find();
    }

    StatusCell<String> leader(Roles roles, StatusFindings findings) {
        if (!hasRoles() || stack.isStopped()) {
            return StatusCell.none();
        }
        List<String> leaders = roles.leaders();
        if (leaders.size() > 1) {
            findings.problems.add("several members claim to lead: " + String.join(", ", leaders));
        } else if (leaders.isEmpty()
                && stack.members().stream()
                        .anyMatch(member -> roles.role(member.name()).isEmpty())) {
            return StatusCell.unknown();
        } else if (leaders.isEmpty()) {
            findings.problems.add("no member is the primary or leader");
            return StatusCell.of(StackStatus.NO_LEADER);
        }
        return StatusCell.of(String.join(",", leaders));
    }

    StackStatus.MemberStatus member(LiveStack.Member member, Roles roles, Answers answers, StatusFindings findings) {
        Optional<Role> role = roles.role(member.name());
        boolean mayLag = stack.ops() != null
                && !stack.ops().lagUnit().isEmpty()
                && role.map(known -> known.kind() == Role.Kind.FOLLOWER).orElse(true);
        StatusCell<String> name =
                hasRoles() || role.isPresent() ? StatusCell.orUnknown(role.map(Role::name)) : StatusCell.none();
        StatusCell<Long> lag = mayLag ? StatusCell.orUnknown(roles.lag(member.name())) : StatusCell.none();
        // Otherwise, another line says why.
        if ((name.isUnknown() || lag.isUnknown())
                && member.isReady()
                && roles.failures().isEmpty()
                && roles.leader().isPresent()) {
            findings.unseen.add(
                    "no member reports the " + (name.isUnknown() ? "role" : "lag") + " of " + member.name());
        }
        return new StackStatus.MemberStatus(
                member, name, lag, disk(member, answers, findings), usage(member, answers, findings));
    }

    private List<UsageCheck> usageChecks(LiveStack.Member member) {
        return stack.ops() == null || !runs.test(member)
                ? List.of()
                : stack.ops().usage(member.asStarted());
    }

    private List<Answers.Query> usageQueries() {
        return stack.members().stream()
                .flatMap(member -> usageChecks(member).stream().map(usage -> new Answers.Query(member, usage.check())))
                .toList();
    }

    private List<Usage> usage(LiveStack.Member member, Answers answers, StatusFindings findings) {
        List<Usage> found = new ArrayList<>();
        for (UsageCheck usage : usageChecks(member)) {
            Answers.Answer answer = answers.to(new Answers.Query(member, usage.check()));
            if (answer.isGiven()) {
                found.addAll(usage.read(answer.text()));
            } else {
                findings.unseen.add(answer.failure());
            }
        }
        return found;
    }

    private boolean hasRoles() {
        return stack.ops() != null && stack.ops().leader() != StackOps.Leader.NONE;
    }

    private StatusCell<Integer> disk(LiveStack.Member member, Answers answers, StatusFindings findings) {
        Answers.Query query = disks.get(member.name());
        if (query == null || !member.isRunning()) {
            return query == null ? StatusCell.none() : StatusCell.unknown();
        }
        Answers.Answer answer = answers.to(query);
        if (!answer.isGiven()) {
            if (isOptional(answer)) {
                return StatusCell.none();
            }
            findings.unseen.add(answer.failure());
            return StatusCell.unknown();
        }
        List<StatusCell<Integer>> used = new ArrayList<>();
        DiskSpace.parse(answer.text()).forEach((path, space) -> {
            used.add(StatusCell.of(space.percentUsed()));
            if (space.isFull()) {
                findings.problems.add(member.name() + ": the volume at " + path + " is full: " + space.text());
            }
        });
        return StatusCell.max(used);
    }
}
