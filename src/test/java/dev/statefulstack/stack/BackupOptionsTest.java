package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Step;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.plan.BitnamiRelease;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class BackupOptionsTest {
    private static final Backup STORE = Backup.toS3("s3://backups/eu1", "s3-keys");
    private static final String ACCOUNT = "https://shop.blob.core.windows.net";
    private static final Backup AZURE = Backup.toAzure(ACCOUNT + "/backups/eu1", "keys");
    private static final Backup GCS = Backup.toGcs("gs://company_backups/eu1", "keys");
    private static final ElasticsearchStack SEARCH =
            StatefulStack.elasticsearch("search").namespace("shop").secure();
    private static final EtcdStack ETCD =
            StatefulStack.etcd("etcd").namespace("shop").insecure();
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");

    private static List<String> ids(List<Finding> findings) {
        return findings.stream()
                .map(finding -> finding.rule().id())
                .filter(id -> id.contains("backup"))
                .toList();
    }

    static Stream<Object[]> mistakes() {
        BackupSource source = STORE.of("shop", "etcd");
        return Stream.of(
                new Object[] {
                    ETCD.backup(Backup.toS3("https://key:hunter2@host/bucket", "keys")), "not s3://bucket/prefix"
                },
                new Object[] {ETCD.backup(Backup.toS3("s3://backups/../x", "keys")), "not s3://bucket/prefix"},
                new Object[] {ETCD.backup(Backup.toS3("s3://backups/a'b", "keys")), "not s3://bucket/prefix"},
                new Object[] {ETCD.backup(Backup.toS3(null, "keys")), "not s3://bucket/prefix"},
                new Object[] {ETCD.backup(STORE.endpoint("https://key:hunter2@host")), "not https://host:port"},
                new Object[] {ETCD.backup(STORE.endpoint("s3.example.com")), "not https://host:port"},
                new Object[] {ETCD.backup(STORE.region("$(id)")), "not a region"},
                new Object[] {ETCD.backup(Backup.toS3("s3://Backups/eu1", "keys")), "lower-case letters"},
                new Object[] {ETCD.backup(Backup.toS3("s3://my_backups", "keys")), "lower-case letters"},
                new Object[] {ETCD.backup(STORE.endpoint("https://host:99999")), "1 to 65535"},
                new Object[] {ETCD.backup(STORE.endpoint("https://host:0/")), "1 to 65535"},
                new Object[] {ETCD.backup(STORE.endpoint("https://[fd00::1]:9000")), "IPv6"},
                new Object[] {ETCD.backup(STORE.keep(0)), "would leave no backup"},
                new Object[] {ETCD.backup(STORE.keepDays(0)), "call .keepDays with 1 to"},
                new Object[] {ETCD.backup(STORE.keepDays(Integer.MAX_VALUE)), "call .keepDays with 1 to"},
                new Object[] {ETCD.backup(STORE.sasToken()), "only Azure has SAS tokens"},
                new Object[] {ETCD.backup(Backup.toGcs("s3://backups", "keys")), "call Backup.toS3"},
                new Object[] {ETCD.backup(Backup.toGcs("gs://Backups", "keys")), "not gs://bucket/prefix"},
                new Object[] {ETCD.backup(Backup.toGcs("gs://backups/a'b", "keys")), "not gs://bucket/prefix"},
                new Object[] {ETCD.backup(Backup.toGcs(null, "keys")), "not gs://bucket/prefix"},
                new Object[] {ETCD.backup(GCS.region("europe-west1")), "takes no region"},
                new Object[] {
                    ETCD.backup(Backup.toAzure("az://backups", "keys")),
                    "https://account.blob.core.windows.net/container"
                },
                new Object[] {
                    ETCD.backup(Backup.toAzure(ACCOUNT, "keys")), "https://account.blob.core.windows.net/container"
                },
                new Object[] {
                    ETCD.backup(Backup.toAzure(ACCOUNT + "/a--b", "keys")),
                    "https://account.blob.core.windows.net/container"
                },
                new Object[] {
                    ETCD.backup(Backup.toAzure(null, "keys")), "https://account.blob.core.windows.net/container"
                },
                new Object[] {ETCD.backup(Backup.toAzure(ACCOUNT + "/backups?sig=hunter2", "keys")), "call .sasToken()"
                },
                new Object[] {ETCD.backup(AZURE.endpoint("https://host")), "takes no endpoint"},
                new Object[] {DB.serviceAccount("db").backup(AZURE.workloadIdentity()), "call .sasToken()"},
                new Object[] {SEARCH.backup(GCS.ca("ca", "ca.crt")), "trusts only the CAs"},
                new Object[] {
                    SEARCH.image("docker.elastic.co/elasticsearch/elasticsearch:8.15.5")
                            .serviceAccount("search")
                            .backup(AZURE.workloadIdentity()),
                    "8.15.5 cannot use workload identity"
                },
                new Object[] {ETCD.backup(STORE.atHour(24)), "no hour of the day"},
                new Object[] {ETCD.backup(STORE.workloadIdentity()), "needs a ServiceAccount"},
                new Object[] {ETCD.restoredFrom(source), "has no time"},
                new Object[] {ETCD.restoredFrom(source.toTheEnd()), "archives no log"},
                new Object[] {ETCD.restoredFrom(source.at("latest")), "not a time in UTC"},
                new Object[] {ETCD.restoredFrom(source.at("2026-12-26T07:44:13+01:00")), "not a time in UTC"},
                new Object[] {ETCD.restoredFrom(source.at("2026-02-29T07:44:13Z")), "not a time in UTC"},
                new Object[] {DB.restoredFrom(source.toTheEnd().history("a,b")), "not the name of a history"},
                new Object[] {DB.restoredFrom(STORE.of("shop", "a/b").toTheEnd()), "no stack can have"},
                new Object[] {
                    DB.takesOver(BitnamiRelease.named("db")).restoredFrom(source.toTheEnd()), "already has data"
                },
                new Object[] {DB.backup(STORE).config("archive_command", "true"), "is set by .backup"},
                new Object[] {StatefulStack.valkey("cache").withoutDisk().backup(STORE), "has no backups"},
                new Object[] {StatefulStack.elasticsearch("search").tls("tls").backup(STORE), "cannot authenticate"});
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsAnError(AnyStack stack, String what) {
        assertThat(stack.findings())
                .anyMatch(finding -> finding.severity() == Severity.ERROR
                        && finding.toString().contains(what));
        assertThat(stack.findings().toString()).doesNotContain("hunter2");
    }

    static Stream<Object[]> doubts() {
        String store = "backup-store-unusual";
        Backup dotted = Backup.toS3("s3://store.example.com/eu1", "s3-keys");
        return Stream.of(
                new Object[] {ETCD.backup(STORE.region("Frankfurt")), store},
                new Object[] {ETCD.backup(STORE.region("eu-central-1a")), store},
                new Object[] {ETCD.backup(STORE.region("us-gov-west-1")), ""},
                new Object[] {ETCD.backup(STORE.region("Frankfurt").endpoint("https://host:65535")), ""},
                new Object[] {ETCD.backup(Backup.toS3("s3://s3.example.com/backups", "s3-keys")), store},
                new Object[] {ETCD.backup(dotted.endpoint("https://store.example.com:9000")), store},
                new Object[] {ETCD.backup(dotted), ""});
    }

    @ParameterizedTest
    @CsvSource({
        "https://s3.example.com, true",
        "https://s3.amazonaws.com.example.com, true",
        "https://s3-1234.eu-central-1.elb.amazonaws.com, true",
        "https://s3-1234.elb.eu-central-1.amazonaws.com, true",
        "https://ec2-192-0-2-1.compute-1.amazonaws.com:9000, true",
        "https://s3-fips.us-east-1.amazonaws.com, false",
        "https://bucket.vpce-1a2b.s3.eu-central-1.vpce.amazonaws.com, false",
        "https://s3.cn-north-1.amazonaws.com.cn, false",
        "https://storage.googleapis.com, false"
    })
    void aBackupThatNothingIsKnownToEncryptMustBeAllowed(String endpoint, boolean isRefused) {
        String rule = "backup-not-encrypted";
        Backup store = STORE.endpoint(endpoint);
        var search = StatefulStack.elasticsearch("search").namespace("shop").secure();

        assertThat(search.backup(store).findings().stream()
                        .anyMatch(each -> each.id().equals(rule) && each.severity() == Severity.ERROR))
                .isEqualTo(isRefused);
        assertThat(List.<AnyStack>of(
                        search.backup(store).allow(rule, "the bucket has SSE"),
                        search.backup(STORE),
                        search.backup(AZURE),
                        search.restoredFrom(store.of("shop", "old").at("2026-12-26T07:44:13Z")),
                        ETCD.backup(store)))
                .allSatisfy(stack -> assertThat(stack.findings()).noneMatch(each -> each.severity() == Severity.ERROR));
    }

    @Test
    void soMustThatOfAnEnvironment() {
        Environment shop = Environment.only(
                        StatefulStack.elasticsearch("search").namespace("shop"))
                .secure()
                .backup(STORE.endpoint("https://s3.example.com"));

        assertThatThrownBy(shop::yaml).hasMessageContaining(".allow(\"backup-not-encrypted\", reason)");
        assertThat(shop.development().yaml()).contains("kind: StatefulSet");
    }

    @ParameterizedTest
    @MethodSource("doubts")
    void aDoubtfulValueIsAWarning(AnyStack stack, String rule) {
        assertThat(stack.findings()).noneMatch(finding -> finding.severity() == Severity.ERROR);
        assertThat(stack.findings().stream().map(Finding::id).filter(id -> id.startsWith("backup-store-")))
                .isEqualTo(rule.isEmpty() ? List.of() : List.of(rule));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            s3://backups    | https://storage.googleapis.com            | true  | WARNING .* Google Cloud Storage does not accept: call Backup.toGcs.*
            s3://backups    | https://storage.googleapis.com            | false | ''
            s3://backups    | https://googleapis.com.example.com        | true  | ''
            s3://backups    | https://Shop.Blob.core.windows.net:443/   | false | WARNING Azure Blob Storage has no S3 API: call Backup.toAzure.*
            s3://backups    | https://shop.dfs.core.usgovcloudapi.net   | true  | WARNING Azure Blob Storage has no S3 API: call Backup.toAzure.*
            azure://backups | https://s3.example.com                    | false | ERROR the URL is one of Azure Blob Storage: call Backup.toAzure.*
            gs://backups    | https://s3.example.com                    | false | ERROR the URL is one of Google Cloud Storage: call Backup.toGcs.*
            """)
    void anotherCloudGetsItsOwnCall(String url, String endpoint, boolean hasIdentity, String expected) {
        Backup keys = Backup.toS3(url, "keys").endpoint(endpoint);
        Backup store = hasIdentity ? keys.workloadIdentity() : keys;
        PostgreSqlStack stack = DB.serviceAccount("backups");
        for (AnyStack each : List.of(
                stack.backup(store), stack.restoredFrom(store.of("shop", "old").at("2026-12-01T00:00:00Z")))) {
            assertThat(each.findings().stream()
                            .filter(finding -> finding.severity() == Severity.ERROR
                                    || finding.id().startsWith("backup-store-"))
                            .map(finding -> finding.severity().name() + " " + finding.what() + ": " + finding.fix())
                            .collect(Collectors.joining("\n")))
                    .matches(expected);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3://backups/eu1", "s3://backups/eu1/"})
    void theStackAppendsItsNamespaceAndName(String url) {
        assertThat(ETCD.backup(Backup.toS3(url, "keys")).yaml())
                .contains("bucket='backups'", "path='eu1/shop/etcd'", "endpoint='https://s3.us-east-1.amazonaws.com'");
    }

    @Test
    void theTestFollowsTheBackupAlsoPastMidnight() {
        assertThat(ETCD.backup(STORE.weekly().atHour(23).testWeekly()).yaml())
                .containsPattern("(?s)schedule: \"?\\d+ 23 \\* \\* 0.*schedule: \"?\\d+ ([2-9]|1[01]) \\* \\* 1");
    }

    @Test
    void theTestsOfSimilarStacksStartInDifferentHours() {
        assertThat(Stream.of("db1", "db2", "db3", "db4")
                        .map(name -> cronJob(
                                StatefulStack.etcd(name).namespace("shop").backup(STORE), name + "-restore-test"))
                        .map(test -> Nodes.text(test.root(), "spec", "schedule").split(" ", -1)[1]))
                .doesNotHaveDuplicates();
    }

    @Test
    void aDeadlineFollowsItsSchedule() {
        EtcdStack stack = ETCD.backup(STORE.hourly().testWeekly());

        assertThat(Stream.of("etcd-backup", "etcd-restore-test")
                        .map(name -> Nodes.integer(
                                        cronJob(stack, name).root(),
                                        0,
                                        "spec",
                                        "jobTemplate",
                                        "spec",
                                        "activeDeadlineSeconds")
                                / 3600L))
                .containsExactly(23L, 167L);
    }

    private static Document cronJob(AnyStack stack, String name) {
        return Snapshot.ofText("all.yaml", stack.yaml()).documents().stream()
                .filter(each -> each.kind().equals("CronJob") && each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void parallelismAndTheAgentsMemoryFollowTheCores() {
        assertThat(DB.backup(STORE).yaml()).contains("processes='1'", "archivers='4'");
        assertThat(DB.backup(STORE).memory("512Mi").yaml()).contains("archivers='1'");
        assertThat(DB.backup(STORE).cpu("6").memory("16Gi").yaml())
                .contains("processes='6'", "archivers='6'", "memory: 496Mi");
    }

    static Stream<Object[]> stores() {
        return Stream.of(
                new Object[] {GCS, "service-account-key", "gcs.client.statefulstack_store.credentials_file"},
                new Object[] {AZURE, "account-key", "azure.client.statefulstack_store.key"},
                new Object[] {AZURE.sasToken(), "sas-token", "azure.client.statefulstack_store.sas_token"});
    }

    @ParameterizedTest
    @MethodSource("stores")
    void everySystemTakesEveryStore(Backup store, String key, String keystoreEntry) {
        Environment all = Environment.only(
                        DB,
                        SEARCH,
                        StatefulStack.etcd("etcd").namespace("shop"),
                        StatefulStack.valkey("cache").namespace("shop"),
                        StatefulStack.cassandra("ring").namespace("shop"),
                        StatefulStack.zookeeper("zk").namespace("shop"),
                        StatefulStack.rabbitmq("mq").namespace("shop").definitionsBackup(store))
                .secure()
                .backup(store);

        assertThat(all.manifests().findings()).noneMatch(finding -> finding.severity() != Severity.INFO);
        assertThat(all.yaml()).contains(keystoreEntry).doesNotContain("access-key-id", "s3.sh");
        assertThat(DB.backup(store).requirements().toString()).contains(key, "passphrase");
    }

    @Test
    void azuresWorkloadIdentityLabelsEveryPod() {
        String yaml =
                SEARCH.serviceAccount("search").backup(AZURE.workloadIdentity()).yaml();

        assertThat(Workload.in(Snapshot.ofText("all.yaml", yaml).documents()))
                .hasSizeGreaterThan(3)
                .allMatch(workload -> "true".equals(workload.podLabels().get("azure.workload.identity/use")));
        assertThat(yaml)
                .contains("azure.client.statefulstack_store.account", "audience: api://AzureADTokenExchange")
                .doesNotContain("account-key");
    }

    static Stream<Object[]> changes() {
        String fewer = "backup-keep-lowered";
        return Stream.of(
                new Object[] {STORE, GCS, "backup-location-changed"},
                new Object[] {GCS, AZURE, "backup-location-changed"},
                new Object[] {
                    AZURE,
                    Backup.toAzure("https://other.blob.core.windows.net/backups/eu1", "keys"),
                    "backup-location-changed"
                },
                new Object[] {AZURE, AZURE.sasToken(), ""},
                new Object[] {STORE, STORE.keepDays(30), ""},
                new Object[] {STORE, STORE.keepDays(7), fewer},
                new Object[] {STORE.hourly(), STORE.hourly().keepDays(1), ""},
                new Object[] {STORE.keepDays(30), STORE, fewer},
                new Object[] {STORE.keepDays(30), STORE.keepDays(29), fewer});
    }

    @ParameterizedTest
    @MethodSource("changes")
    void anotherStoreOrAShorterRetentionIsARisk(Backup old, Backup now, String rule) {
        assertThat(Changes.between(
                                Snapshot.ofText("old.yaml", ETCD.backup(old).yaml()),
                                Snapshot.ofText("new.yaml", ETCD.backup(now).yaml()))
                        .verdicts()
                        .stream()
                        .map(verdict -> verdict.rule().id())
                        .filter(id -> id.startsWith("backup-")))
                .isEqualTo(rule.isEmpty() ? List.of() : List.of(rule));
    }

    @Test
    void workloadIdentityMountsNoKeys() {
        assertThat(DB.serviceAccount("backups").backup(STORE.workloadIdentity()).yaml())
                .doesNotContain("access-key-id")
                .contains("key_file=''");
    }

    @Test
    void anEnvironmentNamesWhatItDoesNotBackUp() {
        AnyStack kafka = StatefulStack.kafka("kafka").namespace("shop");
        AnyStack rabbitMq = StatefulStack.rabbitmq("rabbitmq").namespace("shop");

        assertThat(ids(Environment.only(DB).manifests().findings())).containsExactly("stack-without-backup");
        assertThat(ids(Environment.only(DB, ETCD.withoutBackup(), kafka)
                        .manifests()
                        .findings()))
                .containsExactly("stack-without-backup");
        assertThat(ids(Environment.only(DB, ETCD).development().manifests().findings()))
                .isEmpty();
        assertThat(ids(Environment.only(DB, kafka, rabbitMq)
                        .backup(STORE)
                        .manifests()
                        .findings()))
                .containsExactly("backup-incomplete", "backup-incomplete");
        assertThat(Environment.only(kafka).backup(STORE).yaml()).isEqualTo(kafka.yaml());
    }

    @Test
    void twoEnvironmentsCannotShareAPath() {
        Function<Backup, List<Links>> stacks = store -> List.of(new Links(DB.backup(store), List.of(), ""));

        assertThat(ids(Environments.check(
                        new TreeMap<>(Map.of("eu", stacks.apply(STORE), "us", stacks.apply(STORE.keep(3)))), true)))
                .containsExactly("backup-path-shared");
        assertThat(ids(Environments.check(
                        new TreeMap<>(Map.of(
                                "eu",
                                stacks.apply(STORE.endpoint("https://s3.example.com")),
                                "us",
                                stacks.apply(STORE.endpoint("https://S3.example.com:443/")))),
                        true)))
                .containsExactly("backup-path-shared");
        assertThat(ids(Environments.check(
                        new TreeMap<>(Map.of(
                                "eu",
                                stacks.apply(STORE),
                                "us",
                                stacks.apply(Backup.toS3("s3://backups/us1", "s3-keys")))),
                        true)))
                .isEmpty();
    }

    @Test
    void planTakesABackupBeforeItRisksData() {
        EtcdStack five = ETCD.backup(STORE).bootstrapped().replicas(5);
        EtcdStack four = five.replicas(4).allow("quorum-even", "a step");

        assertThat(steps(five, four).getFirst().commands())
                .containsExactly(
                        "kubectl -n shop delete job etcd-backup-before-change --ignore-not-found",
                        "kubectl -n shop create job etcd-backup-before-change --from=cronjob/etcd-backup",
                        "kubectl -n shop wait --for=condition=Complete --timeout=23h job/etcd-backup-before-change");
        assertThat(steps(five.image("quay.io/coreos/etcd:v3.5.32"), five))
                .extracting(Step::title)
                .startsWith("Take a backup.")
                .noneMatch(title -> title.contains("snapshot save"));
        assertThat(steps(five, five.memory("2Gi"))).extracting(Step::title).doesNotContain("Take a backup.");
        assertThat(steps(five, four.allow("backup-before-change", "the store is down")))
                .extracting(Step::title)
                .doesNotContain("Take a backup.");
    }

    private static List<Step> steps(AnyStack old, AnyStack now) {
        return Changes.between(Snapshot.ofText("old.yaml", old.yaml()), Snapshot.ofText("new.yaml", now.yaml()))
                .steps();
    }
}
