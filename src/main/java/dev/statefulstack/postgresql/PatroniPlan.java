package dev.statefulstack.postgresql;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Relocation;
import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.change.Verdicts;
import dev.statefulstack.change.Versions;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.model.manifest.Server;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.systems.system.SharedVerdicts;
import dev.statefulstack.internal.systems.system.SystemPlan;
import dev.statefulstack.internal.systems.system.SystemSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a change means for the members of PostgreSQL with Patroni. */
@Internal
public record PatroniPlan(SystemSpec spec) implements SystemPlan {
    @Override
    public @Nullable Remedy scaleDown(StatefulSetPair set) {
        return PatroniChange.shrink(set);
    }

    @Override
    public Relocation relocation(Workload set) {
        return Relocation.withNewVolumes(
                Relocation.restore(set, "copy each database with pg_dump and pg_restore"),
                "Patroni keeps its state by scope and namespace, and without it, a stale standby can become the primary");
    }

    @Override
    public String stopToSecure(Server server) {
        return server.variable(Patroni.ETCD) == null || EtcdAccess.authenticates(server)
                ? ""
                : "the leader lock moves to the keys of its login in etcd";
    }

    @Override
    public List<Rule> rules() {
        return SharedVerdicts.rulesWith(PatroniChange.class, ExtensionChange.class, LocaleChange.class, SlotChange.class, ReplicationChange.class, MajorUpgrade.class);
    }

    @Override
    public void compare(Versions versions, Verdicts verdicts) {
        PatroniChange.check(versions, verdicts);
    }
}
