package dev.statefulstack.internal.systems.elasticsearch.lint;

import dev.statefulstack.internal.lint.checks.ForProduct;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.systems.elasticsearch.SearchProduct;
import dev.statefulstack.internal.systems.spec.SystemLint;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.internal.text.values.Lists;
import java.util.List;

/** The lint rules of OpenSearch. */
public record OpenSearchLint(SystemSpec spec) implements SystemLint {
    @Override
    public List<ManifestCheck> checks() {
        return List.of(new ForProduct(
                OpenSearchLint::isNode, () -> Lists.concat(ElasticsearchLint.all(), List.of(new OpenSearchCheck()))));
    }

    private static boolean isNode(MapNode container) {
        ImageReference image = Workload.image(container);
        return image != null && SearchProduct.OPENSEARCH.hasImageName(image) && !image.isBitnami();
    }
}
