package dev.statefulstack.connect;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.model.health.Administration;
import dev.statefulstack.internal.model.health.HealthCheck;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.systems.system.SystemOps;
import dev.statefulstack.internal.systems.system.SystemSpec;
import java.util.List;

/** How to check, diagnose and administer Kafka Connect. */
@Internal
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
