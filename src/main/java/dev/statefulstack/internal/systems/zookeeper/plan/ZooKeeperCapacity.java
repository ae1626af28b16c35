package dev.statefulstack.internal.systems.zookeeper.plan;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.Usage;
import dev.statefulstack.internal.ops.health.UsageCheck;
import dev.statefulstack.internal.plan.system.CapacityBase;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeper;
import dev.statefulstack.internal.systems.zookeeper.ZooKeeperSizing;
import java.util.List;

/** The heap, which must hold all data. */
public final class ZooKeeperCapacity extends CapacityBase {
    static final Rule RULE = Rule.warning(
            "zookeeper-heap-lowered", "a server cannot start if its data does not fit into its heap", "statefulstack");

    ZooKeeperCapacity() {
        super(RULE, "heap", Usage.Resource.DATA);
    }

    public static UsageCheck usage(Workload set) {
        Server server = Server.of(set);
        return new UsageCheck(
                HealthCheck.of(
                        server.text("name"),
                        ZooKeeper.command(server, "mntr"),
                        "zk_approximate_data_size",
                        answer -> List.of()),
                answer -> List.of(
                        new Usage(
                                Usage.Resource.DATA,
                                UsageCheck.sum(answer, "^zk_approximate_data_size\\s"),
                                ZooKeeperSizing.dataIn(heap(server)),
                                Usage.MORE_MEMORY),
                        new Usage(
                                Usage.Resource.CONNECTIONS,
                                UsageCheck.sum(answer, "^zk_num_alive_connections\\s"),
                                Usage.NO_LIMIT,
                                "")));
    }

    private static long heap(Server server) {
        return ZooKeeperSizing.heap(name -> name.equals(ZooKeeperSizing.HEAP) && server.variable(name) == null
                ? Long.toString(ZooKeeperSizing.UPSTREAM_HEAP)
                : server.env(name));
    }

    @Override
    protected long limit(Documents all, Workload set) {
        return set.document().isGenerated() && set.document().system().equals(ZooKeeper.SPEC.name())
                ? heap(Server.of(set))
                : 0;
    }

    @Override
    protected long room(long limit) {
        return ZooKeeperSizing.dataIn(limit);
    }

    @Override
    protected String keepingCall(Workload after, long was) {
        return was > Server.of(after).memoryLimit()
                ? ""
                : ".env(\"" + ZooKeeperSizing.HEAP + "\", \"" + (was >> 20)
                        + "\"), which may leave too little for the JVM";
    }

    @Override
    protected UsageCheck usageCheck(Workload set) {
        return usage(set);
    }
}
