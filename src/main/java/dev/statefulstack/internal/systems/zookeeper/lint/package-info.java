/**
 * The checks of manifests that run Apache ZooKeeper, for {@code lint} and for generation. Start with {@link ZooKeeperLint}.
 */
@NullMarked
package dev.statefulstack.internal.systems.zookeeper.lint;

import org.jspecify.annotations.NullMarked;
