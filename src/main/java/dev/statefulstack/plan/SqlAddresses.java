package dev.statefulstack.plan;

import dev.statefulstack.annotation.Internal;
import org.jspecify.annotations.Nullable;

/**
 * The connection string parts of an SQL server.
 *
 * @param hosts comma-separated {@code host:port} pairs
 * @param jdbc the parameters of a JDBC URL
 * @param libpq the parameters of a libpq URI
 * @param reads the addresses for read-only clients; null if these are the read-only addresses
 */
@Internal
public record SqlAddresses(
        String hosts, String jdbc, String libpq, @Nullable SqlAddresses reads) {}
