package dev.statefulstack.internal.systems.kafka.plan;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.plan.action.Action;
import dev.statefulstack.internal.plan.action.ActionKind;
import dev.statefulstack.internal.plan.action.Actions;
import dev.statefulstack.internal.plan.action.Console;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.plan.steps.Fix;
import dev.statefulstack.internal.systems.kafka.ConfigKey;
import dev.statefulstack.internal.systems.kafka.ImageFamily;
import dev.statefulstack.internal.systems.kafka.KafkaConfig;
import dev.statefulstack.internal.systems.kafka.KafkaDistribution;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.systems.kafka.ListenerAddress;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.values.Lists;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;

/**
 * Builds the commands that run Kafka's CLI tools in a broker's pod. They connect to the inter-broker listener with the broker's
 * own certificate and credentials, so users need no admin account.
 */
public final class AdminCommands {
    private static final String CLIENT_PROPERTIES = "/tmp/client.properties";

    /**
     * A tool would inherit the server's heap, and fail on the ports of its agents and JMX. Its heap grows only on demand, and may always
     * reach 126 MiB. That is too little to describe 10,000 topics, so larger brokers allow more.
     */
    private static final String SMALL_JVM =
            "KAFKA_OPTS= JMX_PORT= KAFKA_JMX_OPTS= KAFKA_HEAP_OPTS=-XX:MaxRAMPercentage=15"
                    + " KAFKA_JVM_PERFORMANCE_OPTS='-XX:+UseSerialGC -XX:TieredStopAtLevel=1' ";

    /** From this version on, all tools have {@code --command-config}, and warn about their former options. Source: KIP-1147. */
    private static final Version UNIFORM_OPTIONS = Version.of(4, 2, 0);

    private final KafkaServer broker;
    private final String pod;
    private final ListenerAddress listener;
    private final String protocol;

    AdminCommands(KafkaServer broker) {
        this(broker, broker.set().firstPod());
    }

    public AdminCommands(KafkaServer broker, String pod) {
        this.broker = broker;
        this.pod = pod;
        listener = listener(broker);
        protocol = broker.protocol(listener.name());
    }

    private static ListenerAddress listener(KafkaServer broker) {
        String name = broker.setting(ConfigKey.INTER_BROKER_LISTENER).toUpperCase(Locale.ROOT);
        List<ListenerAddress> all = broker.advertised();
        for (ListenerAddress listener : all) {
            if (listener.name().equals(name)) {
                return listener;
            }
        }
        return all.isEmpty() ? new ListenerAddress("PLAINTEXT", "localhost", "9092") : all.getFirst();
    }

    private boolean isPlaintext() {
        return protocol.equals("PLAINTEXT");
    }

    /** A sentence to append to a step's title if the user must provide credentials; otherwise empty. */
    String manualLoginHint() {
        return protocol.startsWith("SASL") && clientProperties().isEmpty()
                ? " First write an admin user's client properties to " + CLIENT_PROPERTIES + " in " + pod + "."
                : "";
    }

    /** Whether {@link #shellFunctions} connect without a person's help. */
    boolean canLogIn() {
        return isPlaintext() || !quotedProperties().isEmpty();
    }

    /** Prepends the action that writes the tools' client properties. */
    List<Action> loggedIn(List<Action> actions) {
        List<Action> all = login();
        for (Action action : actions) {
            all.add(all.isEmpty() ? action : action.needingPrevious());
        }
        return all;
    }

    /**
     * A bash script that runs a tool and writes no file: it passes the client properties by process substitution. A literal password
     * in the manifest is not copied into the script; the tool then fails with its own error.
     */
    public String script(String tool, String... arguments) {
        // With a guessed protocol, the tool retries for longer than its callers wait.
        String command =
                SMALL_JVM + (broker.set().document().isGenerated() ? "" : "timeout 40 ") + line(tool, arguments);
        String config = quotedProperties();
        return config.isEmpty() ? command : command.replace(CLIENT_PROPERTIES, "<(printf '%s\\n' " + config + ")");
    }

    /** A bash script after which each tool connects without options. */
    public String shellFunctions() {
        KafkaDistribution image = broker.running();
        Version version = image == null ? null : image.kafka();
        return Template.load("kafka/shell.sh")
                .fill(
                        "jvm", SMALL_JVM.strip(),
                        "server", KubectlText.word(address()),
                        "properties", quotedProperties(),
                        "uniform", Boolean.toString(version != null && version.isAtLeast(UNIFORM_OPTIONS)));
    }

    /** The client properties as shell words; empty if none are needed, or if they would show a password. */
    private String quotedProperties() {
        List<String> lines = isPlaintext() ? List.of() : clientProperties();
        if (lines.isEmpty() || lines.stream().anyMatch(AdminCommands::holdsPassword)) {
            return "";
        }
        StringJoiner config = new StringJoiner(" ").add("security.protocol=" + protocol);
        lines.forEach(line -> config.add(KubectlText.word(line)));
        return config.toString();
    }

    /** With TLS, this is the host name that the certificate covers. */
    private String address() {
        return (isPlaintext() ? "localhost" : listener.host().replace("$(POD_NAME)", pod)) + ":" + listener.port();
    }

    private static boolean holdsPassword(String line) {
        return line.startsWith("sasl.jaas.config=") && !line.contains("${");
    }

