import java.sql.SQLException;
import java.util.*;
import java.util.concurrent.ExecutionException;
import java.util.regex.Pattern;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.TopicPartition;

/**
 * Confirms snapshots by Debezium's notifications, which follow the rows through the same queue. Debezium only logs a request that it cannot
 * serve. After a restart, it does not continue a blocking snapshot, or a first one that had not reached a table.
 */
record Snapshots(Database database, Records kafka) {
    /** @param awaited the tables whose requested snapshot has not finished */
    record State(List<String> awaited, boolean isRunning) {}

    private record Notification(long time, String text) {}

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

    /** Reads the new notifications, and requests again what a restart has cut short. */
    State read() throws Exception {
        Map<TopicPartition, Records.Range> ranges = kafka.ranges(kafka.partitions(List.of(topic())));
        Set<String> awaited = new TreeSet<>(database.column("SELECT name FROM {schema}.published WHERE awaits_snapshot"));
        boolean isRunning = false;
        boolean isUnfinished = false;
        boolean isAbandoned = false;
        for (String text : unread(ranges)) {
            if (text.contains("TABLE_SCAN_COMPLETED")) {
                for (String table : List.copyOf(awaited)) {
                    if (names(text, table) && (text.contains("SUCCEEDED") || text.contains("EMPTY"))) {
                        database.rows("UPDATE {schema}.published SET awaits_snapshot = false WHERE name = ?", table);
                        Connectors.log("copied the rows of " + table);
                        awaited.remove(table);
                    }
                }
            } else {
                isAbandoned |= isUnfinished && text.contains("SKIPPED");
                isRunning = text.contains("STARTED");
                isUnfinished = isRunning || text.contains("ABORTED");
            }
        }
        if (isAbandoned && !isUnfinished) {
            // With an awaited table, it was that table's blocking snapshot.
            boolean isFirst = awaited.isEmpty() && !database.connector().setting("snapshot.mode").equals("no_data");
            awaited.addAll(isFirst ? database.tables("published") : List.of());
            database.rows("SELECT {schema}.snapshot(name) FROM unnest(string_to_array(?, ',')) name", String.join(",", awaited));
            Connectors.log("a restart has cut a snapshot short, so these tables are copied again: " + awaited);
            database.connector().forgetProgress();
        }
        // The next run must see the start of an unfinished snapshot too.
        if (!isUnfinished) {
            long[] ends = new long[ranges.size()];
            ranges.forEach((partition, range) -> ends[partition.partition()] = range.to());
            database.rows("UPDATE {schema}.published SET notified = ? WHERE notified IS DISTINCT FROM ?", Arrays.toString(ends), Arrays.toString(ends));
        }
        return new State(List.copyOf(awaited), isRunning);
    }

    /** Returns the ends of tables, and the starts and ends of first and blocking snapshots, which Debezium both calls initial. */
    private List<String> unread(Map<TopicPartition, Records.Range> ranges) throws SQLException {
        Map<TopicPartition, Records.Range> unread = new HashMap<>(ranges);
        for (String stored : database.column("SELECT notified FROM {schema}.published WHERE notified IS NOT NULL LIMIT 1")) {
            List<Long> read = Pattern.compile("\\d+").matcher(stored).results().map(each -> Long.valueOf(each.group())).toList();
            // An offset beyond the end belongs to a former topic.
            unread.replaceAll((partition, range) -> partition.partition() < read.size() && read.get(partition.partition()) <= range.to()
                    ? new Records.Range(Math.max(range.from(), read.get(partition.partition())), range.to())
                    : range);
        }
        List<Notification> found = new ArrayList<>();
        kafka.scan(unread, (partition, record) -> {
            String text = Records.text(record);
            if (text.contains("TABLE_SCAN_COMPLETED") || (text.contains("Initial Snapshot") && !text.contains("IN_PROGRESS") && !text.contains("TABLE_CHUNK"))) {
                // Each has the list of all tables, which would make the memory grow with its square.
                found.add(new Notification(record.timestamp(), text.replaceAll("data_collections\\W{1,4}(?:[\\w-]+[.][\\w-]+,)++", "")));
            }
            return false;
        });
        found.sort(Comparator.comparingLong(each -> ranges.size() > 1 ? each.time() : 0));
        return found.stream().map(Notification::text).toList();
    }

    /** The record has the format of the user's converter: JSON, a struct as text, or Avro and Protobuf, which put a string's length first. */
    private static boolean names(String text, String table) {
        int start = text.indexOf("scanned_collection") + "scanned_collection".length();
        int at = text.indexOf(table, start);
        if (at < 0 || at > start + 3) {
            return false;
        }
        char before = text.charAt(at - 1);
        String after = text.substring(at + table.length());
        return before == '"' && after.startsWith("\"") || before == '=' && (after.startsWith(",") || after.startsWith("}"))
                || before == table.length() || before == 2 * table.length() || (table.length() > 63 && before == 1);
    }
}
