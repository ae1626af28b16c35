package dev.statefulstack.sweep;

import static dev.statefulstack.sweep.Store.text;

import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.Timer;
import dev.statefulstack.internal.text.values.Lists;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/**
 * kubectl and a cluster in memory, with a clock that moves only while a command waits. It is fast enough for thousands of runs.
 * {@code ApplyClusterTest} checks the same commands against a real control plane.
 *
 * <p>It is the only fake cluster of the tests. They {@link #install} manifests, {@link #edit} objects, and prescribe {@link #answers}.
 */
public final class SimulatedCluster implements Kube, Timer {
    static final Result OVER_BUDGET = error(
            "Error from server (TooManyRequests): Cannot evict pod as it would violate the pod's disruption budget.");

    static final Result NO_CONTAINER = error("error: unable to upgrade connection: container not found");

    final Store store;
    final Servers servers;
    final Controllers controllers;
    final Witness witness;
    final Admission admission = new Admission();
    final Detached detached = new Detached();

    private final Overrides overrides = new Overrides();
    private final List<List<String>> calls = new ArrayList<>();
    private final Map<String, SimulatedCluster> otherNamespaces = new TreeMap<>();
    private UnaryOperator<String> printing;
    private Duration now = Duration.ZERO;

    public SimulatedCluster() {
        this(Store.NAMESPACE);
    }

    public SimulatedCluster(String namespace) {
        this(new Store(namespace), null, RolloutBehavior.BEFORE_1_37);
    }

    SimulatedCluster(RolloutBehavior rollouts) {
        this(new Store(Store.NAMESPACE), null, rollouts);
    }

    private SimulatedCluster(Store store, Servers original, RolloutBehavior rollouts) {
        this.store = store;
        servers = original == null ? new Servers(store) : original.copy(store);
        controllers = new Controllers(store, servers, rollouts);
        witness = new Witness(store, servers);
    }

    /** Returns a cluster with the same objects, and no history. */
    SimulatedCluster copy() {
        return new SimulatedCluster(store.copy(), servers, controllers.rollouts());
    }

    /** Returns the part of this cluster that answers the calls for a namespace. Before the first request for it, this part does. */
    public SimulatedCluster namespace(String name) {
        return name.equals(store.namespace)
                ? this
                : otherNamespaces.computeIfAbsent(name, _ -> new SimulatedCluster(name));
    }

    /** Stores the objects without a call, in place of those with their names, and lets their pods become ready. */
    public SimulatedCluster install(String yaml) {
        List<ObjectNode> objects = Store.parse(yaml);
        objects.forEach(store::create);
        if (objects.stream().anyMatch(object -> text(object, "/kind").matches("StatefulSet|Deployment"))) {
            settle();
        }
        return this;
    }

    /** Lets the controllers create the missing pods, and make them ready. */
    public void settle() {
        controllers.tick();
        controllers.tick();
    }

    /** Returns the stored objects whose key, such as {@code pod/db-0}, matches. Changes to them take effect. */
    public List<ObjectNode> objects(String keys) {
        Pattern pattern = Pattern.compile(keys);
        return store.objects.entrySet().stream()
                .filter(entry -> pattern.matcher(entry.getKey()).matches())
                .map(Map.Entry::getValue)
                .toList();
    }

    /** Applies a merge patch, in YAML, to the {@link #objects}. The controllers react only when time passes. */
    public SimulatedCluster edit(String keys, String patch) {
        objects(keys).forEach(object -> Store.merged(object, Store.parse(patch).getFirst()));
        return this;
    }

    /** Removes the {@link #objects} without a call. */
    public SimulatedCluster remove(String keys) {
        objects(keys).forEach(object -> store.objects.remove(Store.key(object)));
        return this;
    }

    /** Gives the calls in which the pattern is found these results in turn, and then the last one again. They have no effect. */
    public SimulatedCluster answers(String pattern, Result... results) {
        overrides.put(pattern, List.of(results));
        return this;
    }

    /** Makes the calls in which the pattern is found print this. */
    public SimulatedCluster answers(String pattern, String out) {
        return answers(pattern, ok(out));
    }

    /** Replaces the simulated servers with a function from {@code POD: COMMAND} to its output, except for {@link #answers}. */
    public SimulatedCluster serversPrint(UnaryOperator<String> output) {
        printing = output;
        return this;
    }

