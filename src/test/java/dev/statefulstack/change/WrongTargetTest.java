package dev.statefulstack.change;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Prometheus;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
import dev.statefulstack.stack.Environment;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Manifests that would reach another environment, an empty database or another backup location. */
class WrongTargetTest {
    private static final Backup STORE = Backup.toS3("s3://backups/production", "s3-keys");
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("shop");

    private static Change live(String live, String input) {
        return Changes.between(
                Snapshot.ofCluster(List.of(live)),
                Snapshot.ofText("m.yaml", input).withWholeStacks());
    }

    private static Change files(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static List<String> risks(Change change) {
        return change.of(Effect.FAILING).stream()
                .filter(verdict -> !verdict.remedy().removesRisk())
                .map(Verdict::id)
                .toList();
    }

    private static AnyStack orders(PostgreSqlStack db) {
        return StatefulStack.deployment("orders")
                .namespace("shop")
                .image("example.com/orders:1")
                .uses(db);
    }

    private static String shop(PostgreSqlStack db) {
        return Environment.only(db, orders(db)).yaml();
    }

    @Test
    void theEnvironmentIsOnlyInTheMetadataOfEachObject() {
        List<AnyStack> stacks =
                List.of(DB, orders(DB), StatefulStack.cassandra("ring").namespace("shop"));
        String[] yaml = List.of(Environment.only(stacks), Environment.of("eu/production", stacks)).stream()
                .map(each -> each.context("mine")
                        .secure()
                        .backup(STORE)
                        .monitoring(Prometheus.operator())
                        .yaml())
                .toArray(String[]::new);
        String line = "    " + Labels.ENVIRONMENT + ": eu/production\n";

        assertThat(yaml[1].replace("\n" + line, "\n")).isEqualTo(yaml[0]).doesNotContain(Labels.ENVIRONMENT, ": mine");
        assertThat(Snapshot.ofText("m", yaml[1]).documents())
                .allMatch(each -> Nodes.text(each.root(), "metadata", "annotations", Labels.ENVIRONMENT)
                        .equals("eu/production"));
    }

    @Test
    void objectsWithoutAnEnvironmentAreAdoptedInAShortPlan() {
        String named = Environment.of("production", DB.backup(STORE)).yaml();
        for (Change change : List.of(
                live(DB.backup(STORE).yaml(), named), files(DB.backup(STORE).yaml(), named))) {
            assertThat(change.summary()).isEqualTo("1 no effect");
            assertThat(change.text()).contains("new: production; also on ", "No risks", "kubectl apply");
        }
    }

    @Test
    void anotherEnvironmentIsRefusedUntilTheObjectsAreAnnotated() {
        String production = Environment.of("production", DB).yaml();
        Change change = live(production, Environment.of("staging", DB).yaml()).inContext("eu");

        assertThat(change.isApplicable()).isFalse();
        assertThat(risks(change)).containsExactly("environment-mismatch");
        assertThat(change.procedure())
                .contains(
                        "kubectl --context eu -n shop annotate --overwrite ",
                        "app.kubernetes.io/instance in (db)' statefulstack.dev/environment=staging");
        assertThat(risks(live(production, DB.yaml()))).containsExactly("environment-removed");
        assertThat(live(production, production).steps()).isEmpty();
    }

    @Test
    void environmentsMayShareANamespace() {
        String cache = Environment.of("staging", StatefulStack.valkey("cache").namespace("shop"))
                .yaml();

        assertThat(risks(live(Environment.of("production", DB).yaml(), cache))).isEmpty();
    }

    @Test
    void aRenamedStackIsARiskUnlessItIsRestored() {
        PostgreSqlStack renamed = StatefulStack.postgresql("pg").namespace("shop");
        Change change = live(shop(DB), shop(renamed));

        assertThat(risks(change)).containsExactly("clients-move-to-empty-stack");
        assertThat(change.text()).contains("Deployment shop/orders would move from shop/db to the new stack shop/pg");
        assertThat(risks(files(shop(DB), shop(renamed)))).containsExactly("sts-renamed");
        assertThat(risks(live(
                        shop(DB),
                        shop(renamed.restoredFrom(STORE.of("shop", "db").toTheEnd())))))
                .isEmpty();
    }

    @Test
    void aStackThatLeavesANamespaceWhichIsNotReadIsARisk() {
        PostgreSqlStack old = DB.namespace("old");
        String client = Environment.only(old, orders(old)).stacks().get(1).yaml();

        assertThat(risks(live(client, shop(DB)))).containsExactly("clients-move-to-empty-stack");
    }

    @Test
    void aFirstDatabaseAndAMoveToARunningOneAreNoRisk() {
        PostgreSqlStack other = StatefulStack.postgresql("pg").namespace("shop");
        String alone = StatefulStack.deployment("orders")
                .namespace("shop")
                .image("example.com/orders:1")
                .yaml();

        assertThat(risks(live(alone, shop(DB)))).isEmpty();
        assertThat(risks(live(shop(DB), other.yaml()))).isEmpty();
        assertThat(risks(live(shop(DB) + "---\n" + other.yaml(), shop(other)))).isEmpty();
    }

    @Test
    void aNewBackupLocationIsARiskAndGetsABackup() {
        Change change = files(
                DB.backup(STORE).yaml(),
                DB.backup(Backup.toS3("s3://backups/staging", "s3-keys")).yaml());

        assertThat(risks(change)).containsExactly("backup-location-changed");
        assertThat(change.text()).contains("from s3://backups/production/shop/db at https://", "s3://backups/staging/");
        Step first = change.steps().stream()
                .filter(step -> step.key().equals("backup-in-new-location"))
                .findFirst()
                .orElseThrow();
        assertThat(String.join("\n", first.commands()))
                .containsSubsequence(
                        "job/db-first-backup-",
                        "create job db-backup-new-location --from=cronjob/db-backup",
                        "wait --for=condition=Complete");
        assertThat(first.actions()).last().matches(Action::needsPrevious);
        assertThat(change.appliedBy(new Applier(Applier.Tool.FLUX, true)).procedure())
                .containsSubsequence("Merge the change", "Take the first backup")
                .doesNotContain("Pause");
    }

    @Test
    void onlyOneJobCreatesTheCatalogOfANewLocation() {
        String moved = DB.backup(Backup.toGcs("gs://backups/eu1", "gcs-key")).yaml();
        String first = Snapshot.ofText("moved.yaml", moved).documents().stream()
                .map(Document::name)
                .filter(name -> name.startsWith("db-first-backup-"))
                .findFirst()
                .orElseThrow();

        Change change = files(DB.backup(STORE).yaml(), moved);

        assertThat(change.steps().stream()
                        .flatMap(step -> step.commands().stream())
                        .collect(joining("\n")))
                .containsSubsequence(
                        "wait --for=condition=Complete --timeout=23h job/" + first,
                        "create job db-backup-new-location");
    }

    @Test
    void onlyALowerKeepIsARisk() {
        String old = DB.backup(STORE).yaml();

        assertThat(risks(files(old, DB.backup(STORE.keep(2)).yaml()))).containsExactly("backup-keep-lowered");
        assertThat(risks(files(old, DB.backup(STORE.keep(30)).yaml()))).isEmpty();
    }
}
