package dev.statefulstack.internal.systems.kafka.plan;

import dev.statefulstack.internal.findings.Counts;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.TopicKeys;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Moves partitions in throttled batches. It plans anew before each batch, until nothing is left. So it stores no plan, and also moves the
 * topics that are created meanwhile.
 */
public final class Reassignment {
    /** What one broker receives in a batch. The source keeps a replica until its copy is complete, so this limits the additional disk space. */
    private static final long BATCH_BYTES = 10L << 30;

    /** The tool lists all throttled replicas of a topic in one setting. */
    private static final int BATCH_PARTITIONS = 500;

    private final Console console;
    private final BrokerTools tools;
    private final BatchSettings settings;
    private final Cordons cordons;
    private final Set<Integer> brokers;
    private final List<Integer> leaving;
    private final Map<String, Integer> factors;

    private Map<Integer, String> racks = new TreeMap<>();
    private BrokerTools.Topics state;

    private Reassignment(BrokerTools tools, Set<Integer> brokers, List<Integer> leaving, Map<String, Integer> factors) {
        this.leaving = leaving;
        this.tools = tools;
        this.brokers = brokers;
        this.factors = factors;
        console = tools.console();
        settings = new BatchSettings(console, tools);
        cordons = new Cordons(console, tools);
        state = tools.topics();
    }

    /**
     * Returns the action that spreads the partitions over the pods of these StatefulSets, of which at least one must stay.
     *
     * @param factors see {@link ReplicaPlacement#moves}
     */
    public static Action action(List<KafkaServer> sets, List<String> leaving, Map<String, Integer> factors) {
        TreeMap<Integer, ReplacementSteps.MemberPod> staying = new TreeMap<>();
        List<Integer> drained = new ArrayList<>();
        for (KafkaServer server : sets) {
            for (String pod : server.set().pods()) {
                if (leaving.contains(pod)) {
                    drained.add(server.idOfPod(pod));
                } else {
                    staying.put(server.idOfPod(pod), new ReplacementSteps.MemberPod(server.set(), pod));
                }
            }
        }
        ReplacementSteps.MemberPod first = staying.firstEntry().getValue();
        List<String> command = new ArrayList<>(List.of("rebalance", first.set().name()));
        if (!leaving.isEmpty()) {
            command.addAll(List.of("--without", String.join(",", leaving)));
        }
        factors.forEach((topic, factor) -> command.add("--factor=" + topic + "=" + factor));
        return Actions.of(
                first.set(),
                new ActionKind.SystemProcedure(
                        command,
                        true,
                        console -> new Reassignment(BrokerTools.in(console, first), staying.keySet(), drained, factors)
                                .run()));
    }

    private void run() {
        console.await(() -> {
            racks = tools.racks();
            return brokers.stream()
                    .filter(id -> !racks.containsKey(id))
                    .map(id -> "broker " + id + " does not answer")
                    .findFirst()
                    .orElse("");
        });
        Set<String> unfinished = settings.topics();
        if (!unfinished.isEmpty()) {
            console.say("finishing the batch of an earlier run");
            execute(state.moving(unfinished), 0);
        }
        Map<Integer, String> staying = new TreeMap<>(racks);
        staying.keySet().retainAll(brokers);
        List<Partition.Move> previous = List.of();
        while (true) {
            checkFactors();
            if (!unsettled().isEmpty()) {
                console.await(() -> {
                    state = tools.topics();
                    return unsettled();
                });
                continue;
            }
            List<Partition.Move> moves = ReplicaPlacement.moves(state.partitions(), staying, factors);
            if (moves.isEmpty()) {
                break;
            }
            if (moves.equals(previous)) {
                throw console.failure(
                        "the reassignment has had no effect",
                        "check whether somebody cancels or reverts it, such as Cruise Control");
            }
            if (previous.isEmpty()) {
                cordons.set(leaving.stream().filter(racks::containsKey).toList());
            }
            previous = moves;
            runBatch(moves);
        }
        if (state.partitions().stream()
                .anyMatch(
                        partition -> partition.leader() != partition.replicas().getFirst())) {
            console.say("electing the preferred leaders");
            tools.run("kafka-leader-election", "--election-type", "preferred", "--all-topic-partitions");
        }
        cordons.lift();
        console.say("all partitions are in place");
    }

