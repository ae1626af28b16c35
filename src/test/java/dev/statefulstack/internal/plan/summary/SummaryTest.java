package dev.statefulstack.internal.plan.summary;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.plan.report.PlanText;
import dev.statefulstack.internal.plan.report.StackLine;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.Environment;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The summary with which every report opens. {@code OptionSummaryTest} has the single options. */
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
        String line = "adds .topic(\"payments\", 6); adds .login(\"mailer\", Grant.write(\"orders\"));"
                + " Grant.write(\"orders\") of mailer reaches data of stack kafka";
        assertThat(line(change)).isEqualTo(line);
        String opening = "In namespace shop:\n~ kafka  adds .topic(\"payments\", 6);";

        assertThat(reports(change).subList(0, 3))
                .allSatisfy(text -> assertThat(text).startsWith(opening));
        assertThat(Change.markdown(Map.of("", change)))
                .contains("1 rerun\n\n```diff\n" + opening, "- Reruns: Job kafka-reconcile\n")
                .containsIgnoringWhitespaces("of mailer reaches data of stack kafka")
                .doesNotContain("to delete", "Deletes objects");
        assertThat(change.json())
                .containsSubsequence(
                        "\"stacks\"",
                        line.replace("\"", "\\\""),
                        "\"type\": \"grant\"",
                        "\"derived\": false",
                        "\"type\": \"owner\"",
                        "\"new\": \"stack kafka\"",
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
    void callsAreNamedAndTheDetailsListWhatFollowsFromThem() {
        Change change = between(
                DB.config("max_connections", "200").yaml(),
                DB.memory("4Gi")
                        .config("max_connections", "400")
                        .config("shared_buffers", "2GB")
                        .yaml());

        assertThat(line(change))
                .isEqualTo("memory 1Gi -> 4Gi; .config(\"max_connections\", \"200\" -> \"400\");"
                        + " adds .config(\"shared_buffers\", \"2GB\"); restarts 3 pods");
        assertThat(new PlanText(Reports.of(change), true).forPlan(""))
                .containsSubsequence("Also in shop/db:\n", "effective_cache_size 768MB -> 3072MB");
        assertThat(change.json()).containsSubsequence("\"type\": \"call\"", "\"old\": \"\\\"200", "\"new\": \"\\\"400");
    }

    @Test
    void noCallHidesAnother() {
        var orders = StatefulStack.deployment("orders")
                .namespace("shop")
                .image("example.com/orders:1")
                .springBoot();
        Change connected = between(
                Environment.only(DB, orders).yaml(),
                Environment.only(DB, orders.uses(DB).env("SPRING_JPA_HIBERNATE_DDL_AUTO", "create-drop"))
                        .yaml());

        assertThat(connected.userChange().stacks())
                .extracting(StackLine::text)
                .containsExactly(
                        "adds .login(\"orders\")",
                        "adds .env(\"SPRING_JPA_HIBERNATE_DDL_AUTO\", \"create-drop\"); adds .uses(db); restarts 3 pods");
        assertThat(line(between(
                        DB.yaml(),
                        DB.backup(Backup.toS3("s3://backups", "keys"))
                                .config("max_standby_archive_delay", "-1")
                                .yaml())))
                .contains("adds .backup(", "adds .config(\"max_standby_archive_delay\", \"-1\")");
    }

    private static KafkaStack withTopics(int count) {
        KafkaStack kafka = KAFKA;
        for (int i = 0; i < count; i++) {
            kafka = kafka.topic("events.of-a-region-with-a-long-name-" + i, 1);
        }
        return kafka;
    }

    @Test
    void otherChangesHideNoGrantAndNoPrivilege() {
        KafkaStack many =
                withTopics(30).login("mailer", Grant.write("orders")).userQuota("mailer", "request_percentage", "9");

        assertThat(line(between(KAFKA.login("mailer", Grant.read("orders")).yaml(), many.yaml())))
                .contains("adds .userQuota(")
                .endsWith("adds .login(\"mailer\", Grant.write(\"orders\"));"
                        + " removes .login(\"mailer\", Grant.read(\"orders\"));"
                        + " Grant.write(\"orders\") of mailer reaches data of stack kafka; and 10 more");
        assertThat(line(between(DB.yaml(), DB.secure().yaml().replace("runAsNonRoot: true", "runAsNonRoot: false"))))
                .contains("runAsNonRoot true -> false");
    }

    @Test
    void callsThatDoNotFitIntoTheRecordAreCountedAndShownByTheirLines() {
        KafkaStack many = withTopics(700);

        assertThat(line(between(
                        many.yaml(), many.topic("payments", 6).heap("512Mi").yaml())))
                .contains("adds .heap(\"512Mi\")", "701 -> 702 calls of .topic", "adds topic (payments 6)");
        assertThat(line(between(many.yaml(), many.topic("orders", 24).yaml())))
                .contains("changes some of 701 calls of .topic", "orders 12 -> orders 24");
        assertThat(line(between(KAFKA.yaml(), many.yaml()))).startsWith("1 -> 701 calls of .topic");
    }

    @Test
    void anotherOrderIsNamedWhereItMatters() {
        String reject = "host all all 10.0.0.0/8 reject";
        String admit = "host all all 10.1.0.0/16 scram-sha-256";

        assertThat(line(between(
                        DB.hba(reject).hba(admit).yaml(),
                        DB.hba(admit).hba(reject).memory("2Gi").yaml())))
                .contains("reorders the calls of .hba");
    }

    @Test
    void whatTheRecordCannotShowStaysVisibleBesideAChangedCall() {
        String now = DB.editPods(pod -> pod.getSpec().setRuntimeClassName("kata"))
                .grace(99)
                .yaml();

        assertThat(line(between(
                        DB.editPods(pod -> pod.getSpec().setRuntimeClassName("gvisor"))
                                .yaml(),
                        now)))
                .contains("adds .grace(99)", "runtimeClassName gvisor -> kata");

        Change rotated = between(
                DB.env("API_TOKEN", "Zq7first").yaml(),
                DB.env("API_TOKEN", "Zq7second").grace(99).yaml());
        assertThat(line(rotated)).contains("adds .grace(99)", "changes env API_TOKEN");
        assertThat(reports(rotated)).noneMatch(report -> report.contains("Zq7"));
    }

    @Test
    void withoutAChangedCallEveryFieldIsShown() {
        String yaml = DB.env("TZ", "UTC").yaml();

        assertThat(line(between(yaml, yaml.replace("value: UTC", "value: CET").replace("replicas: 3", "replicas: 5"))))
                .startsWith("3 -> 5 members; env TZ UTC -> CET");
    }

    @Test
    void aChangedRecordAloneIsAppliedAndHasNoEffect() {
        var own = StatefulStack.of("own")
                .namespace("shop")
                .image("example.com/own:1")
                .port("http", 80);
        Change change = between(own.yaml().replace("format=1\n", "format=2\n"), own.yaml());

        assertThat(change.verdicts()).extracting(Verdict::effect).containsExactly(Effect.NOTHING);
        assertThat(change.steps()).hasSize(1);
        assertThat(line(change)).doesNotContain("upgrade", "adds");
    }

    @Test
    void aNewStackNamesItsCallsAndImages() {
        Change change = between(
                DB.yaml(),
                DB.yaml() + "---\n"
                        + KAFKA.jdkImage("example.com/jdk:21")
                                .login("mailer", Grant.read("orders"))
                                .yaml());

        assertThat(line(change))
                .endsWith(".topic(\"orders\", 12); .login(\"mailer\"); .login(\"mailer\", Grant.read(\"orders\"))");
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
                .isEqualTo(".config(\"work_mem\", \"8MB\" -> \"9MB\"); restarts 3 pods");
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

    @Test
    void theUpgradeFromAReleaseWithoutARecordShowsSettingsAndNoPrograms() {
        String old = Golden.withoutCalls(DB.config("work_mem", "8MB").yaml()).replace("import ", "import  ");

        assertThat(line(between(old, DB.config("work_mem", "9MB").yaml())))
                .startsWith("statefulstack upgrade; ")
                .contains("work_mem 8MB -> 9MB")
                .doesNotContain(".py", ".config");
    }

    @Test
    void theDetailsListTheSettingsOfSecure() {
        var search = StatefulStack.elasticsearch("search").namespace("shop");
        Change change = between(
                search.insecure().yaml(),
                search.secure().config("xpack.security.audit.enabled", "true").yaml());

        assertThat(line(change))
                .startsWith(".secure(); adds .config(\"xpack.security.audit.enabled\", \"true\");")
                .doesNotContain("ssl");
        assertThat(new PlanText(Reports.of(change), true).forPlan(""))
                .contains("xpack.security.http.ssl.enabled to true\n");
    }

    @Test
    void anEditedProgramIsNamed() {
        String edited = KAFKA.yaml().replace("Topics.java: |\n", "Topics.java: |\n    // edited\n");

        assertThat(line(between(KAFKA.yaml(), edited))).isEqualTo("changes file Topics.java");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            valkey/three-servers     | appendonly yes          | masterauth %s                                | masterauth
            valkey/three-servers     | appendonly yes          | user bob on >%s ~*                           | user
            rabbitmq/three-nodes     | default_queue_type = quorum | default_pass = %s                        | default_pass
            rabbitmq/every-option    | "max-length": 100000    | "uri": ["amqp://bob:%s@old"]                 | policies
            postgresql/three-members | "huge_pages": "off"     | "primary_conninfo": "host=a password=%s"     | primary_conninfo
            postgresql/three-members | all all all scram-sha-256 | all all all ldap ldapbindpasswd=%s         | pg_hba
            connect/every-option     | "token": "${env:TOKEN}" | "token": "%s"                                | token
            cassandra/three-nodes    | -XX:-HeapDumpOnOutOfMemoryError | -Djavax.net.ssl.keyStorePassword=%s  | JVM_EXTRA_OPTS
            """)
    void secretValuesStayHidden(String name, String text, String replacement, String subject) {
        String plain = Golden.read(name);
        String first = plain.replace(text, replacement.replace("%s", "Zq7" + "x".repeat(120)));
        Change rotated = between(first, plain.replace(text, replacement.replace("%s", "Zq7")));

        assertThat(line(rotated)).contains(subject);
        assertThat(reports(rotated)).noneMatch(report -> report.contains("Zq7"));
        assertThat(between(plain, first).json()).doesNotContain("Zq7");
    }
}
