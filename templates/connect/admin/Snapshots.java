import java.util.*;
import java.util.concurrent.ExecutionException;
import java.util.regex.*;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/**
 * Confirms the snapshots that capture.sql has requested. Debezium only logs a request that it cannot serve. It reports each finished table
 * in the topic of its notifications, after that table's rows.
 */
record Snapshots(Database database, Records kafka) {
    private String topic() {
        return database.connector().setting("notification.sink.topic.name");
    }

    /** One partition keeps the notifications in order, and the workers may be unable to create a topic. */
    void createTopic() throws Difference, InterruptedException {
        try {
            if (kafka.partitions(List.of(topic())).isEmpty()) {
                kafka.admin.createTopics(List.of(new NewTopic(topic(), Optional.of(1), Optional.empty()))).all().get();
            }
        } catch (ExecutionException e) {
            throw Difference.pending("Kafka does not create the topic " + topic() + ": " + Clients.reason(e));
        }
    }

    /** Reads the new notifications, and returns the tables whose snapshot has not finished. */
    List<String> awaited() throws Exception {
        Map<TopicPartition, Records.Range> unread = kafka.ranges(kafka.partitions(List.of(topic())));
        long[] ends = new long[unread.size()];
        unread.forEach((partition, range) -> ends[partition.partition()] = range.to());
        Set<String> awaited = new TreeSet<>(database.column("SELECT name FROM {schema}.published WHERE awaits_snapshot"));
        if (!awaited.isEmpty()) {
            for (String stored : database.column("SELECT notified FROM {schema}.published WHERE notified IS NOT NULL LIMIT 1")) {
                List<Long> read = Pattern.compile("\\d+").matcher(stored).results().map(each -> Long.valueOf(each.group())).toList();
                // An offset beyond the end belongs to a former topic.
                unread.replaceAll((partition, range) -> partition.partition() < read.size() && read.get(partition.partition()) <= range.to()
                        ? new Records.Range(Math.max(range.from(), read.get(partition.partition())), range.to())
                        : range);
            }
            List<String> finished = new ArrayList<>();
            kafka.scan(unread, (partition, record) -> {
                String text = Records.text(record);
                if (text.contains("TABLE_SCAN_COMPLETED") && (text.contains("SUCCEEDED") || text.contains("EMPTY"))) {
                    awaited.stream().filter(table -> names(text, table)).forEach(finished::add);
                }
                return false;
            });
            for (String table : finished) {
                database.rows("UPDATE {schema}.published SET awaits_snapshot = false WHERE name = ?", table);
                Connectors.log("copied the rows of " + table);
                awaited.remove(table);
            }
        }
        database.rows("UPDATE {schema}.published SET notified = ? WHERE notified IS DISTINCT FROM ?", Arrays.toString(ends), Arrays.toString(ends));
        return List.copyOf(awaited);
    }

    /** The record has the format of the user's converter. JSON quotes a string, and Avro and Protobuf put its length before it. */
    private static boolean names(String text, String table) {
        int start = text.indexOf("scanned_collection") + "scanned_collection".length();
        int at = text.indexOf(table, start);
        return at >= 0 && at <= start + 3 && (text.charAt(at - 1) == '"'
                ? text.startsWith("\"", at + table.length())
                : List.of(table.length(), 2 * table.length()).contains((int) text.charAt(at - 1)) || table.length() > 63);
    }
}
