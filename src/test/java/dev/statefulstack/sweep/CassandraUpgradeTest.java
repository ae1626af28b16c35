package dev.statefulstack.sweep;

import static dev.statefulstack.sweep.Operator.applying;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.ops.apply.Apply;
import dev.statefulstack.internal.ops.engine.ProcedureFlags;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.plan.Backup;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What a user can do between the two rollouts of Cassandra's upgrade, and after the second has begun. */
@Tag("exhaustive")
class CassandraUpgradeTest {
    private static final CassandraStack NEW =
            StatefulStack.cassandra("ring").namespace("shop").racks("a", "b", "c");
    private static final CassandraStack OLD = NEW.image("cassandra:5.0.7");
    private static final Procedure ROLLBACK = applying(OLD);
    private static final String ON = "autorepair.enable=true";
    private static final SimulatedCluster PAUSED = paused();

    private static Procedure withoutFlag(CassandraStack stack) {
        ProcedureFlags options = new ProcedureFlags(
                Procedure.YES.timeout(),
                false,
                false,
                List.of(),
                List.of(),
                false,
                false,
                false,
                Console.DEFAULT_THROTTLE);
        Snapshot manifests =
                Snapshot.ofFiles("", Map.of("shop.yaml", stack.yaml())).withWholeStacks();
        return new Procedure("", "", (cluster, user, out) -> {
            Procedure.runner(cluster, options, user, out).run(new Apply(manifests, Systems.changes(), false));
            return true;
        });
    }

    private static SimulatedCluster paused() {
        Operator user = Operator.with(OLD);
        assertThat(user.fails(withoutFlag(NEW))).contains("paused before step", "--end-rollback");
        return user.cluster();
    }

    private static List<String> racks(Operator user) {
        return user.cluster().store.objects.entrySet().stream()
                .filter(object -> object.getKey().startsWith("statefulset/"))
                .map(object -> object.getValue().get("spec").toString())
                .toList();
    }

    @Test
    void onlyTheFlagEnablesAutomatedRepair() {
        Operator user = new Operator(PAUSED.copy());
        assertThat(user.fails(withoutFlag(NEW))).contains("--end-rollback");
        assertThat(racks(user)).hasSize(3).allMatch(rack -> !rack.contains("cassandra:5.0.7") && !rack.contains(ON));
        user.finishes(applying(NEW));
        assertThat(racks(user)).allMatch(rack -> rack.contains(ON));
        assertThat(user.succeeds(applying(NEW))).contains("nothing changes");
        assertThat(user.fails(ROLLBACK)).contains("members-version-refused");
    }

    @Test
    void theJobsOfBackupsEndAsDeclared() {
        Backup store = Backup.toS3("s3://backups/shop", "s3");
        Operator user = Operator.with(OLD.backup(store));

        user.finishes(applying(NEW.backup(store)));

        assertThat(user.succeeds(applying(NEW.backup(store)))).contains("nothing changes");
    }

    @Test
    void theFormerManifestsRollBackBetweenTheRollouts() {
        Operator user = new Operator(PAUSED.copy());
        user.finishes(ROLLBACK);
        assertThat(racks(user))
                .hasSize(3)
                .allMatch(rack -> rack.contains("cassandra:5.0.7") && !rack.contains("autorepair"));
    }

    @Test
    void neitherACorrectionNorALostRecordEndsTheRollback() {
        Operator user = new Operator(PAUSED.copy());
        assertThat(user.fails(withoutFlag(NEW.cpu("3")))).contains("--end-rollback");
        user.records().forEach(user.cluster().store.objects::remove);
        assertThat(user.fails(withoutFlag(NEW))).contains("--end-rollback");
        assertThat(racks(user)).hasSize(3).noneMatch(rack -> rack.contains(ON));
    }

    @Test
    void theFirstRackWithThePropertyEndsTheRollback() {
        Operator user = new Operator(PAUSED.copy()).interrupts(applying(NEW), "rollout status");
        assertThat(racks(user)).filteredOn(rack -> rack.contains(ON)).hasSize(1);
        assertThat(user.fails(ROLLBACK)).contains("past its point of no return");
        user.records().forEach(user.cluster().store.objects::remove);
        assertThat(user.finishes(applying(NEW))).doesNotContain("This rollout has");
        assertThat(racks(user)).allMatch(rack -> rack.contains(ON));
    }
}
