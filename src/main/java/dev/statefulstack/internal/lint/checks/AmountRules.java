package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.text.values.Quantities;
import java.math.BigDecimal;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Rules for memory, CPU and storage quantities. */
public final class AmountRules {
    public static final Rule ILLEGAL = Rule.fatal(
            "quantity-illegal",
            "the API server rejects the value, and no other setting can be derived from it",
            "apimachinery kubernetes/kubernetes pkg/api/resource/quantity.go");

    public static final Rule OVER_LIMIT = Rule.fatal(
            "requests-over-limits",
            "the API server rejects a request that exceeds its limit",
            "kubernetes/kubernetes pkg/apis/core/validation/validation.go");

    static final Rule UNIT = Rule.error(
            "quantity-without-unit",
            "a number without a unit means bytes",
            "apimachinery kubernetes/kubernetes pkg/api/resource/quantity.go");

    static final Rule CORES = Rule.warning(
            "cpu-unit-wrong",
            "a pod that requests more cores than any node has stays Pending; only a lower-case m means millicores",
            "apimachinery kubernetes/kubernetes pkg/api/resource/quantity.go");

    /** Few nodes have as many cores, so the m of millicores is probably missing. */
    private static final BigDecimal UNLIKELY_CORES = BigDecimal.valueOf(200);

    private static final BigDecimal IMPOSSIBLE_CORES = BigDecimal.valueOf(10_000);

    private AmountRules() {}

    /** Checks an option's CPU quantity, which must be positive. */
    public static @Nullable Violation checkCpu(String text, boolean isRequest) {
        BigDecimal cores = Quantities.parse(text);
        return cores == null || cores.signum() <= 0
                ? illegal(text, "a positive number of cores", "use a quantity such as \"500m\" or \"2\"")
                : checkCores(text, cores, isRequest);
    }

    /** Checks that an option's size is a positive number of bytes. */
    public static @Nullable Violation checkBytes(String text, String example) {
        return Quantities.parseBytes(text) == null
                ? illegal(text, "a positive, whole number of bytes", sizeFix(text, example))
                : null;
    }

    /** Like {@link #checkBytes}, and also detects a missing unit. */
    public static @Nullable Violation checkSize(String text, String example) {
        Long bytes = Quantities.parseBytes(text);
        return bytes == null ? checkBytes(text, example) : checkUnit("", text, BigDecimal.valueOf(bytes), example);
    }

    /** Checks an option's size that the server gets in mebibytes. */
    public static @Nullable Violation checkMebibytes(String text, String example) {
        Long bytes = Quantities.parseBytes(text);
        return bytes == null || Quantities.lacksUnit(bytes)
                ? illegal(text, "a size of at least 1Mi", sizeFix(text, example))
                : null;
    }

    /** Checks a manifest's quantity, which may be zero. A tiny size is a warning, because the pod still runs. */
    static @Nullable Violation checkQuantity(String resource, String text, boolean isRequest) {
        BigDecimal amount = Quantities.parse(text);
        if (amount == null || amount.signum() < 0) {
            String meant = resource.equals("cpu") ? null : Quantities.suggest(text);
            String fix = meant == null ? "write a quantity such as 500m, 2 or 4Gi" : "write " + meant;
            return illegal(text, "a valid quantity", fix);
        }
        if (resource.equals("cpu")) {
            return checkCores(text, amount, isRequest);
        }
        if (!List.of("memory", "storage", "ephemeral-storage").contains(resource) || !text.matches("[\\d.]+m?")) {
            return null;
        }
        Violation tiny = checkUnit(resource + ": ", text, amount, resource.equals("memory") ? "512Mi" : "10Gi");
        return tiny == null ? null : tiny.as(Severity.WARNING);
    }

    /** Checks a request against its limit. The prefix begins the message. */
    public static @Nullable Violation checkLimit(String prefix, String request, String limit) {
        BigDecimal wanted = Quantities.parse(request);
        BigDecimal most = Quantities.parse(limit);
        if (wanted == null || most == null || most.signum() <= 0 || wanted.compareTo(most) <= 0) {
            return null;
        }
        return new Violation(
                OVER_LIMIT,
                prefix + "the request " + request + " is above the limit " + limit,
                "raise the limit or lower the request");
    }

    private static Violation illegal(String text, String expected, String fix) {
        return new Violation(ILLEGAL, "'" + text + "' is not " + expected, fix);
    }

    private static @Nullable Violation checkUnit(String prefix, String text, BigDecimal bytes, String example) {
        if (bytes.signum() <= 0
                || bytes.toBigInteger().bitLength() >= Long.SIZE
                || !Quantities.lacksUnit(bytes.longValue())) {
            return null;
        }
        String number = bytes.stripTrailingZeros().toPlainString();
        String what = prefix + "'" + text + "' is " + number + (number.equals("1") ? " byte" : " bytes");
        return new Violation(UNIT, what, sizeFix(text, example));
    }

    /** Detects an implausible number of cores. Any limit can be scheduled, so only a request is an error. */
    private static @Nullable Violation checkCores(String text, BigDecimal cores, boolean isRequest) {
        if (cores.compareTo(UNLIKELY_CORES) < 0) {
            return null;
        }
        return new Violation(
                isRequest && cores.compareTo(IMPOSSIBLE_CORES) >= 0 ? CORES.as(Severity.ERROR) : CORES,
                "'" + text + "' is " + (cores.precision() - cores.scale() > 20 ? cores : cores.toBigInteger())
                        + " cores",
                fewerCores(text));
    }

    /** Suggests a fix: 500M and 500Mi were meant as millicores, and 2Gi as cores. */
    private static String fewerCores(String text) {
        String number = text.replaceFirst("[kKMGTPE]i?$", "");
        if (number.matches("[1-9]\\d{1,4}")) {
            return "write \"" + number + "m\" for millicores";
        }
        return number.matches("\\d(\\.\\d+)?")
                ? "write \"" + number + "\" for cores"
                : "write a quantity such as \"500m\" or \"2\"";
    }

    /** Suggests a fix for a size that Kubernetes cannot parse, or reads as bytes. */
    private static String sizeFix(String text, String example) {
        String meant = Quantities.suggest(text);
        return meant == null ? "write a size such as \"" + example + "\"" : "write \"" + meant + "\"";
    }
}
