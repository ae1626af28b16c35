package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.lint.settings.ServerSettings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.text.values.Version;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks names and values against the settings of the workers, their clients, MirrorMaker and Debezium. Loaded on first use. */
final class ConnectSettings {
    private static final ServerSettings WORKER = list("Kafka Connect", "connect", "more-connect");
    private static final ServerSettings CONNECTOR = list("Kafka Connect", "connector", "more-connector");
    private static final ServerSettings MIRROR = list("MirrorMaker", "mirror", "more-mirror");
    private static final ServerSettings DEBEZIUM = list("Debezium", "debezium", "more-debezium");
    private static final ServerSettings PRODUCER = list("Kafka's producer", "producer");
    private static final ServerSettings CONSUMER = list("Kafka's consumer", "consumer");
    private static final ServerSettings ADMIN = list("Kafka's admin client", "admin");

    private static final String CLIENT = "(producer|consumer|admin)\\.";
    private static final Pattern OF_WORKER = Pattern.compile(CLIENT + "(?!listeners)(.+)");
    private static final Pattern OF_CONNECTOR = Pattern.compile(CLIENT + "override\\.(.+)");
    private static final Pattern OF_MIRROR =
            Pattern.compile("(?:source\\.|target\\.)?" + CLIENT + "(?!timeout\\.ms|poll\\.timeout)(.+)");
    private static final String SOURCE = "source.cluster.";

    private final @Nullable Version kafka;

    /** @param kafka the workers' version */
    ConnectSettings(@Nullable Version kafka) {
        this.kafka = kafka;
    }

    private static ServerSettings list(String system, String... lists) {
        return new ServerSettings(system, Severity.WARNING, lists);
    }

    @Nullable
    Violation ofWorker(String key, String value) {
        Matcher client = OF_WORKER.matcher(key);
        return client.matches() ? ofClient(client, value) : check(key, key, value, WORKER);
    }

    /** A plugin has settings of its own, so only those of Connect are checked. */
    @Nullable
    Violation ofConnector(String kind, String key, String value) {
        Matcher client = OF_CONNECTOR.matcher(key);
        if (client.matches()) {
            return ofClient(client, value);
        }
        boolean isMirror = kind.equals(Mirror.KIND);
        if (!isMirror && !kind.equals(Capture.KIND)) {
            return CONNECTOR.value(key, key, value.strip(), kafka);
        }
        client = OF_MIRROR.matcher(key);
        if (isMirror && client.matches()) {
            return ofClient(client, value);
        }
        if (isMirror && key.startsWith(SOURCE)) {
            return check(key.substring(SOURCE.length()), key, value, ADMIN, CONSUMER);
        }
        ServerSettings own = isMirror ? MIRROR : DEBEZIUM;
        Violation remark = check(key, key, value, own, CONNECTOR);
        if (remark != null && !has(own, key) && !has(CONNECTOR, key) && has(PRODUCER, key)) {
            return remark.meaning("producer.override." + key).as(Severity.WARNING);
        }
        return remark != null && remark.rule().severity() == Severity.INFO ? remark.as(Severity.WARNING) : remark;
    }

    /** Checks a setting of the clients for a cluster outside the environment. */
    @Nullable
    Violation ofSource(String name, String key, String value) {
        Violation remark = check(key, key, value, ADMIN, CONSUMER);
        return remark != null && !has(ADMIN, key) && (has(MIRROR, key) || has(CONNECTOR, key))
                ? new Violation(
                        SettingRules.MISSPELT,
                        key + " is a setting of the mirror, and the map has those of a client",
                        "move it to .connectorConfig(\"" + Mirror.KIND + "-" + name + "\", \"" + key + "\", value)")
                : remark;
    }

    private @Nullable Violation ofClient(Matcher key, String value) {
        ServerSettings client = switch (key.group(1)) {
            case "producer" -> PRODUCER;
            case "consumer" -> CONSUMER;
            default -> ADMIN;
        };
        return check(key.group(2), key.group(), value, client);
    }

    /** @param written the key with its prefix */
    private @Nullable Violation check(String key, String written, String value, ServerSettings... lists) {
        Violation best = null;
        for (ServerSettings list : lists) {
            // The list has the version of the default plugin.
            Version version = list == DEBEZIUM ? null : kafka;
            Violation remark = list.remark(key, written, version);
            if (remark == null) {
                return value.isBlank() ? null : list.value(key, written, value.strip(), version);
            }
            best = best == null || (best.meant().isEmpty() && !remark.meant().isEmpty()) ? remark : best;
        }
        return best == null || best.meant().isEmpty()
                ? best
                : best.meaning(written.substring(0, written.length() - key.length()) + best.meant());
    }

    private static boolean has(ServerSettings list, String key) {
        return list.remark(key, key, null) == null;
    }
}
