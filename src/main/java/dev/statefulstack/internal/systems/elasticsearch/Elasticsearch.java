package dev.statefulstack.internal.systems.elasticsearch;

import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.Releases;
import dev.statefulstack.internal.systems.spec.StackSpec;
import java.util.List;

/** The system spec of Elasticsearch 8 and newer with the official image. */
public final class Elasticsearch extends SearchSpecBase implements StackSpec {
    public static final Elasticsearch SPEC = new Elasticsearch();

    private Elasticsearch() {
        super(SearchProduct.ELASTICSEARCH);
    }

    @Override
    public List<Releases> releases() {
        return List.of(ElasticsearchDistribution.RELEASES);
    }

    @Override
    public boolean isMember(Workload set) {
        return !ElasticsearchServer.in(List.of(set.document())).isEmpty();
    }
}
