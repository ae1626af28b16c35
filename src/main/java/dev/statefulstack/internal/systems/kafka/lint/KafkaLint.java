package dev.statefulstack.internal.systems.kafka.lint;

import dev.statefulstack.internal.lint.checks.ForProduct;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.kafka.BitnamiImage;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.Kafka;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** The lint rules of Kafka. */
public record KafkaLint(SystemSpec spec) implements SystemLint {
    /** Returns the checks of generated and third-party manifests. Their classes load on the first call. */
    public static List<ManifestCheck> all() {
        return List.of(
                new QuorumCheck(),
                new NamesCheck(),
                new ListenerCheck(),
                new DiskCheck(),
                new ReplicationCheck(),
                new LifecycleCheck(),
                new VariablesCheck(),
                new HeapCheck(),
                new ExternalAccessCheck());
    }

    @Override
    public List<ManifestCheck> checks() {
        return List.of(new ForProduct(KafkaLint::isNode, KafkaLint::all)
                .and(BitnamiImage::is, () -> List.of(new BitnamiCheck())));
    }

    private static boolean isNode(MapNode container) {
        return Kafka.isKnownImage(container)
                && (hasVariable(container, ConfigKey.ROLES) || hasVariable(container, ConfigKey.ZOOKEEPER));
    }

    private static boolean hasVariable(MapNode container, ConfigKey key) {
        return Nodes.named(Nodes.maps(container, "env"), key.variable()) != null;
    }
}
