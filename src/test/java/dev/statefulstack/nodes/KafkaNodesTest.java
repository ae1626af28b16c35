package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.Refusals.Attempt.NO_PASSWORD;
import static dev.statefulstack.nodes.Refusals.Attempt.OTHER_USER;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.internal.model.BootstrapGate;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Kafka on real nodes. */
class KafkaNodesTest {
    private static final String BOOTSTRAP = "kafka.production.svc.cluster.local:9092";
    private static final String IN_FIRST = "kubectl -n production exec kafka-0 -c kafka -- ";
    private static final KafkaStack THREE =
            StatefulStack.kafka("kafka").namespace("production").replicas(3);

    private static final String SECURE_BOOTSTRAP = "kafka.production.svc.cluster.local:9096";
    private static final KafkaStack WITHOUT_MAILER =
            Refusals.withTestClients(THREE.secure().login("orders").topic("orders", 3));
    private static final KafkaStack SECURE = WITHOUT_MAILER.login("mailer", Grant.read("orders"));

    @Test
    @Tag("extended")
    @Tag("published-kafka")
    void noAcknowledgedWriteIsLostWhenSecure() throws IOException {
        secureScenario(true);
    }

    @Test
    void aSecureClusterSurvivesALostPod() throws IOException {
        secureScenario(false);
    }

    /** Of the stages that all systems share, CI leaves the slow ones to {@link EtcdNodesTest}. */
    private static void secureScenario(boolean hasAllStages) throws IOException {
        try (Scenario scenario = new Scenario("kafka")) {
            scenario.start(SECURE.jvmOption("-Dshop.team=data")
                    .jvmOption("-XshowSettings:properties")
                    .jvmOption("-XX:+PrintCommandLineFlags")
                    .yaml());
            assertThat(scenario.type("kubectl -n production logs kafka-0 -c kafka"))
                    .contains("shop.team = data", "java.specification.version = 25")
                    .contains("-XX:-UseBASE64Intrinsics", "max.decompressed.message.bytes = 16777216");
            Client orders = login(scenario, "orders");
            Client mailer = login(scenario, "mailer");
            keepWriting(scenario, orders);
            mailer.insist("create", SECURE_BOOTSTRAP, "mailer.sent");
            refusals(scenario, orders, mailer);
            mailer.end();

            scenario.deleteByForce("kafka-2");
            if (hasAllStages) {
                scenario.drainNodeOf("kafka-1");
                scenario.loseDisk("kafka-0");
            }
        }
    }

    @Test
    @Tag("extended")
    void aLoginIsRestoredAndTheCertificateRenewed() throws IOException {
        try (Scenario scenario = new Scenario("kafka")) {
            scenario.start(SECURE.yaml());
            Client mailer = login(scenario, "mailer");
            keepWriting(scenario, login(scenario, "orders"));
            mailer.insist("create", SECURE_BOOTSTRAP, "mailer.sent");

            // The kubelet takes up to a minute to update the files.
            scenario.secrets("--renew", SECURE.yaml(), "kafka-tls");
            scenario.update("a login is removed", WITHOUT_MAILER.yaml());
            assertThatThrownBy(() -> mailer.ask("all", SECURE_BOOTSTRAP, "orders"))
                    .hasMessageContaining("Authentication failed");
            scenario.update(
                    "the login is restored, and a topic changes",
                    SECURE.topicConfig("orders", "retention.ms", "-1").yaml());
            assertThat(mailer.insist("in-sync", SECURE_BOOTSTRAP, "mailer.sent"))
                    .startsWith("3/");
            scenario.eventually(
                    "the new certificate is in the pod",
                    () -> scenario.type(IN_FIRST + "cat /etc/statefulstack/tls/secure/tls.crt | cmp - tls.crt"));
            scenario.type(Pages.block("kafka", "create job"));
            scenario.awaitCertificate("kafka-0", 9096);
        }
    }

    private static void keepWriting(Scenario scenario, Client orders) throws IOException {
        Client writer = login(scenario, "orders");
        scenario.afterEachStage(() ->
                assertThat(orders.ask("in-sync", SECURE_BOOTSTRAP, "orders")).isEqualTo("3/3"));
        scenario.keepWriting(
                number -> writer.ask("put", SECURE_BOOTSTRAP, "orders", number),
                () -> orders.ask("all", SECURE_BOOTSTRAP, "orders"));
    }

