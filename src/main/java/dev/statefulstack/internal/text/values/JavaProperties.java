package dev.statefulstack.internal.text.values;

import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Encodes the values of a file that {@link java.util.Properties#load(java.io.InputStream)} reads, as ISO 8859-1 with escapes. */
public final class JavaProperties {

    private static final Pattern NOT_PRINTABLE_ASCII = Pattern.compile("[^ -~]");
    private static final Pattern ESCAPE = Pattern.compile("(?s)\\\\(u\\p{XDigit}{4}|.?)");

    private JavaProperties() {}

    /** Returns the text after the equals sign. Leading spaces stay unescaped, because the servers trim their values anyway. */
    public static String escape(String value) {
        return toAscii(value.replace("\\", "\\\\"));
    }

    /** Replaces all but printable ASCII with Unicode escapes, which mean the same in YAML's double quotes. */
    public static String toAscii(String text) {
        return NOT_PRINTABLE_ASCII.matcher(text).replaceAll(found -> {
            StringBuilder escapes = new StringBuilder();
            found.group()
                    .chars()
                    .forEach(c -> escapes.append("\\u").append(HexFormat.of().toHexDigits((char) c)));
            return Matcher.quoteReplacement(escapes.toString());
        });
    }

    /** Returns the value that the server reads. It accepts any text: an unknown escape loses its backslash. */
    public static String unescape(String text) {
        return ESCAPE.matcher(text).replaceAll(found -> Matcher.quoteReplacement(character(found.group(1))));
    }

    private static String character(String escape) {
        return switch (escape) {
            case "t" -> "\t";
            case "n" -> "\n";
            case "r" -> "\r";
            case "f" -> "\f";
            default -> escape.length() == 5 ? Character.toString(HexFormat.fromHexDigits(escape, 1, 5)) : escape;
        };
    }
}
