package dev.statefulstack.internal.systems.postgresql.plan;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.DataOwners;
import dev.statefulstack.internal.plan.DataOwners.DataOwner;
import dev.statefulstack.internal.plan.Relocation;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.plan.system.SharedVerdicts;
import dev.statefulstack.internal.plan.system.SystemPlan;
import dev.statefulstack.internal.systems.postgresql.EtcdAccess;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.plan.Grant;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What a change means for the members of PostgreSQL with Patroni. */
public record PatroniPlan(SystemSpec spec) implements SystemPlan {
    @Override
    public @Nullable Fix scaleDown(StatefulSetPair set) {
        return PatroniChange.shrink(set);
    }

    @Override
    public Relocation relocation(Workload set) {
        return Relocation.withNewVolumes(
                Relocation.restore(set, "copy each database with pg_dump and pg_restore"),
                "Patroni keeps its state by scope and namespace, and without it, a stale standby can become the primary");
    }

    @Override
    public Stream<DataOwner> ownersOfName(Grant grant, DataOwners declared) {
        return Stream.concat(
                declared.byName(grant),
                declared.arguments("database")
                        .filter(call -> call.size() > 1 && call.getFirst().equals(grant.name()))
                        .map(call -> new DataOwner("role", call.get(1))));
    }

    @Override
    public String stopToSecure(Server server) {
        return server.variable(Patroni.ETCD) == null || EtcdAccess.authenticates(server)
                ? ""
                : "the leader lock moves to the keys of its login in etcd";
    }

    @Override
    public List<Rule> rules() {
        return SharedVerdicts.rulesWith(
                PatroniChange.class,
                ExtensionChange.class,
                LocaleChange.class,
                SlotChange.class,
                ReplicationChange.class,
                MajorUpgrade.class);
    }

    @Override
    public void compare(Versions versions, Verdicts verdicts) {
        PatroniChange.check(versions, verdicts);
    }
}
