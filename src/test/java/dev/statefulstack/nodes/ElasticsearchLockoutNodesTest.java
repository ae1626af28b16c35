package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Elasticsearch keeps its users in an index, so lost disks can lock everybody out of the data that is left. */
@Tag("extended")
class ElasticsearchLockoutNodesTest {
    private static final String KUBECTL = "kubectl -n production ";
    private static final String AS_ADMINISTRATOR = "statefulstack shell search -n production -- es ";
    private static final String AS_LOGIN = "statefulstack shell search -n production --login orders -- es ";

    @Test
    void theManualRecoversALostSecurityIndex() throws IOException {
        String recovery = Pages.block("lost-disks", "allocate_empty_primary");
        try (Scenario scenario = new Scenario("elasticsearch")) {
            scenario.cannotAnswer(ElasticsearchNodesTest.NOT_IN_IMAGE);
            scenario.start(StatefulStack.elasticsearch("search")
                    .namespace("production")
                    .memory("2Gi")
                    .secure()
                    .login("orders")
                    .clientsFrom("production")
                    .yaml());
            assertThat(scenario.run(recovery).out()).contains("is already assigned");
            scenario.type(AS_LOGIN + "'/orders/_doc/1?wait_for_active_shards=all' -X PUT -d {}");

            scenario.expecting(".*").stage("the security index is lost", () -> {
                loseSecurityIndex(scenario);
                scenario.eventually("doctor names the index", () -> {
                    scenario.type(KUBECTL + "wait --for=condition=Ready pod/search-{0,1,2}");
                    assertThat(scenario.doctor().out()).containsPattern("cause: .*the security index is unavailable");
                });
                assertThat(scenario.type(recovery)).contains("\"acknowledged\":true");
                scenario.type(Pages.block("lost-disks", "search-resync"));
                scenario.eventually(
                        "the login reads its data",
                        () -> assertThat(scenario.type(AS_LOGIN + "/orders/_doc/1"))
                                .contains("\"found\":true"));
            });
            assertThat(scenario.type(KUBECTL + "exec search-0 -c elasticsearch -- cat config/users"))
                    .isBlank();
        }
    }

    /** Without its replica, one disk is enough. All pods restart, because a node caches passwords. */
    private static void loseSecurityIndex(Scenario scenario) {
        scenario.type(Pages.block("lost-disks", "auto_expand_replicas").replace("0-all", "0-0"));
        String pod = scenario.type(AS_ADMINISTRATOR + "'/_cat/shards/.security-7?h=node'")
                .strip();
        assertThat(pod).matches("search-\\d");
        scenario.type(KUBECTL + "delete pvc --wait=false data-" + pod);
        scenario.type(KUBECTL + "delete pod --grace-period=1 search-{0,1,2}");
    }
}
