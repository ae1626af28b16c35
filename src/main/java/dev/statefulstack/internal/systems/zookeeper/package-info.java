/**
 * Generates the manifests for Apache ZooKeeper: its options, validators, configuration, logins, backups and alerts. The folders
 * below use its facts. Start with {@link ZooKeeper}.
 */
@NullMarked
package dev.statefulstack.internal.systems.zookeeper;

import org.jspecify.annotations.NullMarked;
