package dev.statefulstack.internal.stored;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.values.Names;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.stream.Stream;

/**
 * The unfinished {@code apply} of commit 9945a91a or 6c90cb7b: a ConfigMap, and a Secret of the same name. It has a baseline and a position
 * for a whole script, but not the manifests.
 */
public record FormerJournal(Document configMap) {
    public static final String LABEL = Labels.PREFIX + "apply";

    /** The command that can finish any journal. A journal does not tell which of the two wrote it. */
    public static final String CLI = "the statefulstack that began it (commit 6c90cb7b or 9945a91a)";

    /**
     * The key {@code baseline} of the Secret.
     *
     * @param accepted the indexes of the manifests that passed the dry run
     * @param objects the live objects before the first step, as YAML
     */
    public record Baseline(List<String> accepted, String objects) {
        public static Baseline parse(String text) {
            int end = text.indexOf('\n') + 1;
            return new Baseline(List.of(text.substring(0, end).strip().split(" ", -1)), text.substring(end));
        }
    }

    public static boolean is(Document configMap) {
        return Nodes.find(configMap.root(), "metadata", "labels", LABEL) != null;
    }

    public Map<String, String> data() {
        return Nodes.strings(configMap.root(), "data");
    }

    private String value(String key) {
        return Nodes.text(configMap.root(), "data", key);
    }

    /** Returns the digest of the script's manifests. */
    public String digest() {
        return configMap.name().substring(configMap.name().lastIndexOf('-') + 1);
    }

    /** Returns the step at which it has stopped, counted from 0. */
    public int step() {
        return index("step");
    }

    /** Returns the action of that step that may have begun; -1 for none. */
    public int action() {
        return index("command");
    }

    private int index(String key) {
        return Names.isDecimal(value(key), 9) ? Integer.parseInt(value(key)) - 1 : -1;
    }

    /** Returns that step as people read it. */
    public String stoppedAt() {
        return value("remaining").lines().findFirst().orElse("");
    }

    public String signature() {
        return value("signature");
    }

    /**
     * Returns what the {@link #signature} covers, if the procedure had these steps.
     *
     * @param steps for each one its number of actions, a space and its title
     */
    public String signedText(List<String> steps) {
        StringJoiner text = new StringJoiner("\n").add(step() + " " + action()).add(digest());
        steps.forEach(text::add);
        return text.toString();
    }

    /** Whether a step may have had one action less: PostgreSQL's major upgrade started the replicas together with the primary. */
    public static boolean hadOneActionLess(String title) {
        return title.matches("Start \\S+ without \\S+ The downtime ends\\.");
    }

    /** Returns the workloads of its script, as {@link Document#toString} names them. */
    public Stream<String> workloads() {
        return value("workloads").lines();
    }

    /** Whether its script has this workload. */
    public boolean lists(Document workload) {
        return workloads().anyMatch(workload.toString()::equals);
    }

    /** Returns the names of its script's StatefulSets in a namespace. */
    public Stream<String> statefulSets(String namespace) {
        return workloads()
                .filter(line -> line.startsWith("StatefulSet ")
                        && (namespace.isEmpty() || !line.contains("/") || line.contains(" " + namespace + "/")))
                .map(line -> line.replaceFirst(".*[ /]", ""));
    }
}
