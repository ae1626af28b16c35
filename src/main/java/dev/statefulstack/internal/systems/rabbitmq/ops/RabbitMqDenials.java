package dev.statefulstack.internal.systems.rabbitmq.ops;

import dev.statefulstack.internal.ops.health.Denial;
import dev.statefulstack.internal.ops.health.DenialCheck;
import dev.statefulstack.plan.Grant;
import java.util.regex.MatchResult;

/** Reads the errors of channels, connections and the management API in a node's log. */
final class RabbitMqDenials {
    static final DenialCheck CHECK = DenialCheck.inLog(
            "(?:(configure|write|read) access to (queue|exchange) '(.{1,255}?)' in|access to) vhost '(.{1,255}?)' refused for user '([\\w.-]+)'(?!: vhost)"
                    + "|HTTP access denied: user '([\\w.-]+)' - Not (management|monitor) user",
            RabbitMqDenials::denial);

    private static final String SERVER_NAMED = "amq.gen-";

    private RabbitMqDenials() {}

    private static Denial denial(MatchResult line) {
        if (line.group(6) != null) {
            return Denial.needing(
                    line.group(6),
                    "use the management API",
                    Grant.permission(line.group(7).equals("monitor") ? "tags=monitoring" : "tags=management"));
        }
        String user = line.group(5);
        String host = line.group(4);
        String operation = line.group(1);
        if (operation == null) {
            String request = "open the virtual host " + host;
            return host.matches("\\w[\\w.-]*")
                    ? Denial.needing(user, request, Grant.read(host), Grant.write(host))
                    : Denial.needing(user, request, Grant.permission("vhost=" + host + " read=.*"));
        }
        boolean isRandom = line.group(3).startsWith(SERVER_NAMED);
        String name = isRandom ? SERVER_NAMED : line.group(3);
        String expression =
                "^" + name.replaceAll("[\\p{Punct}&&[^_-]]", "\\\\$0").replace(" ", "\\s") + (isRandom ? "" : "$");
        return Denial.needing(
                user,
                operation + " the " + line.group(2) + " " + name + (isRandom ? "*" : "") + " in " + host,
                Grant.permission("vhost=" + host + " " + operation + "=" + expression));
    }
}
