/**
 * What the steps of all commands share: running an action, the health gate, and GitOps suspensions. It calls kubectl with
 * argument lists, and never a local shell. Start with {@link ActionRunner} and {@link HealthGate}.
 */
@NullMarked
package dev.statefulstack.internal.ops.engine;

import org.jspecify.annotations.NullMarked;