    /** Returns the command lines since the last {@link #forgetCalls}. */
    public synchronized List<String> calls() {
        return calls.stream().map(words -> String.join(" ", words)).toList();
    }

    public synchronized void forgetCalls() {
        calls.clear();
    }

    public static Result ok(String out) {
        return new Result(0, out, "");
    }

    public static Result error(String message) {
        return new Result(1, "", message);
    }

    private static Result notFound(String key) {
        return error("Error from server (NotFound): " + key + " not found");
    }

    @Override
    public synchronized Duration now() {
        return now;
    }

    @Override
    public synchronized void sleep(Duration duration) {
        now = now.plus(duration);
        controllers.tick();
        otherNamespaces.values().forEach(other -> other.sleep(duration));
    }

    /** Runs nothing in the background, so that a slow machine makes the same calls as a fast one. */
    @Override
    public Runnable every(Duration period, Runnable task) {
        return () -> {};
    }

    @Override
    public synchronized Result run(Duration timeout, String input, List<String> words) {
        calls.add(words);
        return answer(words, input);
    }

    private Result answer(List<String> words, String input) {
        Arguments call = new Arguments(words);
        if (Batches.isOne(call)) {
            return Batches.run(words, single -> answer(single, ""));
        }
        SimulatedCluster part =
                otherNamespaces.isEmpty() ? this : otherNamespaces.getOrDefault(namespaceOf(call, input), this);
        return overrides.next(words).orElseGet(() -> part.simulate(call, input));
    }

    private static String namespaceOf(Arguments call, String input) {
        return call.option("-f").equals("-")
                ? text(Store.parse(input).getFirst(), "/metadata/namespace")
                : call.option("--namespace");
    }

    private Result simulate(Arguments call, String input) {
        Result ofPreflight = admission.answer(store, call, input);
        if (ofPreflight != null) {
            return ofPreflight;
        }
        return switch (call.verb) {
            case "version" -> ok("Server Version: v" + controllers.rollouts().kubernetes + ".0");
            case "config" -> ok("https://simulated.example.com");
            case "get", "describe" -> JobPods.areSelected(call) ? ok(JobPods.printed(store)) : get(call, input);
            case "logs" ->
                store.objects.containsKey(call.words.getFirst())
                        ? ok(servers.catalog())
                        : notFound(call.words.getFirst());
            case "apply" -> apply(call, input);
            case "create" ->
                call.option("--raw").isEmpty()
                        ? create(call, input)
                        : evict(Store.parse(input).getFirst());
            case "replace" ->
                Store.parse(input).stream()
                        .map(this::replace)
                        .reduce((one, next) -> one.isSuccess() ? next : one)
                        .orElseThrow();
            case "exec" -> exec(call, input);
            case "delete" -> delete(call);
            case "wait", "status" -> await(call);
            default -> change(call, input);
        };
    }

    private Result get(Arguments call, String input) {
        List<String> keys = input.isEmpty()
                ? call.keys(store)
                : Store.parse(input).stream().map(Store::key).toList();
        List<ObjectNode> found = new ArrayList<>();
        for (String key : keys) {
            ObjectNode object = store.objects.get(key);
            if (object != null) {
                found.add(object);
            } else if (call.option("--ignore-not-found").isEmpty()) {
                return notFound(key);
            }
        }
        String format = call.option("-o");
        return ok(
                format.equals("yaml")
                        ? Wire.list(found)
                        : found.stream()
                                .map(object -> printed(object, format) + (format.endsWith(" {end}") ? "" : "\n"))
                                .collect(Collectors.joining()));
    }

    private static String printed(ObjectNode object, String format) {
        if (format.equals("yaml")) {
            return "---\n" + object;
        } else if (format.startsWith("go-template")) {
            return String.join("\n", object.path("data").propertyNames());
        } else if (format.contains("capacity.storage")) {
            return text(object, "/status/capacity/storage");
        } else if (format.contains("passphrase-copied")) {
            return Store.name(object) + "="
                    + text(object, "/metadata/annotations/statefulstack.dev~1passphrase-copied");
        } else if (format.contains("{.data.tls\\.crt};")) {
            return String.join(
                    ";", Store.name(object), text(object, "/data/tls.crt"), text(object, "/data/ca.crt"), " ");
        } else if (format.contains("metadata.uid")) {
            return text(object, "/metadata/uid");
        } else if (format.contains("creationTimestamp")) {
            return text(object, "/metadata/creationTimestamp");
        }
        String version = text(object, "/apiVersion");
        return Store.key(object).replace("/", version.contains("/") ? "." + version.split("/", -1)[0] + "/" : "/");
    }