    private List<Action> login() {
        List<Action> actions = new ArrayList<>();
        List<String> lines = isPlaintext() ? List.of() : clientProperties();
        if (!lines.isEmpty()) {
            List<String> input = new ArrayList<>(List.of("security.protocol=" + protocol));
            input.addAll(lines);
            actions.add(exec(List.of("sh", "-c", "cat > " + CLIENT_PROPERTIES), input));
        }
        return actions;
    }

    /** The listener's keystore, truststore and SASL settings, as client properties. */
    private List<String> clientProperties() {
        String own = KafkaConfig.PREFIX + "LISTENER_NAME_" + listener.name() + "_";
        List<String> lines = new ArrayList<>();
        for (MapNode variable : Nodes.maps(broker.container(), "env")) {
            String name = Nodes.text(variable, "name");
            String key = name.startsWith(own)
                    ? name.substring(own.length())
                    : name.startsWith(KafkaConfig.PREFIX + "CONFIG_PROVIDERS")
                            ? name.substring(KafkaConfig.PREFIX.length())
                            : "";
            if (key.startsWith("SSL_KEYSTORE") || key.startsWith("SSL_TRUSTSTORE") || key.startsWith("CONFIG")) {
                lines.add(key.toLowerCase(Locale.ROOT).replace('_', '.') + "=" + Nodes.text(variable, "value"));
            } else if (key.equals("PLAIN_SASL_JAAS_CONFIG")) {
                lines.add("sasl.mechanism=PLAIN");
                lines.add("sasl.jaas.config=" + Nodes.text(variable, "value"));
            }
        }
        return lines;
    }

    /** A tool's command line, for a message. */
    String printed(String tool, String... arguments) {
        return Actions.printed(loggedIn(List.of(call(tool, arguments))));
    }

    /** Runs a tool. It needs {@link #loggedIn}. */
    Action call(String tool, String... arguments) {
        return exec(words(tool, arguments), List.of());
    }

    private List<String> words(String tool, String... arguments) {
        boolean unregisters = tool.equals("kafka-cluster");
        List<String> words = new ArrayList<>();
        words.add(ImageFamily.APACHE.equals(broker.family()) ? "/opt/kafka/bin/" + tool + ".sh" : tool);
        if (unregisters) {
            words.add("unregister");
        }
        words.add("--bootstrap-server");
        words.add(address());
        if (!isPlaintext()) {
            // Up to 4.1 this tool has its own name for the option. Source: KIP-1147.
            words.add(unregisters ? "--config" : "--command-config");
            words.add(CLIENT_PROPERTIES);
        }
        words.addAll(List.of(arguments));
        return words;
    }

    /** The steps that reassign all partitions to these brokers. {@code add} schedules each before or after the apply. */
    void reassign(String ids, Fix.StepAdder add) {
        Action topics = shell(line("kafka-topics", "--list") + " > /tmp/topics.txt"
                + " && sed \"s/.*/{\\\"topic\\\":\\\"&\\\"}/\" /tmp/topics.txt | paste -sd, -"
                + " | sed \"s/.*/{\\\"version\\\":1,\\\"topics\\\":[&]}/\" > /tmp/topics.json");
        String generate = line(
                "kafka-reassign-partitions",
                "--topics-to-move-json-file",
                "/tmp/topics.json",
                "--broker-list",
                ids,
                "--generate");
        Action plan = shell(generate + " > /tmp/plan.txt && tail -n 1 /tmp/plan.txt | tee /tmp/moves.json");
        add.accept(
                "generate-reassignment",
                "Generate a partition reassignment to brokers " + ids + ", and review it." + manualLoginHint(),
                loggedIn(List.of(topics, plan)));
        add.accept(
                "execute-reassignment",
                "Execute the reassignment.",
                List.of(move("--execute", "--throttle", Long.toString(Console.DEFAULT_THROTTLE))
                        .repeatedWhile("existing partition assignment")));
        add.accept(
                "verify-reassignment",
                "Repeat this until all reassignments are completed. It also removes replication throttles.",
                List.of(move("--verify").repeatedWhile("still in progress").failedIf(" rather than ")));
    }

    /** The tool rejects an empty plan, which is what a cluster without topics gets. */
    private Action move(String... options) {
        return call(
                        "kafka-reassign-partitions",
                        Lists.concat(List.of("--reassignment-json-file", "/tmp/moves.json"), List.of(options))
                                .toArray(String[]::new))
                .needingPrevious()
                .doneIf("reassignment list cannot be empty");
    }

    /**
     * Upgrades each feature to the release's level, except kraft.version, which would make the quorum dynamic irreversibly.
     * Source: KIP-584, KIP-1022; tested on Kafka 4.4.0.
     */
    Action raiseFeatures(String release) {
        // Up to 4.2, the tool requires a bootstrap server even for this. Source: KAFKA-19749.
        String mapping = line("kafka-features", "version-mapping", "--release-version", release);
        return shell(line("kafka-features", "upgrade") + " $(" + mapping
                + " | sed \"/^kraft/d; s/ .*//; s/^/--feature /\")");
    }

    /** A tool's command line, quoted for a script. */
    private String line(String tool, String... arguments) {
        return String.join(
                " ", words(tool, arguments).stream().map(KubectlText::word).toList());
    }

    private Action shell(String script) {
        return exec(List.of("sh", "-c", script), List.of());
    }

    private Action exec(List<String> program, List<String> input) {
        Action action = Actions.of(broker.set(), new ActionKind.Exec(pod, broker.text("name"), program, input));
        return manualLoginHint().isEmpty() ? action : action.manual();
    }
}
