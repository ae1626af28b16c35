package dev.statefulstack.internal.model.stack;

import dev.statefulstack.annotation.Internal;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the references that Kubernetes expands: everything from <code>$(</code> to the next
 * <code>)</code>. <code>$$</code> is an escaped dollar sign. Source: kubernetes
 * third_party/forked/golang/expansion/expand.go.
 */
@Internal
public final class EnvReferences {
    private EnvReferences() {}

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
