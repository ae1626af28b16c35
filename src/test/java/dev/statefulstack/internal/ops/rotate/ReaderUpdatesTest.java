package dev.statefulstack.internal.ops.rotate;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.systems.catalog.Systems;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.ServerBase;
import org.junit.jupiter.api.Test;

/** The order of a rotation's steps, as {@code --print-steps} shows it. */
class ReaderUpdatesTest {
    private static String steps(ServerBase<?> declared, String name) {
        ServerBase<?> server = declared.namespace("shop").replicas(3);
        AnyStack orders = StatefulStack.deployment("orders")
                .namespace("apps")
                .image("example.com/orders:1")
                .uses(server);
        return new Rotate(
                        Snapshot.ofText("test", Environment.only(server, orders).yaml()), Systems.changes(), name)
                .steps();
    }

    @Test
    void anApplicationRestartsWhileBothUsersWork() {
        assertThat(steps(StatefulStack.kafka("db").secure(), "db-login-orders"))
                .containsSubsequence(
                        "with --check",
                        "spare-password",
                        "--from=cronjob/db-resync",
                        "with --check",
                        "exchange the values",
                        "Copy password, username to apps/db-login-orders",
                        "-n apps patch --field-manager=flux-client-side-apply",
                        "restartedAt\":\"'\"$(date -u +%FT%TZ)\"'\"}}}}}' deployment/orders",
                        "remove spare-password",
                        "--from=cronjob/db-resync")
                .doesNotContain("statefulset");
    }

    @Test
    void aStoredPasswordIsSetBeforeThePodsGetItAndNoBackupRuns() {
        assertThat(steps(
                        StatefulStack.etcd("db")
                                .backup(Backup.toS3("s3://backups", "keys"))
                                .secure(),
                        "db-admin"))
                .containsSubsequence(
                        "etcdctl user passwd root",
                        "exchange",
                        "' statefulset/db",
                        "Check the password",
                        "remove spare")
                .doesNotContain("backup", "deployment/orders");
    }

    @Test
    void valkeyStopsOnlyIfItCannotAcceptTwoPasswords() {
        assertThat(steps(StatefulStack.valkey("db"), "db:password"))
                .contains("statefulset/db-sentinel --replicas=0", "This is downtime");
        assertThat(steps(StatefulStack.valkey("db").secure(), "db:password").lines())
                .noneMatch(line -> line.contains("--replicas"))
                .filteredOn(line -> line.contains("restartedAt"))
                .hasSize(6);
    }

    @Test
    void serversThatReloadDoNotRestartForANewCa() {
        assertThat(steps(StatefulStack.elasticsearch("db").secure(), "db-ca"))
                .containsSubsequence(
                        "new ca.crt", "' deployment/orders", "loaded the new tls.crt", "Revoke", "' deployment/orders")
                .doesNotContain("' statefulset");
    }
}
