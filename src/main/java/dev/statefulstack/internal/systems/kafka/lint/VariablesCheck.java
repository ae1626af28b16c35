package dev.statefulstack.internal.systems.kafka.lint;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.kafka.ImageFamily;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.internal.systems.kafka.KafkaDistribution;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.KnownKeys;
import dev.statefulstack.internal.systems.kafka.NodeFiles;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks Kafka's environment variables in manifests for unknown settings and side effects. */
final class VariablesCheck implements ManifestCheck {
    private static final Rule OPEN = Rule.warning(
                    "kafka-jmx-open",
                    "the start script opens JMX on every address without a password, and anyone who can reach it"
                            + " can run code in the server",
                    "apache/kafka bin/kafka-run-class.sh")
            .fixInJava("call .metrics(KafkaMetrics.agent(image, jar)) to export metrics, or set KAFKA_JMX_OPTS with"
                    + " authentication");

    private static final Rule SILENT = Rule.warning(
            "kafka-log-silenced",
            "Apache's image removes the log4j appenders when it sets this level, so the server logs nothing",
            "apache/kafka class kafka.docker.KafkaDockerWrapper; tested on Kafka 4.4.0");

    private static final String LOG_LEVEL = "KAFKA_LOG4J_ROOT_LOGLEVEL";

    /** Replaces the start script's default JMX flags. */
    private static final String OPTIONS = "KAFKA_JMX_OPTS";

    @Override
    public List<Rule> rules() {
        return Rule.in(VariablesCheck.class, SettingRules.class);
    }

    @Override
    public void check(Inventory all) {
        List<KafkaServer> servers = all.servers(KafkaServer.READER);
        for (KafkaServer server : servers) {
            if (server.set().document().isFromFile()) {
                names(server);
            }
            if (server.variable(LOG_LEVEL) != null && logsWithLog4j2(server.image())) {
                server.reportEnv(
                        SILENT,
                        LOG_LEVEL,
                        LOG_LEVEL + " is '" + server.env(LOG_LEVEL) + "'",
                        "remove it, and set the levels of individual loggers: KAFKA_LOG4J_LOGGERS=kafka=DEBUG");
            }
            for (String port : List.of("KAFKA_JMX_PORT", "JMX_PORT")) {
                if (server.variable(port) != null
                        && server.env(OPTIONS).isEmpty()
                        && !server.mayBeSetElsewhere(OPTIONS)) {
                    server.reportEnv(
                            OPEN,
                            port,
                            port + " is '" + server.env(port) + "', and " + OPTIONS + " is not set",
                            "set " + OPTIONS + " with authentication, or remove " + port
                                    + " and export metrics with the JMX exporter's Java agent");
                }
            }
        }
    }

    /**
     * Validates settings in third-party manifests; {@code KafkaConfigValidator} does that for stacks. A setting of another Kafka
     * version is only informational, because charts often support several versions.
     */
    private static void names(KafkaServer server) {
        for (MapNode variable : Nodes.maps(server.container(), "env")) {
            String name = Nodes.text(variable, "name");
            String key = Kafka.setting(name);
            if (key != null) {
                Violation remark = KnownKeys.name(key, name, server.image());
                if (remark != null) {
                    boolean isOfOthers = remark.rule().id().equals(SettingRules.OTHER_VERSION.id());
                    server.reportEnv(name, isOfOthers ? remark.as(Severity.INFO) : remark);
                }
                // A start script may replace the value.
                Violation type = KnownKeys.type(key, name, Nodes.text(variable, "value"), server.image());
                server.reportEnv(name, type == null ? null : type.as(Severity.WARNING));
                server.reportEnv(
                        name,
                        KnownKeys.value(
                                key,
                                name,
                                Nodes.text(variable, "value"),
                                "take it from a Secret: valueFrom.secretKeyRef"));
            }
        }
    }

    private static boolean logsWithLog4j2(@Nullable KafkaDistribution image) {
        Version version = image == null || !image.contract().equals(ImageFamily.APACHE) ? null : image.kafka();
        return version != null && version.isAtLeast(NodeFiles.LOG4J2);
    }
}
