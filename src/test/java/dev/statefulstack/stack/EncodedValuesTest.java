package dev.statefulstack.stack;

import static dev.statefulstack.BadInput.error;
import static dev.statefulstack.BadInput.warning;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.BadInput;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.check.Finding;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.values.JavaProperties;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import dev.statefulstack.zookeeper.ZooKeeperStack;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.yaml.snakeyaml.Yaml;

/** A value of {@code config} passes every parser on its way to the server, or gets a finding. */
class EncodedValuesTest {
    private static final KafkaStack KAFKA = StatefulStack.kafka("db").namespace("shop");
    private static final RabbitMqStack RABBITMQ = StatefulStack.rabbitmq("db").namespace("shop");
    private static final CassandraStack CASSANDRA =
            StatefulStack.cassandra("db").namespace("shop");
    private static final ZooKeeperStack ZOOKEEPER =
            StatefulStack.zookeeper("db").namespace("shop");
    private static final ElasticsearchStack ELASTICSEARCH =
            StatefulStack.elasticsearch("db").namespace("shop").insecure();

    static List<String> values() {
        return List.of(
                "RULE:^CN=(\\w+)\\.example\\.com.*$/$1/L,DEFAULT",
                "a$$b$$$c$",
                "a$(b",
                "a#b 'c' \"d\" skipACL=yes",
                "a\\",
                "a\\u0041\\\\",
                "grün 日本 😀");
    }

    @ParameterizedTest
    @MethodSource("values")
    void kafka(String value) throws IOException {
        String text = variable(KAFKA.config("ssl.provider", value), "KAFKA_SSL_PROVIDER");

        assertThat(load("a=" + text + "\nb=c")).isEqualTo(Map.of("a", value, "b", "c"));
    }

    @ParameterizedTest
    @MethodSource("values")
    void zooKeeper(String value) throws IOException {
        String text = variable(ZOOKEEPER.config("kinit", value).config("superUser", "b)$$"), "ZOO_CFG_EXTRA");

        assertThat(load(text.replace(' ', '\n')))
                .containsEntry("kinit", value)
                .containsEntry("superUser", "b)$$")
                .doesNotContainKey("skipACL");
    }

    @ParameterizedTest
    @MethodSource("values")
    void elasticsearch(String value) {
        for (String yaml : List.of(value, "'" + value.replace("'", "''") + "'")) {
            String text = variable(ELASTICSEARCH.config("node.attr.a", yaml), "node.attr.a");

            assertThat(text).isASCII();
            assertThat(new Yaml().<String>load(text)).isEqualTo(value);
        }
    }

    @ParameterizedTest
    @MethodSource("values")
    void etcd(String value) {
        var etcd = StatefulStack.etcd("db").namespace("shop").config("host-whitelist", value);

        assertThat(server(etcd).getArgs()).map(EncodedValuesTest::expand).contains("--host-whitelist=" + value);
        assertThat(etcd.findings()).map(Finding::id).doesNotContain("env-dollar-collapsed");
    }

