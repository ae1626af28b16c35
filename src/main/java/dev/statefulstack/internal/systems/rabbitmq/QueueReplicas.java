package dev.statefulstack.internal.systems.rabbitmq;

import dev.statefulstack.custom.CustomStack;
import dev.statefulstack.internal.model.CatchUp;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The scripts that compare a node's replicas of quorum queues and streams with its peers', for readiness, the health gate and {@code replace}. */
public final class QueueReplicas {
    /** The first version with all functions that {@code replicas.erl} calls. */
    private static final Version FIRST = Version.of(3, 13, 0);

    private static final String SCRIPT = "/etc/rabbitmq/catch-up.erl";
    private static final String CHECK = "/etc/rabbitmq/catch-up.sh";

    private QueueReplicas() {}

    /** An image without a version counts as recent. If it is not, no replica is ever reported as behind. */
    public static boolean areReportedBy(@Nullable Version version) {
        return version == null || version.isAtLeast(FIRST);
    }

    /** Returns the script that lists the replicas of any node, running or not. */
    public static String list(String node) {
        return script(
                "'" + node + "'", Template.load("rabbitmq/replica-list.erl").fill());
    }

    /** Adds the readiness probe. It starts an Erlang VM only until the node has caught up. */
    public static CustomStack awaitedBy(CustomStack node, int port) {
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

    /** Returns the queues that a script has listed with one of these states, as in {@code the queue 'orders' in vhost '/'}. */
    public static List<String> queues(String answer, String states) {
        return answer.lines()
                .map(line -> line.split("\t", 2))
                .filter(cells -> cells.length == 2 && cells[0].matches(states))
                .map(cells -> "the " + cells[1])
                .toList();
    }

    /** Returns a script that knows where each queue has its replicas, and where it should have them. */
    public static String withPlacement(String ending) {
        return function(String.join("\n", part("nodes"), part("positions"), part("placement"), ending));
    }

    public static String lag(String result) {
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

    public static String part(String name) {
        return Template.load("rabbitmq/replica-" + name + ".erl").fill().strip();
    }
}
