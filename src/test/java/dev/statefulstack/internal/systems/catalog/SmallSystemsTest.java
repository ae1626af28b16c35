package dev.statefulstack.internal.systems.catalog;

import static dev.statefulstack.BadInput.error;
import static dev.statefulstack.BadInput.info;
import static dev.statefulstack.BadInput.warning;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.BadInput;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.valkey.ValkeyStack;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** What is found in systems that are described by a few facts. */
class SmallSystemsTest {
    private static final ZooKeeperStack ZOOKEEPER =
            StatefulStack.zookeeper("zookeeper").namespace("production");
    private static final EtcdStack ETCD = StatefulStack.etcd("etcd").namespace("production");
    private static final RabbitMqStack RABBITMQ =
            StatefulStack.rabbitmq("rabbitmq").namespace("production");
    private static final ValkeyStack VALKEY = StatefulStack.valkey("valkey").namespace("production");

    private static final ValkeyStack REDIS = StatefulStack.redis("redis").namespace("production");

    static Stream<BadInput> mistakes() {
        return Stream.of(
                error(ZOOKEEPER.replicas(2), "quorum-too-small", "zookeeper: .replicas(2)", "there are two voters"),
                warning(ZOOKEEPER.replicas(4), "quorum-even", "there are 4 voters", ".replicas(5)"),
                error(
                        ZOOKEEPER.image("registry.example.com/keeper:1.0"),
                        "image-not-of-system",
                        "is not an official image of zookeeper",
                        "StatefulStack.of(name)"),
                error(ZOOKEEPER.env("ZOO_DATA_LOG_DIR", "/datalog"), "env-duplicate-name", "is already generated"),
                error(ETCD.quota("much"), "quantity-illegal", "'much'", "4Gi"),
                error(ETCD.quota("9Gi"), "etcd-quota-over-volume", "the quota is 9Gi and the volume 10Gi"),
                error(ETCD.history("-1h"), "etcd-history-illegal", "'-1h' is not a valid duration"),
                error(ETCD.history("a day"), "etcd-history-illegal", "'a day' is not a valid duration", "24h"),
                error(
                        ETCD.env("ETCD_QUOTA_BACKEND_BYTES", "1"),
                        "etcd-flag-and-variable",
                        "etcd: .env(\"ETCD_QUOTA_BACKEND_BYTES\", \"1\")",
                        "keep one of the two"),
                error(RABBITMQ.replicas(2), "quorum-too-small", "rabbitmq: .replicas(2)", "there are two voters"),
                error(RABBITMQ.config("heart beat", "30"), "rabbitmq-config-illegal", "heartbeat"),
                error(RABBITMQ.config("heartbeat", "30\nlisteners.tcp = none"), "rabbitmq-config-illegal", "one line"),
                error(RABBITMQ.plugin("rabbitmq_shovel]"), "rabbitmq-config-illegal", "rabbitmq_shovel"),
                error(RABBITMQ.cookie("Rabbit", "cookie"), "name-illegal", "not the password"),
                error(RABBITMQ.admin("root", "rabbitmq", "a b"), "name-illegal", "'a b' is not a valid key"),
                error(
                        RABBITMQ.env("RABBITMQ_VM_MEMORY_HIGH_WATERMARK", "0.5"),
                        "rabbitmq-variable-removed",
                        "no longer reads",
                        "/etc/rabbitmq/conf.d"),
                error(RABBITMQ.image("rabbitmq:management"), "image-version-unfit", "contains no version", "3.10"),
                error(VALKEY.image("redis:6.2.1"), "image-version-unfit", "6.2.1 is older than 7.0"),
                error(VALKEY.config("max clients", "1"), "valkey-config-illegal", "maxclients"),
                error(VALKEY.config("cluster-enabled", "yes"), "valkey-cluster-mode", "several stacks"),
                error(VALKEY.config("port", "6380"), "valkey-config-illegal", "computed value"),
                error(VALKEY.config("requirepass", "x"), "valkey-config-illegal", ".adminPassword(secret, key)"),
                warning(
                        VALKEY.config("maxmemory-polcy", "allkeys-lru"),
                        "setting-misspelt",
                        "Valkey has no setting maxmemory-polcy",
                        "did you mean maxmemory-policy?"),
                warning(
                        REDIS.config("maxmemory-polcy", "allkeys-lru"),
                        "setting-misspelt",
                        "Redis has no setting maxmemory-polcy",
                        "did you mean maxmemory-policy?"),
                warning(
                        REDIS.image("redis:7.0.15").config("set-max-listpack-value", "64"),
                        "setting-of-another-version",
                        "since 8.2"),
                error(
                        VALKEY.adminPassword("s3cret!", "password"),
                        "name-illegal",
                        "the name of the Secret is not valid",
                        "store the password in the Secret"),
                info(
                        VALKEY.adminPassword("hunter2", "password"),
                        "secret-name-unusual",
                        "the pods need a Secret named 'hunter2'",
                        "requirements"),
                warning(VALKEY.mayLoseWrites().replicas(2), "valkey-two-servers", "two servers"),
                warning(VALKEY.withoutDisk().storage("20Gi"), "option-without-effect", "no disk"),
                warning(VALKEY.replicas(1).proxy("haproxy:3.2"), "option-without-effect", "single server"),
                error(
                        VALKEY.proxy("nginx:1.27"),
                        "valkey-helper-image-unfit",
                        "'nginx:1.27' is not an image of haproxy"),
                error(VALKEY.metrics("redis_exporter"), "valkey-helper-image-unfit", "with a tag"),
                error(VALKEY.image("bitnami/redis:8.2.1"), "image-not-of-system", "ends in /redis"),
                error(VALKEY.proxy("ha proxy"), "image-illegal", "valkey: .proxy(\"ha proxy\")"),
                error(
                        VALKEY.metrics("oliver006/redis_exporter:v1.86.0").kubernetesVersion("1.27"),
                        "pod-index-label-missing",
                        "1.27"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsFoundAtTheUsersLine(BadInput mistake) {
        mistake.isFoundAt("SmallSystemsTest.java:[0-9]+");
    }

    /** The smallest edit of a stack's own manifest that brings the rule about. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            zookeeper-log-lost      | value: /data/log                   | value: /datalog
            zookeeper-binds-to-name | value: quorumListenOnAllIPs=true   | value: tickTime=3000
            etcd-flag-and-variable  | '        - name: POD_NAME'         | '        - {name: ETCD_NAME, value: x}\n        - name: POD_NAME'
            rabbitmq-variable-removed | '        - name: POD_NAME'       | '        - {name: RABBITMQ_SSL_KEYFILE, value: x}\n        - name: POD_NAME'
            rabbitmq-short-node-name  | value: rabbit@$(POD_NAME).rabbitmq-headless.production.svc.cluster.local | value: rabbit@$(POD_NAME)
            rabbitmq-long-name-refused | name: RABBITMQ_USE_LONGNAME     | name: RABBITMQ_LONGNAME
            rabbitmq-cookie-missing   | mountPath: /var/lib/rabbitmq/.erlang.cookie | mountPath: /var/lib/rabbitmq/cookie
            """)
    void theLintFindsItInAnybodysManifest(String rule, String from, String to) {
        String good = Stream.of(ZOOKEEPER, ETCD, RABBITMQ)
                .filter(stack -> rule.startsWith(stack.name()))
                .findFirst()
                .orElseThrow()
                .yaml();
        assertThat(good).contains(from);
        assertThat(ids(good)).noneMatch(rule::equals);
        assertThat(ids(good.replace(from, to.replace("\\n", "\n")))).anyMatch(rule::equals);
    }

    @Test
    void theLintFindsSettingsThatValkeyDoesNotRead() {
        String named = VALKEY.replicas(1).yaml().replace("REDISCLI_AUTH", "REDIS_PASSWORD");
        assertThat(ids(named)).doesNotContain("valkey-variable-ignored");
        String startedByImage = named.replaceAll("        (command|args):\n(        - .*\n)+", "");
        assertThat(ids(startedByImage)).contains("valkey-variable-ignored");
    }

    @Test
    void valkeysHelpersMayBeNamedByTheirDigest() {
        String digest = "@sha256:" + "0".repeat(64);
        ValkeyStack named = VALKEY.proxy("haproxy" + digest).metrics("oliver006/redis_exporter" + digest);
        assertThat(named.findings()).allMatch(finding -> finding.id().equals("exporter-as-administrator"));
        assertThat(named.yaml()).contains("image: haproxy" + digest, "image: oliver006/redis_exporter" + digest);
    }

    private static Stream<String> ids(String manifest) {
        return StatefulStack.lint().text("x.yaml", manifest).run().findings().stream()
                .map(Finding::id);
    }

    @Test
    void theDatabaseHasRoomForADefragmentation() {
        assertThat(ETCD.storage("10Gi").yaml()).contains("--quota-backend-bytes=" + (5L << 30));
        assertThat(ETCD.storage("100Gi").yaml()).contains("--quota-backend-bytes=" + (8L << 30));
    }

    @Test
    void clientsAreToldWhereToConnect() {
        assertThat(ZOOKEEPER.connectString()).isEqualTo("zookeeper.production.svc.cluster.local:2181");
        assertThat(ETCD.clientView().address()).isEqualTo("etcd.production.svc.cluster.local:2379");
    }

    @Test
    void etcdTakesEveryRetentionThatItsServerReads() {
        for (String time : List.of("1h30m", "1.5h", "12", "0")) {
            assertThat(ETCD.history(time).yaml()).contains("--auto-compaction-retention=" + time + "\n");
        }
    }
}
