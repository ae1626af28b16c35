package dev.statefulstack.internal.systems.postgresql;

/** Why PostgreSQL does not load a line of {@code pg_hba.conf}, and what to write instead. */
record HbaMistake(String what, String fix) {}
