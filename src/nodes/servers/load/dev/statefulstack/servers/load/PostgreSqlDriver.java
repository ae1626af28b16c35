package dev.statefulstack.servers.load;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.Statement;
import java.util.Map;
import java.util.concurrent.Callable;

/** Stores rows in a table with many partitions. */
final class PostgreSqlDriver implements Driver {
    private final Connection connection;
    private final int partitions;

    PostgreSqlDriver(int partitions) throws Exception {
        this.partitions = partitions;
        connection = open();
    }

    private static Connection open() throws Exception {
        String url = "jdbc:postgresql://%s/orders?sslmode=verify-full&socketTimeout=60&sslrootcert=%s";
        return DriverManager.getConnection(
                url.formatted(Login.get("ADDRESS"), Login.get("CA_FILE")), Login.get("USERNAME"), Login.get("PASSWORD"));
    }

    @Override
    public void prepare() throws Exception {
        try (Statement sql = connection.createStatement()) {
            sql.execute("CREATE TABLE IF NOT EXISTS files (id int PRIMARY KEY, value bytea STORAGE EXTERNAL) PARTITION BY HASH (id)");
            for (int each = 0; each < partitions; each++) {
                sql.execute("CREATE TABLE IF NOT EXISTS files_%d PARTITION OF files FOR VALUES WITH (MODULUS %d, REMAINDER %1$d)"
                        .formatted(each, partitions));
            }
        }
    }

    @Override
    public void put(Map<Integer, byte[]> values) throws Exception {
        try (PreparedStatement insert =
                connection.prepareStatement("INSERT INTO files VALUES (?, ?) ON CONFLICT (id) DO UPDATE SET value = excluded.value")) {
            for (Map.Entry<Integer, byte[]> each : values.entrySet()) {
                insert.setInt(1, each.getKey());
                insert.setBytes(2, each.getValue());
                insert.addBatch();
            }
            insert.executeBatch();
        }
    }

    @Override
    public long count(int end) throws Exception {
        try (Statement sql = connection.createStatement();
                ResultSet rows = sql.executeQuery("SELECT count(*) FROM files WHERE id < " + end)) {
            rows.next();
            return rows.getLong(1);
        }
    }

    @Override
    public Callable<Boolean> connect() throws Exception {
        Connection idle = open();
        return () -> idle.isValid(10);
    }

    @Override
    public void close() throws Exception {
        connection.close();
    }
}
