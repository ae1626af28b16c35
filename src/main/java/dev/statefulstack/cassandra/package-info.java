/**
 * The API for Apache Cassandra. Start with {@link dev.statefulstack.cassandra.CassandraStack}. The rest is in
 * {@code internal.systems.cassandra}.
 */
@NullMarked
package dev.statefulstack.cassandra;

import org.jspecify.annotations.NullMarked;
