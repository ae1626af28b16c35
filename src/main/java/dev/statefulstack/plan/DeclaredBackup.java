package dev.statefulstack.plan;

/**
 * The backup that one stack gets.
 *
 * @param url where its backups are, such as {@code s3://company-backups/eu1/shop/db}
 * @param endpoint the URL of the store's API
 * @param intervalHours the time between two backups: 1, 24 or 168
 * @param keep how many of the newest backups always stay
 * @param keepDays for how many days all backups stay; 0 unless {@link Backup#keepDays} is set
 * @param isComplete false if it leaves out some data, such as RabbitMQ's messages
 */
public record DeclaredBackup(
        String url, String endpoint, int intervalHours, int keep, int keepDays, boolean isComplete) {}
