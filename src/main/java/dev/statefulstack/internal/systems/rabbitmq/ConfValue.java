package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.internal.text.values.Version;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The syntax of a value in {@code rabbitmq.conf}. It has no escapes: a {@code #} starts a comment, unless the value is in single quotes.
 * Source: Kyorai/cuttlefish src/conf_parse.peg.
 */
public final class ConfValue {

    /** The first version whose parser, Cuttlefish 3.4, has quotes. Source: rabbitmq/rabbitmq-server rabbitmq-components.mk. */
    private static final Version QUOTES = Version.of(3, 13, 7);

    private static final Pattern QUOTED = Pattern.compile("'([^']*)'\\s*(#.*)?");

    private ConfValue() {}

    /** Returns the text after the equals sign, for a value without an {@link #obstacle}. */
    static String encode(String value) {
        return needsQuotes(value) && !isQuoted(value) ? "'" + value + "'" : value;
    }

    /** Returns the value that the text after the equals sign has. */
    public static String decode(String text) {
        Matcher quoted = QUOTED.matcher(text);
        return quoted.matches() ? quoted.group(1) : text.replaceFirst("\\s*#.*", "");
    }

    /** Why a value cannot be written, and the fix. */
    public record Obstacle(String what, String fix) {}

    /**
     * Returns why RabbitMQ cannot read a value; null if it can.
     *
     * @param version null for the latest
     */
    public static @Nullable Obstacle obstacle(String value, @Nullable Version version) {
        if (value.startsWith("'") && !isQuoted(value)) {
            return new Obstacle("RabbitMQ takes a single quote at the start for an opening quote", "remove it");
        }
        if (value.contains("@{" + RabbitMqConfig.NODES + "}")) {
            return new Obstacle("the value has the stack's placeholder for its nodes", "remove the placeholder");
        }
        if (!needsQuotes(value)) {
            return null;
        }
        String what = "a value that is empty, has a # or has surrounding spaces needs quotes, ";
        if (version != null && !version.isAtLeast(QUOTES)) {
            return new Obstacle(what + "which RabbitMQ has since " + QUOTES, "change the value, or upgrade RabbitMQ");
        }
        return value.contains("'") && !isQuoted(value)
                ? new Obstacle(
                        what + "so it cannot contain a single quote",
                        "remove the single quote, or the # and the spaces")
                : null;
    }

    /** Returns whether the user has added the quotes. They cannot be made a part of the value. */
    public static boolean isQuoted(String value) {
        return value.matches("'[^']*'");
    }

    private static boolean needsQuotes(String value) {
        return value.isEmpty() || value.contains("#") || !value.equals(value.strip());
    }
}
