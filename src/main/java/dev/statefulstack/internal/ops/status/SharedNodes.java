package dev.statefulstack.internal.ops.status;

import dev.statefulstack.internal.ops.health.StackOps;
import dev.statefulstack.internal.ops.live.LiveStack;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Finds Kubernetes nodes whose failure would leave a quorum or replica set without a majority of its members. */
final class SharedNodes {
    private SharedNodes() {}

    static List<String> warnings(LiveStack stack) {
        StackOps system = stack.ops();
        // Racks and additional brokers share a headless Service with their peers.
        List<List<LiveStack.Member>> groups =
                new ArrayList<>(groups(stack.members(), member -> member.set().serviceName()));
        if (system != null && system.leader() == StackOps.Leader.ELECTED) {
            // The voters may be only one of those StatefulSets.
            groups.addAll(groups(stack.members(), member -> member.set().name()));
        }
        Map<String, String> byPods = new LinkedHashMap<>();
        for (List<LiveStack.Member> group : groups) {
            for (List<LiveStack.Member> together : groups(group, LiveStack.Member::node)) {
                String node = together.getFirst().node();
                if (!node.isEmpty() && together.size() > 1 && 2 * together.size() >= group.size()) {
                    String pods = together.stream().map(LiveStack.Member::name).collect(Collectors.joining(", "));
                    byPods.putIfAbsent(
                            pods,
                            "the node " + node + " has "
                                    + (together.size() == group.size() ? "all " : together.size() + " of ")
                                    + group.size() + " members (" + pods
                                    + "). Once another node has room, restart one of them, or replace it if its volume is local");
                }
            }
        }
        return List.copyOf(byPods.values());
    }

    private static Collection<List<LiveStack.Member>> groups(
            List<LiveStack.Member> members, Function<LiveStack.Member, String> key) {
        return members.stream()
                .collect(Collectors.groupingBy(key, TreeMap::new, Collectors.toList()))
                .values();
    }
}