    private static void refusals(Scenario scenario, Client orders, Client mailer) throws IOException {
        Client guest = scenario.client(scram(scenario, "mailer", "guessed"));
        Runnable read = () -> mailer.ask("all", SECURE_BOOTSTRAP, "orders");
        new Refusals(scenario, "kafka")
                .clients(9096)
                .members(9097, 9098)
                .unused(BootstrapGate.PORT.number())
                .refuses(
                        NO_PASSWORD,
                        9096,
                        read,
                        () -> guest.ask("all", SECURE_BOOTSTRAP, "orders"),
                        "Authentication failed")
                .refuses(
                        OTHER_USER,
                        9096,
                        read,
                        () -> orders.ask("all", SECURE_BOOTSTRAP, "mailer.sent"),
                        "Authorization")
                .refuses(
                        OTHER_USER,
                        9096,
                        read,
                        () -> mailer.ask("put", SECURE_BOOTSTRAP, "orders", "forged"),
                        "Authorization")
                .refuses(
                        OTHER_USER,
                        9096,
                        read,
                        () -> orders.ask("create", SECURE_BOOTSTRAP, "orders-api"),
                        "Authorization")
                .encrypts(marker -> orders.ask("put", SECURE_BOOTSTRAP, "orders", marker), 9096, 9097, 9098)
                .check();
        guest.end();
    }

    private static Client login(Scenario scenario, String name) throws IOException {
        return scenario.client(scram(scenario, name, scenario.secret("kafka-login-" + name, "password")));
    }

    static String[] scram(Scenario scenario, String user, String password) {
        return new String[] {
            "kafka",
            "security.protocol=SASL_SSL",
            "ssl.truststore.type=PEM",
            "ssl.truststore.certificates=" + scenario.secret("kafka-tls", "'ca\\.crt'"),
            "sasl.mechanism=SCRAM-SHA-512",
            "sasl.jaas.config=org.apache.kafka.common.security.scram.ScramLoginModule required username=\"" + user
                    + "\" password=\"" + password + "\";"
        };
    }

    /** A throttle keeps a broker out of sync while its pod is ready. The health checks log in with TLS and a password. */
    @Test
    @Tag("extended")
    void underReplicatedPartitionsStopAnUpdate() throws IOException {
        GivenCluster.skipTest("it suspends a broker's process on its Kubernetes node");
        KafkaStack stack =
                THREE.tls("kafka-tls").memberPasswords("kafka-members").listener("TOOLS", 9099);
        String tool = IN_FIRST
                + "env KAFKA_HEAP_OPTS=-Xmx128m KAFKA_JVM_PERFORMANCE_OPTS=-XX:TieredStopAtLevel=1 /opt/kafka/bin/kafka-";
        String server = " --bootstrap-server localhost:9099 ";
        String leader = tool + "configs.sh" + server + "--alter --entity-type brokers --entity-name 0 ";
        try (Scenario scenario = new Scenario("kafka")) {
            scenario.secrets("--create", stack.yaml(), "kafka-tls");
            scenario.start(stack.yaml());
            scenario.type(tool + "topics.sh" + server + "--create --topic orders --replica-assignment 0:1:2"
                    + " --config 'leader.replication.throttled.replicas=*'");
            scenario.type(leader + "--add-config leader.replication.throttled.rate=1");
            String broker = scenario.type("for pid in $(pgrep -x java); do"
                            + " if grep -qzx POD_NAME=kafka-2 /proc/$pid/environ; then echo $pid; fi; done")
                    .strip();
            scenario.type("kill -STOP " + broker);
            try {
                scenario.eventually(
                        "the broker has left the ISR",
                        () -> assertThat(scenario.type(
                                        tool + "topics.sh" + server + "--describe --under-replicated-partitions"))
                                .contains("orders"));
                scenario.type("head -c 15000000 /dev/zero | base64 -w 100000 | " + tool.replace(" exec ", " exec -i ")
                        + "console-producer.sh" + server + "--topic orders");
            } finally {
                scenario.type("kill -CONT " + broker);
            }

            scenario.refusesUpdate(
                    stack.env("TZ", "UTC").yaml(),
                    "1 under-replicated partition, such as orders-0; not in sync: broker 2");
            scenario.stage(
                    "the broker catches up",
                    () -> scenario.type(leader + "--delete-config leader.replication.throttled.rate"));
        }
    }

