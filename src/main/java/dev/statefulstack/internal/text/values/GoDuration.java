package dev.statefulstack.internal.text.values;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Durations as kubectl, Kubernetes and etcd read them, such as {@code 1h30m}. Source: Go's time.ParseDuration. */
public final class GoDuration {
    private static final Pattern PART = Pattern.compile("([0-9]+\\.?[0-9]*|\\.[0-9]+)([^0-9.]+)");

    private GoDuration() {}

    /** Returns the nanoseconds; null if the text is no duration, or if they do not fit into 64 bits. */
    public static @Nullable Long parse(String text) {
        String parts = text.replaceFirst("^[-+]", "");
        if (parts.equals("0")) {
            return 0L;
        }
        Matcher part = PART.matcher(parts);
        BigDecimal total = BigDecimal.ZERO;
        for (int at = 0; at < parts.length(); at = part.end()) {
            long unit = part.region(at, parts.length()).lookingAt() ? nanoseconds(part.group(2)) : 0;
            if (unit == 0) {
                return null;
            }
            total = total.add(new BigDecimal(part.group(1)).multiply(BigDecimal.valueOf(unit)));
        }
        BigInteger signed = (text.startsWith("-") ? total.negate() : total).toBigInteger();
        return parts.isEmpty() || signed.bitLength() >= Long.SIZE ? null : Long.valueOf(signed.longValue());
    }

    /** Returns 0 for an unknown unit. */
    private static long nanoseconds(String unit) {
        return switch (unit) {
            case "ns" -> 1L;
            case "us", "\u00b5s", "\u03bcs" -> 1_000L;
            case "ms" -> 1_000_000L;
            case "s" -> 1_000_000_000L;
            case "m" -> 60_000_000_000L;
            case "h" -> 3_600_000_000_000L;
            default -> 0L;
        };
    }
}
