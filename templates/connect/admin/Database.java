import java.sql.*;
import java.util.*;

/** The database of a capture. In a statement, {schema} stands for the capture's schema, which has the name of its slot. */
record Database(Connection connection, Connector connector) implements AutoCloseable {
    static Database open(Connector connector) throws SQLException {
        Properties login = connector.resolved("database.");
        login.putAll(connector.resolved("driver."));
        return new Database(
                DriverManager.getConnection("jdbc:postgresql://" + login.get("hostname") + ":" + login.get("port") + "/" + login.get("dbname"), login),
                connector);
    }

    String name() {
        return connector.setting("slot.name");
    }

    List<List<String>> rows(String sql, String... arguments) throws SQLException {
        try (PreparedStatement statement = connection.prepareStatement(sql.replace("{schema}", name()))) {
            for (int i = 0; i < arguments.length; i++) {
                statement.setString(i + 1, arguments[i]);
            }
            List<List<String>> rows = new ArrayList<>();
            ResultSet result = statement.execute() ? statement.getResultSet() : null;
            while (result != null && result.next()) {
                List<String> row = new ArrayList<>();
                for (int i = 1; i <= result.getMetaData().getColumnCount(); i++) {
                    row.add(result.getString(i));
                }
                rows.add(row);
            }
            return rows;
        }
    }

    List<String> column(String sql, String... arguments) throws SQLException {
        return rows(sql, arguments).stream().map(row -> row.get(0)).toList();
    }

    /** Returns the declared tables whose state in capture.sql matches a pattern of LIKE. */
    List<String> tables(String state) throws SQLException {
        return column("SELECT name FROM {schema}.tables() WHERE state LIKE ? ORDER BY name COLLATE \"C\"", state);
    }

    boolean hasSlot(String condition) throws SQLException {
        return !column("SELECT 1 FROM pg_replication_slots WHERE slot_name = ? AND " + condition, name()).isEmpty();
    }

    /** Returns the command with which a person runs a statement. */
    String command(String sql) {
        String[] labels = connector.setting("database.hostname").split("[.]");
        return "statefulstack shell " + labels[0] + " -n " + labels[1] + " -- psql " + connector.setting("database.dbname")
                + " -c \"" + sql.replace("{schema}", name()) + "\"";
    }

    @Override
    public void close() throws SQLException {
        connection.close();
    }
}
