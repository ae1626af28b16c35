package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.BackupRun.STORE;
import static dev.statefulstack.nodes.BackupRun.times;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.compat.StoredData;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The manifests of older commits fill a bucket. Today's manifests list, test, expire and restore those backups. */
@Tag("extended")
class BackupCompatibilityNodesTest {
    private static String oldManifests(String system) throws IOException {
        return StoredData.read("9945a91", "backups/" + system + ".yaml");
    }

    @Test
    void restic() throws IOException {
        EtcdStack etcd = StatefulStack.etcd("etcd")
                .namespace("production")
                .storage("1Gi")
                .backup(STORE);
        try (BackupRun run = new BackupRun("etcd")) {
            run.scenario.cannotAnswer("-- (hostname|getent) ");
            run.scenario.start(oldManifests("etcd"));
            run.in("etcd-0", "etcdctl put order old");
            run.takeAs("etcd-backup", "second");
            List<String> old = times(run.succeeds("--now"));
            assertThat(old).hasSize(3);

            run.scenario.updateFromSnapshot(
                    "today's manifests", etcd.replicas(1).yaml());
            assertThat(times(run.succeeds("--test"))).isEqualTo(old.subList(1, 3));

            run.in("etcd-0", "etcdctl put order new");
            run.takeAs("etcd-backup", "before-change");
            run.scenario.type(
                    "kubectl -n production set env cronjob/etcd-backup cronjob/etcd-restore-test KUBERNETES_CA=renewed");
            run.takeAs("etcd-backup", "later");
            run.forgetCopy();
            String list = run.succeeds("--now --test");
            assertThat(list).as("another CA bundle starts no history").doesNotContain("history");
            assertThat(times(list)).hasSize(4).startsWith(old.get(2));
            assertThat(list.lines().filter(line -> line.contains("kept until")).map(line -> line.substring(2, 22)))
                    .as("the last backup of an unknown version and the one before a change")
                    .containsExactlyElementsOf(times(list).subList(0, 2));
            assertThat(list).contains("annotate secret s3-keys");
            run.scenario.type(list.replaceFirst("(?s).*and then run: ([^\n]*).*", "$1"));
            aKilledListLeavesNothing(run);
            assertThat(run.succeeds("")).doesNotContain("passphrase");

            run.loseNamespace();
            run.scenario.start(etcd.restoredFrom(STORE.of("production", "etcd").at(old.get(2)))
                    .yaml());
            assertThat(run.in("etcd-1", "etcdctl get order --print-value-only")).isEqualTo("old");
            assertThat(run.scenario.doctor().out()).contains("note:  remove .restoredFrom");
            aMemberThatIsCutOffDoesNotRestore(run);
        }
    }

    /** The Job's TTL would delete it after ten minutes. */
    private static void aKilledListLeavesNothing(BackupRun run) {
        String copies =
                "kubectl -n production get configmaps -o name | grep -E 'etcd-backup-[0-9a-z]{8}$' | grep -v programs";
        String name = run.scenario
                .type(NamespaceAdmin.JAVA + "dev.statefulstack.Main backups manifests.yaml >/dev/null 2>&1 &\nuntil "
                        + copies + "; do kill -0 $!; done\nkill -KILL $!")
                .strip();
        run.scenario.type("kubectl -n production delete " + name.replace("configmap/", "job/"));
        run.scenario.eventually("the ConfigMap is deleted", () -> run.scenario.type("! " + copies));
    }

    private static void aMemberThatIsCutOffDoesNotRestore(BackupRun run) {
        String log = "kubectl -n production logs etcd-2 -c restore";
        run.scenario.type("kubectl apply -f " + run.scenario.file("cut-off.yaml", """
                apiVersion: networking.k8s.io/v1
                kind: NetworkPolicy
                metadata: {name: cut-off, namespace: production}
                spec:
                  podSelector: {matchLabels: {statefulset.kubernetes.io/pod-name: etcd-2}}
                  policyTypes: [Egress]
                  egress: [{ports: [{port: 53, protocol: UDP}, {port: 53}, {port: 8333}]}]
                """));
        run.scenario.type("kubectl -n production delete pvc/data-etcd-2 pod/etcd-2");
        run.scenario.eventually(
                "the member waits", () -> assertThat(run.scenario.type(log)).contains("waiting for etcd-0 etcd-1"));
        run.scenario.type("kubectl delete -f cut-off.yaml");
        run.scenario.eventually(
                "the member restores nothing",
                () -> assertThat(run.scenario.type(log)).contains("gets its data from the others"));
    }