    /** The stack of the README. */
    @Test
    @Tag("extended")
    void anOpenClusterStartsAndLosesAPod() throws IOException {
        try (Scenario scenario = new Scenario("kafka")) {
            start(scenario, Golden.read("kafka", "combined-apache-4.4-plaintext"));
            scenario.deleteByForce("kafka-2");

            scenario.type(
                    "statefulstack shell kafka -n production -- kafka-topics.sh --create --topic legacy --partitions 2 --replication-factor 1");
            String declared = THREE.topic("legacy", 2, 3).yaml();
            Drifts drifts = new Drifts(scenario);
            drifts.endsWith(
                    drifts.reports(declared, "the topic legacy has replication factor 1 instead of 3") + " --yes",
                    declared);
        }
    }

    @Test
    @Tag("extended")
    void secureDedicatedNodesRunAsAnyUser() throws IOException {
        KafkaStack stack = SECURE.dedicatedControllers(3).controllerSize("200m", "1Gi", "1Gi");
        try (Scenario scenario = new Scenario("kafka")) {
            OpenShiftNodesTest.start(scenario, stack);
            assertThat(scenario.type(Pages.block("kafka", "kafka-topics.sh --describe")))
                    .contains("orders");
            Client orders = login(scenario, "orders");
            Client mailer = login(scenario, "mailer");
            Client admin = scenario.client(scram(scenario, "admin", scenario.secret("kafka-admin", "password")));
            keepWriting(scenario, orders);
            mailer.insist("create", SECURE_BOOTSTRAP, "mailer.sent");
            refusals(scenario, orders, mailer);
            mailer.end();

            String quorum = admin.insist("quorum", SECURE_BOOTSTRAP);
            assertThat(quorum).matches("leader=\\d voters=(\\d@kafka-controller-\\d\\.[^,]+:9098,?){3}");
            scenario.loseDisk("kafka-controller-" + quorum.charAt("leader=".length()));
            thePreStopHookWaits(scenario, orders);
            scenario.update(
                    "the controllers restart", OpenShiftNodesTest.yaml(stack.controllerSize("250m", "1Gi", "1Gi")));
        }
    }

    /** Without the hook, the second broker would stop at once, and writes would fail until the first is back. */
    private static void thePreStopHookWaits(Scenario scenario, Client orders) {
        Runnable twoInSync = () ->
                assertThat(orders.ask("in-sync", SECURE_BOOTSTRAP, "orders")).isEqualTo("3/2");
        scenario.expecting(".*")
                .within(Budget.FAILURE)
                .stage("a broker is deleted while another is unavailable", () -> {
                    scenario.type("""
                    kubectl -n production scale statefulset kafka-broker --replicas=2
                    kubectl -n production wait --for=delete --timeout=10m pod/kafka-broker-102
                    """);
                    scenario.eventually("two replicas are left", twoInSync);
                    assertThat(scenario.type("""
                    kubectl -n production delete --wait=false pod/kafka-broker-101
                    sleep 25
                    kubectl -n production get pod/kafka-broker-101
                    """)).contains("Terminating");
                    twoInSync.run();
                    orders.ask("put", SECURE_BOOTSTRAP, "orders", "meanwhile");
                    scenario.type("kubectl -n production scale statefulset kafka-broker --replicas=3");
                });
    }

    @Test
    @Tag("extended")
    void noAcknowledgedWriteIsLost() throws IOException {
        try (Scenario scenario = new Scenario("kafka")) {
            start(scenario, Golden.read("kafka", "combined-apache-3.9-plaintext"));
            scenario.typeStepsBetween("3.8.1", "3.9.1");
            scenario.update("an upgrade from 3.9 to 4.4", Golden.read("kafka", "combined-apache-4.4-plaintext"));
            assertThat(scenario.type(
                            IN_FIRST + "/opt/kafka/bin/kafka-features.sh --bootstrap-server localhost:9091 describe"))
                    .as("what the last step of the upgrade has switched on")
                    .containsPattern("metadata.version.*FinalizedVersionLevel: 4.4")
                    .containsPattern("share.version.*FinalizedVersionLevel: [1-9]")
                    .containsPattern("kraft.version.*FinalizedVersionLevel: 0");
            scenario.type(Pages.block("scale", "availableReplicas"));
            scenario.deleteByForce("kafka-2");
            scenario.drainNodeOf("kafka-1");
            scenario.loseDisk("kafka-0");
            scenario.update("one more broker", THREE.moreBrokers(1).yaml());
            scenario.eventually(
                    "no replica lags",
                    () -> assertThat(scenario.type(Pages.block("scale", "--under-replicated")))
                            .isEmpty());
            // A log that grows in a scratch directory would get the broker evicted.
            assertThat(scenario.type(IN_FIRST + "ls /opt/kafka/logs").lines())
                    .allMatch(file -> file.startsWith("kafkaServer-gc.log"));
            assertThat(scenario.type("kubectl -n production logs kafka-0 -c kafka"))
                    .contains("(kafka.server.");
        }
    }

