package dev.statefulstack.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.valkey.ValkeyStack;
import org.junit.jupiter.api.Test;

/** The deprecated names of options generate the same manifests as their replacements. */
@SuppressWarnings("deprecation")
class DeprecatedOptionsTest {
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
    void theOlderPasswordOptionsAreAdminPassword() {
        PostgreSqlStack db = StatefulStack.postgresql("db");
        ValkeyStack cache = StatefulStack.valkey("cache");
        ElasticsearchStack search = SEARCH.tls("search-tls");
        assertThat(db.superuserPassword("root", "word").yaml())
                .isEqualTo(db.adminPassword("root", "word").yaml())
                .contains("secretName: root");
        assertThat(cache.password("root", "word").yaml())
                .isEqualTo(cache.adminPassword("root", "word").yaml());
        assertThat(search.password("root", "word").yaml())
                .isEqualTo(search.adminPassword("root", "word").yaml());
    }

    @Test
    void jvmOptionsIsJvmOptionForEach() {
        assertThat(SEARCH.jvmOptions("-Db=1 -Da=2").yaml())
                .isEqualTo(SEARCH.jvmOption("-Db=1").jvmOption("-Da=2").yaml());
        assertThat(SEARCH.jvmOptions("-Xmx1g").findings().toString()).contains("es-config-computed");
    }

    @Test
    void aFindingQuotesTheNameThatWasCalled() {
        assertThat(CASSANDRA.foundingReplicas(0).findings().toString()).contains(".foundingReplicas(0)");
        assertThat(SEARCH.foundingReplicas(0).findings().toString()).contains(".foundingReplicas(0)");
    }
}
