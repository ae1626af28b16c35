package dev.statefulstack.internal.systems.connect.plan;

import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Spot;
import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.plan.Pair;
import dev.statefulstack.internal.plan.Relocation;
import dev.statefulstack.internal.plan.Verdicts;
import dev.statefulstack.internal.plan.Versions;
import dev.statefulstack.internal.plan.system.SharedVerdicts;
import dev.statefulstack.internal.plan.system.SystemPlan;
import dev.statefulstack.internal.systems.connect.ConnectState;
import dev.statefulstack.internal.systems.connect.Connector;
import dev.statefulstack.internal.systems.connect.KafkaConnect;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Plans a change of the declared connectors, which it reads from the ConfigMap of {@link ConnectState}. */
public record ConnectPlan(SystemSpec spec) implements SystemPlan {
    private static final Rule REMOVED = Rule.info(
            "connector-removed", "the Job stops a removed connector, and its offsets and topics stay", "statefulstack");
    private static final Rule OFFSETS = Rule.warning(
            "connector-offsets-lost",
            "offsets belong to a connector's name in one Kafka cluster, and without them it repeats or skips records",
            "statefulstack");

    @Override
    public Relocation relocation(Workload set) {
        return KafkaConnect.SPEC.isMember(set)
                ? new Relocation(
                        "give it another name, with which its connectors start without offsets, and its captures get new slots and topics",
                        "The workers have no volumes")
                : Relocation.UNKNOWN;
    }

    @Override
    public List<Rule> rules() {
        return SharedVerdicts.rulesWith(ConnectPlan.class);
    }

    @Override
    public void compare(Versions versions, Verdicts verdicts) {
        for (Pair pair : versions.pairs()) {
            MapNode was = declared(pair.before());
            MapNode is = was == null ? null : declared(pair.after());
            if (was != null && is != null) {
                compareConnectors(was, is, pair.spot("data", ConnectState.FILE), verdicts);
            }
        }
    }

    private static @Nullable MapNode declared(@Nullable Document map) {
        String text = map != null && map.kind().equals("ConfigMap") && map.isGenerated()
                ? Nodes.text(map.root(), "data", ConnectState.FILE)
                : "";
        return text.isEmpty() ? null : KafkaConnect.json(text);
    }

    private static void compareConnectors(MapNode was, MapNode is, Spot spot, Verdicts verdicts) {
        Map<String, String> removed = classes(was);
        if (!removed.isEmpty() && !Nodes.text(was, "kafka").equals(Nodes.text(is, "kafka"))) {
            verdicts.add(
                    Effect.AT_RISK,
                    OFFSETS,
                    spot,
                    "the workers move from " + Nodes.text(was, "kafka") + " to " + Nodes.text(is, "kafka"),
                    "keep their Kafka, and declare a second Connect stack for the other one");
        }
        Map<String, String> added = new HashMap<>();
        classes(is).forEach((name, type) -> {
            if (removed.remove(name) == null) {
                added.putIfAbsent(type, name);
            }
        });
        removed.forEach((name, type) -> {
            if (added.containsKey(type)) {
                verdicts.add(
                        Effect.AT_RISK,
                        OFFSETS,
                        spot,
                        "the connector " + added.get(type) + " replaces " + name + ", without its offsets",
                        "keep the name. If the two are unrelated, add and remove them in separate changes");
            } else {
                verdicts.add(Effect.IN_PLACE, REMOVED, spot, "the connector " + name + " stops, and keeps its offsets");
            }
        });
    }

    private static Map<String, String> classes(MapNode declared) {
        Map<String, String> classes = new TreeMap<>();
        if (Nodes.find(declared, "connectors") instanceof MapNode all) {
            all.entries().forEach(each -> classes.put(each.key().text(), Nodes.text(each.value(), Connector.CLASS)));
        }
        return classes;
    }
}
