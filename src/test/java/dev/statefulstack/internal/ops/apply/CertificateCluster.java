package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.change.Snapshot;
import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.ops.engine.FakeCluster;
import dev.statefulstack.internal.text.yaml.Json;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.ObjectMapper;

/** A kubectl with Secrets, and with workloads that are always ready. It records what happens to them. */
final class CertificateCluster implements Kube {
    /** The process dies after a write. To die after a read leaves the same state. */
    static final class Killed extends Error {
        private static final long serialVersionUID = 1L;
    }

    private static final ObjectMapper JSON = new ObjectMapper();

    /** In Base64, by {@code namespace/name}. */
    final Map<String, Map<String, String>> secrets = new TreeMap<>();

    final Map<String, String> progress = new TreeMap<>();
    final List<String> events = new ArrayList<>();
    List<Workload> workloads = List.of();
    Consumer<Document> onApply = document -> {};
    int writesUntilKill = -1;

    private final Map<String, Integer> generations = new HashMap<>();
    private final Map<String, String> stamps = new HashMap<>();
    private boolean hasJob;
    private String applied = "";
    private String nudge = "";

    void replacePods(String workload) {
        generations.merge(workload, 1, Integer::sum);
    }

    String text(String secret, String key) {
        return new String(Base64.getDecoder().decode(secrets.get(secret).get(key)), StandardCharsets.UTF_8);
    }

    @Override
    public Result run(Duration timeout, String input, List<String> arguments) {
        boolean hasNamespace = arguments.getFirst().startsWith("--namespace=");
        String namespace = hasNamespace ? arguments.getFirst().substring("--namespace=".length()) : "";
        String out = answer(namespace, input, arguments.subList(hasNamespace ? 1 : 0, arguments.size()));
        if (!arguments.contains("get")
                && !arguments.contains("cat")
                && !arguments.contains("auth")
                && --writesUntilKill == 0) {
            throw new Killed();
        }
        return FakeCluster.ok(out);
    }

    private String answer(String namespace, String input, List<String> words) {
        String last = words.getLast();
        switch (words.get(0)) {
            case "get" -> {
                if (words.contains("-f")) {
                    return applied;
                }
                List<Object> items = new ArrayList<>();
                words.forEach(word -> find(namespace, word.equals("job") ? "job/" + last : word)
                        .forEach(items::add));
                return items.isEmpty()
                        ? ""
                        : Json.write(Json.object("apiVersion", "v1", "kind", "List", "items", items));
            }
            case "create" -> {
                if (words.contains("job")) {
                    hasJob = true;
                    events.add("run " + last);
                }
                documents(input)
                        .forEach(secret -> secrets.put(
                                secret.namespace() + "/" + secret.name(), Nodes.strings(secret.root(), "data")));
            }
            case "auth" -> {
                // RolloutTest has the evictions.
                return "no";
            }
            case "annotate" -> nudge = last.substring(last.indexOf('=') + 1);
            case "delete" -> hasJob = false;
            case "apply" ->
                documents(input).forEach(document -> {
                    events.add("apply " + document);
                    applied = input;
                    onApply.accept(document);
                });
            case "patch" -> patch(namespace, input, words);
            case "exec" -> {
                if (words.contains("cat")) {
                    events.add("read " + words.get(1));
                    return secrets.keySet().stream()
                            .filter(name -> name.endsWith("-tls"))
                            .map(name -> text(name, "tls.crt"))
                            .findFirst()
                            .orElseThrow();
                }
                events.add("exec " + last);
            }
            default -> {}
        }
        return "";
    }

    private static List<Document> documents(String yaml) {
        return Snapshot.ofText("test", yaml).documents();
    }

