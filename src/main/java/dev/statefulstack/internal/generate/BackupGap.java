package dev.statefulstack.internal.generate;

/**
 * What backups leave out of a stack.
 *
 * @param isTotal whether the stack gets no backup at all
 */
public record BackupGap(boolean isTotal, String what, String fix) {}
