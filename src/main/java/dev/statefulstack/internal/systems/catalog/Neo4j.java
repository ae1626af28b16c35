package dev.statefulstack.internal.systems.catalog;

import dev.statefulstack.change.Remedy;
import dev.statefulstack.change.StatefulSetPair;
import dev.statefulstack.internal.model.credential.Credential;
import dev.statefulstack.internal.model.manifest.ServerFacts;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.Objects;

/** Neo4j, with the official image. */
final class Neo4j {
    /** From this major version on, the cluster allocates databases to servers. */
    private static final int AUTONOMOUS = 5;

    static final SystemSpec SPEC = SystemSpec.of("neo4j")
            // neo4j/docker-neo4j docker-image-src/calver/coredb/docker-entrypoint.sh.
            .data(
                    "/data",
                    "NEO4J_server_directories_data",
                    "NEO4J_dbms_directories_data",
                    "server.directories.data",
                    "dbms.directories.data")
            // neo4j/docker-neo4j docker-entrypoint.sh; helm/charts issue 21130.
            .variables(ServerFacts.Variables.of("neo4j", false))
            // Neo4j operations manual: clustering.
            .standalone(
                    "clustering|dbms[._]cluster|dbms[._]mode|discovery",
                    "keep one pod: the manifests configure no cluster, which needs the Enterprise"
                            + " Edition. Create one in a new StatefulSet, and load the output of neo4j-admin database dump into it")
            // Neo4j Cypher manual: server management.
            .scaleUp(set -> isAutonomous(set)
                    ? SystemSpec.Runbook.of(
                                    "",
                                    "Run ENABLE SERVER with the id of %s from SHOW SERVERS. Then run REALLOCATE DATABASES.")
                            .of(set)
                    : Remedy.steps())
            .scaleDown(set -> isAutonomous(set)
                    ? SystemSpec.Runbook.of(
                                    "Run DEALLOCATE DATABASES FROM SERVER with the name of %s, wait until SHOW SERVERS shows it as"
                                            + " deallocated, and run DROP SERVER.",
                                    "")
                            .of(set)
                    : null)
            .upgrading(Neo4j::upgrade)
            // neo4j/docker-neo4j docker-entrypoint.sh set_initial_password; Neo4j operations manual: Cypher Shell.
            .credentials(Credential.initialPassword(
                    "NEO4J_AUTH",
                    "The command prompts for the old password, and then for the new one.",
                    "cypher-shell",
                    "-u",
                    "neo4j",
                    "--change-password"));

    private Neo4j() {}

    private static boolean isAutonomous(StatefulSetPair set) {
        Version version = SPEC.version(set.after());
        return version != null && version.major() >= AUTONOMOUS;
    }

    /** Source: Neo4j upgrade and migration guide: migrate databases from 4.4. */
    private static Remedy upgrade(StatefulSetPair set) {
        Version was = Objects.requireNonNull(SPEC.version(set.before()));
        Version is = Objects.requireNonNull(SPEC.version(set.after()));
        return was.major() < AUTONOMOUS && is.major() >= AUTONOMOUS
                ? Remedy.fix("keep the version: Neo4j " + is + " cannot upgrade a " + was
                        + " server in place. Create a new StatefulSet with " + is
                        + ", and migrate dumps of 4.4 into it with neo4j-admin database migrate")
                : Remedy.steps().before("back-up-databases", "Take a backup of each database.", List.of());
    }
}
