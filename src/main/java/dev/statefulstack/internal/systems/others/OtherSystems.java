package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;

/** The steps and the health checks of the servers that have no stack. */
public final class OtherSystems {
    private OtherSystems() {}

    public static List<PlanAndOps> all() {
        return List.of(
                new MySql.Running(new MySql()),
                new MySql.MariaDbRunning(new MySql.MariaDb()),
                new MongoDb.Running(new MongoDb()),
                new Minio.Running(new Minio()),
                new Nats.Running(new Nats()),
                new Vault.Running(new Vault()),
                new Consul.Running(new Consul()),
                new ClickHouse.Running(new ClickHouse()),
                new ClickHouse.KeeperRunning(new OtherServerBase("clickhouse-keeper")),
                new Neo4j.Running(new Neo4j()),
                new CouchDb.Running(new CouchDb()),
                new BookKeeper.Running(new BookKeeper()),
                new BookKeeper.PulsarRunning(new BookKeeper.Pulsar()),
                new Redpanda.Running(new Redpanda()),
                new Emqx.Running(new Emqx()),
                new Cockroach(new OtherServerBase("cockroach")),
                new Hazelcast(new OtherServerBase("hazelcast")));
    }

    /** Source: cockroachdb/docs orchestration/kubernetes-remove-nodes-insecure.md. */
    private record Cockroach(SystemSpec spec) implements PlanAndOps {
        @Override
        public Fix scaleDown(StatefulSetPair set) {
            return withoutVolumes(set, "Run cockroach node decommission with the id of %s.");
        }
    }

    private record Hazelcast(SystemSpec spec) implements PlanAndOps {
        @Override
        public Fix scaleDown(StatefulSetPair set) {
            return manualSteps(
                    set,
                    "Enable graceful shutdown, and remove one member at a time: the cluster survives the loss of backup-count members.",
                    "");
        }
    }
}
