package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** CouchDB, with the official image. */
public final class CouchDb extends OtherServerBase {
    private static final List<Credential> CREDENTIALS = List.of(Credential.of("Erlang cookie", Credential.Read.START)
            .variables("COUCHDB_ERLANG_COOKIE")
            .files("/opt/couchdb/.erlang.cookie")
            .shared());

    public CouchDb() {
        super("couchdb");
    }

    // apache/couchdb-docker 3.4.1/docker-entrypoint.sh.
    @Override
    public Data data() {
        return new Data("/opt/couchdb/data", List.of("database_dir"));
    }

    @Override
    public List<Credential> credentials(MapNode container) {
        return CREDENTIALS;
    }

    // Databases remember the names of the nodes that have their shards. CouchDB documentation: shard
    // management.
    @Override
    public List<String> identities() {
        return List.of("NODENAME");
    }

    record Running(SystemSpec spec) implements PlanAndOps {
        // CouchDB documentation: node management.
        @Override
        public Fix scaleUp(StatefulSetPair set) {
            return manualSteps(
                    set,
                    "",
                    "Add the node of %s with PUT /_node/_local/_nodes/couchdb@ADDRESS, unless the seedlist has it. Shards of"
                            + " existing databases stay where they are until you move them.");
        }

        @Override
        public Fix scaleDown(StatefulSetPair set) {
            return withoutVolumes(set, "Move all shards off %s, and delete its document in /_node/_local/_nodes.");
        }
    }
}
