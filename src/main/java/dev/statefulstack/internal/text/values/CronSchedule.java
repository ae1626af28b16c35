package dev.statefulstack.internal.text.values;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The schedules that the API server accepts for a new CronJob, including odd ones such as {@code 1,,2} and {@code +5}.
 *
 * <p>Sources: robfig/cron 3.0.1 parser.go; kubernetes/kubernetes pkg/apis/batch/validation/validation.go validateScheduleFormat.
 */
public final class CronSchedule {
    /** Why a schedule is rejected, and what to write instead. */
    public record Mistake(String what, String fix) {}

    private static final List<Field> FIELDS = List.of(
            new Field("minute", 0, 59, List.of()),
            new Field("hour", 0, 23, List.of()),
            new Field("day of the month", 1, 31, List.of()),
            new Field(
                    "month",
                    1,
                    12,
                    List.of("JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC")),
            new Field("day of the week", 0, 6, List.of("SUN", "MON", "TUE", "WED", "THU", "FRI", "SAT")));

    private static final List<String> MACROS =
            List.of("@yearly", "@annually", "@monthly", "@weekly", "@daily", "@midnight", "@hourly");
    private static final String EVERY = "@every ";
    private static final Pattern WORD = Pattern.compile("\\P{IsWhite_Space}+");

    private CronSchedule() {}

    /** Returns the first mistake, or null if the schedule is valid. */
    public static @Nullable Mistake mistakeIn(String schedule) {
        if (schedule.contains("TZ")) {
            return new Mistake(
                    "a schedule cannot contain a time zone",
                    "remove TZ or CRON_TZ, and set the CronJob's spec.timeZone");
        }
        List<String> words =
                WORD.matcher(schedule).results().map(word -> word.group()).toList();
        if (!words.isEmpty() && words.getFirst().startsWith("@")) {
            return macro(schedule, String.join(" ", words));
        }
        if (words.size() != FIELDS.size()) {
            return new Mistake(
                    "it has " + words.size() + (words.size() == 1 ? " field" : " fields"),
                    "use five fields, for minute, hour, day, month and weekday, such as \"30 2 * * *\", or a macro such as @daily");
        }
        for (int i = 0; i < words.size(); i++) {
            for (String item : words.get(i).split(",", -1)) {
                Mistake mistake = item.isEmpty() ? null : FIELDS.get(i).mistakeIn(item);
                if (mistake != null) {
                    return mistake;
                }
            }
        }
        return null;
    }

    private static @Nullable Mistake macro(String schedule, String trimmed) {
        if (isMacro(schedule)) {
            return null;
        }
        if (isMacro(trimmed)) {
            return new Mistake("a macro cannot have extra whitespace", "write \"" + trimmed + "\"");
        }
        return trimmed.startsWith(EVERY.strip())
                ? new Mistake("@every needs a duration", "use the units h, m and s, such as \"@every 1h30m\"")
                : new Mistake(
                        "the macro is unknown", "use one of " + String.join(", ", MACROS) + ", or \"@every 1h30m\"");
    }

    private static boolean isMacro(String text) {
        return MACROS.contains(text)
                || (text.startsWith(EVERY) && GoDuration.parse(text.substring(EVERY.length())) != null);
    }

    /** Returns -1 unless the text is a non-negative 64-bit integer. */
    private static long number(String text) {
        BigInteger number = text.matches("\\+?[0-9]+") ? new BigInteger(text) : null;
        return number != null && number.bitLength() < Long.SIZE ? number.longValue() : -1;
    }

    /** @param names of the values, from {@code min} on */
    private record Field(String name, int min, int max, List<String> names) {
        /** Checks one item of a list: a value, a range or a wildcard, with an optional step. */
        @Nullable
        Mistake mistakeIn(String item) {
            int slash = item.indexOf('/');
            if (slash >= 0 && number(item.substring(slash + 1)) < 1) {
                return new Mistake(
                        "the " + name + " '" + item + "' has an invalid step", "use a step of 1 or more, such as */2");
            }
            String[] ends = (slash < 0 ? item : item.substring(0, slash)).split("-", -1);
            // The parser ignores the end of a range that starts with a wildcard.
            if (ends[0].equals("*") || ends[0].equals("?")) {
                return null;
            }
            long first = value(ends[0]);
            long last = value(ends[ends.length - 1]);
            if (ends.length > 2 || Math.min(first, last) < min || Math.max(first, last) > max) {
                return new Mistake(
                        "the " + name + " cannot be '" + item + "'",
                        "use " + min + " to " + max
                                + (names.isEmpty() ? "" : ", or " + names.getFirst() + " to " + names.getLast())
                                + ", for the " + name);
            }
            return first <= last
                    ? null
                    : new Mistake(
                            "the range '" + item + "' for the " + name + " ends before it starts",
                            "split it into two ranges, such as " + first + "-" + max + "," + min + "-" + last);
        }

        private long value(String text) {
            StringBuilder lower = new StringBuilder();
            text.codePoints().map(Character::toLowerCase).forEach(lower::appendCodePoint);
            for (int i = 0; i < names.size(); i++) {
                if (names.get(i).toLowerCase(Locale.ROOT).contentEquals(lower)) {
                    return (long) min + i;
                }
            }
            return number(text);
        }
    }
}
