package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** Where Bitnami's image takes Kafka's settings from. Source: bitnami/containers libkafka.sh. */
public final class BitnamiImage {
    /** The image copies these variables without {@code CFG_} over those with it, and ignores other short names. */
    public static final List<ConfigKey> ALIASED = List.of(
            ConfigKey.NODE_ID,
            ConfigKey.BROKER_ID,
            ConfigKey.ROLES,
            ConfigKey.VOTERS,
            ConfigKey.ZOOKEEPER,
            ConfigKey.LISTENERS,
            ConfigKey.ADVERTISED,
            ConfigKey.PROTOCOLS,
            ConfigKey.INTER_BROKER_LISTENER,
            ConfigKey.LOG_DIRS,
            ConfigKey.PARTITIONS,
            ConfigKey.FACTOR,
            ConfigKey.OFFSETS_FACTOR,
            ConfigKey.TRANSACTIONS_FACTOR,
            ConfigKey.TRANSACTIONS_MIN_IN_SYNC);

    /** The image starts from Kafka's sample file, so Kafka's defaults for these keys may not apply. */
    private static final List<ConfigKey> PRESET =
            List.of(ConfigKey.LISTENERS, ConfigKey.TRANSACTIONS_MIN_IN_SYNC, ConfigKey.SHARES_MIN_IN_SYNC);

    private static final String SETTINGS_FILE = "(/opt)?/bitnami/kafka/config(/|/server\\.properties)?";

    private BitnamiImage() {}

    public static boolean is(MapNode container) {
        var image = Workload.image(container);
        return image != null && image.isBitnami() && image.lastSegment().equals("kafka");
    }

    /** Returns the variable that takes effect. */
    static String variableOf(KafkaServer server, ConfigKey key) {
        return server.variable(key.variable()) != null && ALIASED.contains(key)
                ? key.variable()
                : key.bitnamiVariable();
    }

    /** Whether the key's value is in a file, where the manifests do not show it. */
    static boolean isUnseen(KafkaServer server, ConfigKey key) {
        return mountsSettings(server)
                || (PRESET.contains(key) && server.setting(key).isEmpty());
    }

    /** A mounted {@code server.properties}, such as the chart's, replaces the variables. */
    public static boolean mountsSettings(KafkaServer server) {
        return Nodes.maps(server.container(), "volumeMounts").stream()
                .anyMatch(mount -> Nodes.text(mount, "mountPath").matches(SETTINGS_FILE));
    }
}
