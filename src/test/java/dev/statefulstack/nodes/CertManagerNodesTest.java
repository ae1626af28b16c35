package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertAll;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Issuer;
import dev.statefulstack.stack.ServerBase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** cert-manager issues all certificates. No test here runs {@code statefulstack secrets} or {@code apply}. */
@Tag("extended")
class CertManagerNodesTest {
    private static final Issuer ISSUER = Issuer.ofCluster("company");

    private static final String CERTIFICATE = "get secret db-tls -o 'jsonpath={.data.tls\\.crt}' | base64 -d";
    private static final String COMPANY_CA = """
            openssl req -x509 -newkey rsa:2048 -nodes -days 400 -subj /CN=company -addext keyUsage=critical,keyCertSign -keyout ca.key -out ca.crt
            kubectl -n cert-manager create secret tls company --key=ca.key --cert=ca.crt --dry-run=client -o yaml | kubectl apply -f -
            kubectl apply -f - <<<'{apiVersion: cert-manager.io/v1, kind: ClusterIssuer, metadata: {name: company}, spec: {ca: {secretName: company}}}'
            """;

    private static void createIssuer(Controller certManager) {
        assertThat(RealNodes.get()
                        .run("cd '" + certManager.folder + "'\n" + COMPANY_CA)
                        .exitCode())
                .isZero();
    }

    @Test
    void theShopStarts() throws IOException {
        ExampleShop shop = new ExampleShop();
        shop.edit(".secure()", ".secure().externalSecrets()");
        shop.edit(
                ".synchronousReplication()",
                ".synchronousReplication().certificateFrom(dev.statefulstack.plan.Issuer.ofCluster(\"company\"))");
        try (Controller certManager = new Controller("cert-manager");
                BackupRun run = ExampleShop.scenario()) {
            createIssuer(certManager);
            Scenario scenario = run.scenario;
            String yaml = shop.yaml(scenario);
            scenario.type(ExternalSecrets.commands(yaml));
            scenario.type(
                    "kubectl -n production patch secret s3-keys -p '{\"stringData\": {\"passphrase\": \"from-the-vault\"}}'");
            scenario.apply(yaml);
            scenario.type("kubectl -n production wait certificates --all --for=condition=Ready --timeout=10m");
            scenario.type("kubectl -n production rollout status statefulsets,deployments");
            scenario.type(
                    "kubectl -n production wait jobs -l app.kubernetes.io/managed-by --for=condition=Complete --timeout=10m");
            scenario.eventually(
                    "all stacks are healthy", () -> scenario.type("statefulstack status -n production --timeout 5m"));
            assertThat(scenario.type("statefulstack plan --live manifests.yaml"))
                    .isEqualTo("nothing changes\n");
            if (Boolean.getBoolean("status.benchmark")) {
                scenario.say(scenario.type("STATEFULSTACK_CACHE=$PWD/cache "
                        + Path.of("src/benchmark/status.sh").toAbsolutePath() + " production"));
            }
        }
    }

    private record Server(TestedSystem system, ServerBase<?> stack) {}

    private static List<Server> servers() {
        return List.of(
                new Server(
                        TestedSystem.CASSANDRA,
                        StatefulStack.cassandra("db").replicas(1).memory("2Gi").certificateFrom(ISSUER)),
                new Server(
                        TestedSystem.KAFKA,
                        StatefulStack.kafka("db")
                                .replicas(1)
                                .memory("1Gi")
                                .topic("orders", 1)
                                .certificateFrom(ISSUER)),
                new Server(
                        TestedSystem.ELASTICSEARCH,
                        StatefulStack.elasticsearch("db")
                                .replicas(3)
                                .memory("1Gi")
                                .certificateFrom(ISSUER)),
                new Server(
                        TestedSystem.ZOOKEEPER,
                        StatefulStack.zookeeper("db").replicas(1).memory("1Gi").certificateFrom(ISSUER)),
                new Server(
                        TestedSystem.RABBITMQ,
                        StatefulStack.rabbitmq("db").replicas(1).memory("1Gi").certificateFrom(ISSUER)),
                new Server(
                        TestedSystem.POSTGRESQL,
                        StatefulStack.postgresql("db")
                                .replicas(2)
                                .memory("512Mi")
                                .certificateFrom(ISSUER)),
                new Server(
                        TestedSystem.VALKEY,
                        StatefulStack.valkey("db").replicas(3).certificateFrom(ISSUER)),
                new Server(TestedSystem.ETCD, StatefulStack.etcd("db").certificateFrom(ISSUER)));
    }

