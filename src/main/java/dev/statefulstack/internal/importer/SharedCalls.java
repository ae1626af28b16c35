package dev.statefulstack.internal.importer;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.IngressPolicy;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.model.Labels;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Imports the options that all stacks have: replicas, resources and scheduling. */
public final class SharedCalls {
    /** Pod fields that are converted elsewhere, or that stacks set themselves. */
    private static final String OWN = "initContainers|volumes|securityContext|terminationGracePeriodSeconds|dnsPolicy"
            + "|restartPolicy|serviceAccount|automountServiceAccountToken|enableServiceLinks|schedulerName";

    private static final Pattern HEAP = Pattern.compile("-Xmx([0-9]{1,6})([mMgG])");

    private final ImportedMember member;
    private final Calls calls;

    /** Whether the stack takes over a Bitnami release. */
    private final boolean ofChart;

    public SharedCalls(ImportedMember member, Calls calls) {
        this.member = member;
        this.calls = calls;
        this.ofChart = member.isBitnami() && member.system() != null;
    }

    public void size(int replicas) {
        // Adoption reports a string in this field.
        if (!(Nodes.find(member.set().document().root(), "spec", "replicas") instanceof ScalarNode number)
                || number.kind() != ScalarNode.Kind.STRING) {
            calls.add("replicas", replicas);
        }
        // A stack's broker ordinals start at 100 by default.
        if (member.set().firstOrdinal() > 0 && !member.set().name().endsWith("-broker")) {
            calls.add("firstOrdinal", member.set().firstOrdinal());
        }
        Node storageClass = Nodes.find(member.claim(), "spec", "storageClassName");
        if (storageClass == null) {
            calls.addText("storage", member.storage());
        } else {
            calls.add("storage", member.storage(), Nodes.text(storageClass));
        }
        String cpu = member.text("resources", "requests", "cpu");
        String limit = member.text("resources", "limits", "cpu");
        if (limit.isEmpty() || ofChart) {
            calls.addText("cpu", cpu);
        } else {
            calls.add("cpu", cpu.isEmpty() ? limit : cpu, limit);
        }
        if (ofChart && !limit.isEmpty()) {
            // The charts set a limit by default.
            calls.note("the CPU limit " + limit + ", which throttles the server: call .cpu(request, limit) to keep it");
        }
        long heap = member.memory().isEmpty() ? heap() : 0;
        if (!member.memory().isEmpty()) {
            calls.join("memory", member.memory());
        }
        if (heap > 0) {
            calls.add("memory", heap % 512 == 0 ? heap / 512 + "Gi" : 2 * heap + "Mi");
            calls.note("no memory limit: the stack uses twice the Java heap; change it with .memory(size)");
        } else if (member.text("resources", "limits", "memory").isEmpty()) {
            calls.note("no memory limit: call .memory(size) with a pod's peak usage");
        }
    }

    /** Returns the maximum Java heap in MiB, or 0 if no environment variable sets it. */
    private long heap() {
        long largest = 0;
        for (MapNode variable : Nodes.maps(member.container(), "env")) {
            String value = Nodes.text(variable, "value");
            boolean alone = Nodes.text(variable, "name").matches(".*HEAP_SIZE");
            Matcher heap = HEAP.matcher(alone ? "-Xmx" + value : value);
            if (heap.find()) {
                long size = Long.parseLong(heap.group(1));
                largest = Math.max(largest, heap.group(2).matches("[gG]") ? 1024 * size : size);
            }
        }
        return largest;
    }

    public void scheduling(Input input) {
        Map<String, Node> fields = new TreeMap<>();
        if (member.set().template().get("spec") instanceof MapNode pod) {
            pod.entries().forEach(entry -> fields.put(entry.key().text(), entry.value()));
        }
        fields.values().removeIf(SharedCalls::isUnset);
        fields.forEach(this::scheduling);
        metadata("label", member.set().podLabels());
        metadata("annotation", annotations(input));
        metadata("podAnnotation", Nodes.strings(member.set().template(), "metadata", "annotations"));
        if (!ofChart && input.inNamespaceOf(member.set(), "NetworkPolicy").isEmpty()) {
            calls.note("no NetworkPolicy: the stack adds one; disable it with .withoutNetworkPolicy()");
        }
        if (ofChart && admitsEverybody(input)) {
            calls.add("clientsFromAnywhere");
        }
        boolean same = isNamedByStack(member.label("name"));
        if (!ofChart && !(same && member.isGenerated())) {
            String volume = Nodes.text(member.claim(), "metadata", "name");
            calls.note("the selector and names of the running StatefulSet: before you apply, preview the effect with"
                    + " statefulstack plan OLD NEW"
                    + (volume.matches("|data") ? "" : ". The new PVCs are named data-..., not " + volume + "-..."));
        }
    }

    /** A stack that takes over the running pods must not cut off their clients. */
    private boolean admitsEverybody(Input input) {
        List<Document> policies = input.inNamespaceOf(member.set(), "NetworkPolicy").stream()
                .filter(each -> new IngressPolicy(each.root())
                        .selects(List.of(member.set().podLabels())))
                .toList();
        return policies.isEmpty()
                || policies.stream()
                        .flatMap(each -> Nodes.maps(each.root(), "spec", "ingress").stream()
                                .limit(1))
                        .anyMatch(rule -> Nodes.maps(rule, "from").isEmpty());
    }

