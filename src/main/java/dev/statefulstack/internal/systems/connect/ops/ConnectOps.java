package dev.statefulstack.internal.systems.connect.ops;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.ops.health.Administration;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.ops.health.SystemOps;
import dev.statefulstack.internal.systems.connect.KafkaConnect;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import java.util.List;

/** How to check, diagnose and administer Kafka Connect. */
public record ConnectOps(SystemSpec spec) implements SystemOps {
    @Override
    public Administration administration() {
        return new ConnectAdministration();
    }

    @Override
    public List<HealthCheck> healthChecks(Workload set, String pod) {
        return KafkaConnect.SPEC.isMember(set) ? List.of(ConnectHealth.WORKER, ConnectHealth.CONNECTORS) : List.of();
    }

    @Override
    public List<String> clientServices(Workload set, String group) {
        return List.of();
    }
}
