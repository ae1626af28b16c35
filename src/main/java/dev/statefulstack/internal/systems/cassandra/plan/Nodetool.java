package dev.statefulstack.internal.systems.cassandra.plan;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.action.Gauge;
import dev.statefulstack.internal.systems.cassandra.CassandraConfig;
import dev.statefulstack.internal.systems.cassandra.CassandraModeler;
import dev.statefulstack.internal.text.values.Lists;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs the long commands of {@code nodetool}, and reads its view of the ring. */
public final class Nodetool {
    /** A line of {@code nodetool describecluster}. */
    private static final Pattern KEYSPACE =
            Pattern.compile("(\\w+) -> Replication class: (?:Simple|NetworkTopology)Strategy \\{(.*)}");

    private static final Pattern FACTOR = Pattern.compile("([^ ,=]+)=(\\d{1,9})");

    private static final Pattern STREAM =
            Pattern.compile("(?<total>\\d{1,18}) bytes total\\. Already \\w+ \\d+ files.*?, (?<done>\\d{1,18}) bytes");

    /** A row of {@code compactionstats}. Ordinary compactions run at any time, so they are no progress. */
    private static final Pattern TASK = Pattern.compile(
            "(?:Cleanup|Validation|Upgrade sstables) +\\S+ +\\S+ +(?<done>\\d{1,18}) +(?<total>\\d{1,18}) +bytes");

    /** A line of {@code status}: a datacenter's heading, or a node. Its host ID is missing while it joins. */
    private static final Pattern STATUS = Pattern.compile("(?m)^(?:Datacenter: (?<center>.*)"
            + "|(?<state>[UD?][NLJM]) +(?<address>\\S+)(?:.* (?<id>[0-9a-f-]{36}) +(?<rack>\\S+))?)");

    /** A node as another one sees it. The ID and the rack are empty if that is unknown. */
    record RingNode(String state, String address, String id, String center, String rack) {
        boolean isDown() {
            return state.startsWith("D") && !id.isEmpty();
        }

        boolean isIn(String otherCenter, String otherRack) {
            return center.equals(otherCenter) && rack.equals(otherRack);
        }
    }

    private Nodetool() {}

    /** Returns a command that streams or rewrites a node's data. */
    public static Action detached(Workload set, String pod, String... arguments) {
        return Actions.of(set, exec(pod, Lists.concat(List.of("nodetool"), List.of(arguments))))
                .detached(new Gauge(
                        List.of("sh", "-c", "nodetool netstats; nodetool compactionstats"), Nodetool::progress));
    }

    private static ActionKind.Exec exec(String pod, List<String> program) {
        return new ActionKind.Exec(pod, CassandraModeler.CONTAINER, program, List.of());
    }

    static String progress(String statistics) {
        return Stream.of(sum("streamed", STREAM.matcher(statistics)), sum("processed", TASK.matcher(statistics)))
                .filter(text -> !text.isEmpty())
                .collect(Collectors.joining(", "));
    }

    private static String sum(String verb, Matcher rows) {
        long done = 0;
        long total = 0;
        while (rows.find()) {
            done += Long.parseLong(rows.group("done"));
            total += Long.parseLong(rows.group("total"));
        }
        return total == 0 ? "" : verb + " " + Counts.bytes(done) + " of " + Counts.bytes(total);
    }

    static List<RingNode> ring(Console console, String peer) {
        String status = console.ask(exec(peer, List.of("sh", "-c", "nodetool status && echo end")), "(?ms)^UN .*^end$");
        List<RingNode> nodes = new ArrayList<>();
        String center = "";
        for (MatchResult line : STATUS.matcher(status).results().toList()) {
            if (line.group("center") != null) {
                center = line.group("center");
            } else {
                nodes.add(new RingNode(
                        line.group("state"),
                        line.group("address"),
                        Objects.requireNonNullElse(line.group("id"), ""),
                        center,
                        Objects.requireNonNullElse(line.group("rack"), "")));
            }
        }
        return nodes;
    }

    /** Waits until no node is down, joining or leaving. A node that has stopped without a decommission is down. */
    static void awaitNormalRing(Console console, String peer) {
        console.await(() -> ring(console, peer).stream()
                .filter(node -> !node.state().equals("UN"))
                .map(node -> "nodetool status shows " + node.address() + " as " + node.state())
                .findFirst()
                .orElse(""));
    }

    /** Whether the ring has a running node at the pod's address. */
    static boolean isUp(Console console, List<RingNode> ring, String pod) {
        String address = console.read("pod/" + pod)
                .map(live -> Nodes.text(live.root(), "status", "podIP"))
                .orElse("");
        return ring.stream()
                .anyMatch(node ->
                        node.state().startsWith("U") && groups(node.address()).equals(groups(address)));
    }

    /** Kubernetes abbreviates the zeros of an IPv6 address, and Cassandra does not. */
    private static List<String> groups(String address) {
        return Stream.of(address.split(":", -1))
                .filter(group -> !group.matches("0*"))
                .toList();
    }

    /** Returns the keyspaces of {@code nodetool describecluster} in which this many nodes of the StatefulSet can be a whole quorum. */
    public static List<String> withoutQuorumCopy(String keyspaces, Workload set, int nodes) {
        String center = Server.of(set).env(CassandraConfig.DATA_CENTER);
        return KEYSPACE.matcher(keyspaces)
                .results()
                .filter(keyspace -> isQuorumIn(center, keyspace.group(2), nodes))
                .map(keyspace -> "the keyspace " + keyspace.group(1))
                .toList();
    }

    private static boolean isQuorumIn(String center, String replication, int nodes) {
        List<MatchResult> factors = FACTOR.matcher(replication)
                .results()
                .filter(factor -> !factor.group(2).equals("0"))
                .toList();
        return factors.size() == 1
                && Integer.parseInt(factors.getFirst().group(2)) / 2 < nodes
                && (center.isEmpty()
                        || List.of(center, "replication_factor")
                                .contains(factors.getFirst().group(1)));
    }
}
