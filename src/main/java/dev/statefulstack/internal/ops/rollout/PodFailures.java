package dev.statefulstack.internal.ops.rollout;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.WaitingReasons;
import dev.statefulstack.internal.ops.live.LiveStack;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Lists;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Says why pods fail, from their status. A rollout deletes that evidence with each pod, so it prints every restart that it sees. */
final class PodFailures {

    private final Map<String, Integer> restarts = new HashMap<>();

    /** Returns why a container of the pod does not run; empty if all run, or are only starting. */
    static String cause(LiveStack.Member member) {
        for (MapNode container : member.isReady() ? List.<MapNode>of() : containers(member)) {
            String reason = Nodes.text(container, "state", "waiting", "reason");
            if (WaitingReasons.isFailure(reason)) {
                return WaitingReasons.isCrashLoop(reason)
                        ? exit(member, container, "lastState")
                        : subject(member, container) + " cannot start (" + reason + ")";
            }
            if (Nodes.integer(container, 0, "state", "terminated", "exitCode") != 0) {
                return exit(member, container, "state");
            }
        }
        return "";
    }

    /** That is no failure, because an autoscaler may add a node. */
    static boolean isUnschedulable(LiveStack.Member member) {
        Document pod = member.pod();
        return pod != null
                && Nodes.maps(pod.root(), "status", "conditions").stream()
                        .anyMatch(condition -> Nodes.text(condition, "reason").equals("Unschedulable"));
    }

    /** Returns a line for each container that has restarted since the last call. */
    List<String> newRestarts(LiveStack stack) {
        List<String> lines = new ArrayList<>();
        for (LiveStack.Member member : stack.members()) {
            for (MapNode container : containers(member)) {
                int count = Nodes.integer(container, 0, "restartCount");
                Integer before = restarts.put(member.uid() + "/" + Nodes.text(container, "name"), count);
                if (before != null && count > before) {
                    lines.add("warning: " + exit(member, container, "lastState"));
                }
            }
        }
        return lines;
    }

    private static String exit(LiveStack.Member member, MapNode container, String state) {
        Node end = Nodes.find(container, state, "terminated");
        if (Nodes.text(end, "reason").equals("OOMKilled")) {
            return subject(member, container) + " was OOM-killed";
        }
        return subject(member, container) + " has exited"
                + (end == null ? "" : " with code " + Nodes.text(end, "exitCode"));
    }

    private static String subject(LiveStack.Member member, MapNode container) {
        return "the container " + Nodes.text(container, "name") + " of " + member.name();
    }

    private static List<MapNode> containers(LiveStack.Member member) {
        Document pod = member.pod();
        return pod == null || !member.exists()
                ? List.of()
                : Lists.concat(
                        Nodes.maps(pod.root(), "status", "initContainerStatuses"),
                        Nodes.maps(pod.root(), "status", "containerStatuses"));
    }
}
