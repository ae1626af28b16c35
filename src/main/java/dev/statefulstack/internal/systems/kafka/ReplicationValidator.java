package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Report;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ChecksBase;
import dev.statefulstack.internal.generate.options.Setting;
import dev.statefulstack.internal.generate.options.Settings;

/** Validates the options of {@link KafkaReplication}. {@code ReplicationCheck} warns of a pair without a spare replica. */
public final class ReplicationValidator extends ChecksBase {
    private static final Rule ILLEGAL = Rule.fatal(
            "kafka-replication-illegal",
            "each replica needs a broker of its own, and no more can be in sync than exist",
            "Apache Kafka documentation: min.insync.replicas");
    private static final Rule ONE_COPY = Rule.warning(
            "kafka-write-has-one-copy",
            "even with acks=all, Kafka can acknowledge a write that only one broker has, which is lost with that broker's disk",
            "Apache Kafka documentation: min.insync.replicas");

    ReplicationValidator(Settings settings, Report report) {
        super(settings, report);
    }

    void run() {
        KafkaReplication pair = KafkaReplication.of(settings);
        Setting<Integer> factor = settings.options().setting(KafkaOptions.FACTOR);
        Setting<Integer> minimum = settings.options().setting(KafkaOptions.MIN_IN_SYNC);
        String both = "the replication factor is " + pair.factor() + ", and min.insync.replicas is " + pair.minInSync();
        if (factor != null && (pair.factor() < 1 || pair.factor() > pair.brokers())) {
            add(
                    ILLEGAL,
                    factor,
                    "the replication factor is " + pair.factor() + ", and the stack has "
                            + Counts.of(pair.brokers(), "broker"),
                    "use a factor from 1 to " + pair.brokers());
        } else if (minimum != null && (pair.minInSync() < 1 || pair.minInSync() > pair.factor())) {
            add(ILLEGAL, minimum, both, "call .minInSyncReplicas(" + Math.max(1, pair.factor() - 1) + ")");
        } else if (pair.minInSync() == 1 && pair.brokers() >= 3) {
            add(
                    ONE_COPY,
                    minimum == null ? factor : minimum,
                    both,
                    "use 3 and 2, unless you can produce the records again");
        }
    }
}
