package dev.statefulstack.connect;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.change.Relocation;
import dev.statefulstack.check.Rule;
import dev.statefulstack.internal.analysis.diff.EmbeddedJson;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.kafka.Kafka;
import dev.statefulstack.tree.MapNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The system description of Kafka Connect. Its workers have Kafka's image, so only their labels identify them. */
@Internal
public final class KafkaConnect {
    /** No image has this name, so third-party workers keep the general rules. */
    private static final String NO_IMAGE = "no image of its own";

    public static final SystemSpec SPEC = SystemSpec.of(Kafka.CONNECT, NO_IMAGE)
            .titles("Kafka Connect")
            .administration(new ConnectAdministration())
            .healthChecks(
                    (set, pod) -> isWorker(set) ? List.of(ConnectHealth.WORKER, ConnectHealth.CONNECTORS) : List.of())
            .relocation(set -> isWorker(set)
                    ? new Relocation(
                            "give it another name, with which its connectors start without offsets, and its captures get new slots and topics",
                            "The workers have no volumes")
                    : Relocation.UNKNOWN)
            .comparing(ConnectChange::check, Rule.in(ConnectChange.class));

    private KafkaConnect() {}

    static boolean isWorker(Workload set) {
        return Nodes.contains(set.mainContainer(), ConnectModeler.API);
    }

    /** Returns null unless the text is a JSON object. */
    static @Nullable MapNode json(String text) {
        return EmbeddedJson.object(ConnectState.FILE, text);
    }
}