    @Test
    @Tag("extended")
    void aBrokerLeavesAndAllStopAtOnce() throws IOException {
        try (Scenario scenario = new Scenario("kafka")) {
            Client client = start(scenario, Golden.read("kafka", "combined-apache-4.4-plaintext"));
            // Finalizing an upgrade is safe to repeat.
            scenario.typeStepsBetween("4.3.0", "4.4.0");
            scenario.update("one more broker", THREE.moreBrokers(1).yaml());
            // The budget still covers the pod that leaves, whose StatefulSet is gone.
            scenario.expecting("the PodDisruptionBudget kafka blocks evictions, although");
            scenario.updateWithKills("three again", THREE.yaml(), "reassigning", "unregister");
            assertThat(client.insist("brokers", BOOTSTRAP).split(",")).hasSize(3);
            scenario.within(Budget.FULL_STOP)
                    .stage(
                            "all stop at once",
                            () -> scenario.type("kubectl -n production delete pod kafka-{0,1,2} --grace-period=30"));
        }
    }

    @Test
    @Tag("extended")
    @Tag("published-kafka")
    void aKilledUpgradeIsFinalized() throws IOException {
        try (Scenario scenario = new Scenario("kafka")) {
            start(scenario, Golden.read("kafka", "combined-apache-3.9-plaintext"));
            scenario.updateWithKills(
                    "an upgrade from 3.9 to 4.4", Golden.read("kafka", "combined-apache-4.4-plaintext"), "2 old pods");
            assertThat(scenario.type(
                            IN_FIRST + "/opt/kafka/bin/kafka-features.sh --bootstrap-server localhost:9091 describe"))
                    .containsPattern("metadata.version.*FinalizedVersionLevel: 4.4");
        }
    }

    @Test
    @Tag("extended")
    void severeFailures() throws IOException {
        try (Scenario scenario = new Scenario("kafka")) {
            KafkaStack small = THREE.storage("1Gi");
            Failures failures = new Failures(scenario, "kafka");
            failures.useDisksThatCanFill("1Gi");
            Client client = start(scenario, small.yaml());
            client.ask("create", BOOTSTRAP, "ballast");
            failures.allVolumesFull(() -> client.flood("put", BOOTSTRAP, "ballast"));
            theFirstNodeSurvives(scenario);
            failures.twoDisksLost();
            failures.twoDisksLostEmptyPairFirst();
            failures.badChangeAndRevert(
                    small.config("metric.reporters", "com.example.Missing").yaml(), small.yaml());
        }
    }

    /** A takeover from Bitnami's chart leaves the same kraft.version. */
    @Test
    @Tag("extended")
    void aReplacedControllerOfADynamicQuorumVotes() throws IOException {
        String shell = "statefulstack shell kafka -n production -- ";
        String quorum = shell + "kafka-metadata-quorum.sh describe --replication";
        try (Scenario scenario = new Scenario("kafka")) {
            start(scenario, THREE.yaml());
            scenario.type(NamespaceAdmin.allowMovingData(Namespace.NAME));
            scenario.type(shell + "kafka-features.sh upgrade --feature kraft.version=1");
            scenario.expecting(".*")
                    .within(Budget.FAILURE)
                    .stage("a controller loses its disk, and is replaced", () -> {
                        scenario.deleteDisk("kafka-2");
                        scenario.eventually(
                                "by itself, it only observes",
                                () -> assertThat(scenario.type(quorum)).containsPattern("(?m)^2\\s.*Observer"));
                        scenario.type("statefulstack replace kafka-2 -n production --delete-data --repair --yes");
                    });
            // The others have a majority only with its vote.
            scenario.expecting(".*")
                    .stage(
                            "another one is replaced",
                            () -> scenario.type("statefulstack replace kafka-1 -n production --delete-data --yes"));
            assertThat(scenario.type(quorum).lines())
                    .filteredOn(line -> line.contains("Follower"))
                    .hasSize(2);
        }
    }

