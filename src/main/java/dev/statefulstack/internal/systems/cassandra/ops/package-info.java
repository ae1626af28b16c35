/**
 * How commands work with a running Apache Cassandra: health checks, roles, clients, and the steps that replace a member. Start
 * with {@link CassandraOps}.
 */
@NullMarked
package dev.statefulstack.internal.systems.cassandra.ops;

import org.jspecify.annotations.NullMarked;
