package dev.statefulstack.internal.systems.rabbitmq.plan;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.Changes;
import dev.statefulstack.StatefulStack;
import dev.statefulstack.change.Change;
import dev.statefulstack.change.Effect;
import dev.statefulstack.change.Snapshot;
import dev.statefulstack.change.Verdict;
import dev.statefulstack.rabbitmq.RabbitMqStack;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What an import of changed definitions leaves as it is. */
class DefinitionsChangeTest {
    private static final RabbitMqStack STACK = StatefulStack.rabbitmq("mq").namespace("shop");
    private static final String JSON = """
            {
            \t"vhosts": [{"name": "shop"}],
              "policies": [{"vhost": "shop", "name": "limit", "pattern": "^a\\\\.\\/", "definition": {"max-length": 1000}}],
              "parameters": [{"vhost": "shop", "component": "shovel", "name": "move", "value": {}}],
              "global_parameters": [{"name": "tags", "value": {}}],
              "permissions": [{"vhost": "shop", "user": "alice", "read": ".*"}],
              "exchanges": [{"vhost": "shop", "name": "events", "type": "topic"}, {"vhost": "shop", "name": "amq.topic"}],
              "bindings": [{"vhost": "shop", "source": "events", "destination": "retry", "destination_type": "queue",
                            "routing_key": "paid"}],
              "queues": [{"vhost": "shop", "name": "retry", "durable": true,
                          "arguments": {"x-queue-type": "quorum", "x-message-ttl": 5000}}]
            }
            """;

    private static String yaml(String json) {
        return STACK.definitions(json, "mq-users", "users.json").yaml();
    }

    private static Change plan(String old, String now) {
        return Changes.between(Snapshot.ofText("old.yaml", old), Snapshot.ofText("new.yaml", now));
    }

    private static List<Verdict> verdicts(Change change) {
        return change.verdicts().stream()
                .filter(verdict -> verdict.id().startsWith("rabbitmq-definition"))
                .toList();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            5000               | 9000               | IGNORED     | queue retry in shop (x-message-ttl 5000 -> 9000)
            "quorum"           | "stream"           | IGNORED     | x-queue-type quorum -> stream
            "durable": true    | "durable": false   | IGNORED     | durable true -> false
            "topic"            | "direct"           | IGNORED     | exchange events in shop (type topic -> direct)
            "limit"            | "cap"              | IGNORED     | rabbitmqctl clear_policy -p shop limit
            "move"             | "copy"             | IGNORED     | clear_parameter -p shop shovel move
            "tags"             | "labels"           | IGNORED     | clear_global_parameter tags
            "alice"            | "bob"              | IGNORED     | clear_permissions -p shop alice
            "paid"             | "sent"             | IGNORED     | binding from events to the queue retry
            "name": "retry"    | "name": "again"    | LEFT_BEHIND | delete_queue -p shop retry
            "name": "events"   | "name": "news"     | LEFT_BEHIND | exchange events in shop
            {"name": "shop"}   | {"name": "store"}  | LEFT_BEHIND | delete_vhost shop
            """)
    void whatTheImportSkipsIsReported(String old, String now, Effect effect, String text) {
        Change change = plan(yaml(JSON), yaml(JSON.replace(old, now)));
        assertThat(verdicts(change)).singleElement().satisfies(verdict -> {
            assertThat(verdict.effect()).isEqualTo(effect);
            assertThat(verdict.what() + verdict.remedy().fix()).contains(text);
        });
        assertThat(change.isApplicable()).isTrue();
        assertThat(change.procedure()).doesNotContain("rabbitmqctl");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1000             | 2000
            "durable": true  | "type": "quorum", "auto_delete": false
            "amq.topic"      | "added"
            "read": ".*"     | "read": ""
            """)
    void whatTheImportAppliesIsNot(String old, String now) {
        assertThat(verdicts(plan(yaml(JSON), yaml(JSON.replace(old, now))))).isEmpty();
    }

    @Test
    void everythingStaysWhenTheDefinitionsAreRemoved() {
        assertThat(verdicts(plan(yaml(JSON), STACK.yaml()))).hasSize(8);
    }

    @Test
    void definitionsThatAreNotAmongTheManifestsAreUnknown() {
        String yaml = yaml(JSON);
        assertThat(verdicts(plan(yaml, yaml.substring(yaml.indexOf("apiVersion: apps/v1")))))
                .isEmpty();
    }

    @Test
    void theVirtualHostOfALoginIsNotLeftBehind() {
        String now =
                STACK.definitions("{}", "mq-users", "users.json").login("shop").yaml();
        assertThat(plan(yaml("{\"vhosts\": [{\"name\": \"shop\"}]}"), now).text())
                .doesNotContain("delete_vhost");
    }
}
