package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.systems.postgresql.plan.ChartRelease;
import dev.statefulstack.kube.Procedure;
import dev.statefulstack.plan.ClientView;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The page for those who leave Bitnami's charts. The script of the image says what stands in for theirs. */
@Tag("extended")
class PostgreSqlTakeOverNodesTest {
    private static final String PAGE = "bitnami";

    @ParameterizedTest
    @EnumSource(ChartRelease.class)
    void theDataComesAlong(ChartRelease release) throws IOException {
        GivenCluster.skipTest("it needs the build's stand-in for Bitnami's image");
        try (Scenario scenario = new Scenario("postgresql")) {
            String primary = release.set + "-" + release.primary;
            scenario.file("before.yaml", release.yaml());
            // Like Helm, create leaves no record of what was applied. The version is that of Debian 12's C library.
            scenario.type("""
        kubectl -n production create secret generic %s --from-literal=%s=old
        kubectl create -f before.yaml
        kubectl -n production rollout status statefulset/%1$s
        kubectl -n production exec %s -- psql -h /tmp -U postgres -c "SET password_encryption = md5;
          CREATE ROLE app LOGIN PASSWORD 'app'; CREATE TABLE old (name text PRIMARY KEY); INSERT INTO old VALUES ('a'), ('B');
          GRANT SELECT ON old TO app; UPDATE pg_database SET datcollversion = '2.36' WHERE datallowconn"
        """.formatted(release.set, release.key, primary));
            scenario.type(Pages.block(PAGE, "> shop.jsh") + "sed -i 's/replicas(1)/replicas(3)/' shop.jsh");
            String steps = new Procedure(scenario.type("{ " + Pages.block(PAGE, "run shop.jsh") + "} | tee plan.log"))
                    .commands();
            scenario.file("manifests.yaml", scenario.type("cat manifests.yaml"));
            scenario.stage("the move from " + release, () -> scenario.type(steps));
            scenario.type(Pages.block(PAGE, "owner=helm,name=shop"));
            scenario.type(Pages.block(PAGE, "collations.sh").replace("shop-postgresql", release.set));

            PostgreSqlMembers members = new PostgreSqlMembers(scenario, release.set);
            assertThat(members.primary()).isEqualTo(primary);
            assertThat(members.atPrimary(
                            "postgres", "SELECT relfilenode <> oid FROM pg_class WHERE relname = 'old_pkey'"))
                    .as("the index is rebuilt")
                    .isEqualTo("t");
            ClientView view = StatefulStack.postgresql(release.set)
                    .namespace("production")
                    .clientView();
            members.keepWriting(view, release.key);
            scenario.stage("a switchover", () -> members.handOverTo(release.set + "-2"));
            // A warning of a collation would be part of the answer.
            assertThat(members.client()
                            .insist(PostgreSqlMembers.psql(
                                    view.libpqUrl("postgres"), "app", "app", "TABLE old ORDER BY name")))
                    .isEqualTo("a B");
        }
    }
}
