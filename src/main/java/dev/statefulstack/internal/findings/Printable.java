package dev.statefulstack.internal.findings;

import java.util.Locale;

/** Escapes untrusted text for a terminal: control characters could drive it, and bidirectional marks could reorder text. */
public final class Printable {
    private Printable() {}

    /** Replaces such characters with escapes such as {@code \\u001B}, and keeps line breaks. */
    public static String text(String text) {
        return escaped(text, true);
    }

    /** Like {@link #text}, but also escapes line breaks. */
    public static String line(String text) {
        return escaped(text, false);
    }

    private static String escaped(String text, boolean lines) {
        StringBuilder out = null;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            boolean harmless = lines && (c == '\n' || (c == '\r' && text.startsWith("\n", i + 1)));
            if (!harmless && isUnsafe(c)) {
                out = out == null ? new StringBuilder(text.substring(0, i)) : out;
                out.append(c == '\t' ? " " : String.format(Locale.ROOT, "\\u%04X", (int) c));
            } else if (out != null) {
                out.append(c);
            }
        }
        return out == null ? text : out.toString();
    }

    /** Source: Unicode 15, bidirectional formatting characters. */
    private static boolean isUnsafe(char c) {
        return c < ' '
                || (c >= 0x7F && c < 0xA0)
                || c == 0x61C
                || c == 0x200E
                || c == 0x200F
                || (c >= 0x2028 && c <= 0x202E)
                || (c >= 0x2066 && c <= 0x2069);
    }
}
