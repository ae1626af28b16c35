package dev.statefulstack.internal.systems.cassandra.ops;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Fact;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.LogMessage;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;
import dev.statefulstack.internal.systems.cassandra.CassandraModeler;
import dev.statefulstack.internal.systems.cassandra.CassandraNode;
import dev.statefulstack.internal.systems.cassandra.RingLayout;
import dev.statefulstack.internal.systems.cassandra.SedSafety;
import dev.statefulstack.internal.systems.cassandra.plan.CassandraPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Cassandra's log messages and health check for {@code doctor}, and the commands that rebuild a ring from the survivors. */
final class CassandraDiagnosis {
    /** A new node logs "Startup complete" before it joins. */
    private static final String JOINED = "Starting listening for CQL clients";

    private static final String NEW_DISK = "This disk is new";

    private CassandraDiagnosis() {}

    /** The startup scripts log the first alternatives. Source of the others: apache/cassandra StorageService. */
    static LogMessage[] logMessages() {
        return new LogMessage[] {
            LogMessage.of(
                            NEW_DISK + ", and nodes are down",
                            Fact.empty(),
                            Fact.cause("it cannot stream its data while other nodes are down")
                                    .why("start the pods of those nodes. A node that lost its disk stays in the ring"
                                            + " until nodetool removenode removes it"))
                    .until(JOINED + "|Starts again, to take the place|Joining ring by operator request"),
            LogMessage.of("bootstrap gate: starting the server: join|JOINING: waiting for ring", Fact.empty())
                    .until(JOINED)
        };
    }

    static HealthCheck health(Workload set) {
        // A new node that waits outside the ring prints the same status as a node with data.
        String marked =
                "nodetool status && if [ -e " + CassandraModeler.NEW_DISK + " ]; then echo " + NEW_DISK + "; fi";
        return HealthCheck.of(
                        Nodes.text(node(set).container(), "name"),
                        set.document().isGenerated() ? List.of("sh", "-c", marked) : List.of("nodetool", "status"),
                        "Status=Up/Down",
                        answer -> ring(answer, node(set)))
                .typedAs("nodetool", "status")
                .slow()
                // With LOCAL_JMX=no, nodetool needs a JMX password.
                .unless("SecurityException");
    }

    /** Up and normal is the only good state: apache/cassandra tools/nodetool/Status.java. */
    private static List<Fact> ring(String status, CassandraNode node) {
        int replicas = node.set().replicas();
        List<String> nodes =
                status.lines().filter(line -> line.matches("[UD?][NLJMS?] .*")).toList();
        List<String> bad = nodes.stream().filter(line -> !line.startsWith("UN")).toList();
        if (bad.isEmpty()) {
            return nodes.size() < replicas
                    ? List.of(Fact.degraded("its ring has " + nodes.size() + " of " + replicas + " nodes"))
                    : rack(status, node);
        }
        // The fault is not in the pod that reports other nodes as down.
        Fact problem = Fact.degraded("nodetool: not up and normal (UN): " + String.join("; ", bad))
                .aboutCluster();
        if (bad.stream().noneMatch(line -> line.startsWith("DN"))) {
            return List.of(problem);
        }
        problem = problem.why(
                "a node whose pod is down rejoins when the pod starts, also with another IP address, so first start every pod"
                        + " that has its volume. Only a node that lost its disk stays in the ring until nodetool removenode removes it, or nodetool assassinate if its load is ?. Then run nodetool repair -full");
        boolean isJoining = status.contains(NEW_DISK) || bad.stream().anyMatch(line -> line.startsWith("UJ"));
        return isJoining ? List.of(problem) : List.of(problem, Fact.hasData());
    }

    /** Of two nodes with the same tokens, the ring drops one, whose pod stays ready. Tested on 5.0.9. */
    private static List<Fact> rack(String status, CassandraNode node) {
        List<String> variables = List.of(CassandraConfig.DATA_CENTER, CassandraConfig.RACK);
        if (!node.env(CassandraConfig.SNITCH).equals(CassandraConfig.RACK_AWARE_SNITCH)
                || variables.stream()
                        .anyMatch(name -> node.mayBeSetElsewhere(name) || !SedSafety.isWord(node.env(name)))) {
            return List.of();
        }
        String rack = node.env(CassandraConfig.RACK);
        boolean isOwnCenter = true;
        int nodes = 0;
        for (String line : status.lines().map(String::strip).toList()) {
            if (line.startsWith("Datacenter: ")) {
                isOwnCenter = line.equals("Datacenter: " + node.env(CassandraConfig.DATA_CENTER));
            } else if (isOwnCenter && line.startsWith("UN ") && line.endsWith(" " + rack)) {
                nodes++;
            }
        }
        int replicas = node.set().replicas();
        return nodes >= replicas
                ? List.of()
                : List.of(Fact.degraded("its ring has " + nodes + " of " + replicas + " nodes in the rack " + rack)
                        .why(
                                "the ring drops a node that has the same tokens as another, and logs \"changing ownership\"."
                                        + " Its volume may have rows that no other node has"));
    }

    /** While every member with data is ready, the nodes of this rack that are down can only be those that lost their disks. */
    static List<String> recovery(Recovery.Loss loss) {
        Workload set = loss.set();
        if (!loss.ready().containsAll(loss.survivors())
                || loss.survivors().size() + loss.empty().size() < set.replicas()) {
            return List.of("# First start every pod that has data, then run doctor again.");
        }
        CassandraNode node = node(set);
        String container = Nodes.text(node.container(), "name");
        String nodetool = KubectlText.exec(set, loss.survivor(), container, "nodetool");
        List<String> wait = new ArrayList<>(List.of("wait", "--for=condition=Ready", "--timeout=24h"));
        loss.empty().forEach(pod -> wait.add("pod/" + pod));
        // A survivor that has restarted has no gossip state of the lost nodes, and shows no load for them. Its peers
        // have then
        // never heard of these nodes, and removenode waits forever for their confirmation.
        List<String> lines = new ArrayList<>(List.of(
                nodetool + " status | awk -v dc="
                        + KubectlText.word(node.env(CassandraConfig.DATA_CENTER, RingLayout.DEFAULT_DATA_CENTER))
                        + " -v rack=" + KubectlText.word(node.env(CassandraConfig.RACK, "rack1"))
                        + " '/^Datacenter:/ { here = $2 == dc } here && /^DN/ && $NF == rack {"
                        + " print($3 == \"?\" ? \"assassinate \" $2 : \"removenode \" $(NF - 1)) }' |",
                "while read -r remove node; do",
                "  " + nodetool + " \"$remove\" \"$node\"",
                "done",
                KubectlText.call(set.document(), wait.toArray(String[]::new))));
        for (String survivor : loss.survivors()) {
            lines.add(KubectlText.exec(set, survivor, container, "nodetool", "repair", "-full"));
        }
        return List.copyOf(lines);
    }

    private static CassandraNode node(Workload set) {
        return Objects.requireNonNull(CassandraPlan.node(set.document()));
    }
}
