package dev.statefulstack.nodes;

import static dev.statefulstack.nodes.RabbitMqRefusals.HOST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.statefulstack.Golden;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import java.io.IOException;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** RabbitMQ on real nodes, with a quorum queue. */
@Tag("extended")
class RabbitMqNodesTest {
    private static final RabbitMqStack THREE =
            StatefulStack.rabbitmq("rabbitmq").namespace("production").replicas(3);
    private static final String LESS_MEMORY = "1536Mi";

    @Test
    @Tag("published-rabbitmq")
    void aSecureStackLosesNoAcknowledgedWrite() throws IOException {
        RabbitMqStack withoutMailer = Refusals.withTestClients(THREE.secure().login("orders"));
        RabbitMqStack stack = withoutMailer.login("mailer", Grant.read("orders"));
        try (Scenario scenario = new Scenario("rabbitmq")) {
            scenario.start(stack.yaml());
            assertThat(Integer.parseInt(scenario.type(
                                    "kubectl -n production exec rabbitmq-0 -c rabbitmq -- awk '/open files/ { print $4 }' /proc/1/limits")
                            .strip()))
                    .isGreaterThan(1024);
            Client client = scenario.client("amqp", scenario.secret("rabbitmq-tls", "'ca\\.crt'"));
            RabbitMqRefusals refusals = new RabbitMqRefusals(scenario, client);
            String mailer = refusals.uri("mailer", "mailer");
            keepWriting(scenario, client, refusals.uri("orders", "orders"), "orders");

            stopCleanly(scenario, "rabbitmq-1");
            failOver(scenario, "orders", withoutMailer);
            assertThatThrownBy(() -> client.ask("declare", mailer, "mails")).hasMessageContaining("ACCESS_REFUSED");
            scenario.secrets("--renew", stack.yaml(), "rabbitmq-tls");
            scenario.update("the login is restored", stack.memory(LESS_MEMORY).yaml());
            loseDisk(scenario);
            refusals.check();
            scenario.awaitCertificate("rabbitmq-1", 5671);
        }
    }

    @Test
    void noAcknowledgedWriteIsLost() throws IOException {
        try (Scenario scenario = new Scenario("rabbitmq")) {
            // Its pods have an init container, which once hid this cause.
            scenario.apply(Golden.read("rabbitmq", "three-nodes"));
            scenario.awaitCause(
                    "its containers cannot be created: MountVolume.SetUp failed .* secret \"rabbitmq\" not found");
            start(scenario);

            aSuspendedReplicaIsBehind(scenario);
            theCheckFreesAStalledReplica(scenario);
            failOver(scenario, "/", THREE);
            loseDisk(scenario);
        }
    }

    @Test
    void loginsWorkBesideDefinitions() throws IOException {
        RabbitMqStack one =
                THREE.replicas(1).definitions("{\"vhosts\": [{\"name\": \"shop\"}]}", "rabbitmq-users", "users.json");
        try (Scenario scenario = new Scenario("rabbitmq")) {
            createAlice(scenario);
            scenario.start(one.login("orders", Grant.write("shop")).yaml());
            Client client = scenario.client("amqp");
            String alice = "amqp://alice:secret@" + HOST + "/shop";
            String orders = "amqp://orders:" + scenario.secret("rabbitmq-login-orders", "password") + "@" + HOST;
            client.insist("declare", alice, "events");
            client.ask("write", orders + "/shop", "events", "1");

            scenario.update("the grant is revoked", one.login("orders").yaml());
            assertThatThrownBy(() -> client.ask("write", orders + "/shop", "events", "2"))
                    .hasMessageContaining("NOT_ALLOWED");
            client.ask("declare", orders + "/orders", "own");
            client.ask("read", alice, "events", "1");
            definitionsDrift(scenario);
        }
    }

    /** A client has declared the queue {@code events} without a limit. */
    private static void definitionsDrift(Scenario scenario) {
        UnaryOperator<String> yaml = arguments -> THREE.replicas(1)
                .definitions("""
                        {"vhosts": [{"name": "shop"}],
                         "policies": [{"vhost": "shop", "name": "limit", "pattern": "^x", "definition": {"max-length": 9}}],
                         "exchanges": [{"vhost": "shop", "name": "größe", "type": "topic", "durable": true, "auto_delete": false}],
                         "queues": [{"vhost": "shop", "name": "events", "durable": true, "auto_delete": false, "arguments": {%s}}]}
                        """.formatted(arguments), "rabbitmq-users", "users.json")
                .yaml();
        Drifts drifts = new Drifts(scenario);
        drifts.reports(
                yaml.apply("\"x-max-length\": 5"), "the queue events in shop has x-max-length unset instead of 5");
        scenario.update("the queue is declared as it is", yaml.apply(""));

        scenario.type("statefulstack shell rabbitmq -n production -- rabbitmqctl clear_policy -p shop limit");
        drifts.compare("rabbitmq");
        drifts.endsWith(drifts.reports(yaml.apply(""), "the policy limit in shop does not exist"), yaml.apply(""));
    }

