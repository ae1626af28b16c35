package dev.statefulstack.internal.systems.others;

import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.plan.StatefulSetPair;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.spec.Standalone;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Neo4j, with the official image. */
public final class Neo4j extends OtherServerBase {
    /** From this major version on, the cluster allocates databases to servers. */
    private static final int AUTONOMOUS = 5;

    // neo4j/docker-neo4j docker-entrypoint.sh set_initial_password; Neo4j operations manual: Cypher Shell.
    private static final List<Credential> CREDENTIALS = List.of(Credential.initialPassword(
            "NEO4J_AUTH",
            "The command prompts for the old password, and then for the new one.",
            "cypher-shell",
            "-u",
            "neo4j",
            "--change-password"));

    public Neo4j() {
        super("neo4j");
    }

    // neo4j/docker-neo4j docker-image-src/calver/coredb/docker-entrypoint.sh.
    @Override
    public Data data() {
        return new Data(
                "/data",
                List.of(
                        "NEO4J_server_directories_data",
                        "NEO4J_dbms_directories_data",
                        "server.directories.data",
                        "dbms.directories.data"));
    }

    // neo4j/docker-neo4j docker-entrypoint.sh; helm/charts issue 21130.
    @Override
    public Variables variables() {
        return Variables.of("neo4j", false);
    }

    // Neo4j operations manual: clustering.
    @Override
    public Standalone standalone() {
        return new Standalone(
                "clustering|dbms[._]cluster|dbms[._]mode|discovery",
                "keep one pod: the manifests configure no cluster, which needs the Enterprise"
                        + " Edition. Create one in a new StatefulSet, and load the output of neo4j-admin database dump into it");
    }

    @Override
    public List<Credential> credentials(MapNode container) {
        return CREDENTIALS;
    }

    record Running(SystemSpec spec) implements PlanAndOps {
        // Neo4j Cypher manual: server management.
        @Override
        public Fix scaleUp(StatefulSetPair set) {
            return isAutonomous(set)
                    ? manualSteps(
                            set,
                            "",
                            "Run ENABLE SERVER with the id of %s from SHOW SERVERS. Then run REALLOCATE DATABASES.")
                    : Fix.steps();
        }

        @Override
        public @Nullable Fix scaleDown(StatefulSetPair set) {
            return isAutonomous(set)
                    ? manualSteps(
                            set,
                            "Run DEALLOCATE DATABASES FROM SERVER with the name of %s, wait until SHOW SERVERS shows it as"
                                    + " deallocated, and run DROP SERVER.",
                            "")
                    : null;
        }

        /** Source: Neo4j upgrade and migration guide: migrate databases from 4.4. */
        @Override
        public Fix upgrade(StatefulSetPair set) {
            Version was = Objects.requireNonNull(spec.version(set.before()));
            Version is = Objects.requireNonNull(spec.version(set.after()));
            return was.major() < AUTONOMOUS && is.major() >= AUTONOMOUS
                    ? Fix.of("keep the version: Neo4j " + is + " cannot upgrade a " + was
                            + " server in place. Create a new StatefulSet with " + is
                            + ", and migrate dumps of 4.4 into it with neo4j-admin database migrate")
                    : Fix.steps().before("back-up-databases", "Take a backup of each database.", List.of());
        }

        private boolean isAutonomous(StatefulSetPair set) {
            Version version = spec.version(set.after());
            return version != null && version.major() >= AUTONOMOUS;
        }
    }
}
