package dev.statefulstack.internal.lint.settings;

import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** A number, size or duration among the alternatives of a {@link ValueType}: {@code NOTATION [UNITS] [MIN..MAX]}. */
final class NumberType {
    /** As in {@code log.retention.hours} and {@code key_cache_size_in_mb}. */
    private static final Pattern UNIT_IN_NAME =
            Pattern.compile("[._-](ms|millis|secs?|seconds|minutes|hours|bytes|kb|mb)$");

    private final Notation notation;
    private final List<String> units;

    /** The unit of the range and of a bare number; empty where the setting has none. */
    private final String base;

    private final @Nullable BigDecimal min;
    private final @Nullable BigDecimal max;

    NumberType(String definition) {
        String[] words = definition.split(" ", -1);
        String last = words[words.length - 1];
        int dots = last.indexOf("..");
        String listed = words.length > (dots < 0 ? 1 : 2) ? words[1] : "";
        notation = Notation.named(words[0]);
        units = notation.units(listed);
        base = notation.isPostgreSql() ? listed : notation == Notation.REDIS_SIZE ? "b" : "";
        min = dots <= 0 ? null : new BigDecimal(last.substring(0, dots));
        max = dots < 0 || last.endsWith("..") ? null : new BigDecimal(last.substring(dots + 2));
    }

    boolean isWellFormed(String value) {
        return notation.matches(value, units);
    }

    /** True also where the amount is not certain, as with a leading zero, which some servers read as octal. */
    boolean isInRange(String value) {
        BigDecimal amount = amount(value);
        if (amount != null && notation == Notation.POSTGRESQL_INTEGER) {
            amount = amount.setScale(0, RoundingMode.HALF_EVEN);
        }
        return amount == null
                || ((min == null || amount.compareTo(min) >= 0) && (max == null || amount.compareTo(max) <= 0));
    }

    private @Nullable BigDecimal amount(String value) {
        if (value.matches("[+-]?(0|[1-9]\\d{0,99})(\\.\\d{1,99})?")) {
            return new BigDecimal(value);
        }
        // Redis' k, m and g are powers of 1000.
        boolean isDecimalUnit = notation == Notation.REDIS_SIZE && !value.matches("(?i).*b");
        Measure measure = base.isEmpty() || isDecimalUnit ? null : Measure.parse(value, Measure.isSize(base));
        return measure == null ? null : measure.in(base);
    }

    /** The same size or duration as this type spells it; empty where the value is none. */
    String respell(String key, String value) {
        if (!units.isEmpty()) {
            Measure measure = Measure.parse(value, Measure.isSize(units.getFirst()));
            return measure == null ? "" : measure.spelledWith(units);
        }
        Matcher named = UNIT_IN_NAME.matcher(key);
        Measure measure = named.find() ? Measure.parse(value, Measure.isSize(named.group(1))) : null;
        return measure == null ? "" : measure.in(named.group(1)).toPlainString();
    }

    /** @param withRange whether the range is what the value violates */
    String describe(boolean withRange) {
        if (!withRange || (min == null && max == null)) {
            String kind = units.isEmpty() || !notation.isPostgreSql()
                    ? notation.description()
                    : Measure.isSize(base) ? "a size" : "a duration";
            return units.isEmpty() ? kind : kind + " with a unit (" + String.join(", ", units) + ")";
        }
        String range = min == null
                ? "at most " + max
                : max == null ? "at least " + min.toPlainString() : min.toPlainString() + " to " + max;
        return base.isEmpty() ? range : base.equals("b") ? range + " bytes" : range + " (in units of " + base + ")";
    }
}
