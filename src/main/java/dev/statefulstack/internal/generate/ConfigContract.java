package dev.statefulstack.internal.generate;

import dev.statefulstack.internal.findings.Rule;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What a stack needs from the values of {@code config}: the settings and commands that its scripts, probes and failover depend on, and
 * the sizes that must fit. Each system declares one, and {@code ConfigContractValidator} reads it. A key that no value may override is
 * not listed here, because the system's validator rejects it.
 *
 * <p>Keys and values are regular expressions. Values match in any case, and without enclosing quotes.
 */
public final class ConfigContract {
    public static final String ANY = ".*";
    public static final String LOOPBACK = "localhost|127\\..*|::1";

    private static final String SOURCE = "the stack's scripts, probes and Jobs";

    static final Rule BREAKS =
            Rule.error("setting-breaks-stack", "the stack's pods cannot become ready with this value", SOURCE);
    public static final Rule IMPAIRS = Rule.warning(
            "setting-impairs-stack",
            "the stack depends on this setting, and its pods can be ready while a part of it fails",
            SOURCE);

    /** Never an error: a buffer may not fill, and some volumes are larger than their PVC requests. */
    public static final Rule TOO_LARGE = Rule.warning(
            "setting-exceeds-capacity",
            "the server uses the size as it is, regardless of its memory and volume",
            "statefulstack");

    /** What a size must fit into. */
    public enum Capacity {
        MEMORY,
        HEAP,
        VOLUME
    }

    public record Dependency(Rule rule, String keys, Predicate<String> isBrokenBy, String effect) {}

    /**
     * Settings whose values are sizes.
     *
     * @param plainUnit the bytes that a number without a unit counts
     */
    public record Size(String keys, long plainUnit) {
        public static Size inBytes(String keys) {
            return new Size(keys, 1);
        }
    }

    public record Budget(Rule rule, Capacity capacity, int percent, String effect, List<Size> sizes) {}

    public final List<Dependency> dependencies = new ArrayList<>();
    public final List<Budget> budgets = new ArrayList<>();

    public final String decimalUnits;

    /** Creates the contract of a server whose units are all powers of 1024. */
    public ConfigContract() {
        this("");
    }

    /** @param decimalUnits matches the lower-case units that are powers of 1000 */
    public ConfigContract(String decimalUnits) {
        this.decimalUnits = decimalUnits;
    }

    /** Declares values with which the pods cannot become ready. They are errors. */
    public void breaks(String keys, String values, String effect) {
        breaks(keys, matching(values), effect);
    }

    public void breaks(String keys, Predicate<String> values, String effect) {
        dependencies.add(new Dependency(BREAKS, keys, values, effect));
    }

    /** Declares values with which the stack may run, but loses a function such as failover. They are warnings. */
    public void impairs(String keys, String values, String effect) {
        impairs(keys, matching(values), effect);
    }

    public void impairs(String keys, Predicate<String> values, String effect) {
        dependencies.add(new Dependency(IMPAIRS, keys, values, effect));
    }

    /** Declares sizes whose sum must not exceed this share of the capacity. */
    public void limits(Capacity capacity, int percent, String effect, Size... sizes) {
        limits(TOO_LARGE, capacity, percent, effect, sizes);
    }

    /** The same with a rule of the system. */
    public void limits(Rule rule, Capacity capacity, int percent, String effect, Size... sizes) {
        budgets.add(new Budget(rule, capacity, percent, effect, List.of(sizes)));
    }

    public static Predicate<String> otherThan(String values) {
        return matching(values).negate();
    }

    public static Predicate<String> below(long limit) {
        return value -> number(value, limit) < limit;
    }

    public static Predicate<String> above(long limit) {
        return value -> number(value, limit) > limit;
    }

    /** Parses a decimal number without a sign. A leading zero is not accepted, because some servers then read it as octal. */
    public static long number(@Nullable String value, long otherwise) {
        return value != null && value.matches("0|[1-9]\\d{0,14}") ? Long.parseLong(value) : otherwise;
    }

    private static Predicate<String> matching(String values) {
        return value -> value.matches("(?i)" + values);
    }
}
