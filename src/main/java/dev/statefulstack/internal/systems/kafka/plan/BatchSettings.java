package dev.statefulstack.internal.systems.kafka.plan;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.kafka.TopicKeys;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The settings that a batch of reassignments changes while it runs. Their former values are stored first, so that a later run restores
 * them after a kill. {@code --verify} clears the throttles of all brokers, also the user's. Source: apache/kafka
 * ReassignPartitionsCommand.verifyAssignment.
 */
public record BatchSettings(Console console, BrokerTools tools) {
    /** A line for each topic of the batch, and one for each former value: {@code brokers 0 KEY=VALUE}. */
    private static final String NOTE = "batch";

    private static final Pattern FORMER = Pattern.compile(
            "(?m)^((topics|brokers) ([\\w.-]+) (?:min\\.insync\\.replicas|\\w+\\.replication\\.throttled\\.\\w+|replica\\.alter\\.log\\.dirs\\.io[\\w.]+))=([\\d:,*]*)$");

    public static boolean areOwed(Console console) {
        return !console.recall(NOTE).isEmpty();
    }

    /** Returns the topics of an unfinished batch. */
    Set<String> topics() {
        return console.recall(NOTE).lines().filter(line -> !line.contains(" ")).collect(Collectors.toSet());
    }

    void save(List<Partition.Move> batch, BrokerTools.Topics state) {
        Set<String> topics =
                batch.stream().map(move -> move.partition().topic()).collect(Collectors.toCollection(TreeSet::new));
        Map<String, String> former = tools.overrides("brokers");
        Set<String> blocked = blocked(batch, state).keySet();
        if (!blocked.isEmpty()
                || topics.stream()
                        .anyMatch(topic ->
                                state.settings().getOrDefault(topic, "").contains("throttled"))) {
            tools.overrides("topics").forEach((key, value) -> {
                if (topics.contains(key.split(" ", -1)[1])) {
                    former.put(key, value);
                }
            });
        }
        former.keySet().removeIf(key -> key.endsWith(TopicKeys.MIN_IN_SYNC) && !blocked.contains(key));
        blocked.forEach(key -> former.putIfAbsent(key, ""));
        Stream<String> values = former.entrySet().stream()
                .map(each -> each.getKey() + "=" + each.getValue())
                .filter(FORMER.asMatchPredicate());
        console.remember(NOTE, Stream.concat(topics.stream(), values).collect(Collectors.joining("\n")));
    }

    /**
     * Brokers cap {@code min.insync.replicas} at the number of replicas, which includes those that still copy. So a topic with fewer
     * replicas than its minimum would reject writes during a move. Returns the minimum that is in effect now, for each such setting.
     */
    private static Map<String, Integer> blocked(List<Partition.Move> batch, BrokerTools.Topics state) {
        Map<String, Integer> blocked = new TreeMap<>();
        for (Partition.Move move : batch) {
            Partition partition = move.partition();
            int replicas = partition.replicas().size() - partition.adding().size();
            if (!move.copies().isEmpty() && replicas < state.minInSync(partition.topic())) {
                blocked.merge("topics " + partition.topic() + " " + TopicKeys.MIN_IN_SYNC, replicas, Math::min);
            }
        }
        return blocked;
    }

    /** Lowers the minimum of those topics, if its former value is stored. The stack's CronJob may undo that, so each poll repeats it. */
    void allowWrites(List<Partition.Move> batch, BrokerTools.Topics state) {
        blocked(batch, state).forEach((key, replicas) -> {
            if (console.recall(NOTE).contains(key + "=")) {
                console.say(key.split(" ", -1)[1] + " has " + Counts.of(replicas, "replica") + ", so its "
                        + TopicKeys.MIN_IN_SYNC + " is " + replicas + " until the copy is complete");
                tools.override(key, replicas.toString());
            }
        });
    }

    /** Cancels the moves of an unfinished batch, and restores its settings. Partitions that have arrived stay where they are. */
    public void cancel() {
        Set<String> topics = topics();
        if (topics.isEmpty()) {
            return;
        }
        console.await(() -> {
            List<Partition.Move> moving = tools.topics().moving(topics);
            // If only new replicas are in sync, they have the only complete copy, so that move must finish.
            List<Partition.Move> reversible = moving.stream()
                    .filter(move -> !move.partition()
                            .adding()
                            .containsAll(move.partition().inSync()))
                    .toList();
            if (!reversible.isEmpty()) {
                tools.reassign(reversible, "--cancel", "--preserve-throttles");
            }
            return moving.isEmpty()
                    ? ""
                    : (reversible.isEmpty() ? "finishing" : "canceling") + " the reassignment of "
                            + Counts.of(moving.size(), "partition");
        });
        restore(tools.topics());
    }

    /** Removes the throttle, and restores the former values. */
    void restore(BrokerTools.Topics state) {
        Set<String> topics = topics();
        // The tool needs one partition of each topic. If they were all deleted, any other clears the brokers' rates.
        List<Partition> samples = state.partitions().stream()
                .filter(each -> each.number() == 0 && topics.contains(each.topic()))
                .toList();
        List<Partition.Move> moves = (samples.isEmpty()
                        ? state.partitions().stream().limit(1)
                        : samples.stream())
                .map(Partition::currentMove)
                .toList();
        console.await(() -> tools.reassign(moves, "--verify").contains("Clearing broker-level throttles")
                ? ""
                : "another reassignment is in progress");
        Map<String, Map<String, String>> present = new HashMap<>();
        for (MatchResult former : FORMER.matcher(console.recall(NOTE)).results().toList()) {
            boolean exists =
                    former.group(2).equals("brokers") || state.settings().containsKey(former.group(3));
            if (exists
                    && !present.computeIfAbsent(former.group(2), tools::overrides)
                            .getOrDefault(former.group(1), "")
                            .equals(former.group(4))) {
                tools.override(former.group(1), former.group(4));
            }
        }
        console.remember(NOTE, "");
        console.say("removed the throttle");
    }
}
