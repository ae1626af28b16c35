package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.lint.checks.NameRules;
import dev.statefulstack.internal.lint.checks.SizeRules;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.kafka.KafkaMetrics;
import java.util.Map;

/** Validates the options of {@link KafkaMetrics}. */
public final class MetricsValidator extends ChecksBase {
    private static final Rule AGENT = Rule.fatal(
            "kafka-metrics-agent-illegal",
            "the server does not start if it cannot load the agent, and its start script splits options at spaces",
            "apache/kafka bin/kafka-run-class.sh; java.lang.instrument");
    private static final Rule UNPINNED = Rule.error(
            "kafka-metrics-image-unpinned",
            "pods that start later could get a different version of the agent, and metrics with different names",
            "Kubernetes documentation, Images: avoid the tag latest");
    private static final Rule RULES_EMPTY = Rule.fatal(
            "kafka-metrics-rules-empty",
            "without rules, the agent exports everything: 12,000 lines for an idle broker",
            "tested with jmx_exporter 1.0.1 and Kafka 4.4.0");
    private static final Rule RULES_OWN = Rule.warning(
            "kafka-monitoring-own-rules", "an alert never fires if custom rules rename its metric", "statefulstack");
    private static final Rule RULES_TEXT = Rule.fatal(
            "kafka-metrics-rules-illegal", "YAML cannot represent this character", "YAML 1.2, 5.1 Character Set");
    private static final Rule LABEL = Rule.fatal(
            "kafka-metrics-label-illegal",
            "the API server rejects invalid labels",
            "apimachinery pkg/util/validation/validation.go");

    private final Setting<MetricsSettings> setting;

    MetricsValidator(Settings settings, Report report, Setting<MetricsSettings> setting) {
        super(settings, report);
        this.setting = setting;
    }

    private void add(Rule rule, String what, String fix) {
        add(rule, setting, what, fix);
    }

    void check(MetricsSettings metrics) {
        if (metrics.image() != null) {
            image(metrics.image());
        }
        if (!isJar(metrics.agent())) {
            add(
                    AGENT,
                    "'" + metrics.agent() + "' is not the path of a jar file",
                    "use an absolute path of letters, digits, '-', '_', '+' and '.', such as"
                            + " \"/opt/jmx_prometheus_javaagent.jar\"");
        }
        if (metrics.rules() != null) {
            rules(metrics.rules());
            if (settings.monitoring() != null) {
                add(
                        RULES_OWN,
                        "alerts and dashboard panels need the metric names of the default rules",
                        "remove .rules(...), or keep those names and .allow this finding");
            }
        }
        for (String namespace : metrics.scrapers()) {
            if (!Names.isLabel(namespace)) {
                add(
                        NameRules.ILLEGAL,
                        "'" + namespace + "' is not a valid namespace",
                        "use the namespace of Prometheus, such as \"monitoring\"");
            }
        }
        if (!metrics.scrapers().isEmpty() && !settings.hasNetworkPolicies()) {
            reportNoEffect(
                    setting,
                    "without a NetworkPolicy, every pod can reach the port",
                    "remove .scrapedFrom(...) or .withoutNetworkPolicy()");
        }
        if (metrics.monitorLabels() != null) {
            labels(metrics.monitorLabels());
        }
    }

    private void rules(String text) {
        if (text.isBlank()) {
            add(
                    RULES_EMPTY,
                    "the rules are empty",
                    "remove .rules(...) to use the default rules, which fit most dashboards");
        } else if (!Names.isUnicode(text) || text.indexOf('\0') >= 0) {
            add(RULES_TEXT, "the rules contain half of a surrogate pair or a NUL", "remove the broken character");
        } else if (SizeRules.bytes(text) > SizeRules.MAX_BYTES) {
            add(SizeRules.CONFIG_MAP, "the rules have " + SizeRules.bytes(text) + " bytes", "use fewer rules");
        }
    }

    private void image(String text) {
        ImageReference image = ImageReference.parse(text);
        if (image == null) {
            add(AGENT, "'" + text + "' is not a valid image name", "write registry/path/name:tag");
        } else if (image.digest() == null && (image.tag() == null || image.tag().equals("latest"))) {
            add(UNPINNED, "'" + text + "' is not pinned to a version", "use a version tag or a digest");
        }
    }

    private void labels(Map<String, String> labels) {
        for (Map.Entry<String, String> label : labels.entrySet()) {
            if (!Names.isQualifiedName(label.getKey())) {
                add(LABEL, "'" + label.getKey() + "' is not a valid label key", "use a key such as release");
            } else if (!Names.isLabelValue(label.getValue())) {
                add(
                        LABEL,
                        "'" + label.getValue() + "' is not a valid label value",
                        "use up to 63 letters, digits, '-', '_' and '.', beginning and ending with a letter or digit");
            }
        }
    }

    /** Whether the path is a jar path without characters that are special to a shell or the JVM. */
    private static boolean isJar(String path) {
        return Names.containsOnly(path, "/-_+.")
                && path.startsWith("/")
                && path.endsWith(".jar")
                && !path.contains("..");
    }
}
