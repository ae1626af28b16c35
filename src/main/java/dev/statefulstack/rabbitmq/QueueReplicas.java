package dev.statefulstack.rabbitmq;

import dev.statefulstack.check.Counts;
import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.model.health.Fact;
import dev.statefulstack.internal.model.health.HealthCheck;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.model.stack.CatchUp;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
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
    private static final Pattern TOO_FEW =
            Pattern.compile("(?m)^too few replicas\t(?<queues>\\d{1,9})\t(?<replicas>\\d+)\t(?<name>.*)");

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

    /** Returns the check of one pod's replicas. It carries its script, because the probe's does not count the replicas. */
    static List<HealthCheck> healthChecks(Workload set) {
        return check(set, lag(part("placement") + "\n" + part("count") + "\nlisted"));
    }

    /** Returns the check that only counts the replicas of all queues; empty if the stack cannot have too few. */
    static List<HealthCheck> count(Workload set) {
        return check(set, withPlacement(part("count") + "\nlisted"));
    }

    private static List<HealthCheck> check(Workload set, String script) {
        if (set.replicas() < 2 || !areReportedBy(RabbitMq.SPEC.version(set))) {
            return List.of();
        }
        return RabbitMq.SPEC.servers(set).stream()
                .limit(1)
                .map(server -> HealthCheck.of(
                                server.text("name"),
                                List.of("rabbitmqctl", "eval", script),
                                "(?m)^listed$",
                                QueueReplicas::facts)
                        .typedAs("rabbitmqctl", "list_queues", "name", "members", "online")
                        .slow())
                .toList();
    }

    private static List<Fact> facts(String answer) {
        List<Fact> facts = new ArrayList<>();
        Matcher lag = LAG.matcher(answer);
        if (lag.find()) {
            facts.add(Fact.degraded("it has " + lag.group())
                    .behind(Long.parseLong(lag.group(1)))
                    .why(
                            "if another node stops now, these queues cannot confirm messages. rabbitmq-queues quorum_status and"
                                    + " rabbitmq-streams stream_status show a queue's replicas"));
        }
        Matcher few = TOO_FEW.matcher(answer);
        if (few.find()) {
            int queues = Integer.parseInt(few.group("queues"));
            // A restart loses none of them, so the health gate need not wait for the repair.
            facts.add(
                    Fact.problem(Counts.of(queues, "queue") + (queues == 1 ? " has" : " have")
                                    + " too few replicas: the " + few.group("name") + " has " + few.group("replicas"))
                            .aboutCluster()
                            .why(
                                    "one failure can stop such a queue, or lose it. Run statefulstack apply, which adds the replicas"));
        }
        return facts;
    }

    /** Returns the queues that a script has listed with one of these states, as in {@code the queue 'orders' in vhost '/'}. */
    static List<String> queues(String answer, String states) {
        return answer.lines()
                .map(line -> line.split("\t", 2))
                .filter(cells -> cells.length == 2 && cells[0].matches(states))
                .map(cells -> "the " + cells[1])
                .toList();
    }

    /** Returns a script that knows where each queue has its replicas, and where it should have them. */
    static String withPlacement(String ending) {
        return function(String.join("\n", part("nodes"), part("positions"), part("placement"), ending));
    }

    private static String lag(String result) {
        return script("node()", Template.load("rabbitmq/replica-lag.erl").fill() + result);
    }

    private static String script(String node, String ending) {
        return function(Template.load("rabbitmq/replicas.erl")
                        .fill("node", node, "nodes", part("nodes"), "positions", part("positions"))
                + ending);
    }

    /** A function keeps its variables local. Others would be sent back to rabbitmqctl, with all queues in them. */
    private static String function(String body) {
        return "fun() ->\n" + body.strip() + " end().\n";
    }

    private static String part(String name) {
        return Template.load("rabbitmq/replica-" + name + ".erl").fill().strip();
    }
}
