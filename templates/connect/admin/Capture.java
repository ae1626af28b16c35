import com.fasterxml.jackson.databind.JsonNode;
import java.sql.SQLException;
import java.util.*;

/** Publishes a capture's tables with the functions that PostgreSQL's Job has created, runs its connector, and confirms the result. */
record Capture(Connector connector, Database database, Records kafka) {
    private static final String NEW_SNAPSHOT = "take a new snapshot, as the page about Kafka Connect describes";

    /** The end of the WAL, and the bytes that the slot has decoded. */
    private record Mark(long position, long decoded) {}

    static void run(Connector connector) throws Exception {
        try (Database database = Database.open(connector); Records kafka = connector.kafka()) {
            new Capture(connector, database, kafka).run();
        }
    }

    private void run() throws Exception {
        if (!database.column("SHOW wal_level").contains("logical")) {
            throw Difference.pending("the primary has not restarted with wal_level=logical");
        }
        if (!String.join(",", database.tables("%")).equals(connector.setting("table.include.list").replace("[.]", "."))
                || database.column("SELECT 1 WHERE to_regproc('{schema}.set_full_identity') IS NOT NULL").isEmpty()) {
            throw Difference.pending("PostgreSQL's Job has not declared its tables");
        }
        if (database.hasSlot("invalidation_reason IS NOT NULL") || (!database.hasSlot("true") && !connector.offsets().isEmpty())) {
            throw Difference.failure("changes are missing, because the slot " + database.name() + " is lost", NEW_SNAPSHOT, 0);
        }
        Tables tables = new Tables(database);
        Snapshots snapshots = new Snapshots(database, kafka);
        snapshots.createTopic();
        if (!database.hasSlot("true")) {
            tables.check();
            tables.setIdentities();
            publish();
        }
        tables.watch();
        connector.run();
        connector.requireTask();
        // An earlier notification must not confirm the request that follows.
        snapshots.read();
        if (!database.tables("unpublished").isEmpty()) {
            tables.checkKinds("unpublished");
            awaitTableList();
        }
        tables.setIdentities();
        publish();
        tables.watch();
        tables.reportPlaceholders();
        tables.reportGaps();
        tables.checkColumns();
        tables.check();
        confirm(snapshots);
    }

    /** A task with the former list would ignore the request for the new table's snapshot. */
    private void awaitTableList() throws Exception {
        String list = connector.api().call("GET", connector.path() + "/tasks").at("/0/config/table.include.list").asText();
        if (!list.equals(connector.setting("table.include.list"))) {
            throw Difference.pending("its task has the former list of tables");
        }
        if (!database.hasSlot("active")) {
            throw Difference.error("a new table waits until it streams changes", "wait for the end of its snapshot", 180);
        }
        connector.api().call("POST", connector.path() + "/tasks/0/restart");
        connector.forgetProgress();
    }

    /** The publication also has the tables for heartbeats and signals. */
    private void publish() throws SQLException {
        int published = database.column("SELECT prrelid FROM pg_publication_rel JOIN pg_publication p ON p.oid = prpubid WHERE pubname = ?", database.name()).size();
        if (!database.tables("unpublished").isEmpty() || published != database.tables("published").size() + 2) {
            database.column("SELECT {schema}.publish()");
            Connectors.log("published " + database.tables("published"));
        }
    }

    /** Connect stores an offset when Kafka has all records before it. The heartbeats move it also in a quiet database. */
    private void confirm(Snapshots snapshots) throws Exception {
        Snapshots.State state = snapshots.read();
        Progress progress = connector.progress();
        Mark mark = progress.mark(() -> new Mark(Long.parseLong(database.column("SELECT pg_current_wal_lsn() - '0/0'").get(0)), decoded()));
        JsonNode offset = connector.offsets().path(0).path("offset");
        if (state.isRunning() || offset.has("incremental_snapshot_collections")) {
            progress.require(written(), "its snapshot is not complete");
            connector.add(Difference.warning("its snapshot is still running", "wait; the CronJob confirms its end", 0));
            return;
        }
        if (!hasHeartbeats()) {
            // A task that cannot connect counts as running.
            if (!database.hasSlot("active")) {
                throw Difference.error("it does not stream changes", "read the workers' logs", 180);
            }
        } else if (offset.path("lsn").asLong() < mark.position() || isOfFirstSnapshot(offset)) {
            requireProgress(offset, mark);
            if (!state.awaited().isEmpty()) {
                connector.add(Difference.warning("the snapshot of " + state.awaited() + " waits behind other changes", "wait; the CronJob confirms its end", 0));
            }
            return;
        }
        for (String table : state.awaited()) {
            connector.add(Difference.error("Debezium has not confirmed the snapshot of " + table + ", so its existing rows may be missing",
                    "find the cause in the workers' logs, and request it again: " + database.command("SELECT {schema}.snapshot('" + table + "')"), 90));
        }
    }

    private static boolean isOfFirstSnapshot(JsonNode offset) {
        return offset.path("snapshot").asText().equals("INITIAL") && !offset.path("snapshot_completed").asBoolean();
    }

    /** PostgreSQL sends nothing while it decodes a large transaction, even one of other tables. A blocked task would stop it sooner. */
    private void requireProgress(JsonNode offset, Mark mark) throws Exception {
        try {
            connector.progress().require(offset, "it has changes to send");
        } catch (Difference e) {
            throw e.patienceSeconds == 0 && decoded() - mark.decoded() > 100_000_000
                    ? Difference.warning("it waits while PostgreSQL decodes large transactions", "wait; the CronJob checks it again", 0)
                    : e;
        }
    }

    private long decoded() throws SQLException {
        return Long.parseLong(database.column("SELECT coalesce(sum(total_bytes + spill_bytes), 0) FROM pg_stat_replication_slots WHERE slot_name = ?", database.name()).get(0));
    }

    private boolean hasHeartbeats() {
        return connector.setting("heartbeat.interval.ms").strip().matches("[1-9]\\d{0,4}");
    }

    /** The offset stands still during a snapshot, but the tables' topics grow. */
    private Object written() throws Exception {
        List<String> topics = new ArrayList<>();
        connector.api().call("GET", connector.path() + "/topics").path(connector.name()).path("topics").forEach(each -> topics.add(each.asText()));
        topics.removeIf(topic -> topic.equals(connector.setting("topic.heartbeat.prefix") + "." + connector.setting("topic.prefix")));
        return kafka.ranges(kafka.partitions(topics)).values().stream().mapToLong(Records.Range::to).sum();
    }
}
