package dev.statefulstack.internal.compose;

import dev.statefulstack.internal.manifest.Documents;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.ops.health.LocalHost;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.values.Quantities;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Resolves the variables of a container, as the kubelet does. */
final class PodVariables {
    private final Workload pods;
    private final String address;
    private final PodInputs inputs;
    private final BiFunction<String, String, String> secret;
    private final Consumer<String> missing;

    /**
     * @param address stands in for the pod's IP address
     * @param secret gets the name and the value of a Secret's key, and returns what stands for it
     * @param missing is told each variable that has no local value
     */
    PodVariables(
            Workload pods,
            String address,
            PodInputs inputs,
            BiFunction<String, String, String> secret,
            Consumer<String> missing) {
        this.pods = pods;
        this.address = address;
        this.inputs = inputs;
        this.secret = secret;
        this.missing = missing;
    }

    /** Returns the values in order, without references to each other. */
    Map<String, String> of(MapNode container) {
        Map<String, String> values = new LinkedHashMap<>();
        for (MapNode source : Nodes.maps(container, "envFrom")) {
            boolean isSecret = source.get("secretRef") != null;
            Node reference = source.get(isSecret ? "secretRef" : "configMapRef");
            Map<String, byte[]> data = inputs.data(pods.namespace(), isSecret, reference);
            if (data != null) {
                data.forEach((key, bytes) ->
                        values.put(Nodes.text(source, "prefix") + key, text(isSecret, reference, key, bytes)));
            } else if (!PodInputs.isOptional(reference)) {
                missing.accept("the variables of " + Nodes.text(reference, "name"));
            }
        }
        for (MapNode variable : Nodes.maps(container, "env")) {
            String name = Nodes.text(variable, "name");
            Node from = variable.get("valueFrom");
            String value =
                    from == null ? EnvReferences.expand(Nodes.text(variable, "value"), values) : value(from, container);
            if (value != null) {
                values.put(name, value);
            } else if (Nodes.entries(from).stream().noneMatch(source -> PodInputs.isOptional(source.value()))) {
                missing.accept("the variable " + name);
            }
        }
        return values;
    }

    private @Nullable String value(Node from, MapNode container) {
        if (Nodes.find(from, "fieldRef") != null) {
            return field(Nodes.text(from, "fieldRef", "fieldPath"));
        }
        if (Nodes.find(from, "resourceFieldRef") instanceof MapNode reference) {
            return resource(reference, container);
        }
        boolean isSecret = Nodes.find(from, "secretKeyRef") != null;
        Node reference = Nodes.find(from, isSecret ? "secretKeyRef" : "configMapKeyRef");
        Map<String, byte[]> data = inputs.data(pods.namespace(), isSecret, reference);
        String key = Nodes.text(reference, "key");
        byte[] bytes = data == null ? null : data.get(key);
        return bytes == null ? null : text(isSecret, reference, key, bytes);
    }

    private String text(boolean isSecret, @Nullable Node reference, String key, byte[] bytes) {
        String text = new String(bytes, StandardCharsets.UTF_8);
        return isSecret ? secret.apply(pods.namespace() + "/" + Nodes.text(reference, "name") + "/" + key, text) : text;
    }

    private @Nullable String field(String path) {
        String key = path.replaceFirst(".*\\['(.*)']", "$1");
        return switch (path.replaceFirst("\\[.*", "")) {
            case "metadata.name" -> LocalPod.hostName(pods);
            case "metadata.namespace" -> pods.namespace();
            case "status.podIP", "status.podIPs" -> address;
            case "spec.nodeName" -> LocalHost.NAME;
            case "metadata.labels" ->
                switch (key) {
                    case "apps.kubernetes.io/pod-index" -> Integer.toString(pods.firstOrdinal());
                    case Documents.POD_NAME -> LocalPod.hostName(pods);
                    default -> pods.podLabels().getOrDefault(key, "");
                };
            case "metadata.annotations" -> Nodes.text(pods.template(), "metadata", "annotations", key);
            default -> null;
        };
    }

    private static @Nullable String resource(MapNode reference, MapNode container) {
        Node resources = container.get("resources");
        BigDecimal amount = Quantities.parse(
                Nodes.text(resources, Nodes.text(reference, "resource").split("\\.", 2)));
        BigDecimal divisor = Quantities.parse(Nodes.text(reference, "divisor"));
        return amount == null
                ? null
                : amount.divide(
                                divisor == null || divisor.signum() == 0 ? BigDecimal.ONE : divisor,
                                0,
                                RoundingMode.CEILING)
                        .toPlainString();
    }
}
