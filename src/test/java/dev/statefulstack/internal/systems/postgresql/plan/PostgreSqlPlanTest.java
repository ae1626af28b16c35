package dev.statefulstack.internal.systems.postgresql.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Main;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Manifests;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class PostgreSqlPlanTest {
    private static final PostgreSqlStack SHOP = StatefulStack.postgresql("shop").namespace("production");
    private static final EtcdStack ETCD = StatefulStack.etcd("etcd").namespace("production");

    @TempDir
    Path folder;

    private String plan(String old, String now) throws IOException {
        return run("plan", "--details", "--fail-on", "none", file("old.yaml", old), file("new.yaml", now));
    }

    private String file(String name, String text) throws IOException {
        return Files.writeString(folder.resolve(name), text).toString();
    }

    private static String run(String... words) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream printed = new PrintStream(out, true, StandardCharsets.UTF_8);
        Main.run(printed, printed, words);
        return out.toString(StandardCharsets.UTF_8).replaceAll("\\s+", " ");
    }

    @Test
    void aMajorUpgradeKeepsAnOldVolumeUntilItsBackup() throws IOException {
        PostgreSqlStack saved = SHOP.backup(Backup.toS3("s3://backups/shop", "s3"));
        assertThat(plan(saved.image("example.com/patroni:17.9").yaml(), saved.yaml()))
                .contains("postgres-major-upgrade", "500 MB free on data-shop-0", "Downtime: production/shop (about")
                .containsSubsequence(
                        "shop-pg-check",
                        "shop-backup-before-change",
                        "all reject",
                        "--replicas=1",
                        "--replicas=0",
                        "shop-pg-upgrade",
                        "shop-pg-start",
                        "delete pvc data-shop-1",
                        "--replicas=1",
                        "wait pod/shop-0",
                        "--replicas=2",
                        "synchronous_commit=local",
                        "vacuumdb",
                        "shop-backup-upgraded",
                        "delete pvc data-shop-2",
                        "kubectl apply")
                .doesNotContain("delete pvc data-shop-0", "has no .backup");
        assertThat(plan(
                        SHOP.replicas(1).image("example.com/patroni:17.9").yaml(),
                        SHOP.replicas(1).yaml()))
                .contains("has no .backup")
                .doesNotContain("delete pvc", "switchover");
    }

    @Test
    void aMajorUpgradeNeedsARunningStackAndNoOtherChange() throws IOException {
        PostgreSqlStack older = SHOP.image("example.com/patroni:17.9");
        for (PostgreSqlStack changed :
                List.of(SHOP.replicas(4), SHOP.storage("20Gi"), SHOP.config("work_mem", "9MB"))) {
            assertThat(plan(older.yaml(), changed.yaml()))
                    .contains("change only the image")
                    .doesNotContain("--replicas=0");
        }
        assertThat(plan(older.stopped().yaml(), SHOP.yaml())).contains("start the stack with the old image");
    }

    @Test
    void onlyAnExtensionWithALibraryRestartsPodsAndRisksItsRemoval() throws IOException {
        PostgreSqlStack shop = SHOP.login("orders");
        String vector = shop.extension("orders", "vector").yaml();
        String audited = shop.extension("orders", "pgaudit").yaml();
        assertThat(plan(shop.yaml(), vector)).doesNotContain("config-checksum");
        assertThat(plan(shop.yaml(), audited)).contains("restarts 3 pods");
        assertThat(plan(vector, shop.yaml()))
                .contains("vector stays in the database orders")
                .doesNotContain("DROP", "At risk");
        assertThat(plan(audited, shop.yaml())).contains("postgres-extension-unloaded");
        assertThat(plan(
                        audited,
                        shop.config("shared_preload_libraries", "pgaudit").yaml()))
                .doesNotContain("At risk", "config-checksum");
    }

    @Test
    void aPoolerWorksBeforeItsClientsArriveAndUntilTheyHaveLeft() throws IOException {
        AnyStack orders = StatefulStack.deployment("orders")
                .namespace("production")
                .image("orders:1.0.0")
                .uses(SHOP);
        String direct = Manifests.of(SHOP, orders).yaml();
        String pooled = Manifests.of(SHOP.pooler(), orders).yaml();
        assertThat(plan(direct, pooled)).containsSubsequence("status deployment/shop-pooler", "Apply the clients");
        assertThat(plan(pooled, direct)).containsSubsequence("status deployment/orders", "NOLOGIN");
    }

    @Test
    void anotherImageIsCheckedOnlyForTimescaleDb() throws IOException {
        String older = "timescale/timescaledb-ha:pg18.7-ts2.31.0-oss";
        PostgreSqlStack series = SHOP.extension("postgres", "timescaledb");
        assertThat(plan(series.image(older).yaml(), series.yaml()))
                .containsSubsequence("shop-pg-libs", "kubectl apply")
                .doesNotContain("At risk");
        assertThat(plan(series.yaml(), series.memory("8Gi").yaml())).doesNotContain("shop-pg-libs");
        assertThat(plan(SHOP.image(older).yaml(), SHOP.yaml())).doesNotContain("shop-pg-libs");
    }

    @Test
    void version15HasTheLastTimescaleDbThatSupportsIt() throws IOException {
        assertThat(run("import", file("release.yaml", ChartRelease.HA.yaml().replace(":18.0.0", ":15.4.0"))))
                .containsPattern("pg15\\.\\d+-ts2\\.28\\.");
    }

    @Test
    void anEarlierMajorVersionIsRefused() throws IOException {
        assertThat(plan(SHOP.yaml(), SHOP.image("example.com/patroni:17.9").yaml()))
                .contains("members-version-refused", "pg_restore")
                .doesNotContain("pg_upgrade");
        assertThat(plan(SHOP.image("example.com/patroni:18.1").yaml(), SHOP.yaml()))
                .doesNotContain("members-version-refused");
    }

    @Test
    void scalingKeepsThePodsAndHandsOverFirst() throws IOException {
        assertThat(plan(SHOP.yaml(), SHOP.replicas(2).yaml()))
                .containsSubsequence("patronictl switchover", "kubectl apply", "delete pvc data-shop-2")
                .doesNotContain("config-checksum");
    }

    @Test
    void whatARolloutDoesNotChangeHasSteps() throws IOException {
        String old = SHOP.database("a\"b", "one", "s", "k").yaml();
        assertThat(plan(old, SHOP.database("a\"b", "two", "s", "k").yaml()))
                .contains("ALTER DATABASE \"a\"\"b\" OWNER TO \"two\"");
        assertThat(plan(old, SHOP.yaml())).contains("one can still log in");
        String more = SHOP.config("max_connections", "200").yaml();
        assertThat(plan(more, SHOP.yaml())).contains("patronictl restart");
        assertThat(plan(SHOP.yaml(), more)).doesNotContain("patronictl restart");
    }

    @Test
    void clientsAreToldOfTls() throws IOException {
        String tls = SHOP.tls("shop-tls").yaml();
        assertThat(plan(SHOP.yaml(), tls))
                .containsSubsequence("sslmode=prefer", "kubectl apply", "clients without TLS are refused");
        assertThat(plan(tls, SHOP.yaml())).contains("clients that need TLS are refused");
        assertThat(plan(tls, SHOP.tls("other").yaml())).doesNotContain("patroni-tls-changed");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "apiVersion: cert-manager.io/v1, kind: Certificate, metadata: {name: a, namespace: production}, spec: {secretName: shop-tls}",
                "apiVersion: external-secrets.io/v1, kind: ExternalSecret, metadata: {name: a, namespace: production}, spec: {target: {name: shop-tls}}",
                "apiVersion: bitnami.com/v1alpha1, kind: SealedSecret, metadata: {name: shop-tls, namespace: production}"
            })
    void aGeneratedSecretIsNoRequirement(String maker) throws IOException {
        String tls = SHOP.tls("shop-tls").yaml();
        assertThat(plan(SHOP.yaml(), tls)).contains("get secret shop-tls");
        assertThat(plan(SHOP.yaml(), tls + "---\n{" + maker + "}\n"))
                .contains("kubectl apply")
                .doesNotContain("get secret");
    }

    @Test
    void theImportNamesTheUserOfTheApplication() throws IOException {
        String release = ChartRelease.STANDALONE.yaml().replace("        env:\n", """
                        env:
                        - {name: POSTGRES_USER, value: app}
                        - {name: POSTGRES_DATABASE, value: orders}
                        - {name: POSTGRES_POSTGRES_PASSWORD_FILE, value: /opt/bitnami/postgresql/secrets/admin}
                """);
        assertThat(run("import", file("release.yaml", release)))
                .contains(".database(\"orders\", \"app\", ", "standby shares the password of postgres");
    }

    @Test
    void membersThatCannotWorkTogetherStopFirst() throws IOException {
        assertThat(plan(SHOP.yaml(), SHOP.leaderIn(ETCD.clientView()).yaml()))
                .contains("patroni-store-changed", "--replicas=0")
                .doesNotContain("service-account-kept");
        assertThat(plan(SHOP.yaml(), SHOP.replicationPassword("other", "key").yaml()))
                .contains("--replicas=0");
    }

    @Test
    void theEtcdIsPartOfTheDatabase() throws IOException {
        String shop = SHOP.leaderIn(ETCD.clientView()).yaml() + "---\n";
        assertThat(plan(shop + ETCD.yaml(), shop)).contains("patroni-etcd-replaced");
        assertThat(plan(shop + ETCD.yaml(), shop + ETCD.firstOrdinal(3).yaml()))
                .contains("patroni-etcd-replaced", "delete pod -l statefulstack.dev/patroni=shop-patroni");
        assertThat(plan(shop + ETCD.yaml(), shop + ETCD.history("2h").yaml())).doesNotContain("patroni-");
    }

    @Test
    void aRemovedStackLeavesItsState() throws IOException {
        assertThat(plan(SHOP.yaml() + "---\n" + ETCD.yaml(), ETCD.yaml()))
                .contains("delete configmap -l statefulstack.dev/patroni=shop-patroni");
    }

    @Test
    void patronisBootstrapSectionAppliesOnlyOnce() throws IOException {
        String old =
                "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: db}\ndata: {patroni.yml: 'bootstrap: {dcs: {ttl: 30}} # one'}\n";
        assertThat(plan(old, old.replace("30", "40"))).contains("patronictl edit-config");
        assertThat(plan(old, old.replace("one", "two"))).doesNotContain("patronictl");
    }

    @ParameterizedTest
    @EnumSource(ChartRelease.class)
    void aReleaseIsImportedAndStoppedFirst(ChartRelease release) throws IOException {
        String image = Patroni.SPEC.defaultImage();
        assertThat(run("import", file("release.yaml", release.yaml())))
                .contains(
                        "StatefulStack.postgresql(\"" + release.set + "\")",
                        image,
                        ".adminPassword(\"" + release.set + "\", \"" + release.key + "\")")
                .doesNotContain("shared_preload_libraries");
        PostgreSqlStack stack = StatefulStack.postgresql(release.set)
                .namespace("production")
                .storage("8Gi")
                .image(image)
                .takesOver(BitnamiRelease.named("shop"));
        assertThat(stack.findings()).isEmpty();
        assertThat(plan(release.yaml(), stack.yaml()))
                .containsSubsequence(
                        "What to do", "--replicas=0", "delete statefulset", "kubectl apply", "collations.sh");
        assertThat(plan(release.yaml().replace("postgresql:18.0.0", "postgresql-repmgr:17.6.0"), stack.yaml()))
                .contains("members-version-refused");
    }

    @Test
    void onlyANewDatabaseGetsALocale() throws IOException {
        for (PostgreSqlStack declared :
                List.of(SHOP.login("chat"), SHOP.database("chat", "chat", "chat", "password"))) {
            String localized = declared.locale("chat", "C").yaml();
            assertThat(plan(declared.yaml(), localized))
                    .contains("postgres-locale-not-changed")
                    .doesNotContain("DROP DATABASE");
            assertThat(plan(SHOP.yaml(), localized)).doesNotContain("postgres-locale-not-changed");
        }
    }
}
