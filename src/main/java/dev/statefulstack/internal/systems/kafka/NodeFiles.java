package dev.statefulstack.internal.systems.kafka;

import dev.statefulstack.internal.generate.options.Settings;
import dev.statefulstack.internal.model.CatchUp;
import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Lifecycle;
import dev.statefulstack.internal.model.PeerExpression;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.internal.text.values.Template;
import dev.statefulstack.internal.text.values.Version;
import dev.statefulstack.plan.Probe;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;

/**
 * The ConfigMap with the logging configuration, the readiness checks and the preStop script of all nodes.
 *
 * <p>The server logs to the console only. Apache's image never deletes its log files, and the kubelet evicts a pod whose
 * emptyDir exceeds its limit, regardless of the PodDisruptionBudget. Confluent's image logs to the console by default.
 * Source: apache/kafka config/log4j2.yaml; kubernetes issue 116986.
 *
 * <p>The preStop hook waits until the other brokers' replicas are in sync, so that a rolling restart or a node drain takes
 * no partition below its minimum ISR. Source: tested on three nodes of Kafka 4.4.0; strimzi issues 2941 and 3749.
 */
public record NodeFiles(Settings settings, KafkaDistribution image) {
    /** The termination grace period in seconds. The cluster autoscaler allows no more by default. */
    private static final int GRACE = 600;

    /** Seconds of the grace period that are reserved for Kafka's controlled shutdown. */
    private static final int SHUTDOWN_SECONDS = 120;

    /** {@code minReadySeconds}. It can be short, because a ready node has caught up. */
    static final int MIN_READY = GRACE / 20;

    private static final String BEFORE_STOP = "before-stop.sh";
    private static final String BROKER_CHECK = "broker-caught-up.sh";
    private static final String CONTROLLER_CHECK = "controller-caught-up.sh";

    /** Seconds for the tool in a readiness probe: its own timeout of a minute, and the start of a JVM on a busy machine. */
    private static final int TOOL_SECONDS = 100;

    /** The first version with log4j 2. */
    public static final Version LOG4J2 = Version.of(4, 0, 0);

    Storage.Files mount() {
        return new Storage.Files("files", directory(), Storage.Files.Source.CONFIG_MAP, configMap());
    }

    /** Apache's image reads the logging configuration from this directory, and ignores our other files there. */
    private String directory() {
        return image.contract().logsToFiles() ? "/mnt/shared/config" : "/etc/statefulstack/files";
    }

    ConfigData config(NodeGroup serving) {
        Map<String, String> files = new TreeMap<>();
        if (image.contract().logsToFiles()) {
            String log = Objects.requireNonNull(image.kafka()).isAtLeast(LOG4J2) ? "log4j2.yaml" : "log4j.properties";
            files.put(log, Template.load("kafka/" + log).fill());
        }
        // The scripts are read at each run, so they are left out of the checksum: adding brokers restarts no pod.
        Map<String, String> rolling = new TreeMap<>(files);
        files.put(BEFORE_STOP, preStopScript(serving));
        files.put(BROKER_CHECK, brokerCheck(serving));
        if (serving.kind() == NodeGroup.Kind.BROKER) {
            files.put(
                    CONTROLLER_CHECK,
                    Template.load("kafka/" + CONTROLLER_CHECK).fill("alone", Integer.toString(CatchUp.ALONE)));
        }
        for (String name : files.keySet()) {
            rolling.putIfAbsent(name, "");
        }
        return new ConfigData(configMap(), files).rollingFor(rolling);
    }

