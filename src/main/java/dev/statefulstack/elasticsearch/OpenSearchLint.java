package dev.statefulstack.elasticsearch;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.analysis.rules.ForProduct;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.systems.system.SystemLint;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.tree.MapNode;
import java.util.List;

/** The lint rules of OpenSearch. */
@Internal
public record OpenSearchLint(SystemSpec spec) implements SystemLint {
    @Override
    public List<ManifestCheck> checks() {
        return List.of(new ForProduct(
                OpenSearchLint::isNode, () -> Lists.concat(ElasticsearchLint.all(), List.of(new OpenSearchCheck()))));
    }

    private static boolean isNode(MapNode container) {
        ImageReference image = Workload.image(container);
        return image != null && Product.OPENSEARCH.hasImageName(image) && !image.isBitnami();
    }
}
