/**
 * The API for Apache ZooKeeper. Start with {@link dev.statefulstack.zookeeper.ZooKeeperStack}. The rest is in
 * {@code internal.systems.zookeeper}.
 */
@NullMarked
package dev.statefulstack.zookeeper;

import org.jspecify.annotations.NullMarked;
