package dev.statefulstack.internal.ops.doctor;

import static dev.statefulstack.internal.ops.doctor.States.crashing;
import static dev.statefulstack.internal.ops.doctor.States.ready;
import static dev.statefulstack.internal.ops.doctor.States.waiting;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

/** What {@code doctor} concludes about Elasticsearch and Cassandra. */
class SearchDiagnosisTest {
    private static final String ELASTICSEARCH = "image: 'docker.elastic.co/elasticsearch/elasticsearch:9.5.3'";
    private static final String WITH_START_SCRIPT = ELASTICSEARCH + ", command: [bash, -c, unsafe-bootstrap]";
    private static final String NEVER_JOINED =
            "master not discovered yet, this node has not previously joined a bootstrapped cluster, and"
                    + " [cluster.initial_master_nodes] is empty on this node\n";
    private static final String NO_QUORUM =
            "master not discovered or elected yet, an election requires at least 2 nodes with ids from [a, b, c],"
                    + " have only discovered non-quorum [c]; node term 2, last-accepted version 57 in term 2\n";

    private static SavedState state(String container, String... pods) {
        return SavedState.of(States.SET.replace("image: \"x:1\"", container), String.join("", pods))
                .readAt(States.at("10:00:00"));
    }

    private static String twoEmptyMasters(String container, String survivorLog) {
        return state(container, waiting(0), waiting(1), waiting(2))
                .log("db-0", NEVER_JOINED)
                .log("db-1", NEVER_JOINED)
                .log("db-2", survivorLog)
                .diagnosis();
    }

    @Test
    void elasticsearchIsRebuiltFromTheSurvivor() {
        assertThat(twoEmptyMasters(WITH_START_SCRIPT, NO_QUORUM))
                .contains("2 of 3 members are empty (db-0, db-1), and db-2 has the data")
                .contains("exec db-2 -c db -- touch /usr/share/elasticsearch/data/unsafe-bootstrap\n")
                .doesNotContain("detach-cluster");
        assertThat(twoEmptyMasters(WITH_START_SCRIPT + ", env: [{name: node.roles, value: master}]", NO_QUORUM))
                .contains("detach-cluster");
        assertThat(twoEmptyMasters(ELASTICSEARCH, NO_QUORUM))
                .contains("# Stop the server of db-2")
                .doesNotContain("touch");
    }

    @Test
    void theSavedStateOfRealNodesNamesTheSurvivor() {
        assertThat(SavedState.named("elasticsearch-two-disks-lost").diagnosis())
                .contains("recover: rebuild the cluster from elasticsearch-2", "version 42 in term 10");
    }

    @Test
    void aClusterThatIsBootstrappingHasNoSurvivor() {
        assertThat(twoEmptyMasters(WITH_START_SCRIPT, NO_QUORUM.replace("57 in term 2", "0 in term 0")))
                .doesNotContain("recover:");
    }

    @Test
    void membersOfDifferentClustersAreNamed() {
        assertThat(state(ELASTICSEARCH, ready(0), ready(1), ready(2))
                        .answer("db-0", "blocks", "{\"cluster_uuid\":\"new\",\"blocks\":{}}")
                        .answer("db-1", "blocks", "{\"cluster_uuid\":\"new\",\"blocks\":{}}")
                        .answer("db-2", "blocks", "{\"cluster_uuid\":\"old\",\"blocks\":{}}")
                        .diagnosis())
                .contains("cause: the members form 2 clusters: db-0, db-1 in new; db-2 in old");
    }

    @Test
    void anUnavailableSecurityIndexIsNamed() {
        String refusal =
                "{\"error\":{\"root_cause\":[{\"type\":\"unavailable_shards_exception\",\"reason\":\"at least one"
                        + " primary shard for the index [.security-7] is unavailable\"}]},\"status\":503}";
        assertThat(state(ELASTICSEARCH, ready(0), ready(1), ready(2))
                        .answer("db-0", "_cluster/", refusal)
                        .diagnosis())
                .contains("cause: the security index is unavailable", "Recover the security index")
                .doesNotContain("pod db-0", "discovered a master");
    }

    @Test
    void aFloodStageBlockNamesTheFullVolumeWhoeverAnswers() {
        String blocks = "{\"blocks\":{\"indices\":{\"orders\":{\"12\":{\"description\":\"disk usage exceeded"
                + " flood-stage watermark\"}}}}}db-1 96\ndb-0 40\ndb-2 41\n";
        assertThat(state(ELASTICSEARCH, ready(0), ready(1), ready(2))
                        .answer("db-0", "blocks", blocks)
                        .diagnosis())
                .contains("cause: pod db-1: the volume data-db-1 is full")
                .doesNotContain("pod db-0");
    }

    @Test
    void cassandraRemovesTheFormerNodesOnlyWhileTheSurvivorIsReady() {
        assertThat(twoEmptyNodes(ready(2)))
                .contains("db-2 has the data", "exec db-2 -c db -- nodetool \"$remove\" \"$node\"", "repair -full")
                .doesNotContain("pod db-2");
        assertThat(twoEmptyNodes(waiting(2))).doesNotContain("$remove");
    }

    @Test
    void aCassandraNodeThatWaitsOutsideTheRingHasNoData() {
        String ring = "Status=Up/Down\nDN  10.0.0.1 a\nDN  10.0.0.2 b\nUN  10.1.0.2 c\n";
        assertThat(state("image: 'cassandra:5.0.9'", waiting(0), waiting(1), ready(2))
                        .log("db-0", "This disk is new, and nodes are down: 10.0.0.1 in rack1 10.0.0.2 in rack1\n")
                        .log("db-1", "bootstrap gate: this volume is empty; waiting for db-0\n")
                        .answer("db-0", "nodetool", ring + "This disk is new\n")
                        .answer("db-2", "nodetool", ring)
                        .diagnosis())
                .contains("db-2 has the data", "exec db-2 -c db -- nodetool \"$remove\" \"$node\"");
    }

    private static String twoEmptyNodes(String survivor) {
        return state("image: 'cassandra:5.0.9'", crashing(0), waiting(1), survivor)
                .log(
                        "db-0",
                        "This disk is new, and nodes are down: 10.0.0.1 in rack1 10.0.0.2 in rack1\nStartup complete\n")
                .log("db-1", "bootstrap gate: this volume is empty; waiting for db-0\n")
                .answer("db-2", "nodetool", "Status=Up/Down\nDN  10.0.0.1 a\nDN  10.0.0.2 b\nUN  10.1.0.2 c\n")
                .diagnosis();
    }
}
