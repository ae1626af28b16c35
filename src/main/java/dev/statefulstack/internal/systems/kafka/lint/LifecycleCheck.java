package dev.statefulstack.internal.systems.kafka.lint;

import dev.statefulstack.internal.findings.Rule;
import dev.statefulstack.internal.manifest.Inventory;
import dev.statefulstack.internal.manifest.ManifestCheck;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.systems.kafka.KafkaServer;
import dev.statefulstack.internal.text.values.Lists;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the start order, probes and shutdown of Kafka pods in manifests. */
final class LifecycleCheck implements ManifestCheck {
    private static final Rule ORDERED = Rule.error(
            "kafka-ordered-start",
            "the first pod becomes ready only when the KRaft quorum has a majority, but the second pod starts only when"
                    + " the first is ready",
            "tested on Kafka 3.6.1 to 4.4.0");
    private static final Rule NO_STARTUP_PROBE = Rule.error(
                    "kafka-liveness-without-startup",
                    "the port opens only after log recovery; a broker that is killed earlier has to recover again",
                    "strimzi/strimzi-kafka-operator issue 5263; strimzi/proposals pull request 83")
            .replacing("startup-probe-missing");
    private static final Rule LIVENESS_TOOL = Rule.error(
            "kafka-liveness-runs-tool",
            "the tool also depends on other brokers and on DNS, so their failure restarts a healthy broker",
            "helm/charts issue 2682");
    private static final Rule TOOL = Rule.warning(
            "kafka-probe-runs-tool",
            "each call starts a JVM inside the container's memory limit and takes seconds",
            "helm/charts issue 2682");
    private static final Rule INHERITED = Rule.error(
                    "kafka-tool-inherits-agent",
                    "the tool loads the same agent or opens the same JMX port as the server, and fails: address"
                            + " already in use",
                    "bitnami/charts issues 1522, 12917 and 24709")
            .fixInJava("use a tcpSocket probe; the tools do not load an agent that is added with"
                    + " .metrics(KafkaMetrics.agent(image, jar))");
    private static final Rule GRACE = Rule.warning(
            "kafka-grace-too-short",
            "a controlled shutdown first moves partition leadership; a broker that is killed earlier must recover its"
                    + " logs at the next start",
            "Apache Kafka documentation: controlled.shutdown.enable");

    private static final int MIN_GRACE = 60;

    private static final int DEFAULT_GRACE = 30;

    private static final String LIVENESS = "livenessProbe";

    /** Tool names in Confluent's image, which have no {@code .sh} suffix. */
    private static final List<String> TOOLS = List.of(
            "kafka-topics",
            "kafka-broker-api-versions",
            "kafka-metadata-quorum",
            "kafka-consumer-groups",
            "kafka-configs",
            "kafka-cluster",
            "kafka-features",
            "kafka-log-dirs",
            "kafka-run-class");

    @Override
    public void check(Inventory all) {
        List<KafkaServer> servers = all.servers(KafkaServer.READER);
        for (KafkaServer server : servers) {
            start(server);
            liveness(server);
            for (String probe : List.of("startupProbe", "readinessProbe", LIVENESS)) {
                tool(server, probe);
            }
            stop(server);
        }
    }

    /** Dedicated controllers open their port without a quorum, so they may start in order. */
    private static void start(KafkaServer server) {
        boolean waits = server.isBroker() && server.isController() && server.replicas() > 1;
        String policy = Nodes.text(server.set().document().root(), "spec", "podManagementPolicy");
        if (waits && !policy.equals("Parallel") && !server.set().isReadyAtOnce()) {
            server.reportSet(
                    ORDERED,
                    "spec.podManagementPolicy",
                    server.replicas() + " pods start one after the other",
                    "set podManagementPolicy: Parallel");
        }
    }

    private static void liveness(KafkaServer server) {
        String port = server.text(LIVENESS, "tcpSocket", "port");
        if (!port.isEmpty() && server.container().get("startupProbe") == null) {
            server.report(
                    NO_STARTUP_PROBE,
                    LIVENESS,
                    "the liveness probe checks the port " + port + ", and there is no startup probe",
                    "add a startupProbe that allows for log recovery: the same port, periodSeconds: 10,"
                            + " failureThreshold: 180");
        }
    }

    private static void tool(KafkaServer server, String probe) {
        String command = server.command(probe, "exec", "command");
        String tool = tool(command);
        if (tool == null) {
            return;
        }
        server.report(
                probe.equals(LIVENESS) ? LIVENESS_TOOL : TOOL,
                probe,
                "the probe runs " + tool,
                "use a tcpSocket probe");
        String agent = agent(server);
        if (agent != null) {
            server.report(
                    INHERITED,
                    probe,
                    "the probe runs " + tool + ", which inherits " + agent + " from the container",
                    "use a tcpSocket probe, or load the agent through EXTRA_ARGS, which the tools ignore");
        }
    }

    private static @Nullable String tool(String command) {
        for (String word : Lists.tokens(command, " \t\n;|&()\"'")) {
            String file = word.substring(word.lastIndexOf('/') + 1);
            if (TOOLS.contains(file) || (file.startsWith("kafka-") && file.endsWith(".sh"))) {
                return file;
            }
        }
        return null;
    }

    /** The JMX or agent setting that CLI tools would inherit from the server, or null. */
    private static @Nullable String agent(KafkaServer server) {
        if (server.variable("JMX_PORT") != null) {
            return "JMX_PORT";
        }
        return server.env("KAFKA_OPTS").contains("-javaagent") ? "KAFKA_OPTS with -javaagent" : null;
    }

    private static void stop(KafkaServer server) {
        int grace = server.podInteger(DEFAULT_GRACE, "terminationGracePeriodSeconds");
        if (grace < MIN_GRACE) {
            server.reportSet(
                    GRACE,
                    "spec.template.spec.terminationGracePeriodSeconds",
                    "terminationGracePeriodSeconds is " + grace,
                    "use 120 or more");
        }
    }
}