    /** It mostly waits. Run it alone: Valkey's liveness probe restarts a server that is starved of CPU. */
    @Test
    void allSystemsServePastTheFirstExpiry() throws IOException {
        try (Controller certManager = new Controller("cert-manager")) {
            createIssuer(certManager);
            Map<Server, Scenario> runs = new LinkedHashMap<>();
            try {
                for (Server server : servers()) {
                    runs.put(server, RunningStack.newScenario(server.system(), "renewed"));
                    start(server, runs.get(server));
                }
                runs.forEach((server, run) -> {
                    run.type("kubectl -n production rollout status statefulsets,deployments", Duration.ofMinutes(20));
                    writeOnce(server, run, 1001);
                    run.file("containers", containers(run));
                    assertThat(run.kubectl(CERTIFICATE))
                            .as("the servers have started before the renewal")
                            .isEqualTo(run.type("cat first.crt"));
                    run.say("it serves");
                });
                assertAll(
                        runs.entrySet().stream().map(each -> () -> servesAfterExpiry(each.getKey(), each.getValue())));
            } finally {
                assertAll(runs.values().stream().map(run -> run::close));
            }
        }
    }

    private static void start(Server server, Scenario run) {
        new RunningStack(run, server.system())
                .declare(server.stack(), environment -> environment.secure().externalSecrets());
        String yaml = Stream.of(run.type("cat manifests.yaml").split("(?m)^---\n", -1))
                .map(CertManagerNodesTest::shortened)
                .collect(Collectors.joining("---\n"));
        run.type(ExternalSecrets.commands(yaml));
        run.kubectl("apply -f " + run.file("manifests.yaml", yaml));
        run.kubectl("wait certificates --all --for=condition=Ready --timeout=10m");
        run.kubectl(CERTIFICATE + " >first.crt");
    }

    /**
     * Leaves time for Cassandra and Kafka, which reload every ten minutes here. cert-manager's webhook, which demands an hour, does not run.
     * CAs and the members' certificates keep their ten years.
     */
    private static String shortened(String object) {
        if (object.contains("\nkind: Certificate\n") && !object.contains("duration: 87600h")) {
            return object.replaceAll("(?m)^  (duration|renewBefore): .*\n", "")
                    .replace("\nspec:\n", "\nspec:\n  duration: 22m\n  renewBefore: 14m\n");
        }
        return object.contains("kafka") ? object.replace("schedule: 17 3 * * *", "schedule: '*/10 * * * *'") : object;
    }

    /** A new client with the pod's current files connects, writes the number, and reads it. */
    private static void writeOnce(Server server, Scenario run, int number) {
        Application fresh = new Application(run, server.system().protocol());
        try {
            fresh.prepare();
            run.eventually("a write is acknowledged", () -> fresh.write(Integer.toString(number)));
            assertThat(fresh.read()).contains(Integer.toString(number));
        } finally {
            fresh.end();
        }
    }

    private static String containers(Scenario run) {
        return run.kubectl(
                "get pods -l apps.kubernetes.io/pod-index -o 'jsonpath={..containerStatuses[*].containerID}'");
    }

    private static void servesAfterExpiry(Server server, Scenario run) {
        run.type("while openssl x509 -in first.crt -checkend 0; do sleep 10; done", Duration.ofMinutes(30));
        assertThat(run.type("openssl x509 -in first.crt -checkend 0 || true")).contains("will expire");
        String addresses = run.kubectl(
                "get pods --no-headers -o custom-columns=:.metadata.name,:.status.podIP | awk '/^db-[0-9] / { print $2 }'");
        assertThat(addresses.lines())
                .isNotEmpty()
                .allSatisfy(address -> run.type("{ openssl s_client -connect " + address + ":"
                        + server.system().row().clientPort() + " </dev/null || true; } | openssl x509 -checkend 0"));
        writeOnce(server, run, 1002);
        run.type(NamespaceAdmin.MAIN + "status --timeout 5m manifests.yaml");
        assertThat(containers(run)).as("no server has restarted").isEqualTo(run.type("cat containers"));
        run.say("it serves after its first certificate has expired");
    }
}