    private Result apply(Arguments call, String input) {
        StringBuilder out = new StringBuilder();
        StringBuilder err = new StringBuilder();
        for (ObjectNode manifest : Store.parse(input)) {
            ObjectNode old = store.objects.get(Store.key(manifest));
            if (Store.changesImmutableField(old, manifest)) {
                err.append("The ").append(Store.key(manifest)).append(" is invalid: field is immutable\n");
                continue;
            }
            boolean isServerSide = !call.option("--server-side").isEmpty();
            if (!isServerSide && manifest.toString().length() > Store.ANNOTATION_BYTES) {
                err.append("The ").append(Store.key(manifest)).append(" is invalid: metadata.annotations: Too long\n");
                continue;
            }
            if (call.words.contains("set-last-applied")) {
                ObjectNode now = old.deepCopy();
                now.withObject("/metadata/annotations").put(Store.LAST_APPLIED, manifest.toString());
                store.update(old, now);
            } else if (!call.onlyReads()) {
                write(old, isServerSide ? Store.appliedOnServer(manifest) : Store.applied(old, manifest));
            }
            out.append(printed(manifest, "name")).append('\n');
        }
        return new Result(err.length() == 0 ? 0 : 1, out.toString(), err.toString());
    }

    private void write(ObjectNode old, ObjectNode now) {
        witness.writes(old, now);
        if (old == null) {
            store.create(now);
        } else {
            store.update(old, now);
        }
    }

    private Result create(Arguments call, String input) {
        List<ObjectNode> objects = Store.parse(input);
        if (input.isEmpty()) {
            ObjectNode cronJob = store.objects.get(call.option("--from"));
            ObjectNode job = ((ObjectNode) cronJob.at("/spec/jobTemplate"))
                    .deepCopy()
                    .put("apiVersion", "batch/v1")
                    .put("kind", "Job");
            job.withObject("/metadata")
                    .put("name", call.words.get(1))
                    .putArray("ownerReferences")
                    .addObject()
                    .put("name", Store.name(cronJob));
            objects = List.of(job);
        }
        for (ObjectNode object : objects) {
            if (store.objects.containsKey(Store.key(object))) {
                return error("Error from server (AlreadyExists): " + Store.key(object) + " already exists");
            }
            write(null, object);
        }
        return ok(printed(objects.getFirst(), call.option("-o")));
    }

    /** Evicts a pod as a drain does, if all pods of its stack are ready. */
    void drain(String name) {
        ObjectNode pod = store.objects.get("pod/" + name);
        if (pod != null
                && store.all("pod").stream()
                        .filter(each -> Store.stack(each).equals(Store.stack(pod)))
                        .allMatch(Controllers::isReady)) {
            store.objects.remove(Store.key(pod));
        }
    }

    /** Each StatefulSet has a PodDisruptionBudget for one pod. */
    private Result evict(ObjectNode eviction) {
        String key = "pod/" + Store.name(eviction);
        ObjectNode pod = store.objects.get(key);
        if (pod == null) {
            return notFound(key);
        }
        if (!text(pod, "/metadata/uid").equals(text(eviction, "/deleteOptions/preconditions/uid"))) {
            return error("Error from server (Conflict): the UID in the precondition does not match");
        }
        ObjectNode set = store.objects.get("statefulset/" + text(pod, "/metadata/ownerReferences/0/name"));
        if (Controllers.isReady(pod)
                && !Controllers.pods(set).stream()
                        .allMatch(each -> Controllers.isReady(store.objects.get("pod/" + each)))) {
            return OVER_BUDGET;
        }
        witness.stops(pod);
        store.objects.remove(key);
        return ok("{}");
    }

    private Result replace(ObjectNode now) {
        ObjectNode old = store.objects.get(Store.key(now));
        if (old == null) {
            return notFound(Store.key(now));
        }
        String version = text(now, "/metadata/resourceVersion");
        if (!version.isEmpty() && !version.equals(text(old, "/metadata/resourceVersion"))) {
            return error("Error from server (Conflict): the object has been modified");
        }
        write(old, now);
        return ok("changed");
    }

