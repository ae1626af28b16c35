package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.pages.Walkthrough;
import dev.statefulstack.stack.Environment;
import dev.statefulstack.stack.Shop;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The tutorial works, and real servers run in the shapes of {@code Environment.development()}. */
@Tag("extended")
class DevelopmentNodesTest {
    private static final String PAGE = "tutorial";

    /** What the scripts of a Kafka download run. */
    private static final String HOST_TOOLS =
            """
            kafka-console-producer.sh() { timeout 180 java -cp '%1$s/*' org.apache.kafka.tools.ConsoleProducer "$@"; }
            kafka-console-consumer.sh() { timeout 180 java -cp '%1$s/*' org.apache.kafka.tools.consumer.ConsoleConsumer "$@"; }
            """.formatted(Path.of("target/servers/kafka-4.4/lib").toAbsolutePath());

    @Test
    void theTutorialWorksAndFiveSmallServersBecomeReady() throws IOException {
        try (Scenario scenario = new Scenario("kafka", "postgresql", "valkey", "rabbitmq", "elasticsearch")) {
            try {
                scenario.asClusterAdmin(() -> followTutorial(scenario));
            } finally {
                scenario.run("kubectl delete namespace dev --wait=false");
            }
            start(scenario, Environment.only(Shop.servers(Namespace.NAME)), "cache", "db", "kafka", "rabbit", "search");
        }
    }

    @Test
    void aClientOnTheHostUsesOneBrokerThroughPortForward() throws IOException {
        try (Scenario scenario = new Scenario("kafka")) {
            KafkaForwarding.check(scenario);
        }
    }

    @Test
    void theQuickstartWorks() throws IOException, InterruptedException {
        try (Scenario scenario = new Scenario("kafka")) {
            try {
                Walkthrough.follow(
                        "quickstart", RealNodes.get().newFolder("quickstart"), "DevelopmentNodesTest", scenario::run);
            } finally {
                scenario.run("kubectl delete namespace staging --wait=false");
            }
        }
    }

    @Test
    void theShopOfTheTutorialWorks() throws IOException {
        try (BackupRun run = new BackupRun("postgresql")) {
            try {
                String script = Pages.fenced(PAGE, "java title=\"shop.jsh\"");
                run.scenario.asClusterAdmin(() -> applyShop(run.scenario, script));
                run.scenario.type(NamespaceAdmin.BIND.replace(Namespace.NAME, "shop"));
                for (String statement : List.of("INSERT", "SELECT", "DELETE")) {
                    assertThat(run.scenario
                                    .run("exec 2>&1\n" + Pages.block(PAGE, statement))
                                    .out())
                            .isEqualTo(Pages.output(PAGE, statement));
                }
                backUpShop(run.scenario, script);

                run.scenario.type(Pages.block("uninstall", "shop.jsh"));
                assertThat(run.scenario
                                .type("kubectl -n shop get statefulsets,cronjobs,deployments,pvc -o name")
                                .lines())
                        .as("only the database is uninstalled, and its data stays")
                        .noneMatch(name -> name.matches("(statefulset|cronjob).*"))
                        .contains(
                                "deployment.apps/orders", "deployment.apps/reports", "persistentvolumeclaim/data-db-0");
            } finally {
                run.scenario.run("kubectl delete namespace shop --wait=false");
            }
        }
    }

    @Test
    void theOtherSystemsBecomeReady() throws IOException {
        try (Scenario scenario = new Scenario("cassandra", "etcd", "zookeeper")) {
            Environment environment = Environment.only(
                    StatefulStack.cassandra("cassandra")
                            .namespace(Namespace.NAME)
                            .replicas(3),
                    StatefulStack.etcd("etcd").namespace(Namespace.NAME).bootstrapped(),
                    StatefulStack.zookeeper("zk").namespace(Namespace.NAME).replicas(3));
            start(scenario, environment, "cassandra", "etcd", "zk");
            assertThat(scenario.doctor().exitCode()).isZero();
        }
    }

    private static void followTutorial(Scenario scenario) {
        scenario.file("laptop.jsh", Pages.fenced(PAGE, "java title=\"laptop.jsh\""));
        scenario.type(Pages.block(PAGE, "statefulstack apply").strip() + " --yes");
        scenario.type(Pages.block(PAGE, "--create"));
        assertThat(scenario.type(Pages.block(PAGE, "--max-messages 1")).lines()).contains("hello");
        scenario.say("the tutorial's message is read in the pod");
        String forward = Pages.block(PAGE, "port-forward").strip() + """
                 >forward.log 2>&1 &
                trap "kill $!" EXIT
                until grep -qs Forwarding forward.log; do kill -0 $!; sleep 1; done
                """;
        assertThat(scenario.type(HOST_TOOLS + forward + Pages.block(PAGE, "from the host"))
                        .lines())
                .contains("hello", "hello from the host");
        scenario.say("the tutorial's messages are read on the host");
    }

    private static void applyShop(Scenario scenario, String script) {
        scenario.file("shop.jsh", script);
        scenario.file("manifests.yaml", scenario.type("statefulstack run shop.jsh"));
        scenario.type(withBuiltImages("apply shop.jsh") + " --yes 2>&1 | tee -a apply.log");
    }

    /** The script names published images, so the page's command gets its manifests, with the tags of the build's images. */
    private static String withBuiltImages(String command) {
        return Pages.block(PAGE, command).strip().replace("shop.jsh", "manifests.yaml");
    }

    private static void backUpShop(Scenario scenario, String script) {
        scenario.file("access-key-id", "test");
        scenario.file("secret-access-key", "test-secret");
        scenario.type(Pages.block(PAGE, "generic s3-keys"));
        scenario.type("kubectl -n shop create secret generic s3-ca --from-file=s3/ca.crt");
        String added = changedLines("+")
                .replace("my-bucket", "backups")
                .replace(
                        ".region(\"eu-central-1\")",
                        ".endpoint(\"https://s3.storage.svc.cluster.local:8333\").ca(\"s3-ca\", \"ca.crt\")");
        scenario.file("shop.jsh", script.replace(changedLines("-"), added));
        scenario.file("manifests.yaml", scenario.type("statefulstack run shop.jsh"));
        assertThat(scenario.run(withBuiltImages("apply shop.jsh") + " --yes 2>&1 | tee -a apply.log")
                        .exitCode())
                .isEqualTo(3);
        scenario.type(Pages.block(PAGE, "passphrase-copied"));
        assertThat(scenario.type(withBuiltImages("backups --test") + " 2>&1 | tee backups.log"))
                .containsSubsequence("shop/db: 1 backup", " passed ", "restore: .restoredFrom(");
    }

    private static String changedLines(String marker) {
        return Pages.fenced(PAGE, "diff")
                .lines()
                .filter(line -> line.startsWith(marker))
                .map(line -> line.substring(1) + "\n")
                .collect(Collectors.joining());
    }

    private static void start(Scenario scenario, Environment environment, String... stacks) {
        scenario.file("manifests.yaml", environment.development().yaml());
        new Applies(scenario).run();
        String pods = scenario.type(
                "kubectl -n production get pods -l apps.kubernetes.io/pod-index --no-headers -o custom-columns="
                        + "A:.metadata.name,B:.status.containerStatuses[0].ready,C:.status.containerStatuses[0].restartCount");
        assertThat(pods.replaceAll(" +", " ").lines())
                .containsExactlyElementsOf(
                        Stream.of(stacks).map(stack -> stack + "-0 true 0").toList());
        scenario.say(stacks.length + " small servers are ready, without a restart");
    }
}
