package dev.statefulstack.internal.systems.kafka.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.generate.ConfigContract;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.EmbeddedJson;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.action.Preconditions;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.Declarations;
import dev.statefulstack.internal.systems.kafka.KafkaOptions;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.MirrorAccess;
import dev.statefulstack.internal.systems.kafka.Retention;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Plans the first declaration of a topic that may exist already, because the Job then gives it the declared settings. */
record FirstDeclarations(Spot spot, KafkaServer was, KafkaServer broker, Versions versions, Verdicts verdicts) {
    private static final Rule UNKNOWN = Rule.info(
            "kafka-topic-may-exist",
            "the Job gives an existing topic the declared settings, and the brokers then delete the records beyond them",
            "statefulstack");

    private static final Pattern DESCRIPTION = Pattern.compile("(?m)^Topic: (\\S+)\\s.*\\sConfigs: ?(.*)$");
    private static final Pattern SETTING = Pattern.compile("([\\w.]+)=(.*?)(?=,[\\w.]+=|$)");

    /**
     * Returns what the topics of captures and mirrors would lose, and lets {@code apply} ask the brokers about the others.
     *
     * @param topics the newly declared ones
     */
    List<String> losses(List<KafkaOptions.Topic> topics, Declarations declared) {
        Map<String, Map<String, String>> limited = new TreeMap<>();
        topics.forEach(topic -> limited.put(topic.name(), declared.config(topic.name())));
        limited.values().removeIf(config -> !Retention.isLimitedBy(config));
        Predicate<String> exists = limited.isEmpty() ? topic -> false : createdBy("capture|mirror");
        List<String> shorter = new ArrayList<>();
        Map<String, Map<String, String>> unknown = new TreeMap<>();
        limited.forEach((topic, config) -> {
            String loss = exists.test(topic) ? loss(topic, Collections.emptyMap(), config) : "";
            if (loss.isEmpty()) {
                unknown.put(topic, config);
            } else {
                shorter.add(loss);
            }
        });
        if (!unknown.isEmpty() && was.set().replicas() > 0) {
            verdicts.add(
                    Effect.IN_PLACE,
                    UNKNOWN,
                    spot,
                    "apply compares the retention with that of an existing topic: "
                            + TopicChange.names(List.copyOf(unknown.keySet())),
                    Fix.steps()
                            .applyRequires(Preconditions.ofServers(was.set(), console -> compare(console, unknown))));
        }
        return shorter;
    }

    /** Returns the topics of captures that get more partitions than the brokers' default, with which Connect has created them. */
    List<String> morePartitions(List<KafkaOptions.Topic> added) {
        long standard = ConfigContract.number(was.setting(ConfigKey.of("num.partitions")), 1);
        List<KafkaOptions.Topic> larger =
                added.stream().filter(topic -> topic.partitions() > standard).toList();
        Predicate<String> exists = larger.isEmpty() ? topic -> false : createdBy("capture");
        return larger.stream()
                .filter(topic -> exists.test(topic.name()))
                .map(topic -> topic.name() + " " + standard + " -> " + topic.partitions())
                .toList();
    }

    private String loss(String topic, Map<String, String> present, Map<String, String> declared) {
        Map<String, String> next = new HashMap<>(present);
        next.putAll(declared);
        List<String> losses = Retention.of(next, broker).lossesSince(Retention.of(present, was));
        return losses.isEmpty() ? "" : topic + " (" + String.join(", ", losses) + ")";
    }

    /** Kafka's manifests do not name the connectors, so this reads the input of Connect's Job. */
    private Predicate<String> createdBy(String kinds) {
        List<Predicate<String>> creators = new ArrayList<>();
        for (Document document : versions.before().all()) {
            String json = document.isGenerated() ? Nodes.text(document.root(), "data", "connectors.json") : "";
            MapNode file = json.isEmpty() ? null : EmbeddedJson.object("connectors.json", json);
            if (Nodes.text(file, "kafka").equals(was.set().document().stackId())
                    && Nodes.find(file, "connectors") instanceof MapNode connectors) {
                connectors.entries().stream()
                        .filter(each ->
                                Nodes.text(each.value(), "statefulstack.kind").matches(kinds))
                        .forEach(each -> creators.add(topic -> creates(each.value(), topic)));
            }
        }
        return topic -> creators.stream().anyMatch(creator -> creator.test(topic));
    }

    private static boolean creates(Node connector, String topic) {
        return switch (Nodes.text(connector, "statefulstack.kind")) {
            case "capture" ->
                List.of(Nodes.text(connector, "table.include.list")
                                .replace("[.]", ".")
                                .split(",", -1))
                        .stream()
                        .anyMatch(table -> topic.equals(Nodes.text(connector, "topic.prefix") + "." + table));
            case "mirror" ->
                MirrorAccess.matches(Nodes.text(connector, "topics"), topic)
                        && !MirrorAccess.matches(Nodes.text(connector, "topics.exclude"), topic);
            default -> false;
        };
    }

    private void compare(Console console, Map<String, Map<String, String>> declared) {
        String risk = TopicChange.RETENTION.id();
        if (console.accepts(risk)) {
            return;
        }
        String accept = "add --accept-risk " + risk;
        String pod = was.set().pods().stream()
                .filter(each ->
                        console.read("pod/" + each).filter(Document::isReady).isPresent())
                .findFirst()
                .orElseThrow(() -> console.failure(
                        "no broker is ready, so it is unknown whether these topics exist with a longer retention: "
                                + TopicChange.names(List.copyOf(declared.keySet())),
                        "declare them when the brokers run, or " + accept));
        // A list of many topics would not fit into one argument.
        String pattern = declared.size() > 100
                ? ".*"
                : String.join("|", declared.keySet()).replace(".", "[.]");
        String script =
                new AdminCommands(was, pod).script("kafka-topics", "--describe", "--if-exists", "--topic", pattern);
        String answer = console.ask(
                new ActionKind.Exec(
                        pod,
                        was.text("name"),
                        List.of("bash", "-o", "pipefail", "-c", script + " | sed '/Partition:/d' && echo described"),
                        List.of()),
                "(?m)^described$");
        List<String> shorter = new ArrayList<>();
        settings(answer).forEach((topic, present) -> {
            Map<String, String> config = declared.get(topic);
            shorter.add(config == null ? "" : loss(topic, present, config));
        });
        shorter.removeIf(String::isEmpty);
        if (!shorter.isEmpty()) {
            throw console.failure(
                    "these topics exist, and their declaration would delete records: " + TopicChange.names(shorter),
                    "declare their present settings, or " + accept);
        }
    }

    /** Reads the settings of each topic from the output of {@code kafka-topics --describe}. */
    static Map<String, Map<String, String>> settings(String answer) {
        Map<String, Map<String, String>> topics = new TreeMap<>();
        DESCRIPTION
                .matcher(answer)
                .results()
                .forEach(topic -> topics.put(
                        topic.group(1),
                        SETTING.matcher(topic.group(2).strip())
                                .results()
                                .collect(Collectors.toMap(each -> each.group(1), each -> each.group(2)))));
        return topics;
    }
}
