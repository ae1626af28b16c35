package dev.statefulstack.internal.ops.health;

import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;

/** How to ask a member how full it is. A command that is also one of its health checks runs only once. */
public record UsageCheck(HealthCheck check, Function<String, List<Usage>> reader) {
    /** Returns the usages in an answer, without those whose limit is unknown. */
    public List<Usage> read(String answer) {
        return reader.apply(answer).stream().filter(usage -> usage.limit() != 0).toList();
    }

    /** Returns the usages in the answer to any command. */
    public static List<Usage> read(List<UsageCheck> checks, HealthCheck asked, String answer) {
        return checks.stream()
                .filter(each -> each.isAnsweredWith(asked))
                .flatMap(each -> each.read(answer).stream())
                .toList();
    }

    public boolean isAnsweredWith(HealthCheck other) {
        return check.program().equals(other.program());
    }

    /** Returns the sum of the numbers that follow a regular expression. */
    public static long sum(String answer, String before) {
        return Pattern.compile("(?m)(?:" + before + ")(\\d{1,17})")
                .matcher(answer)
                .results()
                .mapToLong(match -> Long.parseLong(match.group(match.groupCount())))
                .sum();
    }
}
