/**
 * The one runner of all commands that change a running stack: preview, confirmation, lock, preflight and suspension. Start with
 * {@link ProcedureRunner}.
 */
@NullMarked
package dev.statefulstack.internal.ops.runner;

import org.jspecify.annotations.NullMarked;
