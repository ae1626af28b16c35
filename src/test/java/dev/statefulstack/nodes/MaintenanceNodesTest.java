package dev.statefulstack.nodes;

import dev.statefulstack.StatefulStack;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Routine changes of volumes and credentials that a system's year does not include. No acknowledged write is lost. */
@Tag("release")
class MaintenanceNodesTest {
    @Test
    void etcd() throws IOException {
        var db = StatefulStack.etcd("db");
        try (MovingRun moving = new MovingRun("etcd", Protocol.ETCD, db.storage("20Gi"))) {
            moving.expand(db, 3);
            moving.run.renewExpiringCertificate("2379");
            moving.run.revertABadApplication();
            moving.run.finish();
        }
    }

    @Test
    void zookeeper() throws IOException {
        var db = StatefulStack.zookeeper("db").memory("1Gi");
        try (MovingRun moving = new MovingRun("zookeeper", Protocol.ZOOKEEPER, db.storage("20Gi"))) {
            moving.expand(db, 3);
            moving.run.renewExpiringCertificate("2181");
            moving.run.rotateAdministratorCertificate();
            moving.run.finish();
        }
    }

    @Test
    void rabbitmq() throws IOException {
        var db = StatefulStack.rabbitmq("db").replicas(3).memory("1Gi");
        try (MovingRun moving = new MovingRun("rabbitmq", Protocol.RABBITMQ, db.storage("2Gi"))) {
            moving.moveTo(db.storage("2Gi", "fast"));
            moving.run.finish();
        }
    }
}