    /** Queues that the definitions declare get a replica on every node. */
    @Test
    void theOldestVersionFormsAClusterWithDefinitions() throws IOException {
        RabbitMqStack stack = THREE.image("rabbitmq:3.10.8-management")
                .tls("rabbitmq-tls")
                .plugin("rabbitmq_mqtt")
                .plugin("rabbitmq_stream")
                .definitions("""
                        {"vhosts": [{"name": "shop"}],
                         "queues": [{"name": "orders", "vhost": "shop", "durable": true, "auto_delete": false,
                           "arguments": {"x-queue-type": "quorum"}}]}
                        """, "rabbitmq-users", "users.json");
        try (Scenario scenario = new Scenario("rabbitmq-oldest")) {
            createAlice(scenario);
            scenario.certificate("rabbitmq-tls", stack.certificateNames());
            scenario.afterEachStage(() -> replicas(scenario, "shop", 3));
            scenario.start(stack.yaml());
            Client client = scenario.client("amqp", scenario.secret("rabbitmq-tls", "'ca\\.crt'"));
            keepWriting(scenario, client, "amqps://alice:secret@" + HOST + "/shop", "shop");
            scenario.deleteByForce(leader(scenario, "shop"));
        }
    }

    private static void aSuspendedReplicaIsBehind(Scenario scenario) {
        String follower = leader(scenario, "/").equals("rabbitmq-1") ? "rabbitmq-2" : "rabbitmq-1";
        String exec = "kubectl -n production exec " + follower + " -c rabbitmq -- ";
        String check = exec + "bash /etc/rabbitmq/catch-up.sh";
        scenario.type(exec + "rabbitmqctl eval \"sys:suspend('%2F_orders').\"");
        try {
            assertThat(scenario.type("sleep 5; " + check + " || true")).contains("entries to copy in 1 of 1 queues");
        } finally {
            scenario.type(exec + "rabbitmqctl eval \"sys:resume('%2F_orders').\"");
        }
        scenario.type(check);
    }

    /**
     * Gives the leader of an idle queue the state that a full distribution buffer can leave: a replica lacks entries, and none are
     * in flight. Source: rabbitmq/ra v3.1.10 ra_server.erl, stale_peers.
     */
    private static void theCheckFreesAStalledReplica(Scenario scenario) {
        String stall = """
                fun() ->
                  Name = rabbit_misc:r(<<"/">>, queue, <<"idle">>),
                  {new, Queue} = rabbit_amqqueue:declare(Name, true, false, [{<<"x-queue-type">>, longstr, <<"quorum">>}], none, <<"test">>),
                  {ok, Members, Leader} = ra:members(amqqueue:get_pid(Queue)),
                  [Follower | _] = Members -- [Leader],
                  Set = fun(Status) ->
                    Change = fun
                      (#{cluster := #{Follower := Peer} = Peers, commit_index := Index} = Server) ->
                        Server#{cluster := Peers#{Follower := Peer#{status := Status, commit_index_sent := Index}}};
                      (Other) -> Other
                    end,
                    timer:sleep(7000),
                    sys:replace_state(Leader, fun({leader, State}) -> {leader, list_to_tuple(lists:map(Change, tuple_to_list(State)))} end)
                  end,
                  Set(suspended),
                  {ok, 0} = rabbit_amqqueue:purge(Queue),
                  Set(normal),
                  element(2, Follower)
                end().
                """;
        String exec = "kubectl -n production exec %s -c rabbitmq -- ";
        String ctl = exec.formatted("rabbitmq-0") + "rabbitmqctl ";
        String follower = pod(scenario.type(ctl + "eval \"$(cat " + scenario.file("stall.erl", stall) + ")\""));
        String check = exec.formatted(follower) + "bash /etc/rabbitmq/catch-up.sh";

        // The leader's own ticks, every five seconds, do not end the stall.
        assertThat(scenario.type("sleep 12; " + check + " || true")).contains("entries to copy in 1 of 2 queues");
        scenario.type(check);
        scenario.type(ctl + "delete_queue idle");
    }

    private static void createAlice(Scenario scenario) {
        String users = """
                {"users": [{"name": "alice", "password": "secret", "tags": ""}],
                 "permissions": [{"user": "alice", "vhost": "shop", "configure": ".*", "write": ".*", "read": ".*"}]}
                """;
        scenario.type("kubectl -n production create secret generic rabbitmq-users --from-file="
                + scenario.file("users.json", users));
    }