    private void checkFactors() {
        for (String topic : factors.keySet()) {
            if (!state.settings().containsKey(topic)) {
                throw console.failure(
                        "there is no topic " + topic,
                        "check its name with kafka-topics.sh --list in statefulstack shell");
            }
        }
        for (Partition partition : state.partitions()) {
            String topic = partition.topic();
            int present = partition.currentMove().replicas().size();
            int factor = factors.getOrDefault(topic, present);
            if (factor > brokers.size()) {
                throw console.failure(
                        "the topic " + topic + " needs " + factor + " brokers, and only " + brokers.size() + " remain",
                        "use more brokers, or first lower its replication factor in a separate change");
            }
            if (factor < present && factor < state.minInSync(topic)) {
                throw console.failure(
                        "the topic " + topic + " has " + TopicKeys.MIN_IN_SYNC + "=" + state.minInSync(topic)
                                + ", which the replication factor " + factor + " would silently lower",
                        "if you accept that, call .topicConfig(\"" + topic + "\", \"" + TopicKeys.MIN_IN_SYNC + "\", \""
                                + Math.max(1, factor - 1) + "\")");
            }
        }
    }

    /** Returns why no batch may start; empty if one may. A broker that leaves may be down. */
    private String unsettled() {
        for (Partition partition : state.partitions()) {
            if (partition.isMoving()) {
                return "waiting for another reassignment, of " + partition.name();
            }
            if (partition.leader() < 0
                    || partition.replicas().stream()
                            .anyMatch(id ->
                                    brokers.contains(id) && !partition.inSync().contains(id))) {
                return "waiting for " + partition.name() + ", which is "
                        + (partition.leader() < 0 ? "offline" : "under-replicated");
            }
        }
        return "";
    }

    private void runBatch(List<Partition.Move> moves) {
        Map<String, Map<Integer, Long>> sizes = tools.sizes(moves, state);
        List<Partition.Move> batch = batch(moves, sizes);
        console.say("to copy: "
                + Counts.of(
                        moves.stream().mapToInt(move -> move.copies().size()).sum(), "replica") + ", "
                + Counts.bytes(remaining(moves, sizes)));
        settings.save(batch, state);
        execute(batch, remaining(moves, sizes) - remaining(batch, sizes));
    }

    /** Returns the moves that run together. A broker that receives nothing else takes a partition of any size. */
    static List<Partition.Move> batch(List<Partition.Move> moves, Map<String, Map<Integer, Long>> sizes) {
        List<Partition.Move> batch = new ArrayList<>();
        Map<Integer, Long> received = new HashMap<>();
        for (Partition.Move move : moves) {
            boolean fits = move.copies().stream().allMatch(broker -> {
                long bytes = received.getOrDefault(broker, 0L);
                return bytes == 0 || bytes + remaining(move, broker, sizes) <= BATCH_BYTES;
            });
            if (fits && batch.size() < BATCH_PARTITIONS) {
                batch.add(move);
                move.copies().forEach(broker -> received.merge(broker, remaining(move, broker, sizes), Long::sum));
            }
        }
        return batch;
    }

    /** @param later the bytes of the batches after this one */
    private void execute(List<Partition.Move> batch, long later) {
        if (!batch.isEmpty()) {
            settings.allowWrites(batch, state);
            // The tool sets the rate on each source broker too, and fails if one is down.
            boolean isThrottled = batch.stream()
                    .allMatch(
                            move -> racks.keySet().containsAll(move.partition().replicas()));
            tools.reassign(batch, "--execute", "--additional", "--throttle=" + (isThrottled ? console.throttle() : -1));
            console.say("reassigning " + Counts.of(batch.size(), "partition")
                    + (isThrottled
                            ? " at " + Counts.bytes(console.throttle()) + "/s per broker"
                            : " without a throttle, because a broker is down"));
            await(batch.stream().map(move -> move.partition().topic()).collect(Collectors.toSet()), later);
        }
        settings.restore(state);
        state = tools.topics();
    }

    /** It shows the lowest figure so far. A throttle below the write rate then makes no progress, and times out. */
    private void await(Set<String> topics, long later) {
        long[] least = {Long.MAX_VALUE};
        console.await(() -> {
            state = tools.topics();
            List<Partition.Move> moving = state.moving(topics);
            if (moving.isEmpty()) {
                return "";
            }
            settings.allowWrites(moving, state);
            least[0] = Math.min(least[0], later + remaining(moving, tools.sizes(moving, state)));
            return Counts.bytes(least[0]) + " remaining; " + Counts.of(moving.size(), "partition") + " in progress";
        });
    }

    private static long remaining(List<Partition.Move> moves, Map<String, Map<Integer, Long>> sizes) {
        return moves.stream()
                .flatMapToLong(move -> move.copies().stream().mapToLong(broker -> remaining(move, broker, sizes)))
                .sum();
    }

    private static long remaining(Partition.Move move, int broker, Map<String, Map<Integer, Long>> sizes) {
        Map<Integer, Long> replicas = sizes.getOrDefault(move.partition().name(), Collections.emptyMap());
        return Math.max(0, replicas.getOrDefault(move.partition().leader(), 0L) - replicas.getOrDefault(broker, 0L));
    }
}
