package dev.statefulstack.kafka;

import dev.statefulstack.plan.Advisory;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Version;
import dev.statefulstack.stack.Advisories;
import dev.statefulstack.stack.ConfigContract;
import dev.statefulstack.stack.Setting;
import dev.statefulstack.stack.Settings;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The brokers' settings that follow from the stack's size and content. The limits of Kafka's advisories follow the declared message sizes,
 * so that they refuse no record that is allowed uncompressed.
 */
record BrokerLimits(Settings settings, Version version) {
    /** The largest record after decompression. Brokers and topics use the same key. */
    static final String DECOMPRESSED = "max.decompressed.message.bytes";

    /** Kafka refuses a larger value, although it accepts one for a message's size. */
    private static final long MAX_DECOMPRESSED = Integer.MAX_VALUE - 8;

    /** After a crash, a broker does nothing but read its unflushed segments. */
    private static final String RECOVERY_THREADS = "num.recovery.threads.per.data.dir";

    private static final int DEFAULT_RECOVERY_THREADS = 2;

    /** Returns the brokers' limits, without those that the user sets. */
    Map<String, String> ofBrokers() {
        Map<String, String> config = new TreeMap<>();
        for (Advisory.Limit limit : new Advisories(KafkaImage.RELEASES, version).limits()) {
            if (custom(limit.key()) == null) {
                long declared = limit.key().equals(DECOMPRESSED) ? size(custom("message.max.bytes")) : 0;
                config.put(limit.key(), Long.toString(Math.max(limit.value(), declared)));
            }
        }

        if (settings.wholeCores() > DEFAULT_RECOVERY_THREADS && custom(RECOVERY_THREADS) == null) {
            config.put(RECOVERY_THREADS, Long.toString(settings.wholeCores()));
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

    /** Returns the user's value of a broker setting: null if there is none, and empty if only the pod knows it. */
    private @Nullable String custom(String key) {
        for (Setting<Env> call : settings.envSettings()) {
            if (call.get().name().equals(KafkaConfig.variable(key))) {
                return call.get().source() instanceof Env.Text value ? value.text() : "";
            }
        }
        return settings.options().sorted(KafkaOptions.CONFIG).get(key);
    }
}