    /** Erlang is process 1, so it must handle SIGTERM itself. The finalizer keeps the exit code readable. */
    private static void stopCleanly(Scenario scenario, String pod) {
        String kubectl = "kubectl -n production ";
        String patch = kubectl + "patch pod " + pod + " --type=merge -p '{\"metadata\": {\"finalizers\": %s}}'";
        String exitCode = "jsonpath='{.status.containerStatuses[0].state.terminated.exitCode}'";
        assertThat(scenario.type(kubectl + "exec " + pod + " -c rabbitmq -- cat /proc/1/comm"))
                .startsWith("beam");
        scenario.stage("a pod stops cleanly", () -> {
            scenario.type(patch.formatted("[\"statefulstack.dev/test\"]"));
            try {
                scenario.type(kubectl + "delete pod " + pod + " --wait=false");
                assertThat(scenario.type(kubectl + "logs " + pod + " -c rabbitmq --follow | tee stop.log"))
                        .containsSubsequence("maintenance", "SIGTERM received", "is stopped");
                scenario.type(kubectl + "wait pod/" + pod + " --for=" + exitCode + "=0");
            } finally {
                scenario.type(patch.formatted("null"));
            }
        });
        assertThat(scenario.type(kubectl + "logs " + pod + " -c rabbitmq")).doesNotContain("rebuilding indices");
    }

    private static void failOver(Scenario scenario, String vhost, RabbitMqStack next) {
        scenario.deleteByForce(leader(scenario, vhost));
        scenario.drainNodeOf(leader(scenario, vhost));
        scenario.update("an update", next.memory(LESS_MEMORY).yaml());
    }

    private static void loseDisk(Scenario scenario) {
        scenario.loseDisk("rabbitmq-0");
        assertThat(scenario.type(Pages.block("rabbitmq", "cluster_status")).lines())
                .filteredOn(line -> line.startsWith("rabbit@"))
                .hasSize(9);
    }

    @Test
    void itGrowsShrinksAndStopsAsAWhole() throws IOException {
        try (Scenario scenario = new Scenario("rabbitmq")) {
            start(scenario);
            scenario.afterEachStage(() -> replicas(scenario, "/", 4));
            scenario.update("a fourth node", THREE.replicas(4).yaml());
            scenario.afterEachStage(() -> replicas(scenario, "/", 3));
            scenario.updateWithKills("three again", THREE.yaml(), "forget_cluster_node");
            scenario.typeStepsBetween("3.13.7", "4.0.9");
            // The same password under another key, so that the client goes on.
            scenario.knowsPassword(scenario.secret("rabbitmq", "password"));
            scenario.type("kubectl -n production create secret generic other --from-literal=password=$PASSWORD");
            scenario.update(
                    "another Secret for the password",
                    THREE.adminPassword("other", "password").yaml());
            // There is no Docker, so the image runs in a pod.
            assertThat(scenario.type(Pages.block("rabbitmq", "hash_password")
                            .replaceFirst(
                                    "docker run --rm -it \\S+",
                                    "kubectl -n production exec -i rabbitmq-0 -c rabbitmq --")))
                    .containsPattern("[A-Za-z0-9+/]{48}");
            scenario.within(Budget.FULL_STOP)
                    .stage(
                            "all stop at once",
                            () -> scenario.type("kubectl -n production delete pod rabbitmq-{0,1,2} --grace-period=1"));
        }
    }

    @Test
    void severeFailures() throws IOException {
        try (Scenario scenario = new Scenario("rabbitmq")) {
            RabbitMqStack small = THREE.storage("1Gi");
            Failures failures = new Failures(scenario, "rabbitmq");
            // apply generates no password for PVCs that exist already.
            scenario.createSecrets(small.yaml());
            failures.useDisksThatCanFill("1Gi");
            start(scenario, small.yaml());
            // The disk alarm needs no further writes.
            failures.allVolumesFull(() -> {});
            failures.twoDisksLost();
            failures.twoDisksLostEmptyPairFirst();
            failures.badChangeAndRevert(
                    small.config("load_definitions", "/missing.json").yaml(), small.yaml());
        }
    }

    private static void start(Scenario scenario) throws IOException {
        start(scenario, Golden.read("rabbitmq", "three-nodes"));
    }

    private static void start(Scenario scenario, String yaml) throws IOException {
        scenario.start(yaml);
        String uri = "amqp://admin:" + scenario.secret("rabbitmq", "password") + "@" + HOST;
        keepWriting(scenario, scenario.client("amqp"), uri, "/");
    }

    private static void keepWriting(Scenario scenario, Client client, String uri, String vhost) {
        client.insist("declare", uri, "orders");
        scenario.afterEachStage(() -> replicas(scenario, vhost, 3));
        scenario.keepWriting(
                number -> client.ask("write", uri, "orders", number), () -> client.ask("all", uri, "orders"));
    }

    private static void replicas(Scenario scenario, String vhost, int number) {
        assertThat(queue(scenario, vhost, "online").split(",")).hasSize(number);
    }

    private static String leader(Scenario scenario, String vhost) {
        return pod(queue(scenario, vhost, "leader"));
    }

    private static String pod(String node) {
        return node.strip().replaceAll("^'?rabbit@([^.]+)\\..*", "$1");
    }

    private static String queue(Scenario scenario, String vhost, String column) {
        return scenario.type(
                        "kubectl -n production exec rabbitmq-0 -c rabbitmq -- rabbitmqctl -q list_queues --no-table-headers -p "
                                + vhost + " " + column)
                .strip();
    }
}
