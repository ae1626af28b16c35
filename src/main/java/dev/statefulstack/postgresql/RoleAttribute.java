package dev.statefulstack.postgresql;

/** An attribute of {@code CREATE ROLE} that {@link PostgreSqlStack#loginAttribute} gives to a login. */
public enum RoleAttribute {
    /** Creates databases. */
    CREATEDB,
    /** Creates roles. In PostgreSQL 15, it can also join the roles of other logins. */
    CREATEROLE,
    /** Uses replication slots, as change data capture does. It can also copy the files of all databases. */
    REPLICATION,
    /** Bypasses row-level security. */
    BYPASSRLS,
    /** Bypasses all permission checks, in every database. */
    SUPERUSER
}
