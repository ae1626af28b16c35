package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.BackupRun.STORE;
import static dev.statefulstack.nodes.SecuringAddOnsNodesTest.monitored;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Phase;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * A monitored stack can be backed up in each phase of {@code secure}. One member is enough, because {@link SecuringNodesTest} covers the
 * members' connections and the writes.
 */
@Tag("release")
class BackupPhasesNodesTest {
    @Test
    void etcd() throws IOException {
        backUpInEachPhase("etcd", StatefulStack.etcd("db").backup(STORE));
    }

    @Test
    void valkey() throws IOException {
        backUpInEachPhase("valkey", StatefulStack.valkey("db").backup(STORE));
    }

    @Test
    void zookeeper() throws IOException {
        backUpInEachPhase("zookeeper", StatefulStack.zookeeper("db").backup(STORE));
    }

    @Test
    void rabbitmq() throws IOException {
        backUpInEachPhase("rabbitmq", StatefulStack.rabbitmq("db").definitionsBackup(STORE));
    }

    @Test
    void cassandra() throws IOException {
        backUpInEachPhase(
                "cassandra", StatefulStack.cassandra("db").memory("2Gi").backup(STORE));
    }

    @Test
    void elasticsearch() throws IOException {
        var db = SharedDirectory.mountedIn(
                StatefulStack.elasticsearch("db").replicas(1).memory("2Gi").backup(STORE));
        Environment plain = Environment.only(monitored(db.insecure()));
        try (BackupRun backups = newRun("elasticsearch")) {
            new SharedDirectory(backups.scenario).start(plain.yaml());
            secure(backups, plain, Environment.only(monitored(db)).secure());
        }
    }

    private static void backUpInEachPhase(String system, ServerBase<?> db) throws IOException {
        Environment plain = Environment.only(monitored(db.replicas(1)));
        try (BackupRun backups = newRun(system)) {
            backups.scenario.start(plain.yaml());
            secure(backups, plain, plain.secure());
        }
    }

    private static BackupRun newRun(String system) throws IOException {
        BackupRun backups = new BackupRun(system, "monitoring");
        backups.scenario.diagnoseEvery(Duration.ofMinutes(1));
        backups.scenario.cannotAnswer("-- (hostname|getent) ");
        return backups;
    }

    private static void secure(BackupRun backups, Environment plain, Environment secure) {
        for (Phase phase : Phase.values()) {
            backups.scenario.update(phase.name(), plain.secure(phase).yaml());
            backups.succeeds("--now");
        }
        backups.scenario.update("secure()", secure.yaml());
        backups.backUp();
    }
}
