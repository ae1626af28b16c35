package dev.statefulstack.internal.stored;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A known finding in {@code .statefulstack-lint}:
 *
 * <pre>
 * kafka.yaml: readiness-probe-missing StatefulSet production/kafka spec.template.spec.containers: 1 finding # why it stays
 * kafka.yaml: sts-service-missing StatefulSet production/kafka spec.serviceName: value 5e1c # why it stays
 * </pre>
 *
 * <p>A line silences one finding with its file, rule and path. With a key, the value must match too. In the second format, a line has the
 * message in place of the key, and also silences one finding; the message only selects among several. In the first format, a line ends
 * after the path, and silences all findings there.
 *
 * @param text the part before the reason
 * @param key empty where the line has none
 */
public record BaselineLine(int number, String text, String key, String reason) {
    /** Precedes the reason. */
    public static final String REASON = " # ";

    public static final int KEY_DIGITS = 4;

    private static final String KEY = ": value ";
    private static final Pattern KEYED = Pattern.compile(".*" + KEY + "([0-9a-f]{" + KEY_DIGITS + "})");

    /** Returns what keeps a line from being parsed; empty if it is well-formed. */
    public static String missingPart(String line) {
        if (!line.contains(REASON)) {
            return "reason";
        }
        return beforeReason(line).matches(".+: [a-z0-9-]+ .+") ? "" : "rule and place";
    }

    /** Parses a line that has no {@link #missingPart}. */
    public static BaselineLine parse(int number, String line) {
        Matcher keyed = KEYED.matcher(beforeReason(line));
        return new BaselineLine(
                number,
                beforeReason(line),
                keyed.matches() ? keyed.group(1) : "",
                line.substring(line.lastIndexOf(REASON) + REASON.length()).strip());
    }

    private static String beforeReason(String line) {
        return line.substring(0, line.lastIndexOf(REASON)).strip();
    }

    /** Returns the {@link #text} of the current format. */
    public static String textOf(String place, String key) {
        return place + (key.isEmpty() ? ": 1 finding" : KEY + key);
    }

    public String file() {
        return text.substring(0, text.indexOf(": "));
    }

    /** Returns the text without the message of the second format, which may quote a secret. */
    public String shown() {
        int end = text.indexOf(": ", file().length() + 1);
        return end < 0 ? text : text.substring(0, end);
    }

    /** Returns its place, or an empty string. Places and messages can both contain colons, so only known places tell where one ends. */
    public String placeAmong(Set<String> places) {
        for (int end = text.length(); end > 0; end = text.lastIndexOf(':', end - 1)) {
            if (places.contains(text.substring(0, end))) {
                return text.substring(0, end);
            }
        }
        return "";
    }
}
