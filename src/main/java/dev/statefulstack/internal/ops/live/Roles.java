package dev.statefulstack.internal.ops.live;

import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.health.Role;
import dev.statefulstack.internal.ops.health.RoleCheck;
import dev.statefulstack.internal.ops.health.StackOps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** Who leads a stack, and how far each other member is behind. A member that does not answer has no role. */
public final class Roles {
    /** How many members may fail to answer for the whole cluster. Their timeouts add up. */
    private static final int WITNESSES = 2;

    private record RoleQuery(Answers.Query query, RoleCheck check) {}

    private final Map<String, Role> byPod = new LinkedHashMap<>();
    private final Map<String, Long> lags = new HashMap<>();
    private final List<String> failures = new ArrayList<>();

    private Roles() {}

    /** Asks the members now. The timeout is for each command in a pod. */
    public static Roles ask(Kube kube, LiveStack stack, Duration timeout) {
        return of(stack, new Answers(kube, timeout));
    }

    /** The same with answers that may be there already. */
    public static Roles of(LiveStack stack, Answers answers) {
        answers.fetch(queries(stack, LiveStack.Member::isRunning));
        Roles roles = new Roles();
        List<RoleQuery> questions = questions(stack, LiveStack.Member::isRunning);
        if (isClusterWide(questions)) {
            for (RoleQuery question : questions.subList(0, Math.min(WITNESSES, questions.size()))) {
                if (roles.read(question, answers)) {
                    break;
                }
            }
        } else {
            questions.forEach(question -> roles.read(question, answers));
        }
        roles.byPod.keySet().removeIf(pod -> stack.member(pod).isEmpty());
        if (stack.ops() != null) {
            roles.comparePositions(stack.ops());
        }
        return roles;
    }

    /** Returns the commands that {@link #of} starts with. */
    public static List<Answers.Query> queries(LiveStack stack, Predicate<LiveStack.Member> runs) {
        List<RoleQuery> questions = questions(stack, runs);
        return questions.stream()
                .limit(isClusterWide(questions) ? 1 : questions.size())
                .map(RoleQuery::query)
                .toList();
    }

    /** Returns the commands that would only repeat, in other members, what one member says about the whole cluster. */
    public static List<Answers.Query> repetitions(LiveStack stack, Predicate<LiveStack.Member> runs) {
        List<RoleQuery> questions = questions(stack, runs);
        return isClusterWide(questions)
                ? questions.stream().skip(1).map(RoleQuery::query).toList()
                : List.of();
    }

    private static boolean isClusterWide(List<RoleQuery> questions) {
        return !questions.isEmpty() && questions.getFirst().check().isClusterWide();
    }

    /** Ready members come first, and of those the last, because the first pod has the most health checks. */
    private static List<RoleQuery> questions(LiveStack stack, Predicate<LiveStack.Member> runs) {
        StackOps system = stack.ops();
        List<RoleQuery> questions = new ArrayList<>();
        for (LiveStack.Member member : stack.members()) {
            RoleCheck check = system == null || !runs.test(member)
                    ? null
                    : system.roles(member.asStarted(), member.name(), stack.sets());
            if (check != null) {
                questions.addFirst(new RoleQuery(new Answers.Query(member, check.command()), check));
            }
        }
        questions.sort(
                Comparator.comparing(question -> !question.query().member().isReady()));
        return questions;
    }

    private boolean read(RoleQuery question, Answers answers) {
        Answers.Answer answer = answers.to(question.query());
        if (!answer.isGiven()) {
            failures.add(answer.failure());
            return false;
        }
        for (Role role : question.check().roles().apply(answer.text())) {
            String pod = role.pod().isEmpty() ? question.query().member().name() : role.pod();
            if (role.pod().isEmpty() || question.check().isClusterWide()) {
                byPod.put(pod, role.about(pod));
            }
            if (role.lag() != Role.UNKNOWN) {
                lags.put(pod, role.lag());
            }
        }
        return true;
    }

    private void comparePositions(StackOps system) {
        long head = leader().flatMap(this::role).map(Role::position).orElse(Role.UNKNOWN);
        for (Role role : byPod.values()) {
            if (head != Role.UNKNOWN && role.position() != Role.UNKNOWN) {
                lags.putIfAbsent(role.pod(), system.lag(head, role.position()));
            }
        }
    }

    /** Returns the pod of the primary or leader, if exactly one member says so. */
    public Optional<String> leader() {
        List<String> leaders = leaders();
        return leaders.size() == 1 ? Optional.of(leaders.getFirst()) : Optional.empty();
    }

    /** Returns all pods that claim to lead, sorted. There can be two during a failover. */
    public List<String> leaders() {
        return byPod.values().stream()
                .filter(role -> role.kind() == Role.Kind.LEADER)
                .map(Role::pod)
                .sorted()
                .toList();
    }

    /** Empty if the role is unknown, or the system has none. */
    public Optional<Role> role(String pod) {
        return Optional.ofNullable(byPod.get(pod));
    }

    /** Returns a follower's lag in the {@linkplain StackOps#lagUnit system's unit}; empty if it is unknown, and for others. */
    public Optional<Long> lag(String pod) {
        return role(pod).filter(role -> role.kind() == Role.Kind.FOLLOWER).map(role -> lags.get(pod));
    }

    /** Returns one line for each running member that was asked, and did not answer. */
    public List<String> failures() {
        return List.copyOf(failures);
    }
}
