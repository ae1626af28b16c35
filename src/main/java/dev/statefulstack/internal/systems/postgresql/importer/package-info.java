/** What {@code import} reads from manifests that run PostgreSQL. Start with {@link PostgreSqlImport}. */
@NullMarked
package dev.statefulstack.internal.systems.postgresql.importer;

import org.jspecify.annotations.NullMarked;