    /** Returns the readiness probe. A combined node needs only the broker's check, because both roles share one metadata log. */
    Probe readiness(NodeGroup nodes) {
        boolean isBroker = nodes.kind().isBroker();
        Listener listener = Listener.at(isBroker ? KafkaModeler.CLIENT : KafkaModeler.CONTROLLER, nodes.listeners());
        int port = listener.port().number();
        // At max.connections, a new connection waits. The state 0A means that a socket listens.
        return new CatchUp(
                        "timeout 5 bash -c 'grep -qs \":"
                                + HexFormat.of().withUpperCase().toHexDigits((short) port)
                                + " 0*:0000 0A\" /proc/net/tcp* || : <>/dev/tcp/127.0.0.1/" + port + "'",
                        "bash " + directory() + "/" + (isBroker ? BROKER_CHECK : CONTROLLER_CHECK))
                .probe("bash")
                .timeout(TOOL_SECONDS + 20);
    }

    private String brokerCheck(NodeGroup serving) {
        return Template.load("kafka/" + BROKER_CHECK)
                .fill(
                        "ordinal", nodeId(serving),
                        "server", addressAfterPodName(serving),
                        "client", AdminJobs.clientConfig(serving.internal()),
                        "limit", Integer.toString(TOOL_SECONDS),
                        "tool", image.contract().tool("topics"),
                        "alone", Integer.toString(CatchUp.ALONE));
    }

    private String preStopScript(NodeGroup serving) {
        String client = AdminJobs.clientConfig(serving.internal());
        return Template.load("kafka/" + BEFORE_STOP)
                .fill(
                        "limit",
                        Integer.toString(GRACE - SHUTDOWN_SECONDS),
                        "server",
                        addressAfterPodName(serving),
                        "client",
                        client + "\nrequest.timeout.ms=10000\ndefault.api.timeout.ms=15000",
                        "in-sync",
                        inSync(serving),
                        "ordinal",
                        nodeId(serving),
                        "other",
                        other(serving),
                        "tool",
                        image.contract().tool("topics"));
    }

    private String addressAfterPodName(NodeGroup serving) {
        String address = PeerExpression.of("{host}:{port:internal}")
                .forOne(serving.identity().self(settings.dns()), serving.ports());
        return address.substring(address.indexOf('.'));
    }

    /** Returns the shell expression for a broker's id. */
    private static String nodeId(NodeGroup serving) {
        return hasIdBase(serving) ? "$((" + KafkaEnvironment.ID_BASE + " + ${POD_NAME##*-}))" : "${POD_NAME##*-}";
    }

    /** Whether the ids of brokers are not the ordinals of their pods. */
    private static boolean hasIdBase(NodeGroup serving) {
        return serving.identity().idBase() > 0;
    }

    /** Whether two StatefulSets have brokers, so that one pod of each can terminate at the same time. */
    private boolean hasMoreBrokers(NodeGroup serving) {
        return serving.kind() == NodeGroup.Kind.COMBINED && settings.options().find(KafkaOptions.MORE_BROKERS) != null;
    }

    /** The script's action when all replicas are in sync. An additional broker checks again, so that a combined node stops first. */
    private String inSync(NodeGroup serving) {
        return hasMoreBrokers(serving) ? """
                    { [[ $KAFKA_PROCESS_ROLES != broker ]] || ((++calm == 3)); } && break
                        [[ $lacking == ' ' ]] && catching_up=yes || calm=0""".stripLeading() : "break";
    }

    /** The pod of the broker with the id {@code $other}. */
    private String other(NodeGroup serving) {
        if (hasIdBase(serving)) {
            return "${POD_NAME%-*}-$((other - " + KafkaEnvironment.ID_BASE + "))";
        }
        return hasMoreBrokers(serving)
                ? settings.name() + "$( ((other < " + KafkaModeler.FIRST_BROKER + ")) || echo -" + KafkaModeler.BROKER
                        + ")-$other"
                : "${POD_NAME%-*}-$other";
    }

    Lifecycle.Stop stop() {
        return new Lifecycle.Stop(
                GRACE, new Lifecycle.Run(List.of("bash", directory() + "/" + BEFORE_STOP)), SHUTDOWN_SECONDS);
    }

    private String configMap() {
        return settings.name() + "-files";
    }
}
