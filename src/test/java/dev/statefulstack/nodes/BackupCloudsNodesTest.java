package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Backups in emulators of Google Cloud Storage and Azure Blob Storage, with explicit endpoints and static keys. */
@Tag("extended")
class BackupCloudsNodesTest {
    private static final String EMULATORS =
            Path.of("src/nodes/emulators.sh").toAbsolutePath().toString();

    @Test
    void gcs() throws IOException {
        BiFunction<String, String, Backup> store = (bucket, secret) ->
                Backup.toGcs("gs://" + bucket + "/eu1", secret).endpoint("https://gcs.storage.svc.cluster.local:4443");
        check("gcs", List.of("service-account-key"), store, store.apply("backups", "keys"));
    }

    /** etcd uses the account's key, and PostgreSQL a SAS token. */
    @Test
    void azure() throws IOException {
        BiFunction<String, String, Backup> store = (container, secret) ->
                Backup.toAzure("https://shop.blob.svc.cluster.local:10000/" + container + "/eu1", secret);
        check(
                "azure",
                List.of("account-key", "sas-token"),
                store,
                store.apply("backups", "keys").sasToken());
    }

    private static Backup trusted(Backup store) {
        return store.ca("cloud-ca", "ca.crt").keep(2);
    }

    private static EtcdStack etcd(String name) {
        return StatefulStack.etcd(name)
                .namespace("production")
                .replicas(1)
                .cpu("100m")
                .storage("1Gi");
    }

    private static PostgreSqlStack postgreSql(String name) {
        return StatefulStack.postgresql(name)
                .namespace("production")
                .replicas(1)
                .cpu("100m")
                .memory("512Mi");
    }

    private static String yaml(AnyStack... stacks) {
        return Environment.only(stacks).yaml();
    }

    /** @param stores returns the store with a bucket and a Secret */
    private static void check(String cloud, List<String> keys, BiFunction<String, String, Backup> stores, Backup ofDb)
            throws IOException {
        RealNodes.outside("bash", EMULATORS, "install", cloud);
        try (BackupRun run = new BackupRun(Namespace.NAME, List.of("postgresql", "etcd", "backup-clouds"))) {
            Scenario scenario = run.scenario;
            scenario.diagnose(false);
            run.serve("cloud", "bash", EMULATORS, cloud, scenario.folder + "/cloud");
            scenario.type("""
                    create() { kubectl -n production create secret generic "$@" --from-literal=passphrase=long-enough-for-a-test &&
                      kubectl -n production annotate secret "$1" statefulstack.dev/passphrase-copied=yes; }
                    kubectl -n production create secret generic cloud-ca --from-file=cloud/ca.crt
                    create keys $(printf -- '--from-file=cloud/%%s ' %1$s)
                    create wrong-keys $(for key in %1$s; do echo --from-file=$key=cloud/wrong-$key; done)
                    """.formatted(String.join(" ", keys)));
            aWrongStoreFailsTheFirstApply(
                    scenario,
                    trusted(stores.apply("backups", "wrong-keys")),
                    trusted(stores.apply("misspelt", "keys")));
            backUpAndRestore(
                    run, trusted(stores.apply("backups", "keys")), trusted(ofDb).differential());
        }
    }

    private static void aWrongStoreFailsTheFirstApply(Scenario scenario, Backup wrongKey, Backup wrongBucket) {
        scenario.file("key.yaml", etcd("key").backup(wrongKey).yaml());
        scenario.file("bucket.yaml", etcd("bucket").backup(wrongBucket).yaml());

        scenario.type("""
                for name in key bucket; do
                  { statefulstack apply --yes $name.yaml || echo "exit code $?"; } >$name.log 2>&1 &
                done
                wait
                kubectl delete -f key.yaml -f bucket.yaml
                """);

        assertThat(scenario.type("cat key.log"))
                .containsPattern("cannot use the backup store: .* denies access .* the Secret wrong-keys")
                .contains("exit code 1");
        assertThat(scenario.type("cat bucket.log"))
                .containsPattern("cannot use the backup store: there is no (bucket|container) misspelt")
                .contains("exit code 1");
    }

    private static void backUpAndRestore(BackupRun run, Backup ofEtcd, Backup ofDb) {
        Scenario scenario = run.scenario;
        PostgreSqlStack db = postgreSql("db").backup(ofDb);
        scenario.start(yaml(db, etcd("etcd").backup(BackupRun.STORE)));
        run.in("etcd-0", "etcdctl put order kept");
        run.in("db-0", "psql -c 'CREATE TABLE orders AS SELECT generate_series(1, 1000) AS id'");
        scenario.file("manifests.yaml", yaml(db, etcd("etcd").backup(ofEtcd)));
        scenario.stage(
                "etcd moves from S3",
                () -> scenario.type(
                        "statefulstack apply --yes --accept-risk backup-location-changed manifests.yaml >>apply.log"));

        run.takeAs("db-backup", "second");
        run.takeAs("etcd-backup", "second");
        run.takeAs("db-backup", "third");
        run.in("db-0", "psql -c 'INSERT INTO orders SELECT generate_series(1001, 2000)'");
        String time = scenario.type("sleep 2; date -u +%FT%TZ; sleep 2").strip();
        run.in("db-0", "psql -c 'DELETE FROM orders'");
        String ofDbList = run.succeeds("--stack db --test");
        String ofEtcdList = run.succeeds("--stack etcd --now --test");
        assertThat(BackupRun.times(ofDbList)).as("the first backup has expired").hasSize(2);
        assertThat(ofDbList.lines().filter(line -> line.endsWith("; differential")))
                .hasSize(2);
        assertThat(BackupRun.times(ofEtcdList)).hasSize(2);

        scenario.update(
                "copies are restored",
                yaml(
                        postgreSql("db-2")
                                .restoredFrom(ofDb.of("production", "db").at(time)),
                        etcd("etcd-2")
                                .restoredFrom(ofEtcd.of("production", "etcd").at(BackupRun.newest(ofEtcdList)))));
        assertThat(run.in("db-2-0", "psql -XAtc 'SELECT count(*) FROM orders'")).isEqualTo("2000");
        assertThat(run.in("etcd-2-0", "etcdctl get order --print-value-only")).isEqualTo("kept");
    }
}
