/**
 * The checks of manifests that run Apache Cassandra, for {@code lint} and for generation. Start with {@link CassandraLint}.
 */
@NullMarked
package dev.statefulstack.internal.systems.cassandra.lint;

import org.jspecify.annotations.NullMarked;
