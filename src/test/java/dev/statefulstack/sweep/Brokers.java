package dev.statefulstack.sweep;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;

/** Kafka's tools in a simulated cluster. The topic {@code orders} has three replicas, and {@code logs} has one, on broker 2. */
final class Brokers {
    /** The dynamic settings. The user has a throttle of their own. */
    final Map<String, String> settings = new TreeMap<>(Map.of("brokers 1 leader.replication.throttled.rate", "7"));

    final Map<String, List<Integer>> replicas = new TreeMap<>();

    /** Whether a reassignment has left a partition below its minimum of in-sync replicas. */
    boolean hasBlockedWrites;

    private final Map<String, List<Integer>> targets = new TreeMap<>();
    private final Store store;

    Brokers(Store store) {
        this.store = store;
        List<Integer> ids = ids();
        for (int i = 0; i < 5 && ids.size() > 2; i++) {
            replicas.put(
                    "orders-" + i,
                    IntStream.range(i, i + 3)
                            .mapToObj(each -> ids.get(each % ids.size()))
                            .toList());
            replicas.put("logs-0", List.of(2));
        }
    }

    private List<Integer> ids() {
        return store.all("pod").stream()
                .map(Store::name)
                .filter(pod -> pod.startsWith("kafka-"))
                .map(pod -> Integer.valueOf(pod.replaceFirst(".*-", "")))
                .toList();
    }

    void tick() {
        replicas.putAll(targets);
        targets.clear();
    }

    /** Returns null unless the command is one of {@code BrokerTools}. */
    String exec(String command, String input) {
        if (!command.contains("end of output")) {
            return null;
        }
        List<String> words =
                List.of(command.substring(command.lastIndexOf(" bash ") + 6).split(" ", -1));
        return switch (words.getFirst()) {
                    case "kafka-topics" -> describe("logs") + describe("orders");
                    case "kafka-broker-api-versions" ->
                        lines(ids(), id -> "host:9092 (id: " + id + " rack: null isFenced: false) -> (");
                    // Two copies fill a batch.
                    case "kafka-log-dirs" ->
                        lines(
                                replicas.keySet(),
                                name -> "\"broker\":%d \"partition\":\"%s\",\"size\":4000000000"
                                        .formatted(replicas.get(name).getFirst(), name));
                    case "kafka-metadata-quorum" -> "1 AAAAAAAAAAAAAAAAAAAAAA 9 0 1 1 Leader";
                    case "kafka-configs" -> configs(words);
                    case "kafka-reassign-partitions" -> reassign(words, Store.JSON.readTree(input));
                    default -> throw new AssertionError(words);
                }
                + "\nend of output\n";
    }

    private static <T> String lines(Collection<T> items, Function<T, String> line) {
        return items.stream().map(line).collect(Collectors.joining("\n", "", "\n"));
    }

    private int minimum(String topic) {
        return Integer.parseInt(settings.getOrDefault("topics " + topic + " min.insync.replicas", "2"));
    }

    private String describe(String topic) {
        List<String> names = replicas.keySet().stream()
                .filter(name -> name.startsWith(topic))
                .toList();
        return "Topic: %s\tPartitionCount: %d\tConfigs: min.insync.replicas=%d\n"
                        .formatted(topic, names.size(), minimum(topic))
                + lines(names, name -> {
                    List<Integer> now = replicas.get(name);
                    List<Integer> next = targets.getOrDefault(name, now);
                    return "\tTopic: %s\tPartition: %s\tLeader: %d\tReplicas: %s\tIsr: %s\tAdding Replicas: %s\tRemoving Replicas: %s"
                            .formatted(
                                    topic,
                                    name.replaceFirst(".*-", ""),
                                    now.getFirst(),
                                    text(Stream.concat(next.stream(), now.stream())
                                            .distinct()),
                                    text(now.stream()),
                                    text(next.stream().filter(id -> !now.contains(id))),
                                    text(now.stream().filter(id -> !next.contains(id))));
                });
    }

    private static String text(Stream<Integer> ids) {
        return ids.map(String::valueOf).collect(Collectors.joining(","));
    }

    private String configs(List<String> words) {
        if (words.contains("--describe")) {
            return lines(
                    settings.keySet().stream()
                            .filter(key -> key.startsWith(words.get(3)))
                            .toList(),
                    key -> key.replaceFirst("(\\S+)s (\\S+) ", "Dynamic configs for $1 $2 are:\n  ") + "="
                            + settings.get(key) + " sensitive=false");
        }
        String[] setting = words.get(6).split("=\\[|]", -1);
        settings.compute(
                words.get(3) + words.get(4).replaceFirst(".*=", " ") + " " + setting[0],
                (key, old) -> setting.length > 1 ? setting[1] : null);
        return "Completed";
    }

    private String reassign(List<String> words, JsonNode plan) {
        if (words.contains("--verify") && !targets.isEmpty()) {
            return "still in progress";
        }
        for (JsonNode move : plan.path("partitions")) {
            String topic = Store.text(move, "/topic");
            if (words.contains("--verify")) {
                settings.keySet().removeIf(key -> key.matches("(brokers|topics " + topic + ") .*throttled.*"));
                continue;
            }
            String name = topic + "-" + Store.text(move, "/partition");
            if (words.contains("--cancel")) {
                targets.remove(name);
                continue;
            }
            List<Integer> next =
                    move.path("replicas").valueStream().map(JsonNode::asInt).toList();
            boolean copies = !replicas.get(name).containsAll(next);
            hasBlockedWrites |= copies && replicas.get(name).size() < minimum(topic);
            (copies ? targets : replicas).put(name, next);
            settings.put("topics " + topic + " leader.replication.throttled.replicas", "0:0");
            next.forEach(id -> settings.put(
                    "brokers " + id + " leader.replication.throttled.rate",
                    words.get(3).replaceFirst(".*=", "")));
        }
        return words.contains("--verify") ? "Clearing broker-level throttles" : "Successfully started";
    }

    @Override
    public String toString() {
        return replicas + " " + targets + " " + settings + (hasBlockedWrites ? ", and writes were blocked" : "");
    }
}
