import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.*;

/** One reading of offsets and lag, with the metric names of kafka_exporter. A value that cannot be read has no series. */
final class LagMetrics {
    private final Admin admin;
    private final Map<String, StringBuilder> families = new TreeMap<>();
    private final Map<TopicPartition, Long> ends = new HashMap<>();

    LagMetrics(Admin admin) {
        this.admin = admin;
    }

    String read() throws Exception {
        Collection<Node> brokers = admin.describeCluster().nodes().get();
        add("brokers", "", brokers.size());
        brokers.forEach(node -> add("broker_info", label("address", node.host() + ":" + node.port()) + "," + label("id", node.id()), 1));
        List<TopicPartition> online = new ArrayList<>();
        for (var batch : Clients.batches(admin.listTopics(new ListTopicsOptions().listInternal(true)).names().get())) {
            for (var topic : admin.describeTopics(batch).topicNameValues().values()) {
                answer(topic).ifPresent(description -> addTopic(description, online));
            }
        }
        // Starts, then commits, then ends: in this order, a healthy group's offset lies between the other two.
        offsets(online, OffsetSpec.earliest()).forEach((partition, start) -> add("topic_partition_oldest_offset", labels(partition), start));
        Map<String, Map<TopicPartition, Long>> commits = new TreeMap<>();
        Groups groups = new Groups(admin);
        Map<String, String> types = groups.list();
        for (var batch : Clients.batches(types.keySet())) {
            var offsets = groups.askOffsets(batch, types);
            var descriptions = groups.askMembers(batch, types);
            for (String group : batch) {
                for (Object committed : answer(offsets.get(group)).stream().toList()) {
                    commits.put(group, Groups.offsets(committed));
                }
                for (Object description : answer(descriptions.get(group)).stream().toList()) {
                    add("consumergroup_members", label("consumergroup", group), Groups.members(description));
                }
            }
        }
        ends.putAll(offsets(online, OffsetSpec.latest()));
        ends.forEach((partition, end) -> add("topic_partition_current_offset", labels(partition), end));
        commits.forEach(this::addGroup);
        return String.join("", families.values());
    }

    private void addTopic(TopicDescription topic, List<TopicPartition> online) {
        add("topic_partitions", label("topic", topic.name()), topic.partitions().size());
        for (TopicPartitionInfo info : topic.partitions()) {
            TopicPartition partition = new TopicPartition(topic.name(), info.partition());
            String labels = labels(partition);
            int leader = info.leader() == null ? -1 : info.leader().id();
            add("topic_partition_leader", labels, leader);
            add("topic_partition_leader_is_preferred", labels, leader == info.replicas().get(0).id() ? 1 : 0);
            add("topic_partition_replicas", labels, info.replicas().size());
            add("topic_partition_in_sync_replica", labels, info.isr().size());
            add("topic_partition_under_replicated_partition", labels, info.isr().size() < info.replicas().size() ? 1 : 0);
            if (leader >= 0) {
                online.add(partition);
            }
        }
    }

    private void addGroup(String name, Map<TopicPartition, Long> commits) {
        String group = label("consumergroup", name) + ",";
        Map<String, Long> offsets = new TreeMap<>();
        Map<String, Long> lags = new TreeMap<>();
        Set<String> incomplete = new HashSet<>();
        commits.forEach((partition, commit) -> {
            add("consumergroup_current_offset", group + labels(partition), commit);
            offsets.merge(partition.topic(), commit, Long::sum);
            if (ends.containsKey(partition)) {
                long lag = Math.max(0, ends.get(partition) - commit);
                add("consumergroup_lag", group + labels(partition), lag);
                lags.merge(partition.topic(), lag, Long::sum);
            } else {
                incomplete.add(partition.topic());
            }
        });
        lags.keySet().removeAll(incomplete);
        offsets.forEach((topic, sum) -> add("consumergroup_current_offset_sum", group + label("topic", topic), sum));
        lags.forEach((topic, sum) -> add("consumergroup_lag_sum", group + label("topic", topic), sum));
    }

    private Map<TopicPartition, Long> offsets(List<TopicPartition> partitions, OffsetSpec spec) throws InterruptedException {
        Map<TopicPartition, OffsetSpec> specs = new HashMap<>();
        partitions.forEach(partition -> specs.put(partition, spec));
        ListOffsetsResult result = admin.listOffsets(specs);
        Map<TopicPartition, Long> offsets = new HashMap<>();
        for (TopicPartition partition : partitions) {
            answer(result.partitionResult(partition)).ifPresent(info -> offsets.put(partition, info.offset()));
        }
        return offsets;
    }

    /** A topic or group that is unavailable or has just been deleted does not hide the others. */
    private static <T> Optional<T> answer(Future<T> future) throws InterruptedException {
        try {
            return Optional.of(future.get());
        } catch (ExecutionException e) {
            System.out.println("skipped: " + Clients.reason(e));
            return Optional.empty();
        }
    }

    private void add(String name, String labels, long value) {
        families.computeIfAbsent(name, first -> new StringBuilder("# TYPE kafka_" + name + " gauge\n"))
                .append("kafka_" + name + (labels.isEmpty() ? "" : "{" + labels + "}") + " " + value + "\n");
    }

    private static String labels(TopicPartition partition) {
        return label("partition", partition.partition()) + "," + label("topic", partition.topic());
    }

    private static String label(String name, Object value) {
        return name + "=\"" + value.toString().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + "\"";
    }
}
