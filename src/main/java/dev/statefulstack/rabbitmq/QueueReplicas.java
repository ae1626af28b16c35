package dev.statefulstack.rabbitmq;

import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.model.health.Fact;
import dev.statefulstack.internal.model.health.HealthCheck;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.model.stack.CatchUp;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Compares a node's replicas of quorum queues and streams with its peers', for readiness, the health gate and {@code replace}. */
final class QueueReplicas {
    /** The first version with all functions that {@code replicas.erl} calls. */
    private static final Version FIRST = Version.of(3, 13, 0);

    private static final String SCRIPT = "/etc/rabbitmq/catch-up.erl";
    private static final String CHECK = "/etc/rabbitmq/catch-up.sh";
    private static final Pattern LAG = Pattern.compile("(?m)^(\\d{1,18}) entries to copy .*");

    private QueueReplicas() {}

    /** An image without a version counts as recent. If it is not, no replica is ever reported as behind. */
    static boolean areReportedBy(@Nullable Version version) {
        return version == null || version.isAtLeast(FIRST);
    }

    /** Returns the script that lists the replicas of any node, running or not. */
    static String list(String node) {
        return script(
                "'" + node + "'", Template.load("rabbitmq/replica-list.erl").fill());
    }

    /** Adds the readiness probe. It starts an Erlang VM only until the node has caught up. */
    static CustomStack awaitedBy(CustomStack node, int port) {
        String serves = "(: <>/dev/tcp/127.0.0.1/" + port + " || : <>\"/dev/tcp/$HOSTNAME/" + port + "\")";
        String verdict =
                Template.load("rabbitmq/catch-up.erl").fill("marker", CatchUp.MARKER, "report", CatchUp.REPORT);
        return node.file(SCRIPT, lag(verdict))
                .file(
                        CHECK,
                        Template.load("rabbitmq/catch-up.sh")
                                .fill("script", SCRIPT, "alone", Integer.toString(CatchUp.ALONE)))
                .readiness(new CatchUp(serves, "bash " + CHECK).probe("bash").timeout(60));
    }

    /** Returns the check of one pod's replicas. It carries its script, which pods of earlier manifests lack. */
    static List<HealthCheck> healthChecks(Workload set) {
        if (set.replicas() < 2 || !areReportedBy(RabbitMq.SPEC.version(set))) {
            return List.of();
        }
        return RabbitMq.SPEC.servers(set).stream()
                .limit(1)
                .map(server -> HealthCheck.of(
                                server.text("name"),
                                List.of("rabbitmqctl", "eval", lag("listed")),
                                "(?m)^listed$",
                                QueueReplicas::facts)
                        .typedAs("rabbitmqctl", "list_queues", "name", "members", "online")
                        .slow())
                .toList();
    }

    private static List<Fact> facts(String answer) {
        Matcher lag = LAG.matcher(answer);
        return lag.find()
                ? List.of(Fact.degraded("it has " + lag.group())
                        .behind(Long.parseLong(lag.group(1)))
                        .why(
                                "if another node stops now, these queues cannot confirm messages. rabbitmq-queues quorum_status and"
                                        + " rabbitmq-streams stream_status show a queue's replicas"))
                : List.of();
    }

    private static String lag(String result) {
        return script("node()", Template.load("rabbitmq/replica-lag.erl").fill() + result);
    }

    /** A function keeps its variables local. Others would be sent back to rabbitmqctl, with all queues in them. */
    private static String script(String node, String ending) {
        return "fun() ->\n" + Template.load("rabbitmq/replicas.erl").fill("node", node) + ending.strip() + " end().\n";
    }
}
