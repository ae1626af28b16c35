package dev.statefulstack.sequence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.dataformat.yaml.YAMLMapper;

/** Judges one stack by its Kubernetes objects and its servers, without the product's code. */
record StackState(Installation installation, String name) {
    private static final YAMLMapper YAML = new YAMLMapper();
    private static final String STOPPED_REPLICAS = "/metadata/annotations/statefulstack.dev~1stopped-replicas";
    private static final Map<String, List<JsonNode>> WORKLOADS = new ConcurrentHashMap<>();

    /** Returns why the stack is neither healthy nor stopped on purpose; empty if it is. */
    List<String> problems() {
        List<String> problems = new ArrayList<>(installation.membershipProblems(name));
        if (objects("statefulset").isEmpty()) {
            problems.add(name + " has no StatefulSet");
        }
        for (JsonNode set : objects("statefulset")) {
            int ready = set.at("/status/readyReplicas").asInt(0);
            String applied = text(set, "/metadata/annotations/kubectl.kubernetes.io~1last-applied-configuration");
            if (ready != replicas(set) || !applied.contains("\"replicas\":" + ready + ",")) {
                problems.add(name(set) + " has " + ready + " ready pods");
            }
        }
        return problems;
    }

    /** Returns how the stack differs from its declaration. */
    List<String> differences(Declaration declared) {
        List<String> differences = new ArrayList<>();
        Map<String, JsonNode> live = new TreeMap<>();
        Stream.of("statefulset", "deployment", "cronjob")
                .flatMap(kind -> objects(kind).stream())
                .forEach(object -> live.put(id(object), object));
        for (JsonNode wanted : wanted(declared)) {
            JsonNode found = live.remove(id(wanted));
            if (found == null
                    || !contains(found.path("spec"), wanted.path("spec"))
                    || !found.at(STOPPED_REPLICAS).equals(wanted.at(STOPPED_REPLICAS))) {
                differences.add(id(wanted) + " is not as declared");
            }
            for (JsonNode template : wanted.at("/spec/volumeClaimTemplates")) {
                pods(wanted)
                        .flatMap(pod -> claim(pod).stream())
                        .filter(claim -> !fits(claim, template))
                        .forEach(claim -> differences.add(id(claim) + " differs from its template"));
            }
        }
        live.keySet().forEach(id -> differences.add(id + " is not declared"));
        return differences;
    }

    /** Whether the servers have a later version than the declaration. */
    boolean isNewerThan(Declaration declared) {
        return wantedSets(declared)
                .anyMatch(wanted -> objects("statefulset").stream()
                        .anyMatch(set ->
                                id(set).equals(id(wanted)) && Arrays.compare(version(set), version(wanted)) > 0));
    }

    /** Whether the declaration changes at most one setting. */
    boolean isOneEditFrom(Declaration declared) {
        return declared.subject().settings().stream()
                .flatMap(setting -> setting.values().stream().map(value -> declared.with(setting.name(), value)))
                .anyMatch(former -> differences(former).isEmpty());
    }

    /** Returns how many members the declaration adds; negative if it removes some. */
    int growthTo(Declaration declared) {
        return wantedSets(declared).mapToInt(StackState::size).sum()
                - objects("statefulset").stream().mapToInt(StackState::size).sum();
    }

    private static int size(JsonNode set) {
        return set.at(STOPPED_REPLICAS).asInt(replicas(set));
    }

    private static int[] version(JsonNode set) {
        return Stream.of(text(set, "/spec/template/spec/containers/0/image")
                        .replaceFirst(".*:[a-z]*", "")
                        .split("\\D+"))
                .mapToInt(Integer::parseInt)
                .toArray();
    }

    private Stream<JsonNode> wantedSets(Declaration declared) {
        return wanted(declared).stream().filter(each -> text(each, "/kind").equals("StatefulSet"));
    }

    private List<JsonNode> wanted(Declaration declared) {
        return WORKLOADS.computeIfAbsent(installation.manifests(declared), StackState::workloads).stream()
                .filter(each -> isOurs(name(each)))
                .toList();
    }

