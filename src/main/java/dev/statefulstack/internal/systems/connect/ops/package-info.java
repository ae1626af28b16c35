/**
 * How commands work with a running Kafka Connect: health checks, roles, clients, and the steps that replace a member. Start
 * with {@link ConnectOps}.
 */
@NullMarked
package dev.statefulstack.internal.systems.connect.ops;

import org.jspecify.annotations.NullMarked;
