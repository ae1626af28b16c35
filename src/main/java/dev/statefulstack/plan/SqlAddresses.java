package dev.statefulstack.plan;

import org.jspecify.annotations.Nullable;

/**
 * How clients of an SQL server name it.
 *
 * @param hosts with their ports, separated by commas
 * @param jdbc the parameters of a JDBC URL
 * @param libpq those of a URI for libpq
 * @param reads the same for clients that only read; null where these are for them
 */
public record SqlAddresses(
        String hosts, String jdbc, String libpq, @Nullable SqlAddresses reads) {}
