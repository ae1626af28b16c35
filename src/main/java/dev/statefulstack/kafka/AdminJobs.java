package dev.statefulstack.kafka;

import dev.statefulstack.plan.Container;
import dev.statefulstack.plan.Env;
import dev.statefulstack.plan.Resources;
import dev.statefulstack.plan.Storage;
import dev.statefulstack.plan.Task;
import dev.statefulstack.plan.Template;
import dev.statefulstack.stack.Settings;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/** Builds Jobs that run {@code kafka-configs} through the inter-broker listener, so they need no client credentials. */
record AdminJobs(Settings settings, KafkaImage image, NodeGroup brokers) {
    /**
     * The task that runs the script template {@code kafka/<purpose>.sh}.
     *
     * @param env variables in addition to those that the tool needs
     */
    Task task(String purpose, List<String> arguments, List<Env> env, @Nullable String schedule) {
        Listener internal = interBrokerListener(brokers);
        String script = Template.load("kafka/" + purpose + ".sh")
                .fill("tool", image.contract().configs());
        List<Env> all = new ArrayList<>();
        all.add(Env.of("CLIENT_CONFIG", clientConfig(internal)));
        // By default the tool creates a log directory in the read-only installation.
        all.add(Env.of("LOG_DIR", "/tmp"));
        all.addAll(env);
        Container container = new Container(
                purpose,
                settings.image(),
                new Container.Command(List.of("bash", "-ec", script, purpose), arguments),
                all,
                new Resources("100m", null, "512Mi"),
                new Container.Security(settings.user(image.contract().user()), true));
        Storage storage =
                new Storage(List.of(), List.of(new Storage.Scratch("tmp", "/tmp", "64Mi", false)), internal.files());
        return new Task(purpose, container, storage, List.of(internal.port()), schedule);
    }

    static Listener interBrokerListener(NodeGroup brokers) {
        for (Listener listener : brokers.listeners()) {
            if (listener.name().equals(Listener.INTERNAL)) {
                return listener;
            }
        }
        throw new IllegalStateException("brokers have no listener " + Listener.INTERNAL);
    }

    static String clientConfig(Listener internal) {
        StringJoiner lines = new StringJoiner("\n");
        for (Map.Entry<String, String> line : internal.peerConfig().entrySet()) {
            lines.add(line.getKey() + "=" + line.getValue());
        }
        return lines.toString();
    }
}