    private Result change(Arguments call, String input) {
        Result result = ok("");
        for (String key : call.keys(store)) {
            if (!store.objects.containsKey(key)) {
                return notFound(key);
            }
            ObjectNode now = store.objects.get(key).deepCopy();
            switch (call.verb) {
                case "scale" -> now.withObject("/spec").put("replicas", Integer.parseInt(call.option("--replicas")));
                case "restart" ->
                    now.withObject("/spec/template/metadata/annotations")
                            .put("kubectl.kubernetes.io/restartedAt", store.time());
                case "label", "annotate" ->
                    call.words.stream()
                            .filter(word -> word.contains("="))
                            .map(word -> word.split("=", 2))
                            .forEach(pair -> now.withObject(
                                            call.verb.equals("label") ? "/metadata/labels" : "/metadata/annotations")
                                    .put(pair[0], pair[1]));
                case "patch" -> {
                    JsonNode patch = Store.JSON.readTree(input.isEmpty() ? call.option("-p") : input);
                    if (text(patch, "/0/op").equals("replace")) {
                        for (JsonNode each : patch) {
                            String path = text(each, "/path");
                            int last = path.lastIndexOf('/');
                            now.withObject(path.substring(0, last)).set(path.substring(last + 1), each.get("value"));
                        }
                    } else if (patch.isArray()
                            && !now.at(text(patch, "/0/path")).equals(patch.at("/0/value"))) {
                        // The lock tests its holder.
                        return error("The request is invalid");
                    }
                    Store.merged(now, patch);
                }
                default -> throw new AssertionError("kubectl " + call.verb + " is not simulated");
            }
            result = replace(now);
            new Volumes(store).collect();
        }
        return result;
    }

    private Result delete(Arguments call) {
        for (String key : call.keys(store)) {
            if (store.objects.containsKey(key)) {
                boolean keepsPods = call.option("--cascade").equals("orphan");
                witness.deletes(store.objects.get(key), keepsPods);
                if (key.startsWith("statefulset/") && !keepsPods) {
                    Controllers.pods(store.objects.get(key)).forEach(pod -> store.objects.remove("pod/" + pod));
                }
                if (key.startsWith("persistentvolumeclaim/")) {
                    store.objects.get(key).withObject("/metadata").put("deletionTimestamp", store.time());
                } else {
                    store.objects.remove(key);
                }
                new Volumes(store).collect();
            } else if (call.option("--ignore-not-found").isEmpty()) {
                return notFound(key);
            }
        }
        for (ObjectNode map : Lists.concat(store.all("configmap"), store.all("networkpolicy"))) {
            // The garbage collector.
            if (text(map, "/metadata/ownerReferences/0/kind").equals("Job")
                    && !store.objects.containsKey("job/" + text(map, "/metadata/ownerReferences/0/name"))) {
                store.objects.remove(Store.key(map));
            }
        }
        return ok("deleted");
    }

    private Result exec(Arguments call, String input) {
        ObjectNode pod = store.objects.get("pod/" + call.words.getFirst());
        if (pod == null || !servers.runs(Store.name(pod))) {
            return NO_CONTAINER;
        }
        if (printing != null) {
            return ok(printing.apply(Store.name(pod) + ": " + call.command));
        }
        return detached.exec(pod, call.command, now, command -> {
            witness.runs(pod, command);
            String evidence = new Evidence(store, servers).answer(pod, command);
            return evidence == null ? servers.exec(pod, command, input) : ok(evidence);
        });
    }

    private Result await(Arguments call) {
        sleep(Duration.ofSeconds(1));
        for (String key : call.keys(store)) {
            ObjectNode object = store.objects.get(key);
            boolean holds;
            if (object == null || call.option("--for").equals("delete")) {
                holds = object == null && call.option("--for").equals("delete");
            } else if (call.verb.equals("wait")) {
                holds = text(object, "/status/conditions/0/status").equals("True");
            } else if (text(object, "/spec/updateStrategy/type").equals("OnDelete")) {
                return error("error: rollout status is only available for RollingUpdate strategy type");
            } else {
                holds = Stream.of("readyReplicas", "updatedReplicas")
                        .allMatch(field -> text(object, "/status/" + field).equals(text(object, "/spec/replicas")));
            }
            if (!holds) {
                return error("error: timed out waiting for the condition");
            }
        }
        return ok("condition met");
    }
}