    /** The quorum fences broker 0 first, so the last known leader of each partition is one that has lost its disk. */
    private static void theFirstNodeSurvives(Scenario scenario) {
        scenario.expecting(".*")
                .within(Budget.LOST_QUORUM)
                .restarting("kafka-[012]/kafka")
                .stage(
                        "two disks are lost, all start together",
                        () -> scenario.whileNobodyWrites(() -> {
                            new Disks(scenario).lose(List.of("kafka-1", "kafka-2"));
                            scenario.type("kubectl -n production delete pod kafka-{0,1,2} --grace-period=1");
                        }));
    }

    private static Client start(Scenario scenario, String yaml) throws IOException {
        scenario.start(yaml);
        Client client = scenario.client("kafka");
        client.ask("create", BOOTSTRAP, "orders");
        scenario.afterEachStage(
                () -> assertThat(client.ask("in-sync", BOOTSTRAP, "orders")).isEqualTo("3/3"));
        Client writer = scenario.client("kafka");
        scenario.keepWriting(
                number -> writer.ask("put", BOOTSTRAP, "orders", number), () -> client.ask("all", BOOTSTRAP, "orders"));
        return client;
    }

    @Test
    @Tag("extended")
    void theCommandsForUsersPermissionsAndCertificates() throws IOException {
        KafkaStack kafka = THREE.replicas(1)
                .dedicatedControllers(1)
                .tls("kafka-tls")
                .scram("kafka-users", "alice", "orders")
                .memberPasswords("kafka-members")
                .config("authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer")
                .config("super.users", "User:inter_broker_user;User:controller_user;User:alice");
        try (Scenario scenario = new Scenario("kafka")) {
            // The page's client has this password. The command adds the other user, and generates the rest.
            scenario.type("kubectl -n production create secret generic kafka-users --from-literal=alice=change-me");
            scenario.secrets("--create", kafka.yaml(), "kafka-tls");
            scenario.start(kafka.yaml());
            String jobsEnd = "kubectl -n production wait jobs --all --for=condition=Complete --timeout=10m";
            scenario.type(jobsEnd);

            topicsOf(scenario, "alice");
            scenario.type(Pages.block("kafka", "--list").replace("--list", "--create --topic orders"));
            assertThat(topicsOf(scenario, "orders")).isBlank();
            assertThat(topicsOf(scenario, "alice")).contains("orders");
            scenario.type(Pages.block("kafka", "kafka-acls.sh"));
            assertThat(topicsOf(scenario, "orders")).contains("orders");

            scenario.secrets("--renew", kafka.yaml(), "kafka-tls");
            scenario.eventually(
                    "the new certificate is in the pod",
                    () -> scenario.type(
                            "kubectl -n production exec kafka-broker-100 -c kafka -- cat /etc/statefulstack/tls/client/tls.crt | cmp - tls.crt"));
            scenario.type(Pages.block("kafka", "create job") + jobsEnd);
            scenario.awaitCertificate("kafka-broker-100", 9092);
        }
    }

    private static String topicsOf(Scenario scenario, String user) {
        scenario.file(
                "client.properties",
                Pages.block("kafka", "change-me")
                        .replace("alice", user)
                        .replace("change-me", scenario.secret("kafka-users", user)));
        return scenario.type(Pages.block("kafka", "--list"));
    }

    @Test
    @Tag("extended")
    void itRunsAsAnyUserThatTheClusterGives() throws IOException {
        try (Scenario scenario = new Scenario("kafka")) {
            OpenShiftNodesTest.start(scenario, THREE.replicas(1));
            assertThat(scenario.type(IN_FIRST + "sh -c 'id -u; id -g; ls -A /var/lib/kafka/data/kafka-log'"))
                    .startsWith("1000680000\n0\n")
                    .contains("meta.properties");
        }
    }
}
