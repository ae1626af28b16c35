/**
 * Reads the formats in which statefulstack has stored data: backups, operation records, indexes and baselines. Every later
 * release must open them, and {@code src/test/compat} has a fixture of each. Each class reads one format; {@link BackupLine} is
 * a short one. What a command does with the data is in that command's package.
 */
@NullMarked
package dev.statefulstack.internal.stored;

import org.jspecify.annotations.NullMarked;
