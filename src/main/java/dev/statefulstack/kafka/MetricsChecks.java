package dev.statefulstack.kafka;

import dev.statefulstack.check.Report;
import dev.statefulstack.check.Rule;
import dev.statefulstack.plan.ImageReference;
import dev.statefulstack.plan.Names;
import dev.statefulstack.rules.NameRules;
import dev.statefulstack.rules.SizeRules;
import dev.statefulstack.stack.ChecksBase;
import dev.statefulstack.stack.Setting;
import dev.statefulstack.stack.Settings;
import java.util.Map;

/** Looks for what keeps measurements from being collected, or the server from starting because of them. */
final class MetricsChecks extends ChecksBase {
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
            "jmx_exporter 1.0.1 with Kafka 4.4.0, tried");
    private static final Rule RULES_OWN = Rule.warning(
            "kafka-monitoring-own-rules", "an alert whose metric has another name never fires", "statefulstack");
    private static final Rule RULES_TEXT =
            Rule.fatal("kafka-metrics-rules-illegal", "no YAML file can hold it", "YAML 1.2, 5.1 Character Set");
    private static final Rule LABEL = Rule.fatal(
            "kafka-metrics-label-illegal",
            "the API server refuses it",
            "apimachinery pkg/util/validation/validation.go");

    private final Setting<KafkaMetrics> setting;

    MetricsChecks(Settings settings, Report report, Setting<KafkaMetrics> setting) {
        super(settings, report);
        this.setting = setting;
    }

    private void add(Rule rule, String what, String fix) {
        add(rule, setting, what, fix);
    }

    void check(KafkaMetrics metrics) {
        if (metrics.image() != null) {
            image(metrics.image());
        }
        if (!isJar(metrics.agent())) {
            add(
                    AGENT,
                    "'" + metrics.agent() + "' is not the path of a jar file",
                    "write an absolute one of letters, digits, '-', '_', '+' and '.', such as"
                            + " \"/opt/jmx_prometheus_javaagent.jar\"");
        }
        if (metrics.rules() != null) {
            rules(metrics.rules());
            if (settings.monitoring() != null) {
                add(
                        RULES_OWN,
                        "alerts and panels need the names that the default rules give",
                        "leave .rules(...) out, or keep those names and .allow this");
            }
        }
        for (String namespace : metrics.scrapers()) {
            if (!Names.isLabel(namespace)) {
                add(
                        NameRules.ILLEGAL,
                        "'" + namespace + "' is not a valid namespace",
                        "write the one that Prometheus runs in, such as \"monitoring\"");
            }
        }
        if (!metrics.scrapers().isEmpty() && !settings.hasNetworkPolicies()) {
            unread(
                    setting,
                    "without network policies everybody reaches the port",
                    "leave .scrapedFrom(...) or .withoutNetworkPolicy() out");
        }
        if (metrics.monitorLabels() != null) {
            labels(metrics.monitorLabels());
        }
    }

    private void rules(String text) {
        if (text.isBlank()) {
            add(RULES_EMPTY, "the text is empty", "leave .rules(...) out for rules that fit most dashboards");
        } else if (!Names.isUnicode(text) || text.indexOf('\0') >= 0) {
            add(RULES_TEXT, "a text holds half of a surrogate pair or a NUL", "remove the broken character");
        } else if (SizeRules.bytes(text) > SizeRules.MOST) {
            add(SizeRules.CONFIG_MAP, "the rules have " + SizeRules.bytes(text) + " bytes", "use fewer rules");
        }
    }

    private void image(String text) {
        ImageReference image = ImageReference.parse(text);
        if (image == null) {
            add(AGENT, "'" + text + "' is not a valid image name", "write registry/path/name:tag");
        } else if (image.digest() == null && (image.tag() == null || image.tag().equals("latest"))) {
            add(
                    UNPINNED,
                    "'" + text + "' can be another image tomorrow",
                    "name it with a tag that stays, or with its digest");
        }
    }

    private void labels(Map<String, String> labels) {
        for (Map.Entry<String, String> label : labels.entrySet()) {
            if (!Names.isQualifiedName(label.getKey())) {
                add(LABEL, "'" + label.getKey() + "' is not a valid label key", "write one such as release");
            } else if (!Names.isLabelValue(label.getValue())) {
                add(
                        LABEL,
                        "'" + label.getValue() + "' is not a valid label value",
                        "use up to 63 letters, digits, '-', '_' and '.', beginning and ending with a letter or digit");
            }
        }
    }

    /** What neither a shell nor the JVM takes for more than a path. */
    private static boolean isJar(String path) {
        return Names.holdsOnly(path, "/-_+.") && path.startsWith("/") && path.endsWith(".jar") && !path.contains("..");
    }
}
