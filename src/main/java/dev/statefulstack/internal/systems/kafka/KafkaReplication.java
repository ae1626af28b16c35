package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Settings;
import java.util.Objects;

/**
 * The defaults for topics. Without options, three or more brokers get replication factor 3 and {@code min.insync.replicas} 2, so writes
 * survive one failure.
 *
 * @param internalFactor that of Kafka's own topics. No option lowers it, and it keeps a spare replica, because the minimum applies to
 *     {@code __consumer_offsets} too
 * @param brokers all of them, including {@code moreBrokers}
 */
record KafkaReplication(int factor, int minInSync, int internalFactor, int brokers) {
    static KafkaReplication of(Settings settings) {
        int usual = Math.min(3, settings.replicas());
        int brokers = settings.replicas()
                + Objects.requireNonNullElse(settings.options().find(KafkaOptions.MORE_BROKERS), 0);
        int factor = Objects.requireNonNullElse(settings.options().find(KafkaOptions.FACTOR), usual);
        int minInSync =
                Objects.requireNonNullElse(settings.options().find(KafkaOptions.MIN_IN_SYNC), minInSyncFor(factor));
        return new KafkaReplication(
                factor, minInSync, minInSync < 2 ? usual : Math.max(usual, Math.min(brokers, minInSync + 1)), brokers);
    }

    static int minInSyncFor(int factor) {
        return factor >= 3 ? 2 : 1;
    }

    static boolean isCustom(Settings settings) {
        return settings.options().find(KafkaOptions.FACTOR) != null
                || settings.options().find(KafkaOptions.MIN_IN_SYNC) != null;
    }
}
