package dev.statefulstack.internal.ops.gitops;

import dev.statefulstack.change.Applier;
import dev.statefulstack.change.UnusableInputException;
import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.text.values.Sha256;
import dev.statefulstack.internal.text.yaml.Json;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The note that a command has suspended a reconciler: a ConfigMap in each namespace of the manifests. It is written before the suspension
 * and deleted after it. It also names the reconciler once {@code kubectl apply} has removed the objects' tracking marks.
 *
 * @param command the only one that may resume it, because no other knows what the cluster has and Git lacks
 * @param former the value that the reconciler's switch had; empty for none
 * @param stacks the ids of the stacks that may differ from Git
 */
public record SuspensionRecord(Reconciler.Name reconciler, String command, String former, List<String> stacks) {
    private static final String LABEL = Labels.PREFIX + "suspended";

    /** On the reconciler: the namespaces for which it is suspended. Older releases do not set it. */
    private static final String MARK = Labels.PREFIX + "suspended-for";

    /**
     * Reads those of a namespace.
     *
     * @throws UnusableInputException if they are unknown
     */
    public static List<SuspensionRecord> in(Kube kube, String namespace) {
        return kube.get(namespace, "configmaps", "--selector=" + LABEL).stream()
                .map(SuspensionRecord::parse)
                .toList();
    }

    private static SuspensionRecord parse(Document map) {
        UnaryOperator<String> data = key -> Nodes.text(map.root(), "data", key);
        Applier.Tool tool =
                data.apply("tool").equals(Applier.Tool.FLUX.name()) ? Applier.Tool.FLUX : Applier.Tool.ARGOCD;
        return new SuspensionRecord(
                new Reconciler.Name(tool, data.apply("namespace"), data.apply("name")),
                data.apply("command"),
                data.apply("former"),
                data.apply("stacks").lines().toList());
    }

    /** Returns the name of its ConfigMaps. */
    public String name() {
        return "statefulstack-suspended-"
                + HexFormat.of().formatHex(Sha256.of(reconciler.namespace() + "/" + reconciler.resource()), 0, 5);
    }

    public @Nullable Boolean formerValue() {
        return former.isEmpty() ? null : Boolean.valueOf(former);
    }

    public void save(Kube kube, String namespace) {
        Object metadata = Json.object("name", name(), "labels", Json.object(LABEL, "true"));
        Object data = Json.object(
                "tool",
                reconciler.tool().name(),
                "namespace",
                reconciler.namespace(),
                "name",
                reconciler.name(),
                "command",
                command,
                "former",
                former,
                "stacks",
                String.join("\n", stacks));
        kube.write(
                "write the ConfigMap " + name(),
                () -> in(kube, namespace).contains(this),
                namespace,
                Json.write(Json.object("apiVersion", "v1", "kind", "ConfigMap", "metadata", metadata, "data", data)),
                "apply",
                "-f",
                "-");
    }

    /** Adds to a patch of the reconciler that it is suspended for these stacks. */
    public Map<String, @Nullable Object> marked(Map<String, @Nullable Object> patch) {
        return withMark(patch, String.join(",", namespaces()));
    }

    /** Adds the removal of that mark to a patch. */
    public static Map<String, @Nullable Object> unmarked(Map<String, @Nullable Object> patch) {
        return withMark(patch, null);
    }

    private static Map<String, @Nullable Object> withMark(Map<String, @Nullable Object> patch, @Nullable String mark) {
        Map<String, @Nullable Object> both = new LinkedHashMap<>(patch);
        both.put("metadata", Json.object("annotations", Json.object(MARK, mark)));
        return both;
    }

    private List<String> namespaces() {
        return stacks.stream().map(stack -> stack.split("/", 2)[0]).distinct().toList();
    }

    private static String mark(Reconciler live) {
        return Nodes.text(live.live().root(), "metadata", "annotations", MARK);
    }

    public boolean hasMarked(Reconciler live) {
        return !mark(live).isEmpty() && List.of(mark(live).split(",", -1)).containsAll(namespaces());
    }

    /**
     * Whether the reconciler's present suspension is this one. The record outlives a resumption by hand, after which a person, or a run
     * for another namespace, may have suspended it again.
     */
    public boolean holds(Reconciler live) {
        return live.switchValue().equals(String.valueOf(live.suspendedValue()))
                && !live.isSwitchedByOthers()
                && (mark(live).isEmpty() || hasMarked(live));
    }

    /** False only with evidence that this suspension has ended. */
    public boolean mayHold(Kube kube) {
        try {
            return reconciler.read(kube).filter(this::holds).isPresent();
        } catch (UnusableInputException unknown) {
            return true;
        }
    }
}
