/**
 * What all commands that change a cluster share: actions, the health gate and GitOps suspensions. It calls kubectl with argument lists, and
 * never a local shell.
 */
@NullMarked
package dev.statefulstack.internal.ops.engine;

import org.jspecify.annotations.NullMarked;
