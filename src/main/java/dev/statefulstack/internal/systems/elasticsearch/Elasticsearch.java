package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.manifest.credential.Credential;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.systems.spec.StackSpec;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.List;

/** The system spec of Elasticsearch 8 and newer with the official image. */
public final class Elasticsearch implements StackSpec {
    public static final Elasticsearch SPEC = new Elasticsearch();

    private Elasticsearch() {}

    @Override
    public String name() {
        return "elasticsearch";
    }

    @Override
    public List<String> titles() {
        return List.of("Elasticsearch");
    }

    @Override
    public List<Releases> releases() {
        return List.of(ElasticsearchDistribution.RELEASES);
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
        return new Data(SearchProduct.ELASTICSEARCH.data(), List.of("path.data"));
    }

    @Override
    public boolean isMember(Workload set) {
        return !ElasticsearchServer.in(List.of(set.document())).isEmpty();
    }

    @Override
    public boolean owns(Workload set) {
        return SearchProduct.ELASTICSEARCH.serverIn(set.document()) != null;
    }

    @Override
    public List<Credential> credentials(Workload workload, MapNode container) {
        return ElasticsearchCredentials.of(SearchProduct.ELASTICSEARCH, container);
    }
}
