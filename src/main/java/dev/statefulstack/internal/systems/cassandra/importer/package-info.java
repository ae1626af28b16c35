/** What {@code import} reads from manifests that run Apache Cassandra. Start with {@link CassandraImport}. */
@NullMarked
package dev.statefulstack.internal.systems.cassandra.importer;

import org.jspecify.annotations.NullMarked;
