/**
 * Generates the manifests for PostgreSQL: its options, validators, configuration, logins, backups and alerts. The folders below
 * use its facts. Start with {@link PostgreSql}.
 */
@NullMarked
package dev.statefulstack.internal.systems.postgresql;

import org.jspecify.annotations.NullMarked;
