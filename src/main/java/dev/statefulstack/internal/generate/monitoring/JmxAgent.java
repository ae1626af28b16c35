package dev.statefulstack.internal.generate.monitoring;

import dev.statefulstack.internal.model.ConfigData;
import dev.statefulstack.internal.model.Storage;
import dev.statefulstack.plan.Port;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The JMX exporter's Java agent: its jar, its configuration, and the JVM flag that loads it.
 *
 * @param image the image to copy the jar from; null if the server's image contains it
 * @param rules the agent's complete configuration file
 */
public record JmxAgent(String stack, @Nullable String image, String jar, Port port, String rules) {
    /** The JMX exporter has no official image. Source: strimzi/strimzi-kafka-operator 1.2.0 docker-images/kafka-based/kafka/Dockerfile. */
    public static final String IMAGE = "quay.io/strimzi/kafka:1.2.0-kafka-4.3.1";

    /** The path of the jar in {@link #IMAGE}. */
    public static final String JAR = "/opt/prometheus-jmx-exporter/jmx_prometheus_javaagent-1.6.0.jar";

    /** The default metrics port. */
    public static final Port PORT = new Port("metrics", 9404, Port.Role.METRICS, "http");

    /** The agent exports this metric without any rule. */
    public static final Panel HEAP =
            Panel.ofPods("Heap used", Panel.Unit.BYTES, "jvm_memory_used_bytes{$own,area=\"heap\"}");

    /** No server image uses this directory. */
    private static final String JAR_DIRECTORY = "/opt/statefulstack/metrics";

    private static final String RULES_DIRECTORY = "/etc/statefulstack/metrics";
    private static final String RULES_FILE = "metrics.yaml";

    /** Returns the JVM flag that loads the agent. */
    public String flag() {
        String file = image == null ? jar : JAR_DIRECTORY + jar.substring(jar.lastIndexOf('/'));
        return "-javaagent:" + file + "=" + port.number() + ":" + RULES_DIRECTORY + "/" + RULES_FILE;
    }

    /** Mounts the jar and the rules. The kubelet updates a directory mount, and the agent checks it for changes on each scrape. */
    public Storage addTo(Storage storage) {
        List<Storage.Files> files = new ArrayList<>(storage.files());
        files.add(new Storage.Files("metrics", RULES_DIRECTORY, Storage.Files.Source.CONFIG_MAP, config().name()));
        List<Storage.Copy> copies = new ArrayList<>(storage.copies());
        if (image != null) {
            copies.add(new Storage.Copy("metrics-agent", JAR_DIRECTORY, "64Mi", image, jar));
        }
        return new Storage(storage.claims(), storage.scratch(), files, copies, storage.keystore());
    }

    /** Returns the ConfigMap of the rules. It changes in place, because the agent reloads it. */
    public ConfigData config() {
        return new ConfigData(stack + "-metrics", Collections.singletonMap(RULES_FILE, rules)).inPlace();
    }
}
