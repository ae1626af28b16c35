package dev.statefulstack.kafka;

import dev.statefulstack.internal.model.health.ConsumerCheck;
import dev.statefulstack.internal.model.health.HealthCheck;
import java.util.List;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the lag of consumer groups with {@code kafka-consumer-groups}. */
final class ConsumerGroups {
    /** The group, which may contain spaces, the topic, the lag and the consumer of a partition with a committed offset. */
    private static final Pattern ROW =
            Pattern.compile("(?m)^(\\S.*?) +([\\w.-]+) +\\d+ +\\d+ +(?:\\d+|-) +(-?\\d{1,18}|-) +(\\S+)");

    private ConsumerGroups() {}

    static ConsumerCheck check(Server broker, String pod) {
        String describe = new AdminCommands(broker, pod)
                .script("kafka-consumer-groups", "--describe", "--all-groups", "--timeout", "30000");
        // The tool exits with 0 after an error too.
        return new ConsumerCheck(
                HealthCheck.of(
                                broker.text("name"),
                                List.of("bash", "-c", describe + " && echo described"),
                                "(?ms)\\A(?!.*^Error: Executing).*^described$",
                                answer -> List.of())
                        .slow(),
                ConsumerGroups::lags);
    }

    static List<ConsumerCheck.Lag> lags(String answer) {
        return ROW
                .matcher(answer)
                .results()
                .collect(Collectors.groupingBy(
                        row -> row.group(1) + " " + row.group(2), TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(ConsumerGroups::sum)
                .toList();
    }

    private static ConsumerCheck.Lag sum(List<MatchResult> rows) {
        boolean isKnown = rows.stream().noneMatch(row -> row.group(3).equals("-"));
        return new ConsumerCheck.Lag(
                rows.get(0).group(1),
                rows.get(0).group(2),
                isKnown
                        ? rows.stream()
                                .mapToLong(row -> Math.max(0, Long.parseLong(row.group(3))))
                                .sum()
                        : null,
                (int) rows.stream()
                        .map(row -> row.group(4))
                        .filter(id -> !id.equals("-"))
                        .distinct()
                        .count());
    }
}
