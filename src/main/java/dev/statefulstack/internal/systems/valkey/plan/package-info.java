/**
 * What a change means for Valkey and Redis: the verdicts, risks and steps of {@code plan}. Start with {@link ValkeyPlan}.
 */
@NullMarked
package dev.statefulstack.internal.systems.valkey.plan;

import org.jspecify.annotations.NullMarked;
