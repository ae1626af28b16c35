package dev.statefulstack.internal.text.values;

import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Parses and compares Kubernetes quantities, such as {@code 2Gi}, {@code 500m} and {@code 1.5}. */
public final class Quantities {
    private static final long MIB = 1L << 20;
    private static final BigDecimal KIB = BigDecimal.valueOf(1L << 10);

    /**
     * What the API server accepts, with an exponent small enough to compute with. fabric8 also takes {@code 1K5} and
     * {@code 1e999999999}. Source: k8s.io/apimachinery pkg/api/resource/quantity.go.
     */
    private static final Pattern GRAMMAR =
            Pattern.compile("[+-]?(?:\\d++\\.?\\d*+|\\.\\d++)(?:[numkMGTPE]|[KMGTPE]i|[eE][-+\\d]?\\d{1,3})?");

    private Quantities() {}

    /** Returns the amount in bytes or cores, or null if the text is not a valid quantity. */
    public static @Nullable BigDecimal parse(String text) {
        if (!GRAMMAR.matcher(text).matches()) {
            return null;
        }
        // fabric8 rounds a unit to 16 digits, and only Ei has more.
        return text.endsWith("Ei")
                ? new Quantity(text.replace("Ei", "Pi")).getNumericalAmount().multiply(KIB)
                : new Quantity(text).getNumericalAmount();
    }

    /** Returns the first if it is the larger amount, and otherwise the second. */
    public static String larger(String one, String other) {
        return isMore(one, other) ? one : other;
    }

    /** Whether both are quantities, and the first is the larger one. */
    public static boolean isMore(String one, String other) {
        BigDecimal first = parse(one);
        BigDecimal second = parse(other);
        return first != null && second != null && first.compareTo(second) > 0;
    }

    /** Whether both are the same amount. */
    public static boolean isEqual(String one, String other) {
        BigDecimal first = parse(one);
        BigDecimal second = parse(other);
        return first != null && second != null && first.compareTo(second) == 0;
    }

    /**
     * Whether the API server stores both as the same text: it writes an amount in its shortest form, and keeps its format.
     * Source: k8s.io/apimachinery pkg/api/resource/quantity.go CanonicalizeBytes.
     */
    public static boolean hasSameCanonicalForm(String one, String other) {
        return isEqual(one, other) && format(one) == format(other);
    }

    /** {@code i} for powers of 1024, {@code e} for an exponent, {@code 0} for the others. */
    private static char format(String text) {
        BigDecimal amount = parse(text);
        if (amount == null || amount.signum() == 0) {
            return '0';
        }
        if (text.endsWith("i")) {
            boolean small = amount.abs().compareTo(KIB) < 0;
            return small || amount.stripTrailingZeros().scale() > 0 ? '0' : 'i';
        }
        return Character.isDigit(text.charAt(text.length() - 1)) && (text.contains("e") || text.contains("E"))
                ? 'e'
                : '0';
    }

    /** Returns whether a size is so small that its unit is probably missing. */
    public static boolean lacksUnit(long bytes) {
        return bytes < MIB;
    }

    /** Suggests the intended quantity for input such as {@code 200GB}, {@code 4g} or {@code 10 Gi}. Returns null if there is none. */
    public static @Nullable String suggest(String text) {
        int end = 0;
        while (end < text.length() && ".0123456789".indexOf(text.charAt(end)) >= 0) {
            end++;
        }
        String unit = text.substring(end).strip().toUpperCase(Locale.ROOT);
        boolean known = unit.length() > 0
                && "KMGTPE".indexOf(unit.charAt(0)) >= 0
                && List.of("", "B", "I", "IB").contains(unit.substring(1));
        String meant = known ? text.substring(0, end) + unit.charAt(0) + "i" : "";
        return parseBytes(meant) == null ? null : meant;
    }

    /** A whole, positive number of bytes, or null. */
    public static @Nullable Long parseBytes(String text) {
        BigDecimal amount = parse(text);
        if (amount == null || amount.signum() <= 0) {
            return null;
        }
        try {
            return amount.longValueExact();
        } catch (ArithmeticException fractionOrTooLarge) {
            return null;
        }
    }
}