    private void patch(String namespace, String input, List<String> words) {
        String target = words.stream()
                .filter(word -> word.matches("[a-z]+/[a-z-]+"))
                .findFirst()
                .orElseThrow();
        String name = target.substring(target.indexOf('/') + 1);
        if (!target.startsWith("secret/")) {
            JsonNode patch = JSON.readTree(words.get(words.indexOf("-p") + 1));
            stamps.put(
                    name,
                    patch.at("/spec/template/metadata/annotations")
                            .values()
                            .iterator()
                            .next()
                            .asString());
            replacePods(name);
            events.add("restart " + name);
            return;
        }
        String id = namespace + "/" + name;
        JsonNode patch = JSON.readTree(input);
        Map<String, String> data = new TreeMap<>();
        patch.get("data")
                .properties()
                .forEach(key -> data.put(key.getKey(), key.getValue().asString()));
        if (!data.equals(secrets.put(id, data))) {
            events.add("write " + id);
        }
        JsonNode mark = patch.at("/metadata/annotations").values().iterator().next();
        progress.compute(id, (key, old) -> mark.isNull() ? null : mark.asString());
    }

    private Stream<Object> find(String namespace, String word) {
        String name = word.substring(word.indexOf('/') + 1);
        String id = namespace + "/" + name;
        if (word.startsWith("secret/") && secrets.containsKey(id)) {
            Map<String, @Nullable Object> secret = object(
                    "v1",
                    "Secret",
                    namespace,
                    name,
                    "annotations",
                    Json.object("statefulstack.dev/rotation", progress.getOrDefault(id, "")));
            secret.put("data", secrets.get(id));
            return Stream.of(secret);
        }
        if (word.startsWith("job/") && hasJob) {
            Map<String, @Nullable Object> job = object("batch/v1", "Job", namespace, name, "uid", "1");
            job.put("status", Json.object("conditions", List.of(Json.object("type", "Complete", "status", "True"))));
            return Stream.of(job);
        }
        List<Object> found = new ArrayList<>();
        for (Workload workload : workloads) {
            if (word.equals(WorkloadStatus.resource(workload.document()))
                    && WorkloadStatus.exists(workload.document())) {
                found.add(live(workload));
            } else if (word.equals(Kube.selector(workload.document()))) {
                workload.pods().forEach(pod -> found.add(pod(workload, pod)));
            } else if (word.startsWith("pod/")
                    && workload.isStatefulSet()
                    && workload.pods().contains(name)) {
                found.add(pod(workload, name));
            }
        }
        return found.stream();
    }

    private Object pod(Workload workload, String name) {
        Map<String, @Nullable Object> pod = Json.object("apiVersion", "v1", "kind", "Pod");
        pod.put(
                "metadata",
                Json.object(
                        "name",
                        name,
                        "uid",
                        "u" + generations.get(workload.name()),
                        "annotations",
                        Json.object("statefulstack.dev/rotated-at", nudge)));
        pod.put(
                "status",
                Json.object("phase", "Running", "conditions", List.of(Json.object("type", "Ready", "status", "True"))));
        return pod;
    }

    private Object live(Workload workload) {
        int pods = workload.replicas();
        Map<String, @Nullable Object> live =
                object("apps/v1", workload.document().kind(), workload.namespace(), workload.name(), "generation", 1);
        Object stamp = Json.object("kubectl.kubernetes.io/restartedAt", stamps.getOrDefault(workload.name(), ""));
        Object strategy = Json.object("type", workload.isOnDelete() ? "OnDelete" : "RollingUpdate");
        live.put(
                "spec",
                Json.object(
                        "replicas",
                        pods,
                        "updateStrategy",
                        strategy,
                        "selector",
                        Json.object("matchLabels", workload.selector()),
                        "template",
                        Json.object("metadata", Json.object("annotations", stamp))));
        live.put(
                "status",
                Json.object(
                        "observedGeneration",
                        1,
                        "replicas",
                        pods,
                        "readyReplicas",
                        pods,
                        "availableReplicas",
                        pods,
                        "updatedReplicas",
                        pods));
        return live;
    }

    private static Map<String, @Nullable Object> object(
            String version, String kind, String namespace, String name, String field, Object value) {
        return Json.object(
                "apiVersion",
                version,
                "kind",
                kind,
                "metadata",
                Json.object("name", name, "namespace", namespace, field, value));
    }
}
