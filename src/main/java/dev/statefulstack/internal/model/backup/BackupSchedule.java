package dev.statefulstack.internal.model.backup;

/**
 * When backups and restore tests run.
 *
 * @param hour in UTC
 */
public record BackupSchedule(Period period, int hour, Period testPeriod) {
    public static final int DEFAULT_HOUR = 2;

    private static final int HOURS_UNTIL_TEST = 3;
    private static final int HOURS_OF_TESTS = 10;

    /** How often a CronJob runs. */
    public enum Period {
        HOUR(1, 3),
        DAY(24, 36),
        WEEK(7 * 24, 8 * 24);

        public final int hours;

        /** The age of the last success at which an alert fires. It leaves a long run time to finish. */
        public final int overdueHours;

        Period(int hours, int overdueHours) {
            this.hours = hours;
            this.overdueHours = overdueHours;
        }

        /** Returns the period of a schedule that {@link #cron} wrote. Any other gets the longest. */
        public static Period ofCron(String schedule) {
            return schedule.matches("\\d+ \\* \\* \\* \\*")
                    ? HOUR
                    : schedule.matches("\\d+ \\d+ \\* \\* \\*") ? DAY : WEEK;
        }

        /** A run ends before the next. An hourly backup gets a day too, because a slow one is better than none. */
        public int deadlineSeconds() {
            return (Math.max(hours, DAY.hours) - 1) * 3600;
        }

        String cron(int minute, int hour) {
            return minute + " " + (this == HOUR ? "*" : Integer.toString(hour % 24)) + " * * "
                    + (this == WEEK ? Integer.toString(hour / 24) : "*");
        }
    }

    public String ofBackup(int minute) {
        return period.cron(minute, hour);
    }

    /**
     * Half an hour away from hourly backups. Each test needs the memory and the volume of a member, so the stack's minute also selects
     * the hour. The factor keeps similar names apart.
     */
    public String ofTest(int minute) {
        return testPeriod.cron((minute + 30) % 60, hour + HOURS_UNTIL_TEST + minute * 7 % HOURS_OF_TESTS);
    }

    /** Returns the time after which a test of a backup with parts starts no further one. */
    public int sampleSeconds() {
        return testPeriod.hours * 3600 / 6;
    }
}
