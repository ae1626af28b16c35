package dev.statefulstack.internal.model;

import org.jspecify.annotations.Nullable;

/**
 * The connection string parts of an SQL server.
 *
 * @param hosts comma-separated {@code host:port} pairs
 * @param jdbc the parameters of a JDBC URL
 * @param libpq the parameters of a libpq URI
 * @param reads the addresses for read-only clients; null if these are the read-only addresses
 * @param pooled the addresses of the connection pooler; null if there is none in front of these
 */
public record SqlAddresses(
        String hosts,
        String jdbc,
        String libpq,
        @Nullable SqlAddresses reads,
        @Nullable SqlAddresses pooled) {
    /** Returns a copy with these alternatives. */
    public SqlAddresses with(SqlAddresses forReads, @Nullable SqlAddresses ofPooler) {
        return new SqlAddresses(hosts, jdbc, libpq, forReads, ofPooler);
    }
}
