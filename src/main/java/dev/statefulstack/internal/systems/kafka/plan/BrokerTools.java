package dev.statefulstack.internal.systems.kafka.plan;

import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.ops.health.ReplacementSteps;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Names;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Runs Kafka's CLI tools in a broker's pod, and reads their output. Tested on Kafka 4.4.0. */
public record BrokerTools(Console console, KafkaServer broker, String pod) {
    private static final Pattern BROKER =
            Pattern.compile("\\(id: (\\d{1,9}) rack: (.*?)(?: isFenced: \\w+)?\\) -> \\(");
    private static final Pattern LOG =
            Pattern.compile("\"broker\":(\\d{1,9})|\"partition\":\"([^\"]+)\",\"size\":(\\d{1,18})");
    private static final Pattern SETTING =
            Pattern.compile("(?m)^\\S+ configs for \\S+ (\\S+).*|^ +([\\w.]+)=(\\S*) sensitive=false");
    private static final Pattern MIN_IN_SYNC = Pattern.compile("(?:^|,)min\\.insync\\.replicas=(\\d{1,9})");

    /** The tool runs out of its heap if it prints 50,000 partitions. */
    private static final int LISTED_PARTITIONS = 10_000;

    /** Linux limits one argument to 128 KiB. */
    private static final int LISTED_CHARACTERS = 100_000;

    /**
     * All topics, also the internal ones.
     *
     * @param settings by topic: those that differ from Kafka's defaults, also if the brokers set them
     */
    public record Topics(List<Partition> partitions, Map<String, String> settings) {
        /** Returns the reassignments of these topics that are in progress. */
        List<Partition.Move> moving(Set<String> topics) {
            return partitions.stream()
                    .filter(partition -> partition.isMoving() && topics.contains(partition.topic()))
                    .map(Partition::currentMove)
                    .toList();
        }

        public int minInSync(String topic) {
            Matcher found = MIN_IN_SYNC.matcher(settings.getOrDefault(topic, ""));
            return found.find() ? Integer.parseInt(found.group(1)) : 1;
        }
    }

    public static BrokerTools in(Console console, ReplacementSteps.MemberPod pod) {
        return new BrokerTools(
                console, Objects.requireNonNull(KafkaServer.nodeOf(pod.set().document())), pod.name());
    }

    /** Returns the tools of the first broker that answers. */
    public static BrokerTools ofAny(Console console, List<KafkaServer> brokers) {
        RuntimeException failure = console.failure("no broker runs", "start the stack first");
        for (KafkaServer broker : brokers) {
            for (String pod : broker.set().pods().stream().sorted().toList()) {
                BrokerTools tools = new BrokerTools(console, broker, pod);
                try {
                    tools.racks();
                    return tools;
                } catch (UnusableInputException unanswered) {
                    failure = unanswered;
                }
            }
        }
        throw failure;
    }

    public String run(String... command) {
        return run("\"$@\"", List.of(), List.of(command));
    }

    /** Most tools print nothing if there is nothing to list, so a last line shows that the output is whole. */
    private String run(String call, List<String> input, List<String> command) {
        String script =
                new AdminCommands(broker, pod).shellFunctions() + "\n" + call + " && printf '\\nend of output\\n'";
        List<String> program = Lists.concat(List.of("bash", "-c", script, "bash"), command);
        return console.ask(new ActionKind.Exec(pod, broker.text("name"), program, input), "(?m)^end of output$");
    }

    /** Runs {@code kafka-reassign-partitions} for these moves. */
    String reassign(List<Partition.Move> moves, String... options) {
        // A topic's name has no character that JSON escapes.
        String json = moves.stream()
                .map(move -> "{\"topic\":\"" + move.partition().topic() + "\",\"partition\":"
                        + move.partition().number() + ",\"replicas\":" + move.replicas() + "}")
                .collect(Collectors.joining(",", "{\"version\":1,\"partitions\":[", "]}"));
        return run(
                "moves=$(cat) && \"$@\" --reassignment-json-file <(echo \"$moves\")",
                List.of(json),
                Lists.concat(List.of("kafka-reassign-partitions"), List.of(options)));
    }

    /** Adds a voter. The tool reads a node's files, and a dedicated controller cannot run it, so it gets a copy of them. */
    public void addController(String metaProperties, String id, String endpoint) {
        String node = String.join(
                "\n",
                "node.id=" + id,
                "process.roles=controller",
                "metadata.log.dir=/tmp/new-voter",
                "listeners=" + endpoint,
                "controller.listener.names=" + endpoint.substring(0, endpoint.indexOf(':')));
        run(
                "mkdir -p /tmp/new-voter && cat >/tmp/new-voter/meta.properties && NODE_PROPERTIES=$3 \"$1\" \"$2\"",
                List.of(metaProperties),
                List.of("kafka-metadata-quorum", "add-controller", node));
    }

