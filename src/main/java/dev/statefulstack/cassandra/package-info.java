/**
 * The API for Apache Cassandra, and the generation that nothing else needs. Start with
 * {@link dev.statefulstack.cassandra.CassandraStack}. The rest is in {@code internal.systems.cassandra}.
 */
@NullMarked
package dev.statefulstack.cassandra;

import org.jspecify.annotations.NullMarked;