    /** A stack opts its scripts out of Flux's substitution automatically. A user's opt-out is also on the Services. */
    private Map<String, String> annotations(Input input) {
        Map<String, String> annotations =
                new TreeMap<>(Nodes.strings(member.set().document().root(), "metadata", "annotations"));
        boolean isOnAll = input.inNamespaceOf(member.set(), "Service").stream()
                .anyMatch(service ->
                        Nodes.find(service.root(), "metadata", "annotations", Labels.FLUX_SUBSTITUTE) != null);
        if (member.isGenerated() && !isOnAll) {
            annotations.remove(Labels.FLUX_SUBSTITUTE);
        }
        return annotations;
    }

    private boolean isNamedByStack(String label) {
        ImportBase<?> system = member.system();
        return label.equals(member.set().name()) || (system != null && label.equals(system.name()));
    }

    private void scheduling(String field, Node value) {
        switch (field) {
            case "nodeSelector" -> new TreeMap<>(Nodes.strings(value)).forEach((k, v) -> calls.add(field, k, v));
            case "tolerations" -> Nodes.maps(value).forEach(this::toleration);
            case "imagePullSecrets" ->
                Nodes.maps(value).forEach(each -> calls.add("pullSecret", Nodes.text(each, "name")));
            case "priorityClassName" -> calls.add("priorityClass", Nodes.text(value));
            case "serviceAccountName" -> serviceAccount(Nodes.text(value));
            case "containers" -> {
                for (MapNode container : Nodes.maps(value)) {
                    ImportBase<?> system = member.system();
                    boolean isReplaced = system != null && system.replacesContainer(Nodes.text(container, "name"));
                    if (!container.equals(member.container()) && !isReplaced) {
                        calls.noteUnsupported("the container " + Nodes.text(container, "name"));
                    }
                }
            }
            case "topologySpreadConstraints" -> {
                for (MapNode spread : Nodes.maps(value)) {
                    if (Nodes.contains(spread, "DoNotSchedule")
                            && Nodes.contains(spread, "topology.kubernetes.io/zone")) {
                        calls.add("requireZoneSpread");
                    } else if (Nodes.contains(spread, "DoNotSchedule")) {
                        calls.noteUnsupported(
                                "the DoNotSchedule topology spread constraint on " + Nodes.text(spread, "topologyKey"));
                    }
                }
            }
            default -> {
                // Stacks already have a preferred pod anti-affinity.
                boolean preferred = field.equals("affinity")
                        && isUnset(Nodes.find(value, "nodeAffinity"))
                        && !Nodes.contains(value, "requiredDuring");
                if (!preferred && !field.matches(OWN)) {
                    calls.noteUnsupported(field);
                }
            }
        }
    }

    private void toleration(MapNode wanted) {
        String key = Nodes.text(wanted, "key");
        String effect = Nodes.text(wanted, "effect");
        String constant = effect.replaceAll("(?<=[a-z])(?=[A-Z])", "_").toUpperCase(Locale.ROOT);
        Calls.Code code = new Calls.Code("Toleration.Effect." + constant);
        if (key.isEmpty()
                || !effect.matches("(Prefer)?NoSchedule|NoExecute")
                || wanted.get("tolerationSeconds") != null) {
            calls.noteUnsupported("the toleration " + key + " " + effect);
        } else if (Nodes.text(wanted, "operator").equals("Exists")) {
            calls.add("toleration", key, code);
        } else {
            calls.add("toleration", key, Nodes.text(wanted, "value"), code);
        }
    }

    private void serviceAccount(String name) {
        if (ofChart) {
            String call = Calls.call("serviceAccount", name);
            calls.note("the ServiceAccount " + name + ": call " + call + " if the pods need its permissions");
            return;
        }
        calls.add("serviceAccount", name);
        if (!member.podText("automountServiceAccountToken").equals("false")) {
            calls.noteUnsupported("the ServiceAccount token, for servers that call the Kubernetes API");
        }
    }

    /** Labels and annotations, but not those of Helm, kubectl and stacks. */
    private void metadata(String method, Map<String, String> marks) {
        new TreeMap<>(marks).forEach((key, value) -> {
            if (key.startsWith(Document.ALLOW)) {
                calls.add("allow", key.substring(Document.ALLOW.length()), value);
            } else if (!Labels.isComputed(key)
                    && !key.matches("(.*helm\\.sh|kubectl\\.kubernetes\\.io|checksum|app\\.kubernetes\\.io)/.*")
                    && !(ofChart && key.matches("app|role|prometheus\\.io/.*"))) {
                calls.add(method, key, value);
            }
        });
    }

    /** Whether the value is absent, empty or {@code false}, or holds only such values. */
    static boolean isUnset(@Nullable Node value) {
        if (value instanceof MapNode map) {
            return map.entries().stream().allMatch(entry -> isUnset(entry.value()));
        }
        return value == null
                || (Nodes.text(value).matches("|false")
                        && Nodes.items(value).stream().allMatch(SharedCalls::isUnset));
    }
}
