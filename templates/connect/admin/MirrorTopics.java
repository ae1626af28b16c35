import java.util.*;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.errors.TopicExistsException;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Gives a mirror's new topics the source's effective settings. MirrorMaker leaves out those that a topic inherits from the brokers' file
 * (MirrorSourceConnector.targetConfig), so this class creates the topics before the connector starts.
 *
 * <p>A running MirrorMaker creates later topics itself, and the next run completes their settings. To tell those from topics that it must
 * not change, each run stores the target's list of topics, and reads the first records of new ones.
 */
record MirrorTopics(Mirror mirror, Map<String, TopicSettings> sources) {
    /** This limit would refuse records because they are copied late. */
    private static final String AGE = "message.timestamp.before.max.ms";

    private static final String DECOMPRESSED = "max.decompressed.message.bytes";

    /** MirrorMaker tries only once to create its topics, and stalls for good if the target's Job has not added its ACLs by then. */
    static void createInternal(Connector connector, Admin target) throws Difference, InterruptedException {
        String alias = connector.setting("source.cluster.alias");
        try {
            Set<String> existing = target.listTopics().names().get();
            List<NewTopic> topics = new ArrayList<>();
            for (String name : List.of("mm2-offset-syncs." + alias + ".internal", alias + ".checkpoints.internal", list(connector))) {
                topics.add(new NewTopic(name, Optional.of(1), Optional.empty()).configs(Map.of(TopicSettings.POLICY, "compact")));
            }
            topics.removeIf(topic -> existing.contains(topic.name()));
            target.createTopics(topics).all().get();
        } catch (ExecutionException e) {
            throw Difference.pending("the target does not create its internal topics: " + Clients.reason(e));
        }
    }

    private static String list(Connector connector) {
        return "mm2-statefulstack." + connector.setting("source.cluster.alias") + ".internal";
    }

    void prepare(Set<TopicPartition> partitions) throws Exception {
        Records target = mirror.target();
        String list = list(mirror.connector());
        Set<String> existing = new TreeSet<>(target.admin.listTopics().names().get());
        String stored = String.join("", target.last(target.ranges(Set.of(new TopicPartition(list, 0))), Records::text).values());
        Set<String> known = new HashSet<>(stored.lines().toList());
        mirror.connector().stack().path("declaredTopics").forEach(topic -> known.add(topic.asText()));
        TopicSettings supported = TopicSettings.of(target.admin, List.of(list)).get(list);
        Map<String, Integer> counts = new TreeMap<>();
        partitions.forEach(each -> counts.merge(each.topic(), 1, Integer::sum));
        if (!stored.isEmpty() && mirror.connector().isAsDeclared()) {
            Set<TopicPartition> added = new HashSet<>(partitions);
            added.removeIf(each -> !existing.contains(mirror.copyOf(each.topic())) || known.contains(mirror.copyOf(each.topic())));
            complete(withOnlyCopies(added), supported);
        }
        counts.keySet().removeIf(topic -> existing.contains(mirror.copyOf(topic)));
        create(counts, supported);
        if (!stored.equals(String.join("\n", existing))) {
            Properties config = new Properties();
            config.putAll(target.config);
            config.putAll(Map.of("compression.type", "gzip", "max.request.size", "16000000"));
            try (var producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer())) {
                producer.send(new ProducerRecord<>(list, "topics", String.join("\n", existing))).get();
            }
        }
    }

    private void create(Map<String, Integer> counts, TopicSettings supported) throws Exception {
        Optional<Short> factor = Optional.of(Short.valueOf(mirror.connector().setting("replication.factor").strip())).filter(each -> each > 0);
        // A controller refuses a request that needs more than 10,000 metadata records.
        for (var batch : Clients.batches(counts.keySet(), 2000, topic -> 20 + counts.get(topic))) {
            var results = mirror.target().admin.createTopics(batch.stream()
                    .map(topic -> new NewTopic(mirror.copyOf(topic), Optional.of(counts.get(topic)), factor).configs(settings(topic, supported)))
                    .toList()).values();
            for (var result : results.entrySet()) {
                try {
                    result.getValue().get();
                    Connectors.log("created the topic " + result.getKey());
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof TopicExistsException)) {
                        throw Difference.failure("the target does not create the topic " + result.getKey() + ": " + Clients.reason(e),
                                "declare it on the target with .topic(...), or add it to the mirror's topics.exclude", 60);
                    }
                }
            }
        }
    }

    /** Somebody may have created the same topic on the target. Then it begins with other records, which the source's settings could delete. */
    private List<String> withOnlyCopies(Set<TopicPartition> partitions) throws Exception {
        Map<String, String> origins = new HashMap<>();
        partitions.forEach(each -> origins.put(mirror.copyOf(each.topic()), each.topic()));
        Map<TopicPartition, Digest> first = mirror.source().first(mirror.source().ranges(partitions), Digest::of);
        Set<String> topics = new TreeSet<>(origins.values());
        Records target = mirror.target();
        target.first(target.ranges(target.partitions(origins.keySet())), Digest::of).forEach((copy, record) -> {
            Digest original = first.get(new TopicPartition(origins.get(copy.topic()), copy.partition()));
            if (original == null || !original.isSame(record, false)) {
                topics.remove(origins.get(copy.topic()));
            }
        });
        return List.copyOf(topics);
    }

    private void complete(List<String> topics, TopicSettings supported) throws Exception {
        Admin target = mirror.target().admin;
        Map<String, TopicSettings> copies = TopicSettings.of(target, topics.stream().map(mirror::copyOf).toList());
        for (var batch : Clients.batches(topics)) {
            Map<ConfigResource, Collection<AlterConfigOp>> changes = new HashMap<>();
            for (String topic : batch) {
                changes.put(TopicSettings.resource(mirror.copyOf(topic)), settings(topic, supported).entrySet().stream()
                        .filter(each -> !copies.get(mirror.copyOf(topic)).isOwn(each.getKey()))
                        .map(each -> new AlterConfigOp(new ConfigEntry(each.getKey(), each.getValue()), AlterConfigOp.OpType.SET))
                        .toList());
            }
            changes.values().removeIf(Collection::isEmpty);
            target.incrementalAlterConfigs(changes).all().get();
        }
    }

    /** @param supported the settings of any topic on the target, which may run another version */
    private Map<String, String> settings(String topic, TopicSettings supported) {
        TopicSettings source = sources.get(topic);
        String excluded = mirror.connector().setting("config.properties.exclude");
        Map<String, String> settings = new TreeMap<>();
        for (ConfigEntry entry : source.config().entries()) {
            String key = entry.name();
            boolean isWanted = source.isOwn(key) || TopicSettings.LIMITS.contains(key) || key.equals(TopicSettings.POLICY);
            if (isWanted && entry.value() != null && supported.config().get(key) != null && !key.equals(AGE)
                    && !Mirror.matches(excluded, key)) {
                settings.put(key, entry.value());
            }
        }
        // The mirror compresses, so this limit applies to records that the source has stored uncompressed.
        if (supported.limit(DECOMPRESSED) < source.limit(TopicSettings.SIZE)) {
            settings.putIfAbsent(DECOMPRESSED, Long.toString(Math.min(source.limit(TopicSettings.SIZE), Integer.MAX_VALUE - 8)));
        }
        return settings;
    }
}
