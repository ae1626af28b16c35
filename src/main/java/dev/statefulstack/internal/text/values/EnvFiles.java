package dev.statefulstack.internal.text.values;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The variables of a pod, for a program on the user's machine. */
public final class EnvFiles {
    private EnvFiles() {}

    /** Returns a line for each variable, as shells and the readers of {@code .env} files expect it. */
    public static String lines(Map<String, String> variables) {
        StringBuilder text = new StringBuilder();
        variables.forEach((name, value) -> {
            // A shell would run any other line as a command.
            if (name.matches("[A-Za-z_]\\w*")) {
                text.append(name).append('=').append(quoted(value)).append('\n');
            }
        });
        return text.toString();
    }

    /** Leaves an empty value bare, for readers that keep quotes. In an assignment, zsh may expand a bare {@code =}. */
    private static String quoted(String value) {
        if (value.isEmpty()) {
            return value;
        }
        return value.contains("=") ? ShellWords.quote(value) : ShellWords.quoteIfNeeded(value);
    }

    /**
     * Replaces the paths of a pod's files and directories in a value: where it starts, after {@code file:}, and after an equals sign.
     *
     * @param paths the local ones, by those in the pod
     */
    public static String withPaths(String value, Map<String, String> paths) {
        if (paths.isEmpty()) {
            return value;
        }
        String any = paths.keySet().stream()
                .sorted(Comparator.reverseOrder())
                .map(Pattern::quote)
                .collect(Collectors.joining("|"));
        return Pattern.compile("(^|file:|([?&][\\w.-]+)?=)(" + any + ")(?![\\w.-])")
                .matcher(value)
                .replaceAll(found -> {
                    String local = Objects.requireNonNull(paths.get(found.group(3)));
                    return Matcher.quoteReplacement(found.group(1) + (found.group(2) == null ? local : inUrl(local)));
                });
    }

    /** Returns a path as the value of a parameter in a URL. */
    public static String inUrl(String path) {
        return URLEncoder.encode(path, StandardCharsets.UTF_8)
                .replace("+", "%20")
                .replace("%2F", "/");
    }
}
