package dev.statefulstack.nodes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.statefulstack.StatefulStack;
import dev.statefulstack.application.ApplicationStack;
import dev.statefulstack.kafka.ExternalAccess;
import dev.statefulstack.kafka.KafkaStack;
import dev.statefulstack.plan.Grant;
import dev.statefulstack.stack.Environment;
import java.nio.file.Path;

/** Kafka's own tools, outside the Kubernetes cluster, use one broker with nothing but what {@code port-forward} prints and writes. */
final class KafkaForwarding {
    /** Like Quarkus, it passes each variable that starts with KAFKA_ to the client. */
    private static final String APPLICATION = """
            (set -a; . ./app.env; env) | sed -nE 's/^KAFKA_((SECURITY|SASL|SSL)_[A-Z_]+)=/\\1 /p' |
              while read -r key value; do key=${key,,}; echo "${key//_/.}=$value"; done >client.properties
            . ./app.env
            client=(--bootstrap-server "$KAFKA_BOOTSTRAP_SERVERS" --command-config client.properties)
            echo "hello from $KAFKA_GROUP_ID" | tool ConsoleProducer "${client[@]}" --topic "$KAFKA_GROUP_ID-events"
            tool consumer.ConsoleConsumer "${client[@]}" --topic "$KAFKA_GROUP_ID-events" --group "$KAFKA_GROUP_ID" \\
              --from-beginning --max-messages 1
            echo "visible: $(tool TopicCommand "${client[@]}" --list | grep -e -events | xargs)."
            """;

    private static final String ADMINISTRATOR = """
            field config | sed "s/PASSWORD/$(eval "$(field password)")/" >client.properties
            echo "visible: $(tool TopicCommand --bootstrap-server "$(field url)" --command-config client.properties --list |
              grep -e -events | xargs)."
            """;

    private KafkaForwarding() {}

    static void check(Scenario scenario) {
        KafkaStack plain = StatefulStack.kafka("plain")
                .namespace(Namespace.NAME)
                .external(ExternalAccess.nodePorts("localhost", 31100))
                .allow("kafka-external-plaintext", "only this machine reaches the nodes");
        KafkaStack secure =
                StatefulStack.kafka("secure").namespace(Namespace.NAME).secure().certificateLogin("billing");
        scenario.file(
                "manifests.yaml",
                Environment.only(
                                plain,
                                secure,
                                application("mailer", plain),
                                application("orders", secure),
                                application("billing", secure))
                        .development()
                        .yaml());
        new Applies(scenario).run();

        assertThat(forward(scenario, "plain --login mailer --env-file app.env", "env", APPLICATION))
                .contains("hello from mailer\n", "localhost:31100")
                .doesNotContain("hosts:");
        for (String login : new String[] {"orders", "billing"}) {
            assertThat(forward(scenario, "secure --login " + login + " --env-file app.env", "env", APPLICATION))
                    .contains("hello from " + login + "\n", "visible: " + login + "-events.", "hosts:");
        }
        assertThat(forward(scenario, "secure", "password", ADMINISTRATOR))
                .contains("visible: billing-events orders-events.");
    }

    private static ApplicationStack application(String name, KafkaStack kafka) {
        return StatefulStack.externalApplication(name)
                .namespace(Namespace.NAME)
                .quarkus()
                .uses(kafka, Grant.ownTopic(name + "-events", 1));
    }

    private static String forward(Scenario scenario, String arguments, String lastLine, String client) {
        Path tools = Path.of("target/servers/kafka-4.4/lib").toAbsolutePath();
        String printed = scenario.type("""
            field() { sed -n "s/^$1: *//p" forward.out; }
            tool() { timeout 180 java -XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=hosts -cp '%s/*' "org.apache.kafka.tools.$@" 2>&1; }
            : >forward.out
            %sport-forward -n production %s >forward.out &
            forward=$!
            trap 'cat forward.out; kill $forward; wait $forward || true' EXIT
            until grep -qs '^%s:' forward.out; do kill -0 $forward; sleep 0.2; done
            { echo "127.0.0.1 localhost $(hostname)"; field hosts; } >hosts
            %s
            """.formatted(tools, NamespaceAdmin.MAIN, arguments, lastLine, client));
        scenario.say("port-forward " + arguments + "\n" + printed);
        return printed;
    }
}
