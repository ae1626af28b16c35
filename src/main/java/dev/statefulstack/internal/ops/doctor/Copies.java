package dev.statefulstack.internal.ops.doctor;

import dev.statefulstack.internal.ops.health.Advice;
import dev.statefulstack.internal.ops.health.Fact;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Which members have the data. Advice that destroys data is printed through this class alone. */
final class Copies {
    /** PVCs that were created within this many seconds belong to the same bootstrap. */
    private static final int SAME_START = 600;

    private final DiagnosedSet members;
    private final Map<String, Observation> states = new HashMap<>();
    private final List<LivePod> survivors;

    /** The two with the oldest PVCs: one of them is not the pod that the advice is about. */
    private final List<LivePod> oldestCopies;

    Copies(DiagnosedSet members, List<Observation> observations) {
        this.members = members;
        for (Observation each : observations) {
            if (each.fact().kind() == Fact.Kind.EMPTY || each.fact().kind() == Fact.Kind.HAS_DATA) {
                states.merge(each.pod(), each, (one, other) -> weight(other) >= weight(one) ? other : one);
            }
        }
        survivors = findSurvivors();
        boolean isReplicated = members.systems().stream().anyMatch(system -> system.isReplicated(members.set()));
        // A member stays ready when it falls behind.
        Set<String> degraded = observations.stream()
                .filter(each -> each.fact().kind() == Fact.Kind.DEGRADED)
                .map(Observation::pod)
                .collect(Collectors.toSet());
        oldestCopies = pods(pod -> pod.isReady()
                        && !isEmpty(pod)
                        && ((isReplicated && !degraded.contains(pod.name())) || hasData(pod)))
                .stream()
                .sorted(Comparator.comparingLong(this::created))
                .limit(2)
                .toList();
    }

    /** A member's report about itself beats a peer's, a command's output beats a log line, and in a tie the member has data. */
    private static int weight(Observation state) {
        return (state.pod().equals(state.witness()) ? 4 : 0)
                + (state.line().isEmpty() ? 2 : 0)
                + (state.fact().kind() == Fact.Kind.HAS_DATA ? 1 : 0);
    }

    private List<LivePod> findSurvivors() {
        List<LivePod> empty = empty();
        if (empty.size() * 2 < members.set().replicas()) {
            return List.of();
        }
        List<LivePod> proven = pods(this::hasData);
        if (!proven.isEmpty()) {
            return proven.stream()
                    .sorted(Comparator.comparingLong((LivePod pod) -> -position(pod)))
                    .toList();
        }
        long firstEmpty = empty.stream().mapToLong(this::created).min().orElse(0);
        List<LivePod> older = pods(pod -> !isEmpty(pod) && created(pod) > 0 && created(pod) + SAME_START < firstEmpty);
        // Ready members with the lowest ordinals, followed by empty ones, are also what scaling up looks like.
        boolean mayBeScaling = older.stream().allMatch(LivePod::isReady)
                && older.equals(members.pods().subList(0, older.size()));
        return mayBeScaling ? List.of() : older;
    }

    /** If at least half of the members are empty: the members with data, the most up-to-date first. Otherwise none. */
    List<LivePod> survivors() {
        return survivors;
    }

    /**
     * The members whose PVCs are much older than those of most others, which is only a hint. New PVCs also come from scaling, so
     * none count if one of them has been ready together with the new ones.
     */
    List<LivePod> oldestVolumes() {
        long newest = members.pods().stream().mapToLong(this::created).max().orElse(0);
        long oldest = members.pods().stream().mapToLong(this::created).min().orElse(0);
        List<LivePod> old = pods(pod -> created(pod) <= oldest + SAME_START);
        boolean isLeftOut =
                old.stream().allMatch(pod -> !pod.isReady() && pod.readinessChanged() <= newest + SAME_START);
        return oldest > 0 && isLeftOut && old.size() * 2 < members.pods().size() ? old : List.of();
    }

    List<LivePod> empty() {
        return pods(this::isEmpty);
    }

    boolean hasData(LivePod pod) {
        return is(pod, Fact.Kind.HAS_DATA);
    }

    /** The system's description of the member's data; may be empty. */
    String note(LivePod pod) {
        Observation state = states.get(pod.name());
        return state == null ? "" : state.fact().what();
    }

    String print(Advice advice, @Nullable LivePod pod) {
        if (pod == null) {
            return advice.text();
        }
        String copy = otherCopy(pod);
        // Without a majority of the members, the recovery has its own commands.
        if (copy == null || !survivors.isEmpty() || !advice.destructive().contains("PVC")) {
            return advice.print(pod.name(), copy);
        }
        String command = members.replacement(pod.name());
        String rebuild = command.isEmpty()
                ? advice.destructive() + members.whyNoReplacement(". ")
                : "As {copy} has the data, you can rebuild it with " + command + members.beforeReplacement();
        return new Advice(advice.text(), rebuild).print(pod.name(), copy);
    }

    /** A ready member on a newer volume is no proof: it may have started a new, empty cluster. */
    private @Nullable String otherCopy(LivePod pod) {
        if (!survivors.isEmpty() && !isEmpty(pod)) {
            return null;
        }
        for (LivePod copy : oldestCopies) {
            if (!copy.name().equals(pod.name()) && created(copy) <= created(pod) + SAME_START) {
                return copy.name();
            }
        }
        return null;
    }

    private boolean isEmpty(LivePod pod) {
        return is(pod, Fact.Kind.EMPTY);
    }

    private boolean is(LivePod pod, Fact.Kind kind) {
        Observation state = states.get(pod.name());
        return state != null && state.fact().kind() == kind;
    }

    private long position(LivePod pod) {
        Observation state = states.get(pod.name());
        return state == null ? 0 : state.fact().position();
    }

    private long created(LivePod pod) {
        return members.live().oldestClaimCreated(pod);
    }

    private List<LivePod> pods(Predicate<LivePod> condition) {
        return members.pods().stream().filter(condition).toList();
    }
}
