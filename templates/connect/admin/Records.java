import java.nio.ByteBuffer;
import java.time.*;
import java.util.*;
import java.util.concurrent.ExecutionException;
import java.util.function.*;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.*;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;

/** Reads the committed records of one Kafka cluster, in many partitions at once. */
final class Records implements AutoCloseable {
    private static final Duration LONGEST_SCAN = Duration.ofMinutes(5);

    /** The offsets from the first up to before the last. */
    record Range(long from, long to) {}

    final Admin admin;
    final Properties config;
    private final KafkaConsumer<byte[], byte[]> consumer;

    Records(Properties config) {
        this.config = config;
        Properties own = new Properties();
        own.putAll(config);
        own.putAll(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest", "allow.auto.create.topics", "false",
                "fetch.max.bytes", "2000000", "max.partition.fetch.bytes", "200000", "fetch.max.wait.ms", "20", "max.poll.records", "50"));
        consumer = new KafkaConsumer<>(own, new ByteArrayDeserializer(), new ByteArrayDeserializer());
        admin = Admin.create(config);
    }

    /** Returns the partitions of those topics that exist. */
    Set<TopicPartition> partitions(Collection<String> topics) throws ExecutionException, InterruptedException {
        Set<TopicPartition> partitions = new HashSet<>();
        for (var batch : Clients.batches(topics)) {
            for (var topic : admin.describeTopics(batch).topicNameValues().entrySet()) {
                try {
                    topic.getValue().get().partitions().forEach(each -> partitions.add(new TopicPartition(topic.getKey(), each.partition())));
                } catch (ExecutionException e) {
                    if (!(e.getCause() instanceof UnknownTopicOrPartitionException)) {
                        throw e;
                    }
                }
            }
        }
        return partitions;
    }

    /** A range ends before the first open transaction. */
    Map<TopicPartition, Range> ranges(Set<TopicPartition> partitions) {
        Map<TopicPartition, Range> ranges = new HashMap<>();
        Map<TopicPartition, Long> starts = consumer.beginningOffsets(partitions);
        consumer.endOffsets(partitions).forEach((partition, end) -> ranges.put(partition, new Range(starts.get(partition), end)));
        return ranges;
    }

    /** Returns the rest of each range from the first record that has at least the given timestamp. */
    Map<TopicPartition, Range> since(Map<TopicPartition, Range> ranges, Map<TopicPartition, Long> timestamps) {
        Map<TopicPartition, Range> rest = new HashMap<>(ranges);
        consumer.offsetsForTimes(timestamps).forEach((partition, found) -> rest.computeIfPresent(partition,
                (key, range) -> new Range(found == null ? range.to() : Math.max(range.from(), found.offset()), range.to())));
        return rest;
    }

    /** Shows the records of each range to the visitor, until it returns true. Returns the partitions in which it did. */
    Set<TopicPartition> scan(Map<TopicPartition, Range> ranges, BiPredicate<TopicPartition, ConsumerRecord<byte[], byte[]>> visitor) {
        Set<TopicPartition> open = new HashSet<>(ranges.keySet());
        open.removeIf(each -> ranges.get(each).from() >= ranges.get(each).to());
        consumer.assign(open);
        open.forEach(each -> consumer.seek(each, ranges.get(each).from()));
        Set<TopicPartition> found = new HashSet<>();
        Instant deadline = Instant.now().plus(LONGEST_SCAN);
        while (!open.isEmpty()) {
            if (Instant.now().isAfter(deadline)) {
                throw new TimeoutException("reading " + open.iterator().next() + " takes more than " + LONGEST_SCAN.toMinutes() + " minutes");
            }
            var records = consumer.poll(Duration.ofMillis(50));
            for (TopicPartition partition : records.partitions()) {
                if (records.records(partition).stream().anyMatch(each -> each.offset() < ranges.get(partition).to() && visitor.test(partition, each))) {
                    found.add(partition);
                }
            }
            // Transactions and compaction leave gaps, so a range can end without a record.
            List<TopicPartition> done = (records.isEmpty() ? open : records.partitions()).stream()
                    .filter(each -> found.contains(each) || consumer.position(each) >= ranges.get(each).to())
                    .toList();
            done.forEach(open::remove);
            // A paused partition would keep its fetched records in memory.
            if (!done.isEmpty()) {
                consumer.assign(open);
            }
        }
        return found;
    }

    /** Returns the first record of each range that has one. */
    <T> Map<TopicPartition, T> first(Map<TopicPartition, Range> ranges, Function<ConsumerRecord<byte[], byte[]>, T> kept) {
        Map<TopicPartition, T> first = new HashMap<>();
        scan(ranges, (partition, record) -> first.put(partition, kept.apply(record)) == null);
        return first;
    }

    /** Returns the last record of each range that has one. It reads backwards in growing windows. */
    <T> Map<TopicPartition, T> last(Map<TopicPartition, Range> ranges, Function<ConsumerRecord<byte[], byte[]>, T> kept) {
        Map<TopicPartition, T> last = new HashMap<>();
        Map<TopicPartition, Range> unread = new HashMap<>(ranges);
        for (long size = 2; !unread.isEmpty(); size *= 8) {
            Map<TopicPartition, Range> windows = new HashMap<>();
            for (var each : unread.entrySet()) {
                Range range = each.getValue();
                long from = Math.max(range.from(), range.to() - size);
                windows.put(each.getKey(), new Range(from, range.to()));
                each.setValue(new Range(range.from(), from));
            }
            scan(windows, (partition, record) -> {
                last.put(partition, kept.apply(record));
                return false;
            });
            unread.entrySet().removeIf(each -> last.containsKey(each.getKey()) || each.getValue().from() >= each.getValue().to());
        }
        return last;
    }

    /** Returns the value as text, in which the ASCII parts of any binary format stay readable. */
    static String text(ConsumerRecord<byte[], byte[]> record) {
        return record.value() == null ? "" : java.nio.charset.StandardCharsets.ISO_8859_1.decode(ByteBuffer.wrap(record.value())).toString();
    }

    @Override
    public void close() {
        consumer.close();
        admin.close(Duration.ZERO);
    }
}
