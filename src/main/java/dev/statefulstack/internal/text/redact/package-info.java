/** Decides what is secret, and keeps it out of reports and messages. Start with {@link Redactor}. */
@NullMarked
package dev.statefulstack.internal.text.redact;

import org.jspecify.annotations.NullMarked;
