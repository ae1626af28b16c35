package dev.statefulstack.change;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraImage;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.elasticsearch.ElasticsearchImage;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.report.StackLine;
import dev.statefulstack.kafka.KafkaImage;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.stack.Manifests;
import dev.statefulstack.stack.ServerBase;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What {@code plan} says about another version of a server, whatever its image is called. */
class ServerVersionsTest {
    private static final Backup STORE = Backup.toS3("s3://backups/shop", "s3");
    private static final String ABOUT_VERSIONS = "(kafka|cassandra|es|members|image|upgrade|postgres)-.*";
    private static final Map<String, String> IMAGES = Map.of(
            "kafka", "apache/kafka:%s",
            "confluent", "confluentinc/cp-kafka:%s",
            "cassandra", "cassandra:%s",
            "elasticsearch", "docker.elastic.co/elasticsearch/elasticsearch:%s",
            "rabbitmq", "rabbitmq:%s-management",
            "valkey", "valkey/valkey:%s",
            "redis", "redis:%s",
            "etcd", "quay.io/coreos/etcd:v%s",
            "zookeeper", "zookeeper:%s",
            "postgresql", "timescale/timescaledb-ha:pg%s-ts2.32.1-oss");

    private static String official(String system, String version) {
        return IMAGES.get(system).replace("%s", version);
    }

    private static String digest(int number) {
        return "@sha256:" + Integer.toString(number).repeat(64);
    }

    /** Three stacks can declare the version of an image. For the others, an overlay renames the official one. */
    private static String yaml(String system, String version, String image) {
        String official = official(system, version);
        ServerBase<?> stack = switch (system) {
            case "kafka" -> StatefulStack.kafka("db").image(image, KafkaImage.apache(version));
            case "confluent" -> StatefulStack.kafka("db").image(image, KafkaImage.confluent(version));
            case "cassandra" ->
                StatefulStack.cassandra("db").backup(STORE).image(image, CassandraImage.official(version));
            case "elasticsearch" ->
                StatefulStack.elasticsearch("db")
                        .secure()
                        .backup(STORE)
                        .image(image, ElasticsearchImage.official(version));
            case "rabbitmq" -> StatefulStack.rabbitmq("db").image(official);
            case "valkey" -> StatefulStack.valkey("db").backup(STORE).image(official);
            case "redis" -> StatefulStack.redis("db").image(official);
            case "etcd" -> StatefulStack.etcd("db").backup(STORE).image(official);
            case "zookeeper" -> StatefulStack.zookeeper("db").image(official);
            default -> StatefulStack.postgresql("db").backup(STORE).image(official);
        };
        return stack.namespace("shop").yaml().replace("image: " + official + "\n", "image: " + image + "\n");
    }

    private static String yaml(String system, String version) {
        return yaml(system, version, official(system, version));
    }

