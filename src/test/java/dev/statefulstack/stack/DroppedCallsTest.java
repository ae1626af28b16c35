package dev.statefulstack.stack;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.plan.checks.OptionCalls;
import dev.statefulstack.kafka.KafkaStack;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The findings for calls that take no effect. The variables are those of {@code change/options.txt}. */
class DroppedCallsTest {
    private static OptionCalls table;

    @BeforeAll
    static void read() throws IOException {
        table = new OptionCalls();
    }

    /** A row without words expects no finding of its rule. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            Environment.only(kafka, app.uses(kafka.topic('reviews', 6))) | server-copy-differs | .topic("reviews", 6)
            Environment.only(db, app.uses(db.extension('app', 'pg_trgm'))) | server-copy-differs | .extension("app", "pg_trgm")
            Environment.only(kafka, connect.uses(kafka.topic('a', 1))).development() | server-copy-differs | .topic("a", 1)
            Environment.only(db.memory('4Gi'), app.uses(db.memory('8Gi'))) | server-copy-differs | .memory("8Gi")
            Environment.only(db.memory('8Gi').memory('4Gi'), app.uses(db.memory('8Gi'))) | server-copy-differs |
            Environment.only(db.pooler().withoutPooler(), app.uses(db.pooler())) | server-copy-differs |
            Environment.only(db, app.uses(db.secure().backup(store))).secure().backup(store).development() | server-copy-differs |
            Environment.only(db).backup(store).backup(Backup.toS3('s3://backups/us', 's3-keys')) | option-drops-earlier | stores: s3://backups/eu
            mq.definitionsBackup(store).definitionsBackup(store.endpoint('https://example.com')) | option-drops-earlier | earlier .definitionsBackup(
            db.backup(Backup.toS3('s3://me:hunter2@backups', 's3-keys')).backup(store) | option-drops-earlier | stores: an invalid store
            db.backup(store).backup(store.hourly()) | option-drops-earlier |
            db.backup(store).withoutBackup().backup(Backup.toS3('s3://backups/us', 's3-keys')) | option-drops-earlier |
            Environment.only(own.data('/data').storage('200Gi')).backup(store) | backup-incomplete | custom system
            Environment.only(own, app).backup(store) | backup-incomplete |
            db.storage('20Gi', 'fast').storage('30Gi') | option-drops-earlier | the StorageClass
            db.storage('20Gi', 'fast').storage('30Gi', 'slow') | option-drops-earlier |
            db.storage('20Gi', 'fast').withoutStorageClass().storage('30Gi') | option-drops-earlier |
            db.cpu('1', '2').cpu('1') | option-drops-earlier | the limit
            kafka.topic('a', 1, 3).topic('b', 1, 3).topic('a', 2) | option-drops-earlier | the replication factor of a
            kafka.listener('OLD', 9195, 'certs').listener('OLD', 9196) | option-drops-earlier | the TLS Secret of OLD
            db.version('17').image('example.com/timescaledb-ha:pg18.7-ts2.32.1-oss') | option-drops-earlier | the version of the earlier .version("17")
            db.version('17').image('example.com/timescaledb-ha:pg17.9-ts2.32.1-oss') | option-drops-earlier |
            kafka.image('apache/kafka:4.3.1@DIGEST').version('4.3') | option-drops-earlier | the tag and the digest
            kafka.image('apache/kafka:4.3.1@DIGEST').version('4.3.1') | option-drops-earlier |
            kafka.image('example.com/kafka').version('4.3').version('4.4') | option-drops-earlier |
            db.synchronousReplication().mayLoseWrites() | option-without-effect | the later .mayLoseWrites() cancels it
            db.mayLoseWrites().synchronousReplication() | option-without-effect | .mayLoseWrites() has no effect
            Environment.only(db.synchronousReplication()).mayLoseWrites() | option-without-effect |
            etcd.backup(store).bootstrapped().startsEmpty() | option-without-effect | never form a cluster
            Environment.only(search.secure().bootstrapped()).backup(store).startsEmpty() | option-without-effect | never form a cluster
            search.secure().bootstrapped().initialReplicas(3) | option-without-effect | .bootstrapped() has no effect
            search.secure().bootstrapped().initialReplicas(3).bootstrapped() | option-without-effect |
            search.tls('certs').insecure() | option-without-effect | the later .insecure() cancels it
            search.insecure().tls('certs') | option-without-effect | .insecure() has no effect
            search.tls('certs').withoutTls().insecure() | option-without-effect |
            Environment.only(db.withoutPriorityClass()).priorityClass('high') | option-without-effect | the environment's .priorityClass(...) still applies
            Environment.only(db.priorityClass('low').withoutPriorityClass()).priorityClass('high') | option-without-effect |
            db.withoutPriorityClass() | option-without-effect |
            Environment.only(app.withoutClientsFromAnywhere()).clientsFromAnywhere() | option-without-effect | admits all pods by default
            kafka.moreBrokersNodePort(32100) | option-without-effect | it needs combined nodes
            db.clientsFromAnywhere().bare().withoutClientsFromAnywhere() | option-without-effect | without a NetworkPolicy
            Environment.only(db.withoutClientsFromAnywhere()).clientsFromAnywhere() | option-without-effect |
            Environment.only(kafka).images('apache/kafka bitnami/kafka') | image-list-unfit | bitnami/kafka
            Environment.only(db).images('timescale/timescaledb-ha postgres') | image-list-unfit | not an official image
            Environment.only(db.allow('image-list-unfit', 'a copy')).images('timescale/timescaledb-ha example.com/pg') | image-list-unfit |
            Environment.only(kafka).images('apache/kafka example.com/approved/kafka') | image-list-unfit |
            zk.backup(store).helperResources('restore-test', '100m', '64Mi') | helper-memory-low | 1024Mi for the heap
            cache.memory('16Gi').backup(store).helperResources('restore-test', '100m', '128Mi') | helper-memory-low | maxmemory
            zk.backup(store).helperResources('backup-agent', '10m', '256Mi') | helper-memory-low | 768Mi
            zk.backup(store).helperResources('restore-test', '100m', '1536Mi') | helper-memory-low |
            etcd.startup(Probe.tcp('etcd-server')) | setting-impairs-stack | .failures(180)
            etcd.startup(Probe.tcp('etcd-server').failures(180)) | setting-impairs-stack |
            Environment.only(db.secure(), app.uses(db, Grant.read('order'))) | grant-name-unknown | names no declared database
            db.secure().database('shop', 'alice', 'alice', 'password').login('a', Grant.read('shop')) | grant-name-unknown |
            db.restoredFrom(source).secure().login('a', Grant.read('archive')) | grant-name-unknown |
            cache.secure().login('a', Grant.write('rq')).login('b', Grant.read('rq')) | grant-name-unknown |
            cache.secure().login('a', Grant.read('rq')) | grant-name-unknown | names no declared login
            cache.secure().login('orders').login('a', Grant.write('order')) | grant-name-unknown | did you mean
            ring.secure().login('order-mails').login('a', Grant.read('order_mails')) | grant-name-unknown |
            mq.secure().definitions('{"vhosts": [{"name": "shop"}]}', 'users', 'u').login('a', Grant.read('shops')) | grant-name-unknown | did you mean "shop"?
            """)
    void aFindingNamesTheLoss(String source, String rule, String words) {
        List<Finding> found = findings(table.value(source.replace("DIGEST", "sha256:" + "a".repeat(64))));

        if (words == null) {
            assertThat(found).noneMatch(finding -> finding.id().equals(rule) || finding.severity() == Severity.ERROR);
        } else {
            assertThat(found)
                    .filteredOn(finding -> finding.id().equals(rule))
                    .singleElement()
                    .asString()
                    .contains(words);
        }
    }

    @ParameterizedTest
    @CsvSource({"kafka", "db", "mq", "cache", "ring", "search", "zk", "etcd"})
    void everySystemNoticesAMisspeltGrant(String server) {
        assertThat(findings(table.value(server + ".secure().login('orders').login('mailer', Grant.read('order'))")))
                .filteredOn(finding -> finding.fix().contains("did you mean \"orders\"?"))
                .hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            db    | timescale/timescaledb-ha:pg17.12-ts2.32.1  | 17    | pg17.12-ts2.32.1
            db    | timescale/timescaledb-ha:pg17.2-ts2.17.2   | 17    | pg17.12-ts2.32.1
            db    | timescale/timescaledb-ha:pg17.2-all        | 17    | pg17.12-ts2.32.1-all
            cache | valkey/valkey:9.0.1-alpine3.22             | 9.1.4 | 9.1.4-alpine3.22
            mq    | rabbitmq:4.2.0-management-alpine           | 4.3.1 | 4.3.1-management-alpine
            mq    | example.com/rabbitmq                       | 4.3.1 | 4.3.1-management
            """)
    void aVersionKeepsTheVariantOfTheImage(String server, String image, String version, String tag) {
        BuiltInBase<?> stack = (BuiltInBase<?>) table.value(server);

        assertThat(Settings.imageOf(stack.image(image).version(version))).endsWith(":" + tag);
    }

    @Test
    void withoutStorageClassRemovesThatOfStorage() {
        assertThat(((AnyStack) table.value("db.storage('20Gi', 'fast').withoutStorageClass()")).yaml())
                .isEqualTo(((AnyStack) table.value("db.storage('20Gi')")).yaml());
    }

    @Test
    void aVariableWithAnAllowedReferenceIsKept() {
        KafkaStack kafka = StatefulStack.kafka("kafka")
                .env("REGION", "$(INJECTED_REGION)")
                .allow("env-ref-undefined", "a webhook adds it");

        assertThat(kafka.yaml()).contains("name: REGION\n");
    }

    @Test
    void aServerThatIsBuiltTwiceIsTheSame() {
        assertThat(findings(Environment.only(
                        edited("one"),
                        StatefulStack.deployment("app").image("app:1").uses(edited("one")))))
                .extracting(Finding::id)
                .doesNotContain("server-copy-differs");
    }

    private static KafkaStack edited(String scheduler) {
        return StatefulStack.kafka("kafka").editPods(pod -> pod.getSpec().setSchedulerName(scheduler));
    }

    private static List<Finding> findings(Object value) {
        try {
            return (value instanceof Environment environment ? environment.manifests() : ((AnyStack) value).manifests())
                    .findings();
        } catch (InvalidStackException e) {
            return e.findings();
        }
    }
}
