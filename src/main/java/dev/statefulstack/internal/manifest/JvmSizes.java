package dev.statefulstack.internal.manifest;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Sizes in the options of a JVM. */
public final class JvmSizes {
    /** Regular expressions are slow to load, and few servers need this one. */
    private static final class Holder {
        static final Pattern HEAP = Pattern.compile("-Xm([sx])(\\d{1,12})([kKmMgGtT]?)(?=\\s|$)");
    }

    private JvmSizes() {}

    /** The bytes of the last {@code -Xmx}, which is the one that counts; -1 where there is none. */
    public static long maxHeap(String options) {
        return last('x', options);
    }

    /** The bytes of the last {@code -Xms}; -1 where there is none. */
    public static long initialHeap(String options) {
        return last('s', options);
    }

    private static long last(char which, String options) {
        long size = -1;
        if (!options.contains("-Xm")) {
            return size;
        }
        Matcher matcher = Holder.HEAP.matcher(options);
        while (matcher.find()) {
            if (matcher.group(1).charAt(0) == which) {
                int unit = " kmgt".indexOf(matcher.group(3).toLowerCase(Locale.ROOT));
                size = Long.parseLong(matcher.group(2)) << (10 * unit);
            }
        }
        return size;
    }
}
