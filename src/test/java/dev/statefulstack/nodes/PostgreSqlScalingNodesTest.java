package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.PostgreSqlMembers.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.postgresql.PostgreSqlStack;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The default replication follows the number of members, while a client writes. */
@Tag("extended")
class PostgreSqlScalingNodesTest {
    private static final PostgreSqlStack THREE = SHOP.cpu("300m").memory("512Mi");

    @Test
    void scalingNeverBlocksCommits() throws IOException {
        try (Scenario scenario = new Scenario("postgresql")) {
            PostgreSqlMembers members = PostgreSqlMembers.start(scenario, THREE.yaml(), SHOP.clientView());
            awaitMode(scenario, members, true, 2);
            scenario.stage("a switchover", () -> members.handOverTo("shop-2"));
            scenario.update("from three members to one", THREE.replicas(1).yaml());
            awaitMode(scenario, members, false, 0);
            scenario.update("from one member to three", THREE.yaml());
            awaitMode(scenario, members, true, 2);

            // Without the steps of plan, the standbys can be gone before the primary learns of the change.
            scenario.diagnose(false);
            scenario.within(Budget.NO_SPARE_MEMBER).stage("kubectl removes both standbys", () -> {
                scenario.type("kubectl -n production scale statefulset/shop --replicas=1");
                scenario.eventually(
                        "commits wait",
                        () -> assertThat(members.atPrimary("postgres", "SHOW synchronous_standby_names"))
                                .containsPattern("\\*|placeholder"));
                scenario.apply(THREE.replicas(1).yaml());
                awaitMode(scenario, members, false, 0);
            });
        }
    }

    @Test
    void twoMembersLoseNoCommit() throws IOException {
        PostgreSqlStack two = THREE.replicas(2);
        try (Scenario scenario = new Scenario("postgresql")) {
            PostgreSqlMembers members =
                    PostgreSqlMembers.start(scenario, two.mayLoseWrites().yaml(), SHOP.clientView());
            scenario.file("manifests.yaml", two.yaml());
            scenario.stage(
                    "replication becomes synchronous",
                    new Applies(scenario, "--accept-risk automatic-failover-ends,network-closes-by-default")::run);
            awaitMode(scenario, members, false, 1);
            scenario.stage(
                    "a rolling restart by kubectl",
                    () -> scenario.type(
                            "kubectl -n production rollout restart statefulset/shop && kubectl -n production rollout status statefulset/shop"));
            awaitMode(scenario, members, false, 1);
            scenario.loseDisk(members.primary());
            awaitMode(scenario, members, false, 1);
        }
    }

    /** Prints pgbench's rates, in alternating rounds. With {@code local}, a commit waits for no standby, as with asynchronous replication. */
    @Test
    void cost() throws IOException {
        try (Scenario scenario = new Scenario("postgresql")) {
            scenario.start(THREE.yaml());
            PostgreSqlMembers members = new PostgreSqlMembers(scenario, "shop");
            awaitMode(scenario, members, true, 2);
            String primary = members.primary();
            members.in(primary, "pgbench -iq -s 2 postgres");
            for (int clients : List.of(1, 16)) {
                for (String commit : List.of("local", "on", "local", "on", "local", "on")) {
                    String report = members.in(
                            primary,
                            "env PGOPTIONS=-csynchronous_commit=" + commit + " pgbench -nN -T 4 -c " + clients
                                    + " postgres");
                    assertThat(report).contains("number of failed transactions: 0");
                    scenario.say(clients + " clients, synchronous_commit=" + commit + ": "
                            + report.lines().toList().getLast());
                }
            }
        }
    }

    private static void awaitMode(Scenario scenario, PostgreSqlMembers members, boolean isStrict, int standbys) {
        scenario.eventually("the mode fits the members", () -> {
            assertThat(members.in("shop-0", "patronictl show-config"))
                    .contains("synchronous_mode: quorum", "synchronous_mode_strict: " + isStrict)
                    .doesNotContain("strict_mode_not_before");
            assertThat(members.atPrimary(
                            "postgres",
                            "SELECT count(*), current_setting('synchronous_standby_names') <> ''"
                                    + " FROM pg_stat_replication WHERE sync_state = 'quorum'"))
                    .isEqualTo(standbys + (standbys > 0 ? "|t" : "|f"));
        });
    }
}
