package dev.statefulstack.internal.analysis.rules;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.check.Rule;
import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.text.values.Quantities;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** Rules for memory, CPU and storage quantities. */
@Internal
public final class AmountRules {
    public static final Rule ILLEGAL = Rule.fatal(
            "quantity-illegal",
            "the API server rejects the value, and no other setting can be derived from it",
            "apimachinery kubernetes/kubernetes pkg/api/resource/quantity.go");

    public static final Rule OVER_LIMIT = Rule.fatal(
            "requests-over-limits",
            "the API server rejects a request that exceeds its limit",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go");

    public static final Rule UNIT = Rule.error(
            "quantity-without-unit",
            "a number without a unit means bytes",
            "apimachinery kubernetes/kubernetes pkg/api/resource/quantity.go");

    public static final Rule CORES = Rule.warning(
            "cpu-unit-wrong",
            "a pod that requests more cores than any node has stays Pending; only a lower-case m means millicores",
            "apimachinery kubernetes/kubernetes pkg/api/resource/quantity.go");

    /** Few nodes have as many cores, so the m of millicores is probably missing. */
    private static final BigDecimal UNLIKELY_CORES = BigDecimal.valueOf(200);

    private static final BigDecimal IMPOSSIBLE_CORES = BigDecimal.valueOf(10_000);

    private AmountRules() {}

    /** {@link #CORES} with the severity for this amount of CPU; null where it is plausible. Any limit can be scheduled. */
    public static @Nullable Rule ofCores(BigDecimal cores, boolean isRequest) {
        if (cores.compareTo(UNLIKELY_CORES) < 0) {
            return null;
        }
        return isRequest && cores.compareTo(IMPOSSIBLE_CORES) >= 0 ? CORES.as(Severity.ERROR) : CORES;
    }

    /** Describes an implausible CPU quantity. */
    public static String tooManyCores(String text, BigDecimal cores) {
        return "'" + text + "' is " + (cores.precision() - cores.scale() > 20 ? cores : cores.toBigInteger())
                + " cores";
    }

    /** Suggests a fix: 500M and 500Mi were meant as millicores, and 2Gi as cores. */
    public static String fewerCores(String text) {
        String number = text.replaceFirst("[kKMGTPE]i?$", "");
        if (number.matches("[1-9]\\d{1,4}")) {
            return "write \"" + number + "m\" for millicores";
        }
        return number.matches("\\d(\\.\\d+)?")
                ? "write \"" + number + "\" for cores"
                : "write a quantity such as \"500m\" or \"2\"";
    }

    /** Suggests a fix for a size that Kubernetes cannot parse, or reads as bytes. */
    public static String sizeFix(String text, String example) {
        String meant = Quantities.suggest(text);
        return meant == null ? "write a size such as \"" + example + "\"" : "write \"" + meant + "\"";
    }
}
