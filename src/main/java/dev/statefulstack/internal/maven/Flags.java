package dev.statefulstack.internal.maven;

import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Rewrites a command's advice, which names flags, for Maven's users, who type the properties of {@link Goals}. Commands to copy,
 * quoted manifests and the flags of other programs stay as they are.
 */
final class Flags {
    private static final String GOAL = "(?:" + String.join("|", Goals.names()) + ")";

    /** A line of a diff, or a whole command. */
    private static final String VERBATIM = "^ *(?:[+-]|kubectl|statefulstack) .*";

    /** A command in a sentence, up to the end of its clause. */
    private static final String OTHER_COMMAND =
            "(?:ctl|\\.sh|\\b(?:helm|flux|argocd|git|statefulstack(?! " + GOAL + "\\b))) (?:'[^'\\n]*'|(?![.,;] ).)*+";

    /** What a sentence has before a flag. */
    private static final String INTRODUCTION = "^|\\b(?:[Aa]dd|[Pp]ass|[Uu]se|[Ww]ith|[Ww]ithout|raise|remove|write|out"
            + "|or|and|as|of|so|to|in|from|fix:|warning:) |[,;] ";

    /** The word after a flag is its value, unless it continues the sentence. */
    private static final String FLAG = "(--[a-z]++(?:-[a-z]++)*+)(?![:\\w])"
            + "(?:([ =])(?!(?:with|takes|is|matches|and|or|to|cannot)\\b)(\\w(?:[\\w.,:/-]*\\w)?))?";

    private static final Pattern ONE_FLAG = Pattern.compile(FLAG);

    private static final Pattern ADVICE = Pattern.compile(
            VERBATIM + "|" + OTHER_COMMAND + "|(?:(?<program>statefulstack )?\\b(?<goal>" + GOAL + ") |(?<introduction>"
                    + INTRODUCTION + "))(?<flags>" + FLAG + "(?: " + FLAG + ")*+)",
            Pattern.MULTILINE);

    /** Maven keeps only the last value of a repeated property. */
    private static final Pattern REPEATED = Pattern.compile("(-D[\\w.]+=)(\\S+) \\1");

    private Flags() {}

    /** @param goal the running goal, to which a flag belongs unless the text names another */
    static String asProperties(String goal, String text) {
        return ADVICE.matcher(text).replaceAll(advice -> Matcher.quoteReplacement(rewrite(goal, advice)));
    }

    private static String rewrite(String running, MatchResult advice) {
        String flags = advice.group("flags");
        if (flags == null) {
            return advice.group();
        }
        String goal = Objects.requireNonNullElse(advice.group("goal"), running);
        String properties = ONE_FLAG.matcher(flags).replaceAll(flag -> Matcher.quoteReplacement(property(goal, flag)));
        while (REPEATED.matcher(properties).find()) {
            properties = REPEATED.matcher(properties).replaceFirst("$1$2,");
        }
        if (advice.group("program") == null) {
            return Objects.requireNonNullElse(advice.group("introduction"), goal + " ") + properties;
        }
        return properties.contains("--") ? advice.group() : "mvn compile statefulstack:" + goal + " " + properties;
    }

    private static String property(String goal, MatchResult flag) {
        Goals.Property property = Goals.property(goal, flag.group(1));
        if (property == null) {
            return flag.group();
        }
        String next = flag.group(3) == null ? "" : (property.takesValue() ? "=" : flag.group(2)) + flag.group(3);
        return "-D" + property.name() + next;
    }
}