    public Topics topics() {
        Topics topics = new Topics(new ArrayList<>(), new TreeMap<>());
        long announced = 0;
        for (String line : run("kafka-topics", "--describe").lines().toList()) {
            Map<String, String> cells = new HashMap<>();
            Stream.of(line.split("\t", -1))
                    .map(cell -> cell.split(":", 2))
                    .filter(pair -> pair.length == 2)
                    .forEach(pair -> cells.put(pair[0].strip(), pair[1].strip()));
            String topic = cells.getOrDefault("Topic", "");
            Function<String, List<Integer>> numbers =
                    key -> Stream.of(cells.getOrDefault(key, "").split(",", -1))
                            .filter(text -> Names.isDecimal(text, 9))
                            .map(Integer::valueOf)
                            .toList();
            for (int count : numbers.apply("PartitionCount")) {
                announced += count;
                topics.settings().put(topic, cells.getOrDefault("Configs", ""));
            }
            for (int number : numbers.apply("Partition")) {
                topics.partitions()
                        .add(new Partition(
                                topic,
                                number,
                                numbers.apply("Leader").stream().findFirst().orElse(-1),
                                numbers.apply("Replicas"),
                                numbers.apply("Isr"),
                                numbers.apply("Adding Replicas"),
                                numbers.apply("Removing Replicas")));
            }
        }
        if (announced != topics.partitions().size()
                || topics.partitions().stream()
                        .anyMatch(partition -> partition.replicas().isEmpty())) {
            throw console.failure(
                    "kafka-topics --describe does not show the replicas of all " + announced + " partitions",
                    "try again, and report it with the Kafka version if it persists");
        }
        return topics;
    }

    /** Returns the rack of each broker that answers, by its id. Those without one share the rack {@code null}. */
    Map<Integer, String> racks() {
        Map<Integer, String> racks = new TreeMap<>();
        BROKER.matcher(run("kafka-broker-api-versions"))
                .results()
                .forEach(row -> racks.put(Integer.valueOf(row.group(1)), row.group(2)));
        return racks;
    }

    /** Returns the bytes of each replica in the topics of these moves, by the partition's name and the broker's id. */
    Map<String, Map<Integer, Long>> sizes(List<Partition.Move> moves, Topics state) {
        Map<String, Long> counts =
                state.partitions().stream().collect(Collectors.groupingBy(Partition::topic, Collectors.counting()));
        Map<String, Map<Integer, Long>> sizes = new HashMap<>();
        Iterator<String> topics =
                moves.stream().map(move -> move.partition().topic()).distinct().iterator();
        while (topics.hasNext()) {
            StringJoiner list = new StringJoiner(",");
            long partitions = 0;
            while (topics.hasNext() && partitions < LISTED_PARTITIONS && list.length() < LISTED_CHARACTERS) {
                String topic = topics.next();
                list.add(topic);
                partitions += counts.getOrDefault(topic, 0L);
            }
            sizes.putAll(sizes(list.toString()));
        }
        return sizes;
    }

    private Map<String, Map<Integer, Long>> sizes(String topics) {
        String logs = run("\"$@\" --topic-list=\"$(cat)\"", List.of(topics), List.of("kafka-log-dirs", "--describe"));
        Map<String, Map<Integer, Long>> sizes = new HashMap<>();
        int id = -1;
        for (Matcher found = LOG.matcher(logs); found.find(); ) {
            if (found.group(1) != null) {
                id = Integer.parseInt(found.group(1));
            } else {
                sizes.computeIfAbsent(found.group(2), name -> new HashMap<>()).put(id, Long.valueOf(found.group(3)));
            }
        }
        return sizes;
    }

    /**
     * Returns the dynamic settings, with keys such as {@code topics orders retention.ms}.
     *
     * @param type {@code topics} or {@code brokers}
     */
    Map<String, String> overrides(String type) {
        Map<String, String> overrides = new TreeMap<>();
        String entity = "";
        for (Matcher found = SETTING.matcher(run("kafka-configs", "--describe", "--entity-type", type));
                found.find(); ) {
            if (found.group(1) != null) {
                entity = found.group().startsWith("Dynamic") ? found.group(1) : "";
            } else if (!entity.isEmpty()) {
                overrides.put(type + " " + entity + " " + found.group(2), found.group(3));
            }
        }
        return overrides;
    }

    /** Sets one of the {@link #overrides}, or deletes it if the value is empty. */
    void override(String key, String value) {
        String[] words = key.split(" ", -1);
        run(
                "kafka-configs",
                "--alter",
                "--entity-type",
                words[0],
                "--entity-name=" + words[1],
                value.isEmpty() ? "--delete-config" : "--add-config",
                value.isEmpty() ? words[2] : words[2] + "=[" + value + "]");
    }
}
