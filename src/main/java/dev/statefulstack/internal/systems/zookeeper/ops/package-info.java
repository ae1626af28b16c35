/**
 * How commands work with a running Apache ZooKeeper: health checks, roles, clients, and the steps that replace a member. Start
 * with {@link ZooKeeperOps}.
 */
@NullMarked
package dev.statefulstack.internal.systems.zookeeper.ops;

import org.jspecify.annotations.NullMarked;
