package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.kafka.DeclaredTopic;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Backup;
import dev.statefulstack.plan.DeclaredBackup;
import dev.statefulstack.plan.DeclaredDatabase;
import dev.statefulstack.plan.DeclaredLogin;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.plan.UsedServer;
import dev.statefulstack.postgresql.PostgreSqlStack;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.SecretKeySelector;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The getters of stacks and environments agree with the calls, and with the manifests. */
class DeclaredValuesTest {
    private static final Backup STORE = Backup.toS3("s3://backups/eu1", "s3-keys");
    private static final KafkaStack EVENTS = StatefulStack.kafka("events")
            .namespace("data")
            .topic("orders", 12)
            .topic("audit", 1, 2)
            .topicConfig("orders", "retention.ms", "1000")
            .topicConfig("orders", "retention.ms", "86400000")
            .login("mailer", Grant.read("orders"));
    private static final PostgreSqlStack DB = StatefulStack.postgresql("db").namespace("data");
    private static final ApplicationStack SHOP = StatefulStack.deployment("shop")
            .namespace("web")
            .image("example.com/shop:1")
            .springBoot()
            .uses(EVENTS, Grant.write("orders"))
            .uses(DB)
            .uses(EVENTS, Grant.read("audit"))
            .env("LEVEL", "debug")
            .env("DB", DB.secure().clientView())
            .envFromSecret("TOKEN", "tokens", "shop");
    private static final Environment PRODUCTION =
            Environment.of("production", EVENTS, DB, SHOP).secure().backup(STORE);

