package dev.statefulstack.internal.lint.settings;

import java.math.BigDecimal;
import java.math.MathContext;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A size or a duration as a user meant it, in any spelling: {@code 512Mi}, {@code 512 mb}, {@code 7 days}.
 *
 * @param unit in bytes or nanoseconds
 */
record Measure(BigDecimal number, BigDecimal unit, boolean isSize) {
    private static final Pattern FORM = Pattern.compile("([+-]?\\d{0,30}\\.?\\d{1,30}) *([\\p{L}/]+)");

    /** Null where the text is no number with a unit of this dimension. {@code m} is a unit of both. */
    static @Nullable Measure parse(String text, boolean isSize) {
        Matcher parts = FORM.matcher(text);
        BigDecimal unit = parts.matches() ? unit(parts.group(2), isSize) : null;
        return unit == null ? null : new Measure(new BigDecimal(parts.group(1)), unit, isSize);
    }

    /** For units of servers, which all end with a {@code b} if they are sizes or rates. */
    static boolean isSize(String unit) {
        return unit.matches("(?i).*b(ytes)?(/s)?");
    }

    private static @Nullable BigDecimal unit(String name, boolean isSize) {
        String lower = name.toLowerCase(Locale.ROOT);
        if (isSize) {
            return lower.matches("(b|bytes?|[kmgtp]i?b?)(/s)?")
                    ? BigDecimal.valueOf(1024).pow("bkmgtp".indexOf(lower.charAt(0)))
                    : null;
        }
        long second = 1_000_000_000L;
        long nanoseconds = switch (lower) {
            case "ns", "nanos" -> 1;
            case "us", "µs", "micros" -> 1_000;
            case "ms", "msec", "millis", "milliseconds" -> 1_000_000;
            case "s", "sec", "secs", "second", "seconds" -> second;
            case "m", "min", "mins", "minute", "minutes" -> 60 * second;
            case "h", "hr", "hrs", "hour", "hours" -> 3600 * second;
            case "d", "day", "days" -> 24 * 3600 * second;
            case "w", "week", "weeks" -> 7 * 24 * 3600 * second;
            default -> 0;
        };
        return nanoseconds == 0 ? null : BigDecimal.valueOf(nanoseconds);
    }

    /** How many of a unit such as {@code ms} or {@code 8kB} this is. */
    BigDecimal in(String other) {
        Measure one = parse(Character.isDigit(other.charAt(0)) ? other : "1" + other, isSize);
        if (one == null) {
            throw new IllegalArgumentException(other + " is no unit");
        }
        return number.multiply(unit)
                .divide(one.number.multiply(one.unit), MathContext.DECIMAL128)
                .stripTrailingZeros();
    }

    /** In the user's own unit if possible, or else in the largest smaller one that gives an integer; empty if none does. */
    String spelledWith(List<String> units) {
        String spelled = "";
        for (String other : units) {
            BigDecimal count = in(other);
            if (count.scale() <= 0 && (spelled.isEmpty() || count.abs().compareTo(number.abs()) >= 0)) {
                spelled = count.toPlainString() + other;
            }
        }
        return spelled;
    }
}
