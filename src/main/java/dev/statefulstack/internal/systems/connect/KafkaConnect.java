package dev.statefulstack.internal.systems.connect;

import dev.statefulstack.internal.manifest.EmbeddedJson;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The system description of Kafka Connect. Its workers have Kafka's image, so only their labels identify them. */
public final class KafkaConnect implements StackSpec {
    /** No image has this name, so third-party workers keep the general rules. */
    private static final String NO_IMAGE = "no image of its own";

    public static final KafkaConnect SPEC = new KafkaConnect();

    private KafkaConnect() {}

    @Override
    public String name() {
        return Kafka.CONNECT;
    }

    @Override
    public List<String> images() {
        return List.of(NO_IMAGE);
    }

    @Override
    public List<String> titles() {
        return List.of("Kafka Connect");
    }

    @Override
    public boolean isMember(Workload set) {
        return Nodes.contains(set.mainContainer(), ConnectModeler.API);
    }

    /** Returns null unless the text is a JSON object. */
    public static @Nullable MapNode json(String text) {
        return EmbeddedJson.object(ConnectState.FILE, text);
    }
}