    static List<AnyStack> kinds() {
        List<AnyStack> stacks = new ArrayList<>(EveryOptionTest.servers());
        stacks.add(StatefulStack.valkey("x").namespace("prod").withoutDisk());
        stacks.add(StatefulStack.postgresql("x").namespace("prod").withoutBackup());
        var custom =
                StatefulStack.of("x").namespace("prod").image("example.com/x:1").port("http", 80);
        stacks.add(custom);
        stacks.add(custom.data("/data").storage("1Gi"));
        stacks.add(StatefulStack.deployment("x").namespace("prod").image("example.com/x:1"));
        return stacks;
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void dataAndBackupAreThoseOfTheManifests(AnyStack declared) {
        AnyStack stack = Environment.only(declared).backup(STORE).stack(AnyStack.class, "x");
        var objects = stack.resources();

        assertThat(stack.hasData())
                .isEqualTo(objects.stream()
                        .anyMatch(object -> object instanceof StatefulSet set
                                && !set.getSpec().getVolumeClaimTemplates().isEmpty()));
        assertThat(stack.backup().isPresent())
                .isEqualTo(objects.stream()
                        .anyMatch(object -> object instanceof CronJob
                                && object.getMetadata().getName().equals("x-backup")));
        assertThat(declared.backup()).isEmpty();
    }

    @Test
    void aBackupHasItsPlaceAndRetention() {
        assertThat(DB.backup(STORE.endpoint("https://s3.example.com").hourly().keepDays(7))
                        .backup())
                .contains(new DeclaredBackup("s3://backups/eu1/data/db", "https://s3.example.com", 1, 1, 7, true));
        assertThat(StatefulStack.rabbitmq("mq").definitionsBackup(STORE).backup())
                .hasValueSatisfying(backup -> assertThat(backup.isComplete()).isFalse());
        assertThat(PRODUCTION.development().stack(DB).backup()).isEmpty();
        assertThat(DB.backup(Backup.toS3("s3://key:hunter2@bucket", "keys")).backup())
                .isEmpty();
    }

    @Test
    void topicsHaveTheirEffectiveFactorAndLastSettings() {
        assertThat(EVENTS.topics())
                .containsExactly(
                        new DeclaredTopic("audit", 1, 2, Map.of()),
                        new DeclaredTopic("orders", 12, 3, Map.of("retention.ms", "86400000")));
        assertThat(PRODUCTION.development().stack(EVENTS).topics())
                .extracting(DeclaredTopic::replicationFactor)
                .containsExactly(1, 1);
    }

    @Test
    void loginsIncludeThoseOfApplications() {
        DeclaredLogin mailer = new DeclaredLogin("mailer", List.of(Grant.read("orders")));
        DeclaredLogin shop = new DeclaredLogin("shop", List.of(Grant.read("audit"), Grant.write("orders")));

        assertThat(EVENTS.logins()).containsExactly(mailer);
        assertThat(PRODUCTION.stack(EVENTS).logins()).containsExactly(mailer, shop);
        assertThat(shop.grants()).extracting(Grant::kind).containsExactly("read", "write");
        assertThat(PRODUCTION.stack(SHOP).servers())
                .containsExactly(
                        new UsedServer(PostgreSqlStack.class, "data", "db", new DeclaredLogin("shop", List.of()), ""),
                        new UsedServer(KafkaStack.class, "data", "events", shop, ""));
        assertThat(SHOP.login("web").servers())
                .extracting(server -> server.login().name())
                .containsOnly("web");
    }

    @Test
    void databasesHaveTheirNamesInTheServer() {
        assertThat(PRODUCTION
                        .stack(DB)
                        .database("legacy", "app", "legacy", "password")
                        .databases())
                .containsExactly(new DeclaredDatabase("legacy", "app"), new DeclaredDatabase("shop", "shop"));
        assertThat(StatefulStack.cassandra("ring").login("order-log").databases())
                .containsExactly(new DeclaredDatabase("order_log", "order-log"));
        assertThat(StatefulStack.rabbitmq("mq")
                        .login("shop")
                        .definitions("{\"vhosts\": [{\"name\": \"shop\"}, {\"name\": \"old\"}]}", "users", "json")
                        .databases())
                .containsExactly(new DeclaredDatabase("old", ""), new DeclaredDatabase("shop", "shop"));
        assertThat(EVENTS.databases()).isEmpty();
    }

    @Test
    void variablesAreThoseOfTheContainer() {
        ApplicationStack shop = PRODUCTION.stack(SHOP);
        Deployment deployment = shop.resources().stream()
                .filter(Deployment.class::isInstance)
                .map(Deployment.class::cast)
                .findFirst()
                .orElseThrow();
        Map<String, Env.Source> inContainer = new LinkedHashMap<>();
        for (EnvVar variable : deployment
                .getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getEnv()) {
            if (variable.getValueFrom() == null) {
                inContainer.put(variable.getName(), new Env.Text(variable.getValue()));
            } else if (!variable.getName().equals(Env.POD_NAME)) {
                SecretKeySelector key = variable.getValueFrom().getSecretKeyRef();
                inContainer.put(variable.getName(), new Env.SecretKey(key.getName(), key.getKey()));
            }
        }

        assertThat(shop.variables())
                .containsExactlyEntriesOf(inContainer)
                .containsEntry("DB_PASSWORD", new Env.SecretKey("db-login-shop", "password"));
        assertThat(SHOP.variables()).containsOnlyKeys("LEVEL", "DB", "TOKEN");
    }

    @Test
    void aLiteralPasswordIsMasked() {
        assertThat(SHOP.env("SMTP_PASSWORD", "hunter2x")
                        .env("SMTP", "smtp://shop:hunter2x@mail.example.com")
                        .variables())
                .containsEntry("SMTP_PASSWORD", new Env.Text("***"))
                .containsEntry("SMTP", new Env.Text("smtp://shop:***@mail.example.com"));
    }

    @Test
    void labelsAreMerged() {
        assertThat(Environment.only(DB.label("team", "shop"))
                        .label("team", "platform")
                        .label("cost-center", "42")
                        .stack(DB)
                        .labels())
                .containsExactly(entry("cost-center", "42"), entry("team", "shop"));
    }

    @Test
    void valuesAreImmutable() {
        KafkaStack events = PRODUCTION.label("a", "b").stack(EVENTS);
        for (Runnable change : List.<Runnable>of(
                events.labels()::clear,
                events.topics()::clear,
                events.topics().getLast().config()::clear,
                events.logins().getFirst().grants()::clear,
                PRODUCTION.stack(DB).databases()::clear,
                SHOP.variables()::clear,
                SHOP.servers()::clear)) {
            assertThatThrownBy(change::run).isInstanceOf(UnsupportedOperationException.class);
        }
    }

    @Test
    void gettersLeaveOutCallsWithNull() {
        KafkaStack broken = EVENTS.topic(null, 1).login(null).label("a", null).image(null);

        assertThat(broken.topics()).isEqualTo(EVENTS.topics());
        assertThat(broken.logins()).isEqualTo(EVENTS.logins());
        assertThat(broken.labels()).isEmpty();
        assertThat(DB.backup(null).backup()).isEmpty();
        assertThat(SHOP.uses(null).servers()).isEqualTo(SHOP.servers());
    }

    @Test
    void aLookupNamesTheCandidates() {
        Environment two = Environment.of("production", DB, DB.namespace("other"), EVENTS);

        assertThat(two.stacks(PostgreSqlStack.class)).hasSize(2);
        assertThat(two.stack(DB).namespace()).isEqualTo("data");
        assertThat(two.stack(PostgreSqlStack.class, "other/db").namespace()).isEqualTo("other");
        assertThat(two.stack(StatefulStack.kafka("events")).topics()).hasSize(2);
        assertThatThrownBy(() -> two.stack(PostgreSqlStack.class, "db"))
                .hasMessage(
                        "the environment production has more than one PostgreSqlStack 'db': use one of data/db, other/db");
        assertThatThrownBy(() -> two.stack(KafkaStack.class, "db"))
                .hasMessage("the environment production has no KafkaStack 'db': use one of data/events");
    }

    @Test
    void findingsHaveErrorsBesideWarningsAndInfos() {
        assertThat(PRODUCTION.findings())
                .containsAll(PRODUCTION.manifests().findings())
                .anyMatch(finding -> finding.id().equals("backup-incomplete"))
                .noneMatch(finding -> finding.severity() == Severity.ERROR)
                .doesNotHaveDuplicates();
        assertThat(Environment.only(StatefulStack.kafka("kafka").replicas(2)).findings())
                .extracting(Finding::id)
                .containsOnlyOnce("kafka-two-voters", "namespace-default");
        assertThat(Environment.only(DB, DB).findings()).extracting(Finding::id).contains("object-duplicate");
        assertThat(Environment.only().findings()).isEmpty();
    }
}
