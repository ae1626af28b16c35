package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.kube.ControlPlane.Result;
import dev.statefulstack.postgresql.PostgreSqlStack;
import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code apply} runs procedures under a tool that prunes and heals, and that a parent manages, while a login writes. */
@Tag("extended")
class GitOpsProceduresNodesTest {
    private static final PostgreSqlStack NEWER = PostgreSqlMembers.SHOP
            .cpu("100m")
            .memory("1Gi")
            .secure()
            .login("orders")
            .clientsFrom("production")
            .backup(BackupRun.STORE);
    private static final String NOTES =
            "---\n{apiVersion: v1, kind: ConfigMap, metadata: {name: notes, namespace: production}, data: {%s}}\n";
    private static final String PODS =
            "kubectl -n production get pods shop-0 shop-1 shop-2 -o jsonpath={..metadata.uid}";

    @Test
    void argoCd() throws IOException {
        largerVolumesAndAMajorUpgrade("argocd");
    }

    @Test
    void flux() throws IOException {
        largerVolumesAndAMajorUpgrade("flux");
    }

    private void largerVolumesAndAMajorUpgrade(String name) throws IOException {
        try (BackupRun run = new BackupRun("postgresql", "postgresql-older");
                GitOpsRun tool = new GitOpsRun(name, run.scenario)) {
            Scenario scenario = run.scenario;

            PostgreSqlStack older =
                    NEWER.image(RealNodes.get().images("postgresql-older").getFirst());
            tool.deliver(older.storage("10Gi").yaml() + NOTES.formatted("a: b, former: c"));
            tool.installBelowParent();
            scenario.stage("the first sync", tool::awaitSynced);
            String spec = tool.spec();
            PostgreSqlMembers members = new PostgreSqlMembers(scenario, "shop");
            new PostgreSqlLoginClient(scenario, members, NEWER.clientView()).keepWriting();

            tool.write(older.storage("20Gi").yaml() + NOTES.formatted("a: b, former: c"));
            scenario.expecting("its PVC data has 10Gi")
                    .stage("larger volumes, merged too early and killed", () -> grow(scenario, tool));
            assertThat(scenario.type("kubectl -n production get statefulset shop -o jsonpath={..requests.storage}"))
                    .isEqualTo("20Gi");
            assertThat(tool.spec()).isEqualTo(spec);

            tool.write(NEWER.storage("20Gi").yaml() + NOTES.formatted("a: b"));
            scenario.within(Budget.FULL_STOP).stage("the major upgrade", () -> upgrade(scenario, tool));
            assertThat(members.atPrimary("orders", "SHOW server_version")).startsWith("18");
            assertThat(tool.spec()).isEqualTo(spec);
            scenario.type("statefulstack status -n production");
        }
    }

    private static void grow(Scenario scenario, GitOpsRun tool) {
        tool.merge();
        tool.awaitRejected();
        scenario.type(Applies.killed(GitOpsRun.APPLY, "0/[0-9]+ PVCs"));
        assertThat(scenario.run("statefulstack status -n production").out()).contains("/shop is suspended");
        scenario.reportCapacity("20Gi");
        assertThat(scenario.type(GitOpsRun.APPLY + " 2>&1 | tee -a apply.log"))
                .containsSubsequence("continues at step", "resumed the");
        tool.awaitSynced();
    }

    private static void upgrade(Scenario scenario, GitOpsRun tool) {
        scenario.type(Applies.killed(GitOpsRun.APPLY, "Merge the change now")
                .replace("kill -KILL $!", "kill -TERM $!; wait"));
        assertThat(scenario.type("cat killed.log")).containsSubsequence("interrupted", "/shop is still suspended");
        // kubectl removes a field only if it knows the last manifest.
        assertThat(scenario.type("kubectl -n production get configmap notes -o jsonpath={.data}"))
                .doesNotContain("former");
        String pods = scenario.type(PODS);
        Result unmerged = scenario.run(GitOpsRun.APPLY + " --timeout 5s 2>&1 | tee -a apply.log");
        assertThat(unmerged.out()).contains("is still suspended", "Git does not have these manifests");
        assertThat(unmerged.exitCode()).isEqualTo(3);
        tool.merge();
        assertThat(scenario.type(GitOpsRun.APPLY + " 2>&1 | tee -a apply.log")).contains("resumed the");
        tool.awaitSynced();
        assertThat(scenario.type(PODS)).as("the tool has restarted nothing").isEqualTo(pods);
    }
}
