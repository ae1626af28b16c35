package dev.statefulstack.internal.generate;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads sizes as servers' configuration files write them, such as {@code 4GB} or {@code 512MiB}. */
public final class ServerSizes {
    private static final Pattern SIZE = Pattern.compile("(\\d+(?:\\.\\d+)?) *(([kmgt]?)i?b?)(?: *#.*)?");

    private ServerSizes() {}

    /**
     * Returns the bytes, or 0 if the string is no size.
     *
     * @param plainUnit the bytes that a number without a unit counts
     * @param decimalUnits matches the lower-case units that are powers of 1000 for this server
     */
    public static long bytes(String size, long plainUnit, String decimalUnits) {
        Matcher parts = SIZE.matcher(size.strip().toLowerCase(Locale.ROOT));
        if (!parts.matches()) {
            return 0;
        }
        double unit = parts.group(2).isEmpty()
                ? (double) plainUnit
                : Math.pow(parts.group(2).matches(decimalUnits) ? 1000 : 1024, " kmgt".indexOf(parts.group(3)));
        return (long) (Double.parseDouble(parts.group(1)) * unit);
    }
}
