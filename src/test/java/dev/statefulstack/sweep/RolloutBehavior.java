package dev.statefulstack.sweep;

import java.util.List;
import java.util.stream.Stream;

/**
 * Which pods the StatefulSet controller replaces in one step of a rolling update. Source: kubernetes/kubernetes v1.37.3
 * pkg/controller/statefulset/stateful_set_control.go, without and with the feature gate MaxUnavailableStatefulSet.
 */
enum RolloutBehavior {
    /** It goes down from the highest ordinal, even if a lower pod is unready. */
    BEFORE_1_37("1.33"),

    /** It replaces no ready pod while any is unready, but all unready old pods at once. */
    FROM_1_37("1.37");

    /** A pod that the StatefulSet should have. A missing one is neither outdated nor ready. */
    record Member(String name, boolean isOutdated, boolean isReady) {}

    final String kubernetes;

    RolloutBehavior(String kubernetes) {
        this.kubernetes = kubernetes;
    }

    /** Takes the members with the highest ordinal first. */
    List<String> replaces(List<Member> members, boolean isParallel) {
        boolean areReady = members.stream().allMatch(Member::isReady);
        if (!areReady && !isParallel) {
            return List.of();
        }
        Stream<Member> reached = this == FROM_1_37 && !areReady
                ? members.stream().filter(member -> !member.isReady())
                : members.stream()
                        .filter(member -> member.isOutdated() || !member.isReady())
                        .limit(1);
        return reached.filter(Member::isOutdated).map(Member::name).toList();
    }
}
