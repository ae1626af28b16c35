package dev.statefulstack.internal.systems.kafka.lint;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.KafkaDistribution;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.text.values.Names;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks replication factors and {@code min.insync.replicas} against the number of brokers in manifests. */
final class ReplicationCheck implements ManifestCheck {
    private static final Rule OVER_BROKERS = Rule.error(
                    "kafka-replication-over-brokers",
                    "Kafka cannot create the topic; without __consumer_offsets, every consumer group waits forever",
                    "wurstmeister/kafka-docker issue 104")
            .fixInJava("call .replicas(n), which computes the replication factors");
    private static final Rule OVER_REPLICAS = Rule.error(
                    "kafka-min-isr-over-replicas",
                    "a write must reach more replicas than exist, so writes with acks=all never succeed; Kafka does"
                            + " not check this",
                    "Yolean/kubernetes-kafka issue 139; KAFKA-19655")
            .fixInJava("call .replicas(n), which computes both values");
    private static final Rule NO_SPARE = Rule.warning(
                    "kafka-min-isr-without-spare",
                    "a write must reach every replica, so a restart of one broker stops writes",
                    "Apache Kafka documentation: min.insync.replicas")
            .fixInJava("keep the replication factor one above the minimum ISR, as the computed values do");
    private static final Rule ONE_COPY = Rule.info(
            "kafka-min-isr-one",
            "even with acks=all, a write is acknowledged when only the leader is in sync, and is lost with that broker's disk",
            "Apache Kafka documentation: min.insync.replicas");

    /** The replication keys of a kind of topic, with Kafka's defaults. Only brokers read those of internal topics. */
    private record Topics(ConfigKey replicasKey, int replicas, ConfigKey inSyncKey, int inSync, Version since) {
        int replicas(KafkaServer server) {
            return number(server, replicasKey, replicas);
        }

        int inSync(KafkaServer server) {
            return number(server, inSyncKey, inSync);
        }

        /** Returns the feature whose first use creates the topic, or null if ordinary clients need the topic. */
        @Nullable
        String optionalFeature() {
            if (replicasKey.equals(ConfigKey.TRANSACTIONS_FACTOR)) {
                return "transactions";
            }
            return replicasKey.equals(ConfigKey.SHARES_FACTOR) ? "share groups" : null;
        }

        private static int number(KafkaServer server, ConfigKey key, int absent) {
            String text = server.setting(key);
            return Names.isDecimal(text, 9) ? Integer.parseInt(text) : absent;
        }
    }

    private static final Topics USER_TOPICS =
            new Topics(ConfigKey.FACTOR, 1, ConfigKey.MIN_IN_SYNC, 1, Version.of(0, 0, 0));

    private static final List<Topics> INTERNAL = List.of(
            new Topics(ConfigKey.OFFSETS_FACTOR, 3, ConfigKey.MIN_IN_SYNC, 1, Version.of(0, 0, 0)),
            new Topics(ConfigKey.TRANSACTIONS_FACTOR, 3, ConfigKey.TRANSACTIONS_MIN_IN_SYNC, 2, Version.of(0, 0, 0)),
            new Topics(ConfigKey.SHARES_FACTOR, 3, ConfigKey.SHARES_MIN_IN_SYNC, 2, Version.of(4, 0, 0)));

    @Override
    public void check(Inventory all) {
        List<KafkaServer> servers = all.servers(KafkaServer.READER);
        int brokers = KafkaServer.brokersIn(servers);
        for (KafkaServer server : servers) {
            for (Topics topics : topicsOf(server)) {
                check(server, topics, brokers);
            }
        }
    }

    /** The kinds of topics whose settings this node reads. Broker-only nodes may leave user topics to the controllers. */
    private static List<Topics> topicsOf(KafkaServer server) {
        List<Topics> asked = new ArrayList<>();
        if (server.isController()
                || server.needsZooKeeper()
                || !server.setting(USER_TOPICS.replicasKey()).isEmpty()) {
            asked.add(USER_TOPICS);
        }
        KafkaDistribution image = server.image();
        Version version = image == null ? null : image.kafka();
        for (Topics topics : INTERNAL) {
            boolean known = version != null && version.isAtLeast(topics.since());
            if (server.isBroker()
                    && (known || !server.setting(topics.replicasKey()).isEmpty())) {
                asked.add(topics);
            }
        }
        return asked;
    }

    private static void check(KafkaServer server, Topics topics, int brokers) {
        if (server.isUnseenSetting(topics.replicasKey()) || server.isUnseenSetting(topics.inSyncKey())) {
            return;
        }
        int replicas = topics.replicas(server);
        int inSync = topics.inSync(server);
        if (replicas > brokers) {
            String feature = topics.optionalFeature();
            boolean mayBeUnused = feature != null
                    && server.setting(topics.replicasKey()).isEmpty()
                    && !server.set().document().isGenerated();
            server.reportSetting(
                    mayBeUnused ? OVER_BROKERS.as(Severity.INFO) : OVER_BROKERS,
                    topics.replicasKey(),
                    topics.replicasKey() + " is " + replicas + ", and the cluster has " + Counts.of(brokers, "broker"),
                    (mayBeUnused ? "if clients use " + feature + ", set " : "set ")
                            + server.variableOf(topics.replicasKey()) + " to " + brokers
                            + " or less, or run more brokers");
        }
        if (inSync > replicas) {
            server.reportSetting(
                    OVER_REPLICAS,
                    topics.inSyncKey(),
                    topics.inSyncKey() + " is " + inSync + ", and " + topics.replicasKey() + " is " + replicas,
                    "set " + server.variableOf(topics.inSyncKey()) + " to " + Math.max(1, replicas - 1));
        } else if (inSync == replicas && brokers > 1) {
            server.reportSetting(
                    NO_SPARE,
                    topics.inSyncKey(),
                    topics.inSyncKey() + " and " + topics.replicasKey() + " are both " + replicas,
                    replicas < brokers
                            ? "set " + server.variableOf(topics.replicasKey()) + " to " + (replicas + 1)
                            : "set " + server.variableOf(topics.inSyncKey()) + " to " + (replicas - 1));
        } else if (inSync == 1
                && replicas > 2
                && topics.replicasKey().equals(ConfigKey.FACTOR)
                && server.set().document().isFromFile()) {
            server.reportSetting(
                    ONE_COPY,
                    topics.inSyncKey(),
                    topics.inSyncKey() + " is 1, and " + topics.replicasKey() + " is " + replicas,
                    "set " + server.variableOf(topics.inSyncKey()) + " to " + (replicas - 1));
        }
    }
}