    /** Cassandra's nodes shared one repository then, and PostgreSQL had only full backups. */
    @Test
    void repositoriesOf913f752eContinue() throws IOException {
        String script = StoredData.read("913f752", "backups/shop-and-ring.jsh")
                .replace("store.keep(1)),", "store.keep(1).differential()),");
        try (BackupRun run = new BackupRun("postgresql", "cassandra")) {
            Scenario scenario = run.scenario;
            scenario.diagnose(false);
            scenario.start(StoredData.read("913f752", "backups/shop-and-ring.yaml.gz"));
            List<String> oldPacks = run.objects("ring/catalog/data");

            scenario.updateFromSnapshot(
                    "today's manifests", scenario.type("statefulstack run " + scenario.file("new.jsh", script)));
            assertThat(run.succeeds("--test").lines().filter(line -> line.matches("  [0-9]{4}-.* passed .*")))
                    .as("the old backups restore")
                    .hasSize(2);

            String list = run.succeeds("--now --test");
            assertThat(times(list)).as(list).hasSize(2);
            assertThat(list).containsPattern(" passed .*; differential");
            assertThat(run.objects("ring/parts")).anyMatch(name -> name.contains("/dc1.rack1.0/data/"));
            assertThat(run.objects("ring/catalog/data")).doesNotContainAnyElementsOf(oldPacks);
        }
    }

    /** Format 2 has a repository for each Cassandra node. */
    @Test
    void repositoriesOfFormat2Continue() throws IOException {
        try (BackupRun run = new BackupRun("cassandra")) {
            Scenario scenario = run.scenario;
            scenario.diagnose(false);
            scenario.start(StoredData.read("dd9d2910", "backups/ring.yaml.gz"));
            assertThat(run.objects("ring/parts")).anyMatch(name -> name.contains("/dc1.rack1.0/data/"));

            String script = scenario.file("ring.jsh", StoredData.read("dd9d2910", "backups/ring.jsh"));
            scenario.update("today's manifests", scenario.type("statefulstack run " + script));
            String old = run.succeeds("--test");
            assertThat(old).as("the old backup restores").containsPattern("  [0-9]{4}-.* passed ");

            String list = run.succeeds("--now --test");
            assertThat(times(list)).as(list).hasSize(1).doesNotContainAnyElementsOf(times(old));
        }
    }

    /** It runs with OpenShift's user IDs, with which the old manifests could not restore. */
    @Test
    void pgBackRest() throws IOException {
        PostgreSqlStack shop = StatefulStack.postgresql("shop")
                .namespace("production")
                .replicas(1)
                .memory("512Mi");
        try (BackupRun run = new BackupRun("postgresql")) {
            run.scenario.start(OpenShiftNodesTest.admitted(oldManifests("postgresql")));
            run.in("shop-0", "psql -c 'CREATE TABLE orders AS SELECT generate_series(1, 1000)'");
            run.takeAs("shop-backup", "second");
            String failed = run.backups("--now --test").out();
            assertThat(failed).containsPattern("failed its restore test: .*/var/spool/pgbackrest");
            List<String> old = times(failed);
            assertThat(old).hasSize(3);

            // doctor would report the failed restore test after the update.
            run.scenario.type("kubectl -n production delete jobs --field-selector=status.successful=0");
            run.scenario.updateFromSnapshot("today's manifests", OpenShiftNodesTest.yaml(shop.backup(STORE)));
            assertThat(times(run.succeeds("--test"))).isEqualTo(old.subList(1, 3));
            assertThat(run.objects("shop/pgbackrest/backup"))
                    .filteredOn(name -> name.endsWith("F/backup.manifest"))
                    .hasSize(2);

            run.loseNamespace();
            run.scenario.start(OpenShiftNodesTest.yaml(
                    shop.restoredFrom(STORE.of("production", "shop").at(old.get(1)))));
            assertThat(run.in("shop-0", "psql -XAtc 'SELECT count(*) FROM orders'"))
                    .isEqualTo("1000");
        }
    }
}
