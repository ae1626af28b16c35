package dev.statefulstack.internal.systems.kafka.ops;

import dev.statefulstack.internal.manifest.Groups;
import dev.statefulstack.internal.ops.health.ConsumerCheck;
import dev.statefulstack.internal.ops.health.HealthCheck;
import dev.statefulstack.internal.systems.kafka.KafkaDistribution;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.plan.AdminCommands;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Reads the lag of groups with Kafka's tools. Each type of group has its own. */
final class ConsumerGroups {
    /** The group, which may contain spaces, the topic, the lag and the consumer of a partition with a committed offset. */
    private static final Pattern ROW =
            Pattern.compile("(?m)^(\\S.*?) +([\\w.-]+) +\\d+ +\\d+ +(?:\\d+|-) +(-?\\d{1,18}|-) +(\\S+)");

    /** The same columns of the other tools, which name no consumer. */
    private static final Map<String, Pattern> OTHER_ROWS = new TreeMap<>();

    static {
        OTHER_ROWS.put("Share", Pattern.compile("(?m)^(\\S.*?) +([\\w.-]+) +\\d+ +(?:\\d+|-) +(-?\\d{1,18}|-) *$"));
        OTHER_ROWS.put("Streams", Pattern.compile("(?m)^(\\S.*?) +([\\w.-]+) +\\d+ +(-?\\d{1,18}|-) *$"));
    }

    private static final Pattern LISTED = Pattern.compile("(?m)^(\\S.*?) +(Share|Streams) +(?:share|streams) *$");
    private static final Version ALL_TYPES = Version.of(4, 2, 0);
    private static final String SECTION = "groups of the type ";

    private ConsumerGroups() {}

    static ConsumerCheck check(KafkaServer broker, String pod) {
        AdminCommands tools = new AdminCommands(broker, pod);
        StringBuilder describe = new StringBuilder(describe(tools, "Consumer"));
        KafkaDistribution image = broker.running();
        Version version = image == null ? null : image.kafka();
        if (version != null && version.isAtLeast(ALL_TYPES)) {
            describe.append(" && groups=$(" + tools.script("kafka-groups", "--list") + ") && echo \"$groups\"");
            // Each tool is a JVM, so it starts only for a type that exists.
            OTHER_ROWS
                    .keySet()
                    .forEach(type -> describe.append(" && if [[ $groups == *' " + type + " '* ]]; then echo '" + SECTION
                            + type + "' && " + describe(tools, type) + "; fi"));
        }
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

    private static String describe(AdminCommands tools, String type) {
        return tools.script(
                "kafka-" + type.toLowerCase(Locale.ROOT) + "-groups",
                "--describe",
                "--all-groups",
                "--timeout",
                "30000");
    }

    static List<ConsumerCheck.Lag> lags(String answer) {
        Map<String, List<MatchResult>> rows = new TreeMap<>();
        for (String section : answer.split("(?m)^" + SECTION, -1)) {
            OTHER_ROWS
                    .getOrDefault(section.lines().findFirst().orElse(""), ROW)
                    .matcher(section)
                    .results()
                    .forEach(row -> Groups.add(rows, row.group(1) + " " + row.group(2), row));
        }
        List<ConsumerCheck.Lag> lags = new ArrayList<>();
        rows.values().forEach(each -> lags.add(sum(each)));
        Set<String> described = lags.stream().map(ConsumerCheck.Lag::group).collect(Collectors.toSet());
        // The tool shows the offsets of a streams group only while it has members.
        LISTED.matcher(answer)
                .results()
                .filter(group -> !described.contains(group.group(1)))
                .forEach(group -> lags.add(new ConsumerCheck.Lag(group.group(1), "-", null, null)));
        return lags;
    }

    private static ConsumerCheck.Lag sum(List<MatchResult> rows) {
        boolean isKnown = rows.stream().noneMatch(row -> row.group(3).equals("-"));
        return new ConsumerCheck.Lag(
                rows.getFirst().group(1),
                rows.getFirst().group(2),
                isKnown
                        ? rows.stream()
                                .mapToLong(row -> Math.max(0, Long.parseLong(row.group(3))))
                                .sum()
                        : null,
                rows.getFirst().groupCount() < 4
                        ? null
                        : (Integer) (int) rows.stream()
                                .map(row -> row.group(4))
                                .filter(id -> !id.equals("-"))
                                .distinct()
                                .count());
    }
}
