/**
 * The commands {@code shell} and {@code port-forward}. They change no Kubernetes object. Start with {@link Shell} or
 * {@link PortForward}.
 */
@NullMarked
package dev.statefulstack.internal.ops.shell;

import org.jspecify.annotations.NullMarked;
