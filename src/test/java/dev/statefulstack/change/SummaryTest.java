package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.analysis.report.PlanText;
import dev.statefulstack.internal.model.stack.Labels;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The summary with which every report opens. {@link OptionSummaryTest} has the single options. */
class SummaryTest {
    private static final KafkaStack KAFKA =
            StatefulStack.kafka("kafka").namespace("shop").secure().topic("orders", 12);
    private static final PostgreSqlStack DB =
            StatefulStack.postgresql("db").namespace("shop").memory("1Gi");

    private static Change between(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static String line(Change change) {
        return change.userChange().stacks().getFirst().text();
    }

    private static List<String> reports(Change change) {
        return List.of(
                new PlanText(Reports.of(change), true).forPlan(""),
                new PlanText(Reports.of(change), false).forApply("", List.of(), ""),
                change.text(),
                Change.markdown(Map.of("", change)),
                change.json());
    }

    @Test
    void everyFormatOpensWithTheChangeAndCountsARerun() {
        Change change = between(
                KAFKA.login("mailer").yaml(),
                KAFKA.topic("payments", 6)
                        .login("mailer", Grant.write("orders"))
                        .yaml());
        String line = "adds topic payments (6 partitions); mailer may now write orders";
        String opening = "In namespace shop:\n~ kafka  " + line + "\n";

        assertThat(reports(change).subList(0, 3))
                .allSatisfy(text -> assertThat(text).startsWith(opening));
        assertThat(Change.markdown(Map.of("", change)))
                .contains("1 rerun\n\n```diff\n" + opening + "```\n", "- Reruns: Job kafka-reconcile\n")
                .doesNotContain("to delete", "Deletes objects");
        assertThat(change.json())
                .containsSubsequence(
                        "\"stacks\"",
                        line,
                        "\"type\": \"grant\"",
                        "\"new\": \"write orders\"",
                        "\"verdicts\"",
                        "\"left-behind\"");
    }

    @Test
    void aJobWithoutASuccessorIsADeletionAndTheUsersJobIsNamed() {
        var own = StatefulStack.of("own")
                .namespace("shop")
                .image("example.com/own:1")
                .port("http", 80);
        var migrating = own.job("migrate", "true");

        assertThat(between(migrating.yaml(), own.yaml()).summary())
                .contains("to delete")
                .doesNotContain("rerun");
        assertThat(line(between(
                        migrating.yaml(), migrating.image("example.com/own:2").yaml())))
                .isEqualTo("own:1 -> own:2; reruns Job own-migrate; restarts 3 pods");
    }

    @Test
    void aSizeHidesOnlyTheSettingsThatFollowIt() {
        Change change = between(
                DB.yaml(),
                DB.memory("4Gi")
                        .config("max_connections", "400")
                        .config("shared_buffers", "2GB")
                        .yaml());

        assertThat(line(change))
                .isEqualTo(
                        "memory 1Gi -> 4Gi; max_connections 100 -> 400; shared_buffers 256MB -> 2GB; restarts 3 pods");
        assertThat(new PlanText(Reports.of(change), true).forPlan(""))
                .contains("Also in shop/db:\n  effective_cache_size 768MB -> 3072MB\n");
    }

    @Test
    void otherChangesHideNoGrantAndNoPrivilege() {
        KafkaStack many = KAFKA.login("mailer", Grant.write("orders"));
        for (int i = 0; i < 30; i++) {
            many = many.topic("t" + i, 1);
        }

        assertThat(line(between(KAFKA.login("mailer", Grant.read("orders")).yaml(), many.yaml())))
                .endsWith("mailer may now write orders; mailer may no longer read orders; and 10 more");
        assertThat(line(between(DB.yaml(), DB.secure().yaml().replace("runAsNonRoot: true", "runAsNonRoot: false"))))
                .contains("runAsNonRoot true -> false");
    }

    @Test
    void aNewStackNamesItsDeclarationsAndImages() {
        Change change = between(
                DB.yaml(),
                DB.yaml() + "---\n"
                        + KAFKA.jdkImage("example.com/jdk:21")
                                .login("mailer", Grant.read("orders"))
                                .yaml());

        assertThat(line(change))
                .endsWith("adds topic orders (12 partitions); adds login mailer; mailer may now read orders");
        assertThat(change.userChange().newImages()).hasSize(2);
        assertThat(reports(change)).allSatisfy(report -> assertThat(report).contains("example.com/jdk:21"));
    }

    @Test
    void aLivePlanSkipsEarlierConfigMaps() {
        String running = DB.config("work_mem", "8MB").yaml();
        String earlier = Stream.of(DB.config("work_mem", "7MB").yaml().split("---\n", -1))
                .filter(object -> object.contains("7MB"))
                .findFirst()
                .orElseThrow();

        assertThat(line(Changes.between(
                        Snapshot.ofCluster(List.of(running, earlier)),
                        Snapshot.ofText("new.yaml", DB.config("work_mem", "9MB").yaml())
                                .withWholeStacks())))
                .isEqualTo("work_mem 8MB -> 9MB; restarts 3 pods");
    }

    @Test
    void aTakeoverIsNamed() {
        String chart = DB.yaml()
                .replace("managed-by: statefulstack", "managed-by: Helm")
                .replace(Labels.DESCRIPTION, "example.com/note");

        assertThat(line(between(chart, DB.yaml())))
                .startsWith("takes over the running servers")
                .doesNotContain("upgrade", "sets ");
    }

    private static String golden(String name) throws IOException {
        return Files.readString(Path.of("golden", name + ".approved.yaml"));
    }

    @Test
    void aRevisedProgramReadsAsALibraryUpgradeAndNamesNoScriptVariable() throws IOException {
        String now = golden("valkey/secure");
        assertThat(now).contains("has_disk='true'", "# Starts the server");
        String old = now.replace("has_disk='true'", "has_disk='yes'").replace("# Starts the server", "# Runs it");

        assertThat(line(between(old, now)))
                .startsWith("statefulstack upgrade")
                .doesNotContain("has_disk", "changes file");
    }

    @Test
    void theDetailsListTheSettingsOfSecure() {
        var search = StatefulStack.elasticsearch("search").namespace("shop");
        Change change = between(
                search.insecure().yaml(),
                search.secure().config("xpack.security.audit.enabled", "true").yaml());

        assertThat(line(change))
                .startsWith(".secure(); sets xpack.security.audit.enabled to true; no longer allows")
                .doesNotContain("ssl");
        assertThat(new PlanText(Reports.of(change), true).forPlan(""))
                .contains("  sets xpack.security.http.ssl.enabled to true\n");
    }

    @Test
    void anEditedProgramIsNoUpgrade() {
        String edited =
                KAFKA.topic("payments", 6).yaml().replace("Topics.java: |\n", "Topics.java: |\n    // edited\n");

        assertThat(line(between(KAFKA.yaml(), edited)))
                .isEqualTo("adds topic payments (6 partitions); changes file Topics.java");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            valkey/three-servers     | appendonly yes          | masterauth %s                                | masterauth
            valkey/three-servers     | appendonly yes          | user bob on >%s ~*                           | user
            rabbitmq/three-nodes     | default_queue_type = quorum | default_pass = %s                        | default_pass
            rabbitmq/every-option    | "max-length": 100000    | "uri": ["amqp://bob:%s@old"]                 | uri
            postgresql/three-members | "huge_pages": "off"     | "primary_conninfo": "host=a password=%s"     | primary_conninfo
            postgresql/three-members | all all all scram-sha-256 | all all all ldap ldapbindpasswd=%s         | pg_hba
            connect/every-option     | "token": "${env:TOKEN}" | "token": "%s"                                | token
            cassandra/three-nodes    | -XX:-HeapDumpOnOutOfMemoryError | -Djavax.net.ssl.keyStorePassword=%s  | JVM_EXTRA_OPTS
            """)
    void secretValuesStayHidden(String name, String text, String replacement, String subject) throws IOException {
        String plain = golden(name);
        String first = plain.replace(text, replacement.replace("%s", "Zq7" + "x".repeat(120)));
        Change rotated = between(first, plain.replace(text, replacement.replace("%s", "Zq7")));

        assertThat(line(rotated)).contains(subject);
        assertThat(reports(rotated)).noneMatch(report -> report.contains("Zq7"));
        assertThat(between(plain, first).json()).doesNotContain("Zq7");
    }
}
