/** Writes folders safely, and runs programs. Start with {@link OutputFolder} or {@link Subprocess}. */
@NullMarked
package dev.statefulstack.internal.text.files;

import org.jspecify.annotations.NullMarked;
