import com.fasterxml.jackson.databind.JsonNode;
import java.util.*;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.*;

/** Runs a mirror: creates its topics, starts its connector, and lets {@link Cutover} judge the target. */
record Mirror(Connector connector, Records source, Records target) {
    private static final Map<String, Pattern> patterns = new HashMap<>();

    /** MirrorMaker counts as running even if it cannot reach the source. */
    static void run(Connector connector) throws Exception {
        try (Records source = new Records(connector.resolved("source.cluster."));
                Records target = new Records(connector.resolved("target.cluster."))) {
            MirrorTopics.createInternal(connector, target.admin);
            new Mirror(connector, source, target).run();
        } catch (ExecutionException | KafkaException e) {
            throw Difference.error(
                    "its clusters cannot be compared: " + Clients.reason(e), "check the source's address, credentials and ACLs. If one topic takes too long, add it to the mirror's " + Cutover.PARTIAL, 120);
        }
    }

    /** Runs the connector that copies the offsets. It has no task while the source has no group. */
    static void runOffsets(Connector connector) throws Exception {
        try (Admin target = Admin.create(connector.resolved("target.cluster."))) {
            MirrorTopics.createInternal(connector, target);
        } catch (KafkaException e) {
            throw Difference.pending("the target does not answer: " + Clients.reason(e));
        }
        connector.run();
    }

    private void run() throws Exception {
        Set<String> all = new TreeSet<>(source.admin.listTopics().names().get());
        List<String> topics = all.stream().filter(topic -> selects("topics", topic)).toList();
        Set<TopicPartition> partitions = source.partitions(topics);
        Map<String, TopicSettings> settings = TopicSettings.of(source.admin, topics);
        new MirrorTopics(this, settings).prepare(partitions);
        Cutover cutover = new Cutover(this, partitions, settings);
        // A limit that is too low may be the reason for a failed task, so this comes first.
        cutover.compareTopics(all);
        connector.run();
        if (topics.isEmpty()) {
            connector.note(connector.name() + " is idle: the source shows no topic to copy");
            return;
        }
        connector.requireTask();
        cutover.compareRecords(copied());
    }

    /** Returns the source's offset of the last record that the target has acknowledged. */
    private Map<TopicPartition, Long> copied() throws Exception {
        Map<TopicPartition, Long> copied = new HashMap<>();
        for (JsonNode each : connector.offsets()) {
            copied.put(new TopicPartition(each.at("/partition/topic").asText(), each.at("/partition/partition").asInt()),
                    each.at("/offset/offset").asLong());
        }
        return copied;
    }

    /** IdentityReplicationPolicy takes these names for its own heartbeats. */
    String copyOf(String topic) {
        return topic.endsWith("heartbeats") ? connector.setting("source.cluster.alias") + "." + topic : topic;
    }

    TopicPartition copyOf(TopicPartition partition) {
        return new TopicPartition(copyOf(partition.topic()), partition.partition());
    }

    boolean selects(String key, String name) {
        return matches(connector.setting(key), name) && !matches(connector.setting(key + ".exclude"), name);
    }

    /** Whether one of the regular expressions in a list matches the whole name. */
    static boolean matches(String list, String name) {
        return patterns.computeIfAbsent(list, key -> Pattern.compile(list.strip().replaceAll("\\s*,\\s*", "|"))).matcher(name).matches();
    }
}