    private static Change between(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static String rules(Change change) {
        return change.verdicts().stream()
                .map(Verdict::id)
                .filter(id -> id.matches(ABOUT_VERSIONS))
                .distinct()
                .sorted()
                .collect(Collectors.joining(" "));
    }

    /** Returns the keys of the steps, and the programs that they run in pods. */
    private static List<String> steps(Change change) {
        return change.steps().stream()
                .map(step -> step.key()
                        + step.actions().stream()
                                .filter(action -> action.kind() instanceof ActionKind.Exec)
                                .map(step::command)
                                .toList())
                .toList();
    }

    private static String outcome(Change change) {
        boolean endsRollback = change.steps().stream()
                .flatMap(step -> step.actions().stream())
                .anyMatch(action -> action.impact() == Action.Impact.ENDS_ROLLBACK);
        return !change.isApplicable()
                ? "refused"
                : endsRollback ? "flag" : change.has(Effect.FAILING) ? "risk" : "applies";
    }

    @Test
    void stacksWithTheirOwnVerdictsCanAllowARefusedVersion() {
        for (var stack : List.of(StatefulStack.kafka("db"), StatefulStack.cassandra("db"))) {
            assertThat(stack.allow("members-version-refused", "it is empty").yaml())
                    .contains("allow.members-version-refused");
        }
    }

    @Test
    void theSummaryHasTheVersionsOfDigests() {
        String image = "example.com/broker";
        assertThat(between(yaml("kafka", "4.3.1", image + digest(1)), yaml("kafka", "4.4.0", image + digest(2)))
                        .userChange()
                        .stacks())
                .extracting(StackLine::text)
                .singleElement()
                .asString()
                .contains("Kafka 4.3.1 -> 4.4.0");
    }

    @Test
    void aSkippedVersionNeedsOnlyOneStop() {
        assertThat(between(yaml("elasticsearch", "8.15.0"), yaml("elasticsearch", "9.5.7"))
                        .steps())
                .anyMatch(step -> step.title().contains("to 8.19 first"));
    }

    private static final String CHANGES = """
            kafka         | 3.9.2   | 4.4.0   | flag    | kafka-metadata-version
            kafka         | 4.4.0   | 3.9.1   | risk    | kafka-image-older
            confluent     | 7.9.2   | 8.1.0   | flag    | kafka-metadata-version
            cassandra     | 4.1.12  | 5.0.9   | flag    | cassandra-auto-repair-rollout cassandra-format-changes
            cassandra     | 5.0.7   | 5.0.9   | flag    | cassandra-auto-repair-rollout cassandra-format-changes
            cassandra     | 5.0.9   | 5.0.8   | applies | ''
            cassandra     | 5.0.9   | 5.0.7   | refused | members-version-refused
            cassandra     | 5.0.9   | 4.1.12  | refused | members-version-refused
            cassandra     | 5.0.7   | 4.1.12  | risk    | cassandra-image-older
            elasticsearch | 8.19.26 | 9.5.7   | flag    | es-new-major upgrade-irreversible
            elasticsearch | 8.19.26 | 9.2.8   | flag    | es-new-major es-release-order upgrade-irreversible
            elasticsearch | 9.4.10  | 9.5.0   | flag    | es-new-minor es-release-order upgrade-irreversible
            elasticsearch | 9.5.3   | 9.5.7   | flag    | upgrade-irreversible
            elasticsearch | 9.5.7   | 8.19.26 | refused | es-image-older
            elasticsearch | 8.12.0  | 9.5.7   | refused | es-version-skipped
            rabbitmq      | 4.2.9   | 4.3.8   | flag    | members-upgraded upgrade-irreversible
            rabbitmq      | 4.3.8   | 4.2.9   | refused | image-goes-back members-version-refused
            rabbitmq      | 4.0.9   | 4.3.8   | refused | members-version-refused
            valkey        | 8.1.12  | 9.1.4   | flag    | upgrade-irreversible
            valkey        | 9.1.4   | 8.1.12  | refused | image-goes-back members-version-refused
            redis         | 7.4.12  | 8.2.11  | flag    | upgrade-irreversible
            etcd          | 3.5.37  | 3.6.17  | applies | members-upgraded
            etcd          | 3.6.17  | 3.5.37  | risk    | image-goes-back members-upgraded
            etcd          | 3.7.4   | 3.5.37  | refused | image-goes-back members-version-refused
            zookeeper     | 3.8.6   | 3.9.7   | applies | members-upgraded
            zookeeper     | 3.9.7   | 3.8.6   | risk    | image-goes-back
            postgresql    | 16.16   | 18.7    | flag    | postgres-major-upgrade
            postgresql    | 18.7    | 16.16   | refused | image-goes-back members-version-refused
            """;

    @ParameterizedTest
    @Tag("exhaustive")
    @CsvSource(delimiter = '|', textBlock = CHANGES)
    void aCustomNameGetsTheRulesAndStepsOfTheOfficialOne(
            String system, String was, String is, String outcome, String rules) {
        check(system, was, is, outcome + ": " + rules, Map.of("example.com/server:1.0", "example.com/server:2.0"));
    }

    @ParameterizedTest
    @Tag("extended")
    @CsvSource(delimiter = '|', textBlock = CHANGES)
    void soDoAMirrorADigestAndANewName(String system, String was, String is, String outcome, String rules) {
        String old = official(system, was);
        String repository = old.substring(0, old.indexOf(':'));
        check(
                system,
                was,
                is,
                outcome + ": " + rules,
                Map.of(
                        "mirror.example.com:5000/" + old,
                        "mirror.example.com:5000/" + official(system, is) + digest(2),
                        repository + digest(1),
                        repository + digest(2),
                        old,
                        "example.com/server:1"));
    }

    /** @param images each old image with its successor */
    private static void check(String system, String was, String is, String expected, Map<String, String> images) {
        Change official = between(yaml(system, was), yaml(system, is));
        assertThat(outcome(official) + ": " + rules(official)).isEqualTo(expected);
        images.forEach((old, now) -> {
            Change change = between(yaml(system, was, old), yaml(system, is, now));
            assertThat(outcome(change) + ": " + rules(change)).as(now).isEqualTo(expected);
            assertThat(steps(change)).as(now).isEqualTo(steps(official));
        });
    }

    @Test
    void anOverlaysTagOverridesTheLabelButABuildNumberDoesNot() {
        String old = yaml("elasticsearch", "9.5.7");
        assertThat(rules(between(old, old.replace("elasticsearch:9.5.7", "elasticsearch:8.19.26"))))
                .isEqualTo("es-image-older");
        assertThat(rules(between(
                        yaml("elasticsearch", "9.5.7", "example.com/elasticsearch:1.0"),
                        yaml("elasticsearch", "8.19.26", "example.com/elasticsearch:1.1"))))
                .isEqualTo("es-image-older");
    }

    @Test
    void anotherImageWithoutAnotherVersionIsReported() {
        EtcdStack etcd = StatefulStack.etcd("db").namespace("shop");
        String old = etcd.image("quay.io/coreos/etcd" + digest(1)).yaml();
        Change unknown = between(old, old.replace(digest(1), digest(2)));
        assertThat(rules(unknown)).isEqualTo("image-change-unchecked");
        assertThat(outcome(unknown)).isEqualTo("applies");
        assertThat(unknown.text()).contains("is unknown").doesNotContain("No risks");
        assertThat(rules(between(old, old.replace("quay.io", "mirror.example.com"))))
                .isEmpty();
        assertThat(between(
                                yaml("kafka", "4.4.0", "example.com/server:1"),
                                yaml("kafka", "4.4.0", "example.com/server:2"))
                        .text())
                .contains("image-change-unchecked", "still has version 4.4.0");
    }

    @Test
    void thePrintedRolloutsOfCassandraLeaveOtherStacksAlone() {
        CassandraStack ring = StatefulStack.cassandra("db").namespace("shop");
        CassandraStack old = ring.image("cassandra:4.1.12");
        CassandraStack other = StatefulStack.cassandra("other").namespace("shop");
        assertThat(applies(between(
                        Manifests.of(old, other).yaml(),
                        Manifests.of(ring, other).yaml())))
                .satisfiesExactly(
                        first -> assertThat(first)
                                .contains("cat new.yaml | sed ", "enable=false/g")
                                .endsWith("instance=db"),
                        second -> assertThat(second)
                                .startsWith("kubectl apply -f new.yaml -l ")
                                .contains("instance=db,"));
        CassandraStack namesake = ring.namespace("other");
        assertThat(applies(between(
                        Manifests.of(old, namesake).yaml(),
                        Manifests.of(ring, namesake).yaml())))
                .filteredOn(command -> command.contains("sed "))
                .singleElement()
                .asString()
                .contains("awk -v ns=shop ");
    }

    private static List<String> applies(Change change) {
        return change.steps().stream()
                .flatMap(step -> step.commands().stream())
                .filter(command -> command.contains("kubectl apply"))
                .toList();
    }

    @Test
    void cassandraDoesNotReturnFromTheNewStorageFormat() {
        String old = StatefulStack.cassandra("db")
                .namespace("shop")
                .image("cassandra:5.0.7")
                .config("storage_compatibility_mode", "UPGRADING")
                .yaml();
        assertThat(rules(between(old, yaml("cassandra", "4.1.12")))).isEqualTo("members-version-refused");
    }

    @Test
    void rabbitMqAsksAboutDeprecatedFeaturesBeforeItEndsTheRollback() {
        List<Step> steps =
                between(yaml("rabbitmq", "4.2.9"), yaml("rabbitmq", "4.3.8")).steps();
        assertThat(steps).extracting(Step::key).startsWith("check-deprecated-features", "enable-feature-flags");
        assertThat(steps.getFirst().title())
                .contains(".config(\"deprecated_features.permit.transient_nonexcl_queues\", \"true\")");
        assertThat(between(yaml("rabbitmq", "4.1.8"), yaml("rabbitmq", "4.2.9")).steps())
                .extracting(Step::key)
                .startsWith("enable-feature-flags");
    }

    @ParameterizedTest
    @CsvSource({"3.12.14, false", "3.13.7, true"})
    void rabbitMqMovesVolumesOnlyIfItCanReportItsReplicas(String version, boolean moves) {
        RabbitMqStack mq =
                StatefulStack.rabbitmq("db").namespace("shop").replicas(3).image(official("rabbitmq", version));
        Change change = between(
                mq.storage("10Gi", "slow").yaml(), mq.storage("10Gi", "fast").yaml());
        assertThat(change.steps().stream().anyMatch(step -> step.key().equals("move-volumes:db")))
                .isEqualTo(moves);
        assertThat(change.text().contains("needs 3.13 or later")).isEqualTo(!moves);
        assertThat(change.text().contains("fix: first upgrade RabbitMQ")).isEqualTo(!moves);
    }
}
