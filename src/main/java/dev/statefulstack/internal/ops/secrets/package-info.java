/**
 * The command {@code secrets}: creates the passwords and certificates that manifests need. Values go to kubectl's standard
 * input, and into no message. Start with {@link SecretPlan}.
 */
@NullMarked
package dev.statefulstack.internal.ops.secrets;

import org.jspecify.annotations.NullMarked;
