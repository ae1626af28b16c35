package dev.statefulstack.internal.systems.postgresql;

import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.systems.spec.Standalone;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** The system spec of a standalone PostgreSQL server with the official image. */
public final class PostgreSql implements SystemSpec {
    public static final String PGDATA = "PGDATA";

    /** The data directory up to version 17. Newer images have one directory per major version next to it. */
    public static final String DATA = "/var/lib/postgresql/data";

    // docker-library/postgres docker-entrypoint.sh.
    private static final List<Credential> CREDENTIALS = List.of(Credential.initialPassword(
            "(POSTGRES|POSTGRESQL)_(POSTGRES_)?PASSWORD",
            "The command prompts for the new password twice, and runs ALTER USER.",
            "sh",
            "-c",
            "psql -U \"${POSTGRES_USER:-postgres}\" -d postgres -c \"\\\\password\""));

    public static final PostgreSql SPEC = new PostgreSql();

    private PostgreSql() {}

    @Override
    public String name() {
        return "postgresql";
    }

    @Override
    public List<String> images() {
        return List.of("postgres", "postgresql", "postgis");
    }

    @Override
    public List<String> titles() {
        return List.of("PostgreSQL");
    }

    // docker-library/postgres 17/bookworm/Dockerfile.
    @Override
    public Data data() {
        return new Data(DATA, List.of(PGDATA, "data_directory", "-D"));
    }

    // bitnami/charts issue 8346. pg_basebackup writes primary_conninfo; the others are tools that call it.
    @Override
    public Standalone standalone() {
        return new Standalone(
                "(?i)replic|standby|basebackup|primary_conninfo|patroni|repmgr|autoctl|stolon|pgpool",
                "keep one pod: nothing in the manifests configures replication. For standbys, use"
                        + " StatefulStack.postgresql(name) or an operator such as CloudNativePG, and restore a dump into the new cluster");
    }

    @Override
    public List<Credential> credentials(MapNode container) {
        return CREDENTIALS;
    }

    @Override
    public String otherImages() {
        return "timescaledb|pgvector|postgresql-repmgr";
    }
}
