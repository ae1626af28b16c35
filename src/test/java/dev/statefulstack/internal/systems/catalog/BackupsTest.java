package dev.statefulstack.internal.systems.catalog;

import static dev.statefulstack.Golden.withoutCalls;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.ops.cluster.RestoreTimes;
import dev.statefulstack.internal.ops.secrets.SecretPlan;
import dev.statefulstack.internal.ops.secrets.SecretStatus;
import dev.statefulstack.internal.systems.catalog.Systems.Known;
import dev.statefulstack.lint.Lint;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.BackupSource;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Requirement;
import dev.statefulstack.stack.ServerBase;
import dev.statefulstack.stack.SupportsBackup;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Systems against backups. Kafka has none, which {@code BackupOptionsTest} covers. */
@ParameterizedClass
@MethodSource("systems")
@Tag("exhaustive")
class BackupsTest {
    private static final Backup STORE = Backup.toS3("s3://backups/eu1", "s3-keys");
    private static final BackupSource SOURCE = STORE.of("shop", "old").at("2026-12-26T07:44:13Z");

    private final String system;
    private final ServerBase<?> plain;

    BackupsTest(Known known) {
        system = known.name();
        plain = ((ServerBase<?>) known.stack().apply("db")).namespace("shop").secure();
    }

    static Stream<Named<Known>> systems() {
        return CapabilitiesTest.systems().filter(system -> !system.getName().equals("kafka"));
    }

    private static ServerBase<?> backedUp(ServerBase<?> stack, Backup store) {
        return stack instanceof RabbitMqStack rabbitMq
                ? rabbitMq.definitionsBackup(store)
                : (ServerBase<?>) ((SupportsBackup<?>) stack).backup(store);
    }

    private static ServerBase<?> restored(ServerBase<?> stack) {
        return stack instanceof RabbitMqStack rabbitMq
                ? rabbitMq.definitionsRestoredFrom(SOURCE)
                : (ServerBase<?>) ((SupportsBackup<?>) stack).restoredFrom(SOURCE);
    }

    private static List<Document> documents(String yaml) {
        return Snapshot.ofText("db.yaml", yaml).documents();
    }

    private static Change between(ServerBase<?> old, ServerBase<?> now) {
        return Changes.between(Snapshot.ofText("old.yaml", old.yaml()), Snapshot.ofText("new.yaml", now.yaml()));
    }

    @Test
    void itHasNoWarningAndTheEnvironmentChangesNothing() {
        ServerBase<?> both = restored(
                backedUp(plain, STORE.endpoint("https://storage.googleapis.com").ca("s3-ca", "ca.crt")));

        assertThat(both.findings()).allMatch(finding -> finding.severity() == Severity.INFO);
        assertThat(Lint.of().text("db.yaml", both.yaml()).run().findings())
                .extracting(finding -> finding.rule().id())
                .hasSameElementsAs(Lint.of().text("db.yaml", plain.yaml()).run().findings().stream()
                        .map(finding -> finding.rule().id())
                        .toList());
        assertThat(withoutCalls(Environment.only(plain).backup(STORE).yaml()))
                .isEqualTo(withoutCalls(backedUp(plain, STORE).yaml()));
        assertThat(withoutCalls(
                        Environment.only(plain.withoutBackup()).backup(STORE).yaml()))
                .isEqualTo(withoutCalls(plain.yaml()));
        assertThat(withoutCalls(Environment.only(both).development().yaml())).doesNotContain("db-restore-test");
    }

    @Test
    void itWorksWithAMirrorAndOnOpenShift() {
        String yaml = Environment.only(restored(plain))
                .backup(STORE)
                .openShift()
                .registry("mirror.example.com")
                .yaml();

        assertThat(yaml).doesNotContain("runAsUser");
        assertThat(yaml.lines().filter(line -> line.matches("[ -]*image: .*")))
                .isNotEmpty()
                .allMatch(line -> line.contains("mirror.example.com/"));
    }

    @Test
    void itCanBeAddedToARunningCluster() {
        Change change = between(plain, backedUp(plain, STORE));

        assertThat(change.has(Effect.FAILING)).as(change.text()).isFalse();
        assertThat(change.has(List.of(Effect.ROLLS))).isTrue();
    }

    @Test
    void anotherScheduleRestartsNothing() {
        assertThat(between(
                                backedUp(plain, STORE),
                                backedUp(plain, STORE.hourly().testWeekly().keep(30)))
                        .verdicts())
                .isNotEmpty()
                .allMatch(verdict -> verdict.effect() == Effect.IN_PLACE);
    }

    @Test
    void planNamesARemovedBackupAndARestoreIntoARunningCluster() {
        assertThat(between(backedUp(plain, STORE), plain).verdicts())
                .extracting(Verdict::id)
                .containsOnlyOnce("backup-removed");
        assertThat(between(plain, restored(plain)).of(Effect.FAILING))
                .extracting(Verdict::id)
                .containsExactly("restore-into-running-cluster");
        assertThat(between(restored(plain), plain).of(Effect.FAILING)).isEmpty();
    }

