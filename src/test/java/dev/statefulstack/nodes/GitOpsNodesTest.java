package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The example shop under Argo CD and Flux. After each stage, the tool is in sync, and {@code plan} agrees. */
@Tag("extended")
class GitOpsNodesTest {
    private ExampleShop shop;
    private BackupRun backups;
    private Scenario scenario;
    private GitOpsRun tool;

    @Test
    void argoCd() throws IOException {
        theShopReturnsToSynced("argocd");
    }

    @Test
    void flux() throws IOException {
        theShopReturnsToSynced("flux");
    }

    private void theShopReturnsToSynced(String name) throws IOException {
        shop = new ExampleShop();
        // Two cores start the shop three times. The tools see the same kinds of objects with fewer pods.
        shop.edit(".replicas(3)", ".replicas(1)");
        shop.edit("kafka(\"kafka\")", "kafka(\"kafka\").replicas(1)");
        shop.edit("rabbitmq(\"rabbit\")", "rabbitmq(\"rabbit\").replicas(1)");
        for (String stack : List.of("kafka", "cache", "rabbit", "search")) {
            shop.edit(" " + stack + ",", " " + stack + ".withoutMonitoring(),");
        }
        try (BackupRun run = ExampleShop.scenario();
                GitOpsRun delivery = new GitOpsRun(name, run.scenario)) {
            backups = run;
            scenario = run.scenario;
            scenario.diagnose(false);
            tool = delivery;
            tool.deliver(shop.yaml(scenario));
            tool.install(false);
            stage("the first sync", () -> {});
            changes("payments", "timeout");
            tool.install(true);
            scenario.say("with pruning and self-healing:");
            changes("refunds", "slowlog-max-len");
            stage("more members", () -> deliver("(\"rabbit\").replicas(1)", "(\"rabbit\")"));
            stage(
                    "a rotation with a full stop",
                    () -> assertThat(rotate("rabbit:erlang-cookie"))
                            .containsSubsequence("suspended the", "--replicas=0", "resumed the"));
        }
    }

    private void changes(String topic, String setting) {
        stage(
                "a new topic and login",
                () -> deliver(
                        ".topic(\"orders\", 12)",
                        ".topic(\"orders\", 12).topic(\"%1$s\", 3).login(\"%1$s\")".formatted(topic)));
        assertThat(scenario.run("statefulstack shell kafka -n production -- kafka-topics.sh --list")
                        .out())
                .contains(topic);
        stage(
                "a changed setting",
                () -> deliver(";\n        var rabbit", ".config(\"" + setting + "\", \"600\");\n        var rabbit"));
        stage("a failed Job and its repair", this::failAndRepair);
        stage("a rotation", () -> staysAfterSync(() -> rotate("db-login-orders")));
        stage("a restart", () -> staysAfterSync(() -> scenario.type("statefulstack restart db -n production --yes")));
        stage("a stop", () -> {
            deliver(".secure()", ".secure().stopped()");
            scenario.eventually(
                    "no server runs",
                    () -> assertThat(scenario.type(
                                    "kubectl -n production get pods -l apps.kubernetes.io/pod-index -o name"))
                            .isEmpty());
        });
        stage("a start", () -> deliver(".stopped()", ""));
        scenario.eventually(
                "all stacks are well", () -> scenario.type("statefulstack status -n production --timeout 5m"));
    }

    private void deliver(String old, String replacement) {
        shop.edit(old, replacement);
        tool.deliver(shop.yaml(scenario));
    }

    private String rotate(String secret) {
        return scenario.type("statefulstack secrets --rotate " + secret
                + " --yes clone/manifests/production 2>&1 | tee -a apply.log");
    }

    /** A tool that reverted a restart would restart the pods again. */
    private void staysAfterSync(Runnable command) {
        String templates = "kubectl -n production get statefulsets,deployments -o 'jsonpath={.items[*].spec.template}'";
        command.run();
        String before = scenario.type(templates);
        tool.awaitSynced();
        assertThat(scenario.type(templates)).isEqualTo(before);
    }

    /** The Job of a first backup runs again while the store is down. A deadline stands in for its hour of retries. */
    private void failAndRepair() {
        String job = scenario.type(
                        "kubectl -n production get jobs -o name --sort-by=.metadata.creationTimestamp | grep cache-first-backup | tail -n 1 | cut -d/ -f2")
                .strip();
        Runnable repair = () -> {
            scenario.type(Pages.block("gitops", "delete job")
                    .replace("-n shop", "-n production")
                    .replace("JOB", job));
            tool.requestSync();
        };
        backups.withoutStore(() -> {
            repair.run();
            scenario.eventually(
                    "the Job is back",
                    () -> scenario.type("kubectl -n production patch job " + job
                            + " --field-manager=test -p '{\"spec\": {\"activeDeadlineSeconds\": 5}}'"));
            tool.awaitFailed();
        });
        repair.run();
    }

    private void stage(String what, Runnable action) {
        scenario.stage(what, () -> {
            action.run();
            tool.awaitSynced();
            // Superseded Jobs and ConfigMaps may be left.
            scenario.type(
                    "statefulstack plan --live --details --fail-on rejected,at-risk,ignored,rolls,in-place,edited,created manifests.yaml");
        });
    }
}