    /** Returns what only an unfinished operation may have. The Lease of a killed command expires. */
    List<String> leftovers() {
        List<String> left = new ArrayList<>(installation.temporarySettings(name));
        Stream.of("configmap", "secret", "pod", "job", "persistentvolumeclaim")
                .flatMap(kind -> objects(kind).stream())
                // Kubernetes deletes a Job with a time to live.
                .filter(object -> !object.path("spec").has("ttlSecondsAfterFinished"))
                .filter(object -> name(object).startsWith("statefulstack-")
                        || object.path("metadata").has("deletionTimestamp")
                        || object.at("/metadata/finalizers").toString().contains("statefulstack"))
                .forEach(object -> left.add(id(object)));
        objects("statefulset").stream()
                .filter(set -> text(set, "/spec/updateStrategy/type").equals("OnDelete")
                        || set.path("metadata").toString().contains("held-rollout"))
                .forEach(set -> left.add("the hold of " + id(set)));
        installation.objects("persistentvolume").stream()
                .filter(volume -> isOurs(text(volume, "/spec/claimRef/name"))
                        && text(volume, "/spec/persistentVolumeReclaimPolicy").equals("Retain"))
                .forEach(volume -> left.add("the retained " + id(volume)));
        return left;
    }

    List<String> members() {
        return objects("statefulset").stream().flatMap(StackState::pods).toList();
    }

    /** Returns the UID of a member's PVC; empty if it has none. */
    String volume(String pod) {
        return claim(pod).map(claim -> text(claim, "/metadata/uid")).orElse("");
    }

    /** Returns a value that changes when a command begins to work on the stack. */
    List<String> fingerprint() {
        return Stream.of("statefulset", "configmap", "job")
                .flatMap(kind -> objects(kind).stream())
                .map(object -> text(object, "/metadata/resourceVersion"))
                .toList();
    }

    private Optional<JsonNode> claim(String pod) {
        return objects("persistentvolumeclaim").stream()
                .filter(claim -> name(claim).equals("data-" + pod))
                .findFirst();
    }

    private List<JsonNode> objects(String kind) {
        return installation.objects(kind).stream()
                .filter(object -> isOurs(name(object)))
                .map(JsonNode.class::cast)
                .toList();
    }

    private boolean isOurs(String object) {
        return ("-" + object + "-").contains("-" + name + "-");
    }

    private static List<JsonNode> workloads(String manifests) {
        return YAML.readerFor(JsonNode.class).<JsonNode>readValues(manifests).readAll().stream()
                .filter(object -> text(object, "/kind").matches("StatefulSet|Deployment|CronJob"))
                .toList();
    }

    /** A PVC may be larger, because a revert cannot take back an expansion. */
    private static boolean fits(JsonNode claim, JsonNode template) {
        String wanted = text(template, "/spec/storageClassName");
        return (wanted.isEmpty() || wanted.equals(text(claim, "/spec/storageClassName")))
                && gibibytes(claim) >= gibibytes(template);
    }

    private static int gibibytes(JsonNode claim) {
        return Integer.parseInt(text(claim, "/spec/resources/requests/storage").replace("Gi", ""));
    }

    /** The API server and kubectl add fields, and the API server omits empty values. */
    private static boolean contains(JsonNode live, JsonNode wanted) {
        if (live.isMissingNode() && wanted.toString().matches("\"\"|0|false")) {
            return true;
        } else if (wanted.isArray()) {
            return live.size() == wanted.size()
                    && IntStream.range(0, wanted.size()).allMatch(i -> contains(live.path(i), wanted.get(i)));
        }
        return wanted.isObject()
                ? wanted.properties().stream().allMatch(field -> contains(live.path(field.getKey()), field.getValue()))
                : live.equals(wanted);
    }

    private static Stream<String> pods(JsonNode set) {
        return IntStream.range(0, replicas(set))
                .mapToObj(i -> name(set) + "-" + (set.at("/spec/ordinals/start").asInt(0) + i));
    }

    private static int replicas(JsonNode set) {
        return set.at("/spec/replicas").asInt(1);
    }

    private static String id(JsonNode object) {
        return text(object, "/kind") + " " + name(object);
    }

    private static String name(JsonNode object) {
        return text(object, "/metadata/name");
    }

    private static String text(JsonNode object, String pointer) {
        return object.at(pointer).asString("");
    }
}
