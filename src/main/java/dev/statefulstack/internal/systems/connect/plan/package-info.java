/**
 * What a change means for Kafka Connect: the verdicts, risks and steps of {@code plan}. Start with {@link ConnectPlan}.
 */
@NullMarked
package dev.statefulstack.internal.systems.connect.plan;

import org.jspecify.annotations.NullMarked;
