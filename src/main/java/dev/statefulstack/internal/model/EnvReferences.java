package dev.statefulstack.internal.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the references that Kubernetes expands: everything from <code>$(</code> to the next
 * <code>)</code>. <code>$$</code> is an escaped dollar sign. Source: kubernetes
 * third_party/forked/golang/expansion/expand.go.
 */
public final class EnvReferences {
    /** A reference or an escaped one, or else in group 1 the dollar signs that Kubernetes would not leave as they are. */
    private static final Pattern DOLLARS =
            Pattern.compile("(?:\\$\\$)*+\\$\\([^)]*\\)|(?:\\$\\$)++(?=\\([^)]*\\))|(\\$\\$+|\\$(?=\\())");

    private EnvReferences() {}

    /**
     * Encodes the value of a setting for a variable or an argument. <code>$(NAME)</code> remains a reference, and <code>$$(NAME)</code>
     * its escape. All other dollar signs reach the container.
     */
    public static String escape(String value) {
        return replaceDollars(value, dollars -> dollars + dollars);
    }

    /** Undoes {@link #escape}: returns the value of the setting that a variable or an argument carries. */
    public static String unescape(String text) {
        return replaceDollars(text, dollars -> dollars.replace("$$", "$"));
    }

    private static String replaceDollars(String text, UnaryOperator<String> replacement) {
        return DOLLARS.matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null ? found.group() : replacement.apply(found.group())));
    }

    /** Returns whether Kubernetes drops a dollar sign by accident. <code>$$(NAME)</code> and <code>$$$$</code> are deliberate. */
    public static boolean losesDollar(String text) {
        return DOLLARS.matcher(text)
                .results()
                .anyMatch(found -> found.group(1) != null
                        && found.group().length() > 1
                        && found.group().length() % 4 != 0);
    }

    /** Returns the referenced names, in order. */
    public static List<String> in(String text) {
        List<String> names = new ArrayList<>();
        for (int dollar = text.indexOf('$'); dollar >= 0 && dollar + 1 < text.length(); ) {
            int next = dollar + 1;
            if (text.charAt(next) == '$') {
                next++;
            } else if (text.charAt(next) == '(') {
                int close = text.indexOf(')', next);
                if (close < 0) {
                    return names;
                }
                names.add(text.substring(next + 1, close));
                next = close + 1;
            }
            dollar = text.indexOf('$', next);
        }
        return names;
    }

    /** Returns the value that a container gets. A reference to an unknown variable stays as it is. */
    public static String expand(String text, Map<String, String> variables) {
        return Pattern.compile("\\$\\$|\\$\\(([^)]*)\\)")
                .matcher(text)
                .replaceAll(found -> Matcher.quoteReplacement(
                        found.group(1) == null ? "$" : variables.getOrDefault(found.group(1), found.group())));
    }

    /** The leading part of a reference that could be a variable's name: {@code POD_NAME} of {@code POD_NAME##*-}. */
    public static String leadingName(String reference) {
        int end = 0;
        while (end < reference.length() && isNamePart(reference.charAt(end))) {
            end++;
        }
        return reference.substring(0, end);
    }

    /** Returns whether the text looks like an upper-case variable name rather than a shell command. */
    public static boolean isVariable(String text) {
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if ((c < 'A' || c > 'Z') && c != '_' && (i == 0 || c < '0' || c > '9')) {
                return false;
            }
        }
        return !text.isEmpty();
    }

    private static boolean isNamePart(char c) {
        return c == '_' || (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9');
    }
}
