import com.fasterxml.jackson.databind.JsonNode;
import java.time.*;
import java.util.*;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Runs a mirror's connector, and logs whether clients can move to the target. */
record Mirror(Connector connector, Admin source, Admin target) {
    /** MirrorMaker counts as running even if it cannot reach the source. */
    static void run(Connector connector) throws Exception {
        start(connector);
        try (Admin source = Admin.create(connector.resolved("source.cluster."));
                Admin target = Admin.create(connector.resolved("target.cluster."))) {
            Connectors.log(connector.name() + " is " + new Mirror(connector, source, target).state());
        } catch (ExecutionException | KafkaException e) {
            throw Difference.error(
                    "its clusters cannot be compared: " + Clients.reason(e), "check the source's address, credentials and ACLs", 120);
        }
    }

    /** MirrorMaker tries only once to create its topics, and stalls for good if the target's Job has not added its ACLs by then. */
    static void start(Connector connector) throws Exception {
        String alias = connector.setting("source.cluster.alias");
        try (Admin target = Admin.create(connector.resolved("target.cluster."))) {
            List<NewTopic> topics = new ArrayList<>();
            for (String name : List.of("mm2-offset-syncs." + alias + ".internal", alias + ".checkpoints.internal")) {
                topics.add(new NewTopic(name, Optional.of(1), Optional.empty()).configs(Map.of("cleanup.policy", "compact")));
            }
            Set<String> existing = target.listTopics().names().get();
            topics.removeIf(topic -> existing.contains(topic.name()));
            target.createTopics(topics).all().get();
        } catch (ExecutionException | KafkaException e) {
            throw Difference.pending("the target does not create its internal topics: " + Clients.reason(e));
        }
        connector.run();
    }

    private String state() throws Exception {
        List<String> topics = source.listTopics().names().get().stream().filter(topic -> selects("topics", topic)).toList();
        if (topics.isEmpty()) {
            return "idle: the source shows no topic to copy";
        }
        connector.requireTask();
        Set<TopicPartition> partitions = new HashSet<>();
        source.describeTopics(topics).allTopicNames().get().forEach((topic, description) ->
                description.partitions().forEach(each -> partitions.add(new TopicPartition(topic, each.partition()))));
        Map<TopicPartition, Long> copied = new HashMap<>();
        for (JsonNode each : connector.api().call("GET", connector.path() + "/offsets").path("offsets")) {
            copied.put(new TopicPartition(each.at("/partition/topic").asText(), each.at("/partition/partition").asInt()),
                    each.at("/offset/offset").asLong());
        }
        copied.keySet().retainAll(partitions);
        Optional<TopicPartition> behind = uncopied(partitions, copied);
        if (behind.isPresent()) {
            return "behind: " + behind.get() + " has records to copy";
        }
        List<String> groups = groupsWithoutOffsets(copied.keySet());
        return groups.isEmpty() ? "ready for the cutover" : "behind: all records are copied, but not the offsets of the groups " + groups;
    }

    private boolean selects(String key, String name) {
        return matches(key, name) && !matches(key + ".exclude", name);
    }

    private boolean matches(String key, String name) {
        return name.matches(connector.setting(key).strip().replaceAll("\\s*,\\s*", "|"));
    }

    /** Reads on from the last copied record. Offsets alone prove nothing, because transactions leave gaps. */
    private Optional<TopicPartition> uncopied(Set<TopicPartition> partitions, Map<TopicPartition, Long> copied) throws Exception {
        Map<TopicPartition, OffsetSpec> latest = new HashMap<>();
        partitions.forEach(each -> latest.put(each, OffsetSpec.latest()));
        // Unlike the consumer's end offsets, these include what waits behind an open transaction.
        var ends = source.listOffsets(latest).all().get();
        Properties config = connector.resolved("source.cluster.");
        config.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest", "fetch.max.bytes", "1000000"));
        try (var consumer = new KafkaConsumer<>(config, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.assign(partitions);
            copied.forEach((partition, offset) -> consumer.seek(partition, offset + 1));
            Instant deadline = Instant.now().plusSeconds(30);
            while (true) {
                Optional<TopicPartition> unread = consumer.poll(Duration.ofSeconds(1)).partitions().stream().findAny();
                if (unread.isPresent()) {
                    return unread;
                }
                unread = partitions.stream().filter(each -> consumer.position(each) != ends.get(each).offset()).findAny();
                if (unread.isEmpty() || Instant.now().isAfter(deadline)) {
                    return unread;
                }
            }
        }
    }

    /** Such a group would start where auto.offset.reset says, which by default skips all records. */
    @SuppressWarnings({"deprecation", "removal"}) // Kafka 4.0 has no listGroups.
    private List<String> groupsWithoutOffsets(Set<TopicPartition> copied) throws Exception {
        List<String> groups = new ArrayList<>();
        for (var group : source.listConsumerGroups().all().get()) {
            if (selects("groups", group.groupId())) {
                Set<TopicPartition> read = committed(source, group.groupId());
                read.retainAll(copied);
                if (!read.isEmpty() && !committed(target, group.groupId()).containsAll(read)) {
                    groups.add(group.groupId());
                }
            }
        }
        return groups;
    }

    private static Set<TopicPartition> committed(Admin cluster, String group) throws Exception {
        var offsets = new HashMap<>(cluster.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get());
        offsets.values().removeIf(Objects::isNull);
        return offsets.keySet();
    }
}
