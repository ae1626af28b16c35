package dev.statefulstack.elasticsearch;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.analysis.rules.ForProduct;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.systems.system.SystemLint;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.tree.MapNode;
import java.util.List;

/** The lint rules of Elasticsearch. */
@Internal
public record ElasticsearchLint(SystemSpec spec) implements SystemLint {
    /** The checks of generated and third-party manifests; loaded on first use. */
    private static final class Rules {
        static final List<ManifestCheck> ALL =
                List.of(new DiscoveryCheck(), new SettingsCheck(), new PodCheck(), new HeapCheck());

        private Rules() {}
    }

    static List<ManifestCheck> all() {
        return Rules.ALL;
    }

    @Override
    public List<ManifestCheck> checks() {
        return List.of(new ForProduct(ElasticsearchLint::isNode, ElasticsearchLint::all));
    }

    private static boolean isNode(MapNode container) {
        ImageReference reference = Workload.image(container);
        ElasticsearchDistribution image = reference == null ? null : ElasticsearchDistribution.recognise(reference);
        Version version = image == null ? null : image.version();
        return version != null && version.isAtLeast(ElasticsearchDistribution.FIRST);
    }
}
