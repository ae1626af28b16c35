package dev.statefulstack.internal.systems.kafka.ops;

import dev.statefulstack.internal.ops.health.Denial;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.plan.Grant;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the authorizer's log lines. Brokers and controllers log a denial at INFO if the client named the resource. */
final class KafkaDenials {
    static final DenialCheck CHECK = DenialCheck.inLog(
            "Principal = User:(?:_certificate\\.)?(\\S+) is Denied [oO]peration = (\\w+) from host = \\S+ on resource ="
                    + " (Topic|Group|TransactionalId|Cluster):LITERAL:(.{1,249}?) for request = ",
            line -> denial(line.group(1), line.group(2), line.group(3), line.group(4)));

    private static final Pattern OF_RETRIES = Pattern.compile("(.+?)(?:-retry(?:-\\d+)*|-dlt|\\.DLT)");
    private static final Pattern OF_STREAMS = Pattern.compile("(.+?-).*-(?:repartition|changelog)");

    private KafkaDenials() {}

    private static Denial denial(String user, String operation, String type, String name) {
        String resource = type.equals("TransactionalId") ? "transactional-id" : type.toLowerCase(Locale.ROOT);
        String named = type.equals("Cluster") ? resource : resource + " " + name;
        if (type.equals("Group") && operation.matches("READ|DESCRIBE")) {
            // A single Grant.group also becomes the application's default group, which would move its other consumers.
            return Denial.needing(user, operation + " the " + named, Grant.permission("--operation Read --" + named));
        }
        List<Grant> typed = name.matches("\\w[\\w.-]*") ? typedGrants(operation, type, name) : List.of();
        return Denial.needing(
                user,
                operation + " the " + named,
                (typed.isEmpty() ? List.of(Grant.permission("--operation " + operation + " --" + named)) : typed)
                        .toArray());
    }

    /** A client describes a topic before it produces or consumes, so that denial does not show which it wants. */
    private static List<Grant> typedGrants(String operation, String type, String name) {
        boolean describes = operation.startsWith("DESCRIBE");
        Matcher retries = OF_RETRIES.matcher(name);
        Matcher streams = OF_STREAMS.matcher(name);
        if (type.equals("Topic") && retries.matches() && (describes || operation.matches("READ|WRITE|CREATE"))) {
            return List.of(Grant.retryTopics(retries.group(1)));
        }
        if (type.equals("Topic") && streams.matches()) {
            return List.of(Grant.ownPrefix(streams.group(1)));
        }
        return switch (type + " " + operation) {
            case "Topic READ" -> List.of(Grant.read(name));
            case "Topic WRITE" -> List.of(Grant.write(name));
            case "Topic DESCRIBE", "Topic DESCRIBE_CONFIGS" -> List.of(Grant.read(name), Grant.write(name));

            case "TransactionalId WRITE", "TransactionalId DESCRIBE" -> List.of(Grant.transactionalId(name));
            default -> describes ? List.of(Grant.observer()) : List.of();
        };
    }
}
