package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.systems.spec.SystemSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** The system spec of OpenSearch with the official image. */
public final class OpenSearch implements SystemSpec {
    public static final OpenSearch SPEC = new OpenSearch();

    private OpenSearch() {}

    @Override
    public String name() {
        return SearchProduct.OPENSEARCH.image();
    }

    @Override
    public List<String> titles() {
        return List.of("OpenSearch");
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
        return new Data(SearchProduct.OPENSEARCH.data(), List.of("path.data"));
    }

    @Override
    public boolean owns(Workload set) {
        return SearchProduct.OPENSEARCH.serverIn(set.document()) != null;
    }

    @Override
    public List<Credential> credentials(Workload workload, MapNode container) {
        return ElasticsearchCredentials.of(SearchProduct.OPENSEARCH, container);
    }
}
