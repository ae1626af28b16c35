package dev.statefulstack.internal.systems.elasticsearch.lint;

import dev.statefulstack.internal.lint.checks.ForProduct;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.elasticsearch.ElasticsearchDistribution;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Version;
import java.util.List;

/** The lint rules of Elasticsearch. */
public record ElasticsearchLint(SystemSpec spec) implements SystemLint {
    /** Returns the checks of generated and third-party manifests. Their classes load on the first call. */
    public static List<ManifestCheck> all() {
        return List.of(new DiscoveryCheck(), new SettingsCheck(), new PodCheck(), new HeapCheck());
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
