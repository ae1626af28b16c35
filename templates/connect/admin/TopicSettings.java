import java.util.*;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.config.ConfigResource;

/** The effective settings of a topic: its own, and those that it inherits from the brokers. */
record TopicSettings(Config config) {
    static final String SIZE = "max.message.bytes";

    /** Decide which records a topic accepts, and how long it keeps them. A higher number never keeps less. */
    static final List<String> LIMITS = List.of(
            "retention.ms", "retention.bytes", "delete.retention.ms", "min.compaction.lag.ms", SIZE, "message.timestamp.after.max.ms");

    static final String POLICY = "cleanup.policy";

    static Map<String, TopicSettings> of(Admin cluster, Collection<String> topics) throws ExecutionException, InterruptedException {
        Map<String, TopicSettings> all = new HashMap<>();
        for (var batch : Clients.batches(topics)) {
            cluster.describeConfigs(batch.stream().map(TopicSettings::resource).toList()).all().get()
                    .forEach((topic, config) -> all.put(topic.name(), new TopicSettings(config)));
        }
        return all;
    }

    static ConfigResource resource(String topic) {
        return new ConfigResource(ConfigResource.Type.TOPIC, topic);
    }

    /** Returns an empty string if the brokers do not have the setting. */
    String get(String key) {
        return config.get(key) == null ? "" : Objects.requireNonNullElse(config.get(key).value(), "");
    }

    boolean isOwn(String key) {
        return config.get(key) != null && config.get(key).source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG;
    }

    long limit(String key) {
        long limit = get(key).isEmpty() ? -1 : Long.parseLong(get(key));
        return limit < 0 || (key.startsWith("retention.") && !deletes()) ? Long.MAX_VALUE : limit;
    }

    boolean deletes() {
        return get(POLICY).contains("delete");
    }

    boolean compacts() {
        return get(POLICY).contains("compact");
    }

    boolean keepsTimestamps() {
        return !get("message.timestamp.type").equals("LogAppendTime");
    }

    /** Returns the timestamp before which the brokers may delete records at any moment; 0 if they never do. */
    long expiry() {
        long retention = limit("retention.ms");
        return Math.max(0, System.currentTimeMillis() - retention + Math.min(retention / 10, 300_000));
    }

    /** Returns the keys with which this topic keeps or accepts less than the source. */
    List<String> lessThan(TopicSettings source) {
        List<String> keys = new ArrayList<>();
        if ((deletes() && !source.deletes()) || (compacts() && !source.compacts())) {
            keys.add(POLICY);
        }
        for (String key : LIMITS) {
            boolean applies = key.startsWith("retention.") ? source.deletes() : !key.matches("delete.*|.*compaction.*") || compacts();
            if (applies && !source.get(key).isEmpty() && limit(key) < source.limit(key)) {
                keys.add(key);
            }
        }
        return keys;
    }

    /** Returns all keys of the policy and the limits that have another value in the source. */
    List<String> otherThan(TopicSettings source) {
        List<String> keys = new ArrayList<>(LIMITS);
        keys.removeIf(key -> source.get(key).isEmpty() || get(key).isEmpty() || source.get(key).equals(get(key)));
        if (deletes() != source.deletes() || compacts() != source.compacts()) {
            keys.add(0, POLICY);
        }
        return keys;
    }
}
