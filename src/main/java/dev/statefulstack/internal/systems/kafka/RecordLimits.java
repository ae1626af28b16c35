package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.Advisories;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.Advisory;
import dev.statefulstack.internal.text.values.Version;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The limits of Kafka's advisories follow the declared message sizes,
 * so that they refuse no record that is allowed uncompressed.
 */
record RecordLimits(Settings settings, Version version) {
    /** The largest record after decompression. Brokers and topics use the same key. */
    static final String DECOMPRESSED = "max.decompressed.message.bytes";

    /** Kafka refuses a larger value, although it accepts one for a message's size. */
    private static final long MAX_DECOMPRESSED = Integer.MAX_VALUE - 8;

    /** Returns the brokers' limits, without those that the user sets. */
    Map<String, String> ofBrokers() {
        Map<String, String> config = new TreeMap<>();
        for (Advisory.Limit limit : new Advisories(KafkaDistribution.RELEASES, version).limits()) {
            if (KafkaConfig.custom(settings, limit.key()) == null) {
                long declared =
                        limit.key().equals(DECOMPRESSED) ? size(KafkaConfig.custom(settings, "message.max.bytes")) : 0;
                config.put(limit.key(), Long.toString(Math.max(limit.value(), declared)));
            }
        }

        return config;
    }

    /** Raises the limit in a topic that allows larger messages. Unlike a higher limit of the brokers, that restarts no pod. */
    void addTo(Map<String, String> topic) {
        long declared = size(topic.get("max.message.bytes"));
        String limit = declared == 0 ? null : ofBrokers().get(DECOMPRESSED);
        if (limit != null && declared > Long.parseLong(limit)) {
            topic.putIfAbsent(DECOMPRESSED, Long.toString(declared));
        }
    }

    private static long size(@Nullable String value) {
        return value == null ? 0 : Math.min(ConfigContract.number(value.strip(), 0), MAX_DECOMPRESSED);
    }
}
