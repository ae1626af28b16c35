package dev.statefulstack.elasticsearch;

import dev.statefulstack.annotation.Internal;
import dev.statefulstack.internal.analysis.rules.ForProduct;
import dev.statefulstack.internal.model.health.FatalMessage;
import dev.statefulstack.internal.model.manifest.ManifestCheck;
import dev.statefulstack.internal.model.manifest.ServerFacts;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.systems.system.SystemSpec;
import dev.statefulstack.internal.text.values.ImageReference;
import dev.statefulstack.tree.MapNode;
import java.util.ArrayList;
import java.util.List;

/** The system spec of OpenSearch with the official image. Most of its fatal log messages are listed with Elasticsearch. */
@Internal
public final class OpenSearch {
    /** Loaded on first use. */
    private static final class Rules {
        static final List<ManifestCheck> ALL;

        static {
            List<ManifestCheck> all = new ArrayList<>(Elasticsearch.rules());
            all.add(new OpenSearchCheck());
            ALL = List.copyOf(all);
        }

        private Rules() {}
    }

    public static final SystemSpec SPEC = SystemSpec.of(Product.OPENSEARCH.image())
            .titles("OpenSearch")
            .ports(9200)
            .readiness(new ServerFacts.Readiness(List.of("_cluster/health"), ""))
            .variables(ServerFacts.Variables.of("", true))
            .data(Product.OPENSEARCH.data(), "path.data")
            .fatalMessages(
                    // opensearch-project/security SecuritySettingsConfigurer.updateAdminPassword.
                    new FatalMessage(
                            "No custom admin password found",
                            "set OPENSEARCH_INITIAL_ADMIN_PASSWORD to a strong password from a Secret. This also installs"
                                    + " demo certificates, whose private keys are public: in production, mount your own and"
                                    + " set DISABLE_INSTALL_DEMO_CONFIG=true"))
            .check(new ForProduct(OpenSearch::isMember, () -> Rules.ALL))
            .healthChecks((set, pod) -> new ElasticsearchDiagnosis(Product.OPENSEARCH).questions(set))
            .changes(new ElasticsearchChange(Product.OPENSEARCH));

    private OpenSearch() {}

    private static boolean isMember(MapNode container) {
        ImageReference image = Workload.image(container);
        return image != null && Product.OPENSEARCH.hasImageName(image) && !image.isBitnami();
    }
}
