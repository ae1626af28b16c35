package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.BackupRun.STORE;
import static dev.statefulstack.nodes.PostgreSqlMembers.SHOP;
import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.postgresql.PostgreSqlStack;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code plan} refuses another major version, but Argo CD, Flux and kubectl apply it. */
@Tag("extended")
class PostgreSqlMajorVersionNodesTest {
    private static final String CAUSE = "initialized by (PostgreSQL version 17|another major version)";

    @Test
    void anImageOf18LeavesTheDataOf17Alone() throws IOException {
        try (BackupRun run = new BackupRun("postgresql", "postgresql-older")) {
            Scenario scenario = run.scenario;
            PostgreSqlStack newer = SHOP.replicas(2).cpu("300m").memory("512Mi").backup(STORE);
            String image = RealNodes.get().images("postgresql-older").getFirst();
            String older = newer.image(image).yaml();
            scenario.start(older);
            PostgreSqlMembers members = new PostgreSqlMembers(scenario, "shop");
            members.atPrimary("postgres", "CREATE TABLE orders AS SELECT generate_series(1, 1000)");
            String identity = "SELECT system_identifier, (SELECT count(*) FROM orders) FROM pg_control_system()";
            String before = members.atPrimary("postgres", identity);
            scenario.eventually(
                    "the standby has the rows",
                    () -> assertThat(members.in("shop-1", "psql -XAtc '" + identity + "'"))
                            .isEqualTo(before));

            scenario.expecting(".*").apply(newer.yaml());
            awaitAdvice(scenario, "shop-1");
            assertThat(members.atPrimary("postgres", identity))
                    .as("the rolling update stops at the first pod")
                    .isEqualTo(before);
            assertThat(run.backups("--test").out())
                    .contains("is of PostgreSQL 17, and the image has 18")
                    .doesNotContainPattern("failed 2");

            // Only a new StatefulSet gives all pods the new image at once.
            scenario.type("""
                    kubectl -n production delete statefulset/shop --cascade=foreground
                    kubectl apply -f manifests.yaml
                    """);
            awaitAdvice(scenario, "shop-0");

            scenario.restarting("shop-[01]/.*").stage("the old manifests", () -> {
                revert(scenario, older);
                // doctor reports the failed restore test until one passes.
                run.succeeds("--test");
            });
            assertThat(members.atPrimary("postgres", identity)).isEqualTo(before);

            scenario.expecting(".*").apply(newer.replicas(3).yaml());
            awaitAdvice(scenario, "shop-2");
            scenario.restarting("shop-[12]/.*")
                    .stage(
                            "the old image for the new member",
                            () -> revert(
                                    scenario, newer.replicas(3).image(image).yaml()));
            for (String pod : List.of("shop-0", "shop-1", "shop-2")) {
                assertThat(members.in(pod, "psql -XAtc '" + identity + "'")).isEqualTo(before);
            }
        }
    }

    /** As a tool with pruning does. */
    private static void revert(Scenario scenario, String yaml) {
        scenario.type(
                "kubectl -n production apply --prune --prune-allowlist=batch/v1/Job -l app.kubernetes.io/instance=shop -f "
                        + scenario.file("manifests.yaml", yaml));
    }

    private static void awaitAdvice(Scenario scenario, String pod) {
        scenario.eventually(
                "doctor names the versions and the rollback",
                () -> assertThat(scenario.run("statefulstack doctor -n production | tee -a doctor.log")
                                .out())
                        .containsPattern("cause: .*" + pod + ".*" + CAUSE)
                        .contains("roll back to the old tag"));
    }
}
