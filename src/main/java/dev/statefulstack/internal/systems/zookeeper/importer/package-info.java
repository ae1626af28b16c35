/** What {@code import} reads from manifests that run Apache ZooKeeper. Start with {@link ZooKeeperImport}. */
@NullMarked
package dev.statefulstack.internal.systems.zookeeper.importer;

import org.jspecify.annotations.NullMarked;
