package dev.statefulstack.nodes;

import dev.statefulstack.nodes.UpgradePath.Rollback;
import java.io.IOException;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs each {@link UpgradePath} while an application writes. After every stage, all acknowledged writes must be there.
 *
 * <ol>
 *   <li>Start the old version.
 *   <li>If the path has a rollback, kill {@code apply} halfway, and apply the old manifests.
 *   <li>Upgrade. The last backup and a new one must pass the restore test.
 *   <li>Apply the old manifests again, which roll back or are refused.
 *   <li>Delete the namespace, and restore a backup. After a refusal, that is the old version's, which is then the only rollback.
 * </ol>
 *
 * <p>Each path has its own method, because a release run records and continues by method.
 */
class UpgradeNodesTest {
    @Test
    @Tag("release")
    void kafka() throws IOException {
        keepsItsData("Kafka");
    }

    @Test
    @Tag("release")
    void postgresql() throws IOException {
        keepsItsData("PostgreSQL");
    }

    @Test
    @Tag("release")
    void cassandra() throws IOException {
        keepsItsData("Cassandra");
    }

    @Test
    @Tag("release")
    void elasticsearch() throws IOException {
        keepsItsData("Elasticsearch");
    }

    @Test
    @Tag("release")
    void rabbitmq() throws IOException {
        keepsItsData("RabbitMQ");
    }

    @Test
    @Tag("release")
    void valkey() throws IOException {
        keepsItsData("Valkey");
    }

    @Test
    @Tag("release")
    void etcd() throws IOException {
        keepsItsData("etcd");
    }

    @Test
    @Tag("release")
    void zookeeperPatch() throws IOException {
        keepsItsData("ZooKeeper 3.9");
    }

    @Test
    @Tag("extended")
    void zookeeperMinor() throws IOException {
        keepsItsData("ZooKeeper 3.8");
    }

    private static void keepsItsData(String prefix) throws IOException {
        UpgradePath<?> path = UpgradePath.ALL.stream()
                .filter(each -> each.name().startsWith(prefix))
                .findFirst()
                .orElseThrow();
        try (BackupRun backups =
                new BackupRun(path.newer().script(), path.older().script())) {
            UpgradeRun run = new UpgradeRun(path, backups);
            run.startOlder();
            if (path.rollback() != Rollback.NEVER) {
                run.rollBackHalfway();
            }
            run.upgrade();
            Optional<UpgradeRun.Saved> saved =
                    path.restore() == null ? Optional.empty() : Optional.of(run.testBackups());
            if (path.rollback() == Rollback.ALWAYS) {
                run.rollBack();
            } else {
                run.checkDowngradeIsRefused();
            }
            saved.ifPresent(run::restore);
        }
    }
}
