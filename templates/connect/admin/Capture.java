import java.sql.*;
import java.util.*;

/** Publishes a capture's tables with the functions that PostgreSQL's Job has created, and runs its connector. */
record Capture(Connector connector, Connection database, String name) {
    private static final String NEW_SNAPSHOT = "take a new snapshot, as the page about Kafka Connect describes";

    static void run(Connector connector) throws Exception {
        Properties login = connector.resolved("database.");
        login.putAll(connector.resolved("driver."));
        String url = "jdbc:postgresql://" + login.get("hostname") + ":" + login.get("port") + "/" + login.get("dbname");
        try (Connection database = DriverManager.getConnection(url, login)) {
            new Capture(connector, database, connector.setting("slot.name")).run();
        }
    }

    private void run() throws Exception {
        if (!column("SHOW wal_level").contains("logical")) {
            throw Difference.pending("the primary has not restarted with wal_level=logical");
        }
        if (!String.join(",", tables("%")).equals(connector.setting("table.include.list").replace("[.]", "."))) {
            throw Difference.pending("PostgreSQL's Job has not declared its tables");
        }
        if (hasSlot("invalidation_reason IS NOT NULL") || (!hasSlot("true") && hasPosition())) {
            throw Difference.failure("changes are missing, because the slot " + name + " is lost", NEW_SNAPSHOT, 0);
        }
        if (!hasSlot("true")) {
            checkTables();
            publish();
        }
        connector.run();
        connector.requireTask();
        if (!tables("unpublished").isEmpty()) {
            awaitTableList();
        }
        publish();
        checkTables();
        for (String table : column("SELECT name FROM " + name + ".published WHERE has_gap")) {
            throw Difference.error(
                    "the table " + table + " was replaced. Its rows are copied again, but the changes in between are missing",
                    "check its consumers, and confirm with: statefulstack shell " + server() + " -- psql "
                            + connector.setting("database.dbname") + " -c 'UPDATE " + name + ".published SET has_gap = false'",
                    0);
        }
        // A task that cannot connect counts as running.
        if (!hasSlot("active")) {
            throw Difference.warning("it does not stream changes", "wait for the end of its snapshot, or read the workers' logs", 180);
        }
    }

    private String server() {
        String[] labels = connector.setting("database.hostname").split("[.]");
        return labels[0] + " -n " + labels[1];
    }

    private boolean hasPosition() throws Exception {
        return !connector.live().isMissingNode()
                && !connector.api().call("GET", connector.path() + "/offsets").path("offsets").isEmpty();
    }

    /** A task with the former list would ignore the request for the new table's snapshot. */
    private void awaitTableList() throws Exception {
        String list = connector.api().call("GET", connector.path() + "/tasks").at("/0/config/table.include.list").asText();
        if (!list.equals(connector.setting("table.include.list"))) {
            throw Difference.pending("its task has the former list of tables");
        }
        if (!hasSlot("active")) {
            throw Difference.error("a new table waits until it streams changes", "wait for the end of its snapshot", 180);
        }
        connector.api().call("POST", connector.path() + "/tasks/0/restart");
    }

    /** The publication also has the tables for heartbeats and signals. */
    private void publish() throws SQLException {
        int published = column("SELECT prrelid FROM pg_publication_rel JOIN pg_publication p ON p.oid = prpubid WHERE pubname = '" + name + "'").size();
        if (!tables("unpublished").isEmpty() || published != tables("published").size() + 2) {
            column("SELECT " + name + ".publish()");
            Connectors.log("published " + tables("published"));
        }
    }

    private void checkTables() throws Difference, SQLException {
        for (String table : tables("anonymous")) {
            throw Difference.failure(
                    "the table " + table + " has no usable replica identity, so publishing it would make UPDATE and DELETE fail",
                    "give it a primary key or REPLICA IDENTITY FULL, without a generated column",
                    15);
        }
        for (String table : tables("unlogged")) {
            throw Difference.failure(table + " is not a logged table", "remove it from .captures(...)", 0);
        }
        for (String table : tables("missing")) {
            throw Difference.error("the table " + table + " does not exist", "run its migration; the CronJob then starts its capture", 180);
        }
    }

    private List<String> tables(String state) throws SQLException {
        return column("SELECT name FROM " + name + ".tables() WHERE state LIKE '" + state + "' ORDER BY name COLLATE \"C\"");
    }

    private boolean hasSlot(String condition) throws SQLException {
        return !column("SELECT 1 FROM pg_replication_slots WHERE slot_name = '" + name + "' AND " + condition).isEmpty();
    }

    private List<String> column(String query) throws SQLException {
        try (Statement statement = database.createStatement(); ResultSet rows = statement.executeQuery(query)) {
            List<String> values = new ArrayList<>();
            while (rows.next()) {
                values.add(rows.getString(1));
            }
            return values;
        }
    }
}
