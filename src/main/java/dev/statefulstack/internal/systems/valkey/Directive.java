package dev.statefulstack.internal.systems.valkey;

import dev.statefulstack.check.Severity;
import dev.statefulstack.internal.findings.Violation;
import dev.statefulstack.internal.lint.settings.ServerSettings;
import dev.statefulstack.internal.lint.settings.SettingRules;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Checks the arguments of a line of {@code valkey.conf} or {@code redis.conf}. Tried with Redis 7.0 and Valkey 9.1. */
final class Directive {
    /** Valkey concatenates adjacent quoted and unquoted parts. */
    private static final Pattern ARGUMENT =
            Pattern.compile("\\G\\s*+((?:[^\\s\"']++|\"(?:[^\"\\\\]++|\\\\.)*+\"|'(?:[^'\\\\]++|\\\\'?)*+')++)");

    /** The server reads a limit that it cannot parse as 0, which turns the limit off. */
    private static final String SIZE = "(?i)\\d+([kmg]?b?)";

    private Directive() {}

    /** Why the server would not parse the line as intended; null if it would. */
    static @Nullable Violation check(ServerSettings known, String key, String value, @Nullable Version version) {
        if (value.contains("${")) {
            return null;
        }
        List<String> arguments = arguments(value);
        if (arguments == null) {
            return invalid(key + " has unbalanced quotes", "close the quote");
        }
        if (ARGUMENT.matcher(value)
                .results()
                .anyMatch(argument -> argument.group(1).matches("[^\"']+[\"'].*"))) {
            return invalid(
                            "the server removes the quotes within an argument of " + key,
                            "put double quotes around the argument, and a backslash before each double quote and backslash in it")
                    .as(Severity.WARNING);
        }
        Violation special = special(key, arguments);
        if (special != null || (arguments.size() == 1 && value.contains("\\"))) {
            return special;
        }
        if (arguments.size() == 1 || !known.takesOneValue(key, version)) {
            return known.value(key, key, String.join(" ", arguments), version);
        }
        int comment = value.indexOf(" #");
        if (comment >= 0) {
            return invalid(key + " takes one argument, and # does not start a comment here", "remove the comment");
        }
        Violation ofType = known.value(key, key, value.strip(), version);
        if (ofType != null) {
            return ofType;
        }
        return invalid(
                key + " takes one argument, not " + arguments.size(),
                arguments.isEmpty()
                        ? "write \"\\\"\\\"\" for an empty string"
                        : "put double quotes around a value with spaces");
    }

    /** Directives that have a custom parser. */
    private static @Nullable Violation special(String key, List<String> arguments) {
        // A list may also be one argument in quotes.
        String joined = String.join(" ", arguments).strip();
        return switch (key) {
            case "save" ->
                joined.matches("(\\+?0*[1-9]\\d*+ ++\\+?\\d++ *+)*+")
                        ? null
                        : invalid(
                                "save takes pairs of seconds and changes",
                                "write pairs such as \"3600 1 300 100\", or \"\\\"\\\"\" for no snapshots");
            case "rename-command" ->
                arguments.size() == 2
                        ? null
                        : invalid(
                                "rename-command takes two arguments, not " + arguments.size(),
                                "write the command and its new name, such as \"FLUSHALL \\\"\\\"\" to disable it");
            case "client-output-buffer-limit" -> bufferLimits(joined.split(" +", -1));
            default -> null;
        };
    }

    private static @Nullable Violation bufferLimits(String[] words) {
        String fix = "write a limit such as \"replica 256mb 64mb 60\"";
        for (int i = 0; i < words.length; i += 4) {
            if (words.length % 4 != 0
                    || !words[i].toLowerCase(Locale.ROOT).matches("normal|replica|slave|pubsub")
                    || !words[i + 3].matches("\\+?\\d+")) {
                return invalid(
                        "client-output-buffer-limit takes a class (normal, replica or pubsub), two sizes and seconds",
                        fix);
            }
            if (!words[i + 1].matches(SIZE) || !words[i + 2].matches(SIZE)) {
                return invalid("client-output-buffer-limit takes sizes with a unit (b, kb, mb, gb)", fix)
                        .as(Severity.WARNING);
            }
        }
        return null;
    }

    /** The arguments without their quotes; null if the quotes are unbalanced. */
    private static @Nullable List<String> arguments(String value) {
        List<String> arguments = new ArrayList<>();
        Matcher argument = ARGUMENT.matcher(value);
        int end = 0;
        while (argument.find()) {
            arguments.add(argument.group(1).replaceAll("[\"']", ""));
            end = argument.end();
        }
        return value.substring(end).isBlank() ? arguments : null;
    }

    private static Violation invalid(String what, String fix) {
        return new Violation(SettingRules.INVALID, what, fix);
    }
}