    @Test
    void cassandra() {
        assertThat(variable(CASSANDRA.config("audit_logging_options.included_users", "a$$b#c"), "JVM_EXTRA_OPTS"))
                .contains("included_users=a$$b#c ");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            shop#eu          | 'shop#eu'
            'shop#eu'        | 'shop#eu'
            ` a`             | ' a'
            ``               | ''
            it's \\w "$$" $b | it's \\w "$$" $b
            """)
    void rabbitMq(String value, String text) {
        assertThat(RABBITMQ.config("cluster_name", value).yaml()).contains(" cluster_name = " + text + "\n");
    }

    @ParameterizedTest
    @MethodSource("values")
    void aReaderOfManifestsGetsTheValueBack(String value) {
        String text = EnvReferences.escape(JavaProperties.escape(value));

        assertThat(JavaProperties.unescape(EnvReferences.unescape(text))).isEqualTo(value);
    }

    @Test
    void referencesAndSingleDollarSignsStayAsTheyAre() {
        String value = "$(POD_NAME) $$(A) ${file:/a:b} ^a$ $1";

        assertThat(EnvReferences.escape(value)).isEqualTo(value);
    }

    @Test
    void deliberateEscapesAndKnownReferencesGetNoFinding() {
        assertThat(KAFKA.env("A", "$$(B) a$$$$b $c")
                        .env("KAFKA_SSL_PROVIDER", "a\\\\w\\u00fc")
                        .config("sasl.kerberos.service.name", "a$$b\\w")
                        .findings())
                .isEqualTo(KAFKA.findings());
        assertThat(ZOOKEEPER.config("kinit", "a$$b").findings()).isEqualTo(ZOOKEEPER.findings());
        assertThat(RABBITMQ.env("A", "a")
                        .config("cluster_name", "$(A)-$(HOSTNAME)")
                        .findings())
                .isEqualTo(RABBITMQ.findings());
        var older = RABBITMQ.version("4.2");
        assertThat(older.config("raft.wal_max_entries", "9").findings()).isEqualTo(older.findings());
    }

    static List<BadInput> mistakes() {
        String illegal = "rabbitmq-config-illegal";
        String misread = "rabbitmq-value-misread";
        return List.of(
                warning(KAFKA.env("A", "a$$b"), "env-dollar-collapsed", ".env(\"A\"", "write $$$$"),
                warning(
                        StatefulStack.deployment("a")
                                .image("example.com/a:1")
                                .port("http", 80)
                                .env("A", "a$$b"),
                        "env-dollar-collapsed",
                        "becomes $"),
                warning(ZOOKEEPER.jvmOption("-Da=b$$c"), "env-dollar-collapsed", ".jvmOption("),
                error(KAFKA.config("ssl.provider", "a\0b"), "text-not-unicode", "NUL"),
                warning(KAFKA.config("ssl.provider", "\\\\w\\\\."), "kafka-value-escapes", "doubled"),
                warning(KAFKA.env("KAFKA_SSL_PROVIDER", "\\w"), "kafka-value-escapes", ".config(\"ssl.provider\""),
                warning(KAFKA.env("KAFKA_SSL_PROVIDER", "grün"), "kafka-value-escapes", "outside ASCII"),
                error(
                        CASSANDRA.config("audit_logging_options.included_users", "grün"),
                        "cassandra-config-value-illegal",
                        "ASCII"),
                error(ELASTICSEARCH.config("node.attr.a", "\"\\w\""), "es-config-value-illegal", "not valid YAML"),
                error(ELASTICSEARCH.config("node.attr.a", "'it's'"), "es-config-value-illegal", "double each"),
                warning(
                        StatefulStack.valkey("db").config("syslog-ident", "a\"b\""),
                        "setting-value-invalid",
                        "removes the quotes"),
                warning(RABBITMQ.config("cluster_name", "'a#b'"), misread, "the stack adds quotes"),
                error(RABBITMQ.config("cluster_name", "'a"), illegal, "opening quote"),
                error(RABBITMQ.config("cluster_name", "it's #1"), illegal, "cannot contain a single quote"),
                error(RABBITMQ.config("cluster_name", "a\rb"), illegal, "one line"),
                error(RABBITMQ.config("cluster_name", "@{nodes}"), illegal, "placeholder"),
                error(RABBITMQ.image("rabbitmq:3.13.6").config("cluster_name", "a#b"), illegal, "since 3.13.7"),
                error(RABBITMQ.config("heartbeat", "30 # seconds"), "setting-value-invalid", "30 # seconds"),
                error(RABBITMQ.config("cluster_name", "grün"), misread, "Latin-1"),
                warning(RABBITMQ.config("motd_file", "/grün"), misread, "Latin-1"),
                warning(RABBITMQ.config("cluster_name", "$(REGION)"), misread, "$(REGION)"),
                warning(
                        RABBITMQ.config("raft.wal_max_size_bytes", "1000000"),
                        "option-without-effect",
                        "use the key quorum_queue.wal_max_size_bytes"),
                warning(
                        RABBITMQ.config("quorum_queue.wal_max_size_bytes", "2000000000"),
                        "setting-exceeds-capacity",
                        "memory"));
    }

    @ParameterizedTest
    @MethodSource("mistakes")
    void aMistakeIsFound(BadInput mistake) {
        mistake.isFoundAt(".*");
    }

    private static Container server(AnyStack stack) {
        return stack.resources().stream()
                .filter(StatefulSet.class::isInstance)
                .map(set -> ((StatefulSet) set)
                        .getSpec()
                        .getTemplate()
                        .getSpec()
                        .getContainers()
                        .getFirst())
                .findFirst()
                .orElseThrow();
    }

    private static String variable(AnyStack stack, String name) {
        return server(stack).getEnv().stream()
                .filter(variable -> variable.getName().equals(name))
                .map(variable -> expand(variable.getValue()))
                .findFirst()
                .orElseThrow();
    }

    private static String expand(String text) {
        return EnvReferences.expand(text, Map.of());
    }

    /** The images write UTF-8, and the servers read bytes. */
    private static Properties load(String file) throws IOException {
        Properties properties = new Properties();
        properties.load(new ByteArrayInputStream(file.getBytes(UTF_8)));
        return properties;
    }
}
