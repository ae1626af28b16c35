/** The command {@code backups}: lists, takes and tests backups by running Jobs. Start with {@link Backups}. */
@NullMarked
package dev.statefulstack.internal.ops.backups;

import org.jspecify.annotations.NullMarked;
