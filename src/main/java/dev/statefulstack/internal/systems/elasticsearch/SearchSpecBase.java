package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** The system spec of OpenSearch with the official image, and what {@link Elasticsearch} shares with it. */
public sealed class SearchSpecBase implements SystemSpec permits Elasticsearch {
    public static final SearchSpecBase OPENSEARCH = new SearchSpecBase(SearchProduct.OPENSEARCH);

    private final SearchProduct product;

    SearchSpecBase(SearchProduct product) {
        this.product = product;
    }

    public SearchProduct product() {
        return product;
    }

    @Override
    public String name() {
        return product.image();
    }

    @Override
    public List<String> titles() {
        return List.of(product.name());
    }

    @Override
    public List<Integer> ports() {
        return List.of(9200);
    }

    @Override
    public Readiness readiness() {
        return new Readiness(List.of("_cluster/health"), "");
    }

    @Override
    public Variables variables() {
        return Variables.of("", true);
    }

    @Override
    public Data data() {
        return new Data(product.data(), List.of("path.data"));
    }

    @Override
    public boolean owns(Workload set) {
        return product.serverIn(set.document()) != null;
    }

    @Override
    public List<Credential> credentials(Workload workload, MapNode container) {
        return ElasticsearchCredentials.of(product, container);
    }
}
