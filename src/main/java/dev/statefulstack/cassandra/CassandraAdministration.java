package dev.statefulstack.cassandra;

import dev.statefulstack.internal.model.health.AdminShell;
import dev.statefulstack.internal.model.health.Administration;
import dev.statefulstack.internal.model.health.Forwarding;
import dev.statefulstack.internal.model.health.Rebuild;
import dev.statefulstack.internal.model.manifest.Workload;
import java.util.List;

/** All nodes are equal. A stack's start script configures cqlsh for TLS and for the administrator. */
final class CassandraAdministration implements Administration {
    @Override
    public boolean isMember(Workload set) {
        return CassandraChange.node(set.document()) != null;
    }

    @Override
    public Leader leader() {
        return Leader.NONE;
    }

    @Override
    public Rebuild rebuild() {
        return new CassandraRebuild();
    }

    @Override
    public AdminShell shell(Workload set, String pod) {
        return AdminShell.configured(List.of("cqlsh"), "cqlsh", "-e", "DESCRIBE KEYSPACES");
    }

    @Override
    public Forwarding forwarding(Workload set, String pod) {
        return Forwarding.refused(
                "a Cassandra driver connects to every node, at the pod addresses that the ring reports");
    }
}
