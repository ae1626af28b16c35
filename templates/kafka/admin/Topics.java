import java.util.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;

/** Creates the declared topics, and changes their partitions and settings. Other topics keep their settings, and so their records. */
record Topics(Admin admin, Declared declared, NavigableSet<String> obsolete, Report report) {
    static final String MIN_IN_SYNC = "cluster|min.insync.replicas";

    /** A controller refuses a request that needs more than 10,000 metadata records. */
    private static final int RECORDS = 2000;

    void reconcile(Set<String> existing) throws Exception {
        if (declared.items.containsKey(MIN_IN_SYNC) || obsolete.contains(MIN_IN_SYNC)) {
            setMinInSync();
        }
        int done = 0;
        for (var batch : Clients.batches(declared.topics, RECORDS, topic -> 1 + topic.partitions() + settings(topic.name()).size())) {
            System.out.println("progress: topic " + (done + 1) + " of " + declared.topics.size());
            create(batch.stream().filter(topic -> !existing.contains(topic.name())).toList());
            var old = batch.stream().filter(topic -> existing.contains(topic.name())).toList();
            if (!old.isEmpty()) {
                resize(old);
                configure(old);
            }
            done += batch.size();
        }
    }

    /** From 4.1 on, Kafka stores the first start's minimum, which overrides the brokers' configuration and cannot be deleted. */
    private void setMinInSync() throws Exception {
        ConfigResource cluster = new ConfigResource(ConfigResource.Type.BROKER, "");
        ConfigEntry wanted = new ConfigEntry("min.insync.replicas", declared.minInSync);
        ConfigEntry stored = admin.describeConfigs(List.of(cluster)).all().get().get(cluster).get(wanted.name());
        if (stored != null && !wanted.value().equals(stored.value())) {
            var result = admin.incrementalAlterConfigs(Map.of(cluster, List.of(new AlterConfigOp(wanted, AlterConfigOp.OpType.SET))));
            report.await("set min.insync.replicas to " + wanted.value(), result.all(), List.of(MIN_IN_SYNC));
        }
    }

    private static Set<String> configItems(NavigableSet<String> items, String topic) {
        String prefix = Ledger.item("config", topic, "");
        return items.subSet(prefix, prefix + Character.MAX_VALUE);
    }

    private Map<String, String> settings(String topic) {
        Map<String, String> settings = new TreeMap<>();
        configItems(declared.items.navigableKeySet(), topic).forEach(item -> settings.put(Ledger.fields(item)[2], declared.items.get(item)));
        return settings;
    }

    private void create(List<Declared.Topic> topics) throws Exception {
        var results = admin.createTopics(topics.stream()
                .map(topic -> new NewTopic(topic.name(), Optional.of(topic.partitions()), topic.factor()).configs(settings(topic.name())))
                .toList()).values();
        for (Declared.Topic topic : topics) {
            report.await("created the topic " + topic.name(), results.get(topic.name()), List.of());
        }
    }

    private void resize(List<Declared.Topic> topics) throws Exception {
        var moving = admin.listPartitionReassignments().reassignments().get();
        var actual = admin.describeTopics(topics.stream().map(Declared.Topic::name).toList()).allTopicNames().get();
        Map<String, NewPartitions> more = new TreeMap<>();
        for (Declared.Topic topic : topics) {
            List<TopicPartitionInfo> partitions = actual.get(topic.name()).partitions();
            int count = partitions.size();
            if (count < topic.partitions()) {
                more.put(topic.name(), NewPartitions.increaseTo(topic.partitions()));
            } else if (count > topic.partitions()) {
                report.add("warning", "the topic " + topic.name() + " has " + count + " partitions instead of " + topic.partitions(),
                        "declare " + count + ", because Kafka cannot remove partitions");
            }
            // Replicas that are still being added do not count.
            checkFactor(topic, partitions.stream().mapToInt(partition -> {
                var move = moving.get(new TopicPartition(topic.name(), partition.partition()));
                return move == null ? partition.replicas().size() : move.replicas().size() - move.addingReplicas().size();
            }).summaryStatistics());
        }
        var results = admin.createPartitions(more).values();
        for (String topic : more.keySet()) {
            report.await("raised the topic " + topic + " to " + more.get(topic).totalCount() + " partitions", results.get(topic), List.of());
        }
    }

    /** Reports another replication factor. Only a reassignment changes it, and that needs a throttle. */
    private void checkFactor(Declared.Topic topic, IntSummaryStatistics replicas) {
        int factor = topic.factor().map(Short::intValue).orElse(declared.defaultFactor);
        int low = replicas.getMin();
        int high = replicas.getMax();
        String has = (low == high ? "" : "a partition of ") + "the topic " + topic.name() + " has replication factor ";
        String fix = "statefulstack rebalance {stack} --factor " + topic.name() + "=" + factor;
        if (low < factor && topic.factor().isEmpty()) {
            report.add("warning", has + low + " instead of the default " + factor, fix);
        } else if (low < factor) {
            report.add("error", has + low + " instead of " + factor, fix);
        } else if (high > factor && topic.factor().isPresent()) {
            report.add("warning", has + high + " instead of " + factor, "declare " + high + ", or remove replicas: " + fix);
        }
    }

    private void configure(List<Declared.Topic> topics) throws Exception {
        List<ConfigResource> resources = topics.stream()
                .map(topic -> new ConfigResource(ConfigResource.Type.TOPIC, topic.name()))
                .filter(topic -> !settings(topic.name()).isEmpty() || !configItems(obsolete, topic.name()).isEmpty())
                .toList();
        var actual = admin.describeConfigs(resources).all().get();
        Map<ConfigResource, Collection<AlterConfigOp>> changes = new LinkedHashMap<>();
        resources.forEach(topic -> changes.put(topic, changes(topic.name(), actual.get(topic))));
        changes.values().removeIf(Collection::isEmpty);
        var results = admin.incrementalAlterConfigs(changes).values();
        for (ConfigResource topic : changes.keySet()) {
            report.await("changed the settings of the topic " + topic.name(), results.get(topic), configItems(obsolete, topic.name()));
        }
    }

    /** A value that the topic only inherits from the brokers counts as not set. */
    private List<AlterConfigOp> changes(String topic, Config actual) {
        Map<String, String> own = new HashMap<>();
        actual.entries().stream()
                .filter(entry -> entry.source() == ConfigEntry.ConfigSource.DYNAMIC_TOPIC_CONFIG)
                .forEach(entry -> own.put(entry.name(), entry.value()));
        List<AlterConfigOp> changes = new ArrayList<>();
        settings(topic).forEach((key, value) -> {
            if (!value.equals(own.get(key))) {
                changes.add(new AlterConfigOp(new ConfigEntry(key, value), AlterConfigOp.OpType.SET));
            }
        });
        configItems(obsolete, topic).stream().map(item -> Ledger.fields(item)[2]).filter(own::containsKey)
                .forEach(key -> changes.add(new AlterConfigOp(new ConfigEntry(key, ""), AlterConfigOp.OpType.DELETE)));
        return changes;
    }
}
