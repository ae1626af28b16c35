/**
 * What a change means for Apache Cassandra: the verdicts, risks and steps of {@code plan}. Start with {@link CassandraPlan}.
 */
@NullMarked
package dev.statefulstack.internal.systems.cassandra.plan;

import org.jspecify.annotations.NullMarked;
