package dev.statefulstack.internal.text.values;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Parses IP addresses. The JDK's parser may ask DNS, which generation never does. */
public final class IpAddresses {
    private static final String BYTE = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final int GROUPS = 8;

    private IpAddresses() {}

    /** Returns null unless the text has four decimal bytes without leading zeros. */
    public static @Nullable BigInteger ipv4(String text) {
        return text.matches("(" + BYTE + "\\.){3}" + BYTE) ? number(List.of(text.split("\\.", -1)), 10, 8) : null;
    }

    /** Returns null unless the text has eight hexadecimal groups, or fewer and one {@code ::}. */
    public static @Nullable BigInteger ipv6(String text) {
        List<List<String>> halves = new ArrayList<>();
        for (String half : text.split("::", -1)) {
            if (!half.matches("(\\p{XDigit}{1,4}(:\\p{XDigit}{1,4}){0,7})?")) {
                return null;
            }
            halves.add(half.isEmpty() ? List.of() : List.of(half.split(":", -1)));
        }
        List<String> first = halves.get(0);
        if (halves.size() == 1) {
            return first.size() == GROUPS ? number(first, 16, 16) : null;
        }
        return halves.size() == 2 && first.size() + halves.get(1).size() < GROUPS
                ? number(first, 16, 16).shiftLeft(16 * (GROUPS - first.size())).add(number(halves.get(1), 16, 16))
                : null;
    }

    private static BigInteger number(List<String> parts, int radix, int bits) {
        BigInteger number = BigInteger.ZERO;
        for (String part : parts) {
            number = number.shiftLeft(bits).add(new BigInteger(part, radix));
        }
        return number;
    }
}
