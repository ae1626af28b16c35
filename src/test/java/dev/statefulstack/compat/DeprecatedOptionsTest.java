package dev.statefulstack.compat;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.cassandra.CassandraStack;
import dev.statefulstack.elasticsearch.ElasticsearchStack;
import dev.statefulstack.etcd.EtcdStack;
import dev.statefulstack.postgresql.PostgreSqlStack;
import dev.statefulstack.stack.AnyStack;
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

    /** The record of calls has the name that was called. */
    private static String objects(AnyStack stack) {
        return Golden.withoutCalls(stack.yaml());
    }

    @Test
    void foundedIsBootstrapped() {
        assertThat(objects(ETCD.founded()))
                .isEqualTo(objects(ETCD.bootstrapped()))
                .isNotEqualTo(objects(ETCD));
        assertThat(objects(SEARCH.founded()))
                .isEqualTo(objects(SEARCH.bootstrapped()))
                .isNotEqualTo(objects(SEARCH));
    }

    @Test
    void foundingReplicasIsInitialReplicas() {
        ElasticsearchStack search = SEARCH.replicas(5);
        assertThat(objects(search.bootstrapped().foundingReplicas(3)))
                .isEqualTo(objects(search.initialReplicas(3)))
                .isNotEqualTo(objects(search));

        CassandraStack cassandra = CASSANDRA.replicas(3);
        assertThat(objects(cassandra.foundingReplicas(1)))
                .isEqualTo(objects(cassandra.initialReplicas(1)))
                .isNotEqualTo(objects(cassandra));
        assertThat(objects(cassandra.dataCenter("dc1", dc -> dc.foundingReplicas(1))))
                .isEqualTo(objects(cassandra.dataCenter("dc1", dc -> dc.initialReplicas(1))))
                .isNotEqualTo(objects(cassandra.dataCenter("dc1", dc -> dc)));
    }

    @Test
    void theOlderPasswordOptionsAreAdminPassword() {
        PostgreSqlStack db = StatefulStack.postgresql("db");
        ValkeyStack cache = StatefulStack.valkey("cache");
        ElasticsearchStack search = SEARCH.tls("search-tls");
        assertThat(objects(db.superuserPassword("root", "word")))
                .isEqualTo(objects(db.adminPassword("root", "word")))
                .contains("secretName: root");
        assertThat(objects(cache.password("root", "word"))).isEqualTo(objects(cache.adminPassword("root", "word")));
        assertThat(objects(search.password("root", "word"))).isEqualTo(objects(search.adminPassword("root", "word")));
    }

    @Test
    void jvmOptionsIsJvmOptionForEach() {
        assertThat(objects(SEARCH.jvmOptions("-Db=1 -Da=2")))
                .isEqualTo(objects(SEARCH.jvmOption("-Db=1").jvmOption("-Da=2")));
        assertThat(SEARCH.jvmOptions("-Xmx1g").findings().toString()).contains("es-config-computed");
    }

    @Test
    void aFindingQuotesTheNameThatWasCalled() {
        assertThat(CASSANDRA.foundingReplicas(0).findings().toString()).contains(".foundingReplicas(0)");
        assertThat(SEARCH.foundingReplicas(0).findings().toString()).contains(".foundingReplicas(0)");
    }
}
