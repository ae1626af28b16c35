/** What a change means for etcd: the verdicts, risks and steps of {@code plan}. Start with {@link EtcdPlan}. */
@NullMarked
package dev.statefulstack.internal.systems.etcd.plan;

import org.jspecify.annotations.NullMarked;
