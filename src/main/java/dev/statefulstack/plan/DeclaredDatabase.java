package dev.statefulstack.plan;

/**
 * A database, a keyspace or a virtual host.
 *
 * @param name its name in the server
 * @param owner the login or role that owns it; empty if none does
 */
public record DeclaredDatabase(String name, String owner) {}
