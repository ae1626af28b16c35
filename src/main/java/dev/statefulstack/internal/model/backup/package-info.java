/**
 * The model of backups: stores, schedules, retention, and what a system supplies. Start with {@link BackupSettings} and
 * {@link BackupMethod}.
 */
@NullMarked
package dev.statefulstack.internal.model.backup;

import org.jspecify.annotations.NullMarked;
