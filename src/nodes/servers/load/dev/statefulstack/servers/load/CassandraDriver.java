package dev.statefulstack.servers.load;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;

/** Stores rows in many tables, with the consistency QUORUM. */
final class CassandraDriver implements Driver {
    private final CqlSession session;
    private final int tables;

    CassandraDriver(int tables) throws Exception {
        this.tables = tables;
        session = CqlSession.builder()
                .addContactPoint(Login.address())
                .withLocalDatacenter("dc1")
                .withAuthCredentials(Login.get("USERNAME"), Login.get("PASSWORD"))
                .withSslContext(SSLContext.getDefault())
                .withConfigLoader(DriverConfigLoader.fromString("""
                        datastax-java-driver {
                          basic.request { timeout = 30s, consistency = QUORUM, page-size = 200, default-idempotence = true }
                          advanced { metadata.schema.enabled = false, connection.init-query-timeout = 10s }
                        }
                        """))
                .build();
    }

    @Override
    public void prepare() {
        for (int table = 0; table < tables; table++) {
            session.execute("CREATE TABLE IF NOT EXISTS orders.files_" + table + " (id int PRIMARY KEY, value blob)");
        }
    }

    @Override
    public void put(Map<Integer, byte[]> values) {
        List<CompletableFuture<?>> sent = new ArrayList<>();
        values.forEach((number, value) -> {
            // The session caches prepared statements.
            var insert = session.prepare("INSERT INTO orders.files_" + number % tables + " (id, value) VALUES (?, ?)");
            sent.add(session.executeAsync(insert.bind(number, ByteBuffer.wrap(value))).toCompletableFuture());
        });
        sent.forEach(CompletableFuture::join);
    }

    @Override
    public long count(int end) {
        return IntStream.range(0, tables).mapToLong(table -> session.execute("SELECT id FROM orders.files_" + table).all().size()).sum();
    }

    @Override
    public void close() {
        session.close();
    }
}
