/**
 * The facts and the generation of Apache ZooKeeper that its stack shares with the folders {@code lint}, {@code plan} and
 * {@code ops}. Start with {@link ZooKeeper}.
 */
@NullMarked
package dev.statefulstack.internal.systems.zookeeper;

import org.jspecify.annotations.NullMarked;
