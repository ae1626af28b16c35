package dev.statefulstack.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import org.junit.jupiter.api.Test;

/** The deprecated names of the bootstrap options generate the same manifests as their replacements. */
@SuppressWarnings("deprecation")
class DeprecatedBootstrapOptionsTest {
    private static final EtcdStack ETCD = StatefulStack.etcd("etcd").namespace("production");
    private static final ElasticsearchStack SEARCH =
            StatefulStack.elasticsearch("search").namespace("production").insecure();
    private static final CassandraStack CASSANDRA =
            StatefulStack.cassandra("cassandra").namespace("production");

    @Test
    void foundedIsBootstrapped() {
        assertThat(ETCD.founded().yaml()).isEqualTo(ETCD.bootstrapped().yaml()).isNotEqualTo(ETCD.yaml());
        assertThat(SEARCH.founded().yaml())
                .isEqualTo(SEARCH.bootstrapped().yaml())
                .isNotEqualTo(SEARCH.yaml());
    }

    @Test
    void foundingReplicasIsInitialReplicas() {
        ElasticsearchStack search = SEARCH.replicas(5);
        assertThat(search.bootstrapped().foundingReplicas(3).yaml())
                .isEqualTo(search.initialReplicas(3).yaml())
                .isNotEqualTo(search.yaml());

        CassandraStack cassandra = CASSANDRA.replicas(3);
        assertThat(cassandra.foundingReplicas(1).yaml())
                .isEqualTo(cassandra.initialReplicas(1).yaml())
                .isNotEqualTo(cassandra.yaml());
        assertThat(cassandra.dataCenter("dc1", dc -> dc.foundingReplicas(1)).yaml())
                .isEqualTo(
                        cassandra.dataCenter("dc1", dc -> dc.initialReplicas(1)).yaml())
                .isNotEqualTo(cassandra.dataCenter("dc1", dc -> dc).yaml());
    }

    @Test
    void aFindingQuotesTheNameThatWasCalled() {
        assertThat(CASSANDRA.foundingReplicas(0).findings().toString()).contains(".foundingReplicas(0)");
        assertThat(SEARCH.foundingReplicas(0).findings().toString()).contains(".foundingReplicas(0)");
    }
}
