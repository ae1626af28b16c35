/**
 * What a change means for Apache ZooKeeper: the verdicts, risks and steps of {@code plan}. Start with {@link ZooKeeperPlan}.
 */
@NullMarked
package dev.statefulstack.internal.systems.zookeeper.plan;

import org.jspecify.annotations.NullMarked;
