package dev.statefulstack.internal.systems.cassandra.plan;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;
import java.util.ArrayList;
import java.util.List;

/**
 * Takes the dead nodes of a scale-down out of the ring, because they cannot decommission. {@code nodetool removenode} streams each of
 * their ranges from one other replica, which may have missed a write. So a repair among the running nodes comes first.
 *
 * @param racks all StatefulSets of the stack
 */
record DeadNodes(List<StatefulSetPair> racks) {
    /** Removes those that certainly belong to the pods that leave. Any other stays in the ring, where it stops the scale-down. */
    void remove(Console console, Workload set, String peer) {
        List<Nodetool.RingNode> ring = Nodetool.ring(console, peer);
        if (ring.stream().noneMatch(Nodetool.RingNode::isDown)) {
            return;
        }
        List<ReplacementSteps.MemberPod> running = new ArrayList<>();
        List<Nodetool.RingNode> dead = new ArrayList<>();
        for (StatefulSetPair rack : racks) {
            List<String> up = rack.before().pods().stream()
                    .filter(pod -> Nodetool.isUp(console, ring, pod))
                    .toList();
            up.forEach(pod -> running.add(new ReplacementSteps.MemberPod(rack.before(), pod)));
            dead.addAll(deadOf(rack, up, ring));
        }
        if (dead.isEmpty()) {
            return;
        }
        checkCopies(console, set, peer, dead.size());
        running.forEach(pod -> console.run(Nodetool.detached(pod.set(), pod.name(), "repair", "-full", "--force")));
        for (Nodetool.RingNode node : dead) {
            console.run(Nodetool.detached(set, peer, "removenode", node.id()).doneIf("Host ID not found"));
        }
    }

    /** A dead pod has no address. But if the rack has only this StatefulSet's nodes, and all that stay are up, the others are its. */
    private static List<Nodetool.RingNode> deadOf(StatefulSetPair rack, List<String> up, List<Nodetool.RingNode> ring) {
        Server server = Server.of(rack.before());
        List<Nodetool.RingNode> nodes = ring.stream()
                .filter(node -> node.isIn(server.env(CassandraConfig.DATA_CENTER), server.env(CassandraConfig.RACK)))
                .toList();
        List<Nodetool.RingNode> down =
                nodes.stream().filter(Nodetool.RingNode::isDown).toList();
        boolean areKnown = up.containsAll(rack.after().pods())
                && nodes.size() - down.size() == up.size()
                && nodes.size() <= rack.before().replicas();
        return areKnown ? down : List.of();
    }

    /** @param dead how many replicas of one range can be among them */
    private static void checkCopies(Console console, Workload set, String peer, int dead) {
        String keyspaces = console.ask(
                new ReplacementSteps.MemberPod(set, peer).exec("sh", "-c", "nodetool describecluster && echo end"),
                "(?s)Replication class.*\\nend\\s*$");
        List<String> unsafe = Nodetool.withoutQuorumCopy(keyspaces, set, dead);
        if (!unsafe.isEmpty() && !console.accepts(ReplacementSteps.DATA_LOST)) {
            throw console.failure(
                    "a removed node is down, and may have the only copy of rows in " + Counts.first(5, unsafe),
                    "start it, so that it can hand over its data. If its disk is lost, those rows are gone: add"
                            + " --accept-risk " + ReplacementSteps.DATA_LOST);
        }
    }
}
