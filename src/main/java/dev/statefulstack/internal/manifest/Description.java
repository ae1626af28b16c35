package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.StringTokenizer;
import org.jspecify.annotations.Nullable;

/**
 * What the generator records about an object, so that commands need not guess it. It is the annotation {@link Labels#DESCRIPTION}, which
 * restarts no pod, and which overlays leave as it is. {@link Inference} stands in for objects without it.
 *
 * <p>The value is one line of {@code key=value} words. A reader skips unknown keys, so only a changed meaning needs a new {@link #FORMAT}.
 * A fact that does not apply to the object is empty.
 *
 * @param stack the stack's name, or that of the Helm release that it took over
 * @param name the generated name of a Service or StatefulSet, which is a part of DNS names
 * @param backup null unless the object's pods take or read the stack's backups
 */
public record Description(
        String stack,
        String system,
        String namespace,
        String name,
        PodFacts pods,
        @Nullable BackupLocation backup,
        NetworkFacts network) {
    static final String FORMAT = "1";

    /** The description of an object that has none, or one of another format. */
    public static final Description NONE = of("", "", "");

    /**
     * The facts about a workload's pods.
     *
     * @param container the name of the container that runs the server, or the Job's program
     * @param image the last path segment of that container's image
     * @param volume the name of the PVC template with the data
     */
    public record PodFacts(String clusterDomain, String container, String image, String volume) {
        public static final PodFacts NONE = new PodFacts("", "", "", "");
    }

    /**
     * The facts about who reaches a stack.
     *
     * @param probeImage of a StatefulSet that only its NetworkPolicy protects: the image with which {@code apply} tests the network plugin
     * @param hasDefaultClients of a NetworkPolicy: whether it admits the stack's namespace, because the user has named no clients
     * @param metricsPorts of a NetworkPolicy: those that it closes although the user has named no scraper
     */
    public record NetworkFacts(String probeImage, boolean hasDefaultClients, List<String> metricsPorts) {
        public static final NetworkFacts NONE = new NetworkFacts("", false, List.of());
    }

    /** Describes an object that has neither pods nor a DNS name. */
    public static Description of(String stack, String system, String namespace) {
        return new Description(stack, system, namespace, "", PodFacts.NONE, null, NetworkFacts.NONE);
    }

    public boolean exists() {
        return !stack.isEmpty();
    }

    /** Returns the annotation of an object; empty if it has none. */
    public static String textIn(MapNode object) {
        return Nodes.text(object, "metadata", "annotations", Labels.DESCRIPTION);
    }

    static Description parse(String text) {
        if (text.isEmpty()) {
            return NONE;
        }
        Map<String, String> facts = new HashMap<>();
        for (StringTokenizer words = new StringTokenizer(text); words.hasMoreTokens(); ) {
            String[] word = words.nextToken().split("=", 2);
            if (word.length < 2) {
                return NONE;
            }
            facts.put(word[0], word[1].replace("%20", " ").replace("%25", "%"));
        }
        String stack = facts.getOrDefault("stack", "");
        if (!FORMAT.equals(facts.get("format")) || stack.isEmpty()) {
            return NONE;
        }
        String backup = facts.get("backup");
        return new Description(
                stack,
                facts.getOrDefault("system", ""),
                facts.getOrDefault("namespace", ""),
                facts.getOrDefault("name", ""),
                new PodFacts(
                        facts.getOrDefault("domain", ""),
                        facts.getOrDefault("container", ""),
                        facts.getOrDefault("image", ""),
                        facts.getOrDefault("volume", "")),
                backup == null
                        ? null
                        : new BackupLocation(
                                backup, facts.getOrDefault("endpoint", ""), !facts.containsKey("identity")),
                new NetworkFacts(
                        facts.getOrDefault("probe", ""),
                        facts.containsKey("clients"),
                        facts.containsKey("metrics")
                                ? List.of(facts.get("metrics").split(",", -1))
                                : List.of()));
    }

    /** Returns the value of the annotation. */
    public String text() {
        StringBuilder text = new StringBuilder("format=" + FORMAT);
        append(text, "stack", stack);
        append(text, "system", system);
        append(text, "namespace", namespace);
        append(text, "name", name);
        append(text, "domain", pods.clusterDomain());
        append(text, "container", pods.container());
        append(text, "image", pods.image());
        append(text, "volume", pods.volume());
        if (backup != null) {
            append(text, "backup", backup.url());
            append(text, "endpoint", backup.endpoint());
            append(text, "identity", backup.hasKeys() ? "" : "workload");
        }
        append(text, "probe", network.probeImage());
        append(text, "clients", network.hasDefaultClients() ? "namespace" : "");
        append(text, "metrics", String.join(",", network.metricsPorts()));
        return text.toString();
    }

    private static void append(StringBuilder text, String key, String value) {
        if (!value.isEmpty()) {
            text.append(' ')
                    .append(key)
                    .append('=')
                    .append(value.replace("%", "%25").replace(" ", "%20"));
        }
    }
}