    /** A completed Job would leave the restored servers with the source's logins, and without a backup. */
    @Test
    void aRestoreRunsEachJobAgain() {
        assertThat(jobs(restored(backedUp(plain, STORE)))).doesNotContainAnyElementsOf(jobs(backedUp(plain, STORE)));
    }

    private static List<String> jobs(ServerBase<?> stack) {
        return documents(stack.yaml()).stream()
                .filter(each -> each.kind().equals("Job"))
                .map(Document::name)
                .toList();
    }

    @Test
    void thePassphraseIsGeneratedUnlessARestoreNeedsIt() {
        SecretPlan forBackup =
                SecretPlan.offline(documents(backedUp(plain, STORE).yaml()), Systems.changes());
        SecretPlan forBoth =
                SecretPlan.offline(documents(restored(backedUp(plain, STORE)).yaml()), Systems.changes());
        List<String> said = new ArrayList<>();

        assertThat(forBackup.print(said::add)).contains("passphrase:");
        assertThat(said).anyMatch(line -> line.contains("keep a copy of the passphrase outside the cluster"));
        assertThat(forBackup.in(SecretStatus.State.MANUAL))
                .flatExtracting(SecretStatus::keys)
                .containsExactly("access-key-id", "secret-access-key");
        assertThat(forBoth.in(SecretStatus.State.MANUAL))
                .flatExtracting(SecretStatus::keys)
                .contains("passphrase");
        assertThat(forBoth.print(said::add)).doesNotContain("passphrase:");
        assertThat(Environment.only(plain).backup(STORE).externalSecrets().requirements())
                .filteredOn(requirement -> requirement.kind().name().equals("SECRET"))
                .extracting(Requirement::name)
                .containsExactly("s3-keys");
    }

    @Test
    void noWordOfTheScriptsIsTakenForASecret() {
        String words =
                "the backup has a user, a role, a name, a file, a value, a key, an error, a login, none, true, root, admin, yes, s3-keys";

        assertThat(Document.redactor(documents(restored(backedUp(plain, STORE)).yaml()))
                        .message(words))
                .isEqualTo(words);
    }

    @Test
    void aLivePlanAsksToRemoveARestoreThatMembersCouldRepeat() {
        String yaml = restored(plain).yaml();
        String running = yaml.replace("kind: StatefulSet\n", "kind: StatefulSet\nstatus: {readyReplicas: 3}\n");

        assertThat(liveHint(running, yaml).contains("is running: remove .restoredFrom"))
                .isEqualTo(!List.of("rabbitmq", "elasticsearch", "opensearch").contains(system));
        assertThat(liveHint(yaml, yaml)).doesNotContain(".restoredFrom");
        assertThat(liveHint(running, plain.yaml())).doesNotContain(".restoredFrom");
    }

    @Test
    void aRestoreTimeInTheFutureGetsAWarning() {
        String yaml = restored(plain).yaml().replace("2026-12-26T07:44:13Z", "2999-01-01T00:00:00Z");

        assertThat(RestoreTimes.warnings(Snapshot.ofText("new.yaml", yaml)))
                .singleElement()
                .asString()
                .startsWith("warning: db is restored to 2999-01-01T00:00:00Z, but it is ");
        assertThat(RestoreTimes.warnings(Snapshot.ofText("new.yaml", yaml.replace("2999-", "2020-"))))
                .isEmpty();
    }

    private static String liveHint(String stored, String applied) {
        return Changes.between(Snapshot.ofCluster(List.of(stored)), Snapshot.ofText("new.yaml", applied))
                .hint();
    }

    /** Before 1.31, a CronJob that keeps no successful Job records no success. */
    @Test
    void theAlertOfTheRestoreTestSeesEachSuccess() {
        Environment environment = Environment.only(plain).backup(STORE);
        Environment monitored = environment.monitoring(Prometheus.operator());
        String keepsNone = "successfulJobsHistoryLimit: 0";

        assertThat(monitored.kubernetesVersion("1.30").yaml()).doesNotContain(keepsNone);
        assertThat(monitored.kubernetesVersion("1.31").yaml().contains(keepsNone))
                .isEqualTo(environment.yaml().contains(keepsNone))
                .isEqualTo(!List.of("elasticsearch", "opensearch").contains(system));
    }

    @Test
    void alertsNameTheCronJobs() {
        String yaml = backedUp(plain, STORE.hourly())
                .monitoring(Prometheus.operator())
                .yaml();

        assertThat(yaml)
                .contains(
                        "BackupTooOld",
                        "cronjob=\"db-backup\"}) > 3 * 3600",
                        "RestoreTestTooOld",
                        "cronjob=\"db-restore-test\"}) > 36 * 3600");
        assertThat(yaml.contains("ArchiveFails")).isEqualTo(system.equals("postgresql"));
    }
}
