package dev.statefulstack.internal.ops.apply;

import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.ops.cluster.Kube;
import dev.statefulstack.internal.ops.cluster.WorkloadStatus;
import dev.statefulstack.internal.text.yaml.YamlReader;
import dev.statefulstack.plan.Quantities;
import dev.statefulstack.tree.ListNode;
import dev.statefulstack.tree.MapNode;
import dev.statefulstack.tree.Node;
import dev.statefulstack.tree.ScalarNode;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * What a kubectl call must leave in the cluster, derived from its arguments. It is created before the call, because a deletion
 * and a restart show only in comparison with the former objects.
 */
final class CallEffect {
    /** Whether the cluster shows the effect. */
    enum State {
        PRESENT,
        /** The API server has accepted a deletion, and the object is terminating. */
        UNDER_WAY,
        MISSING
    }

    private static final String[] RESTARTED_AT = {"spec", "template", "metadata", "annotations", Restart.STAMP};

    private final Kube kube;
    private final String namespace;
    private final String verb;
    private final List<String> objects = new ArrayList<>();
    private final Map<String, String> options = new HashMap<>();

    /** The labels or annotations that it sets. */
    private final Map<String, String> pairs = new HashMap<>();

    private final List<Document> before;

    CallEffect(Kube kube, String namespace, List<String> arguments) {
        this.kube = kube;
        this.namespace = namespace;
        int first = arguments.get(0).equals("rollout") ? 2 : 1;
        verb = arguments.get(first - 1);
        for (int i = first; i < arguments.size(); i++) {
            String[] parts = arguments.get(i).split("=", 2);
            if (parts[0].equals("-l") || parts[0].equals("-p")) {
                options.put(parts[0].equals("-l") ? "--selector" : "--patch", arguments.get(++i));
            } else if (parts[0].startsWith("-")) {
                options.put(parts[0], parts.length == 2 ? parts[1] : "true");
            } else if (parts.length == 2) {
                pairs.put(parts[0], parts[1]);
            } else {
                objects.add(parts[0]);
            }
        }
        before = verb.equals("delete") || verb.equals("restart") ? read() : List.of();
    }

    /** Whether the call only reads, so that its exit code is its result. */
    boolean isRead() {
        return verb.equals("get") || verb.equals("describe");
    }

    /** Reads the cluster. */
    State state() {
        List<Document> now = read();
        if (verb.equals("delete")) {
            return deletion(now);
        }
        boolean isPresent = option("--for").equals("delete")
                ? now.isEmpty()
                : now.size() >= Math.max(1, named()) && now.stream().allMatch(this::shows);
        return isPresent ? State.PRESENT : State.MISSING;
    }

    private List<Document> read() {
        List<String> words = new ArrayList<>(objects);
        if (!option("--selector").isEmpty()) {
            words.add("--selector=" + option("--selector"));
        }
        return kube.get(namespace, words.toArray(String[]::new));
    }

    /** Returns how many objects it names, as {@code pod/a pod/b} or as {@code pod a b}. */
    private int named() {
        return objects.get(0).contains("/") ? objects.size() : objects.size() - 1;
    }

    private String option(String name) {
        return options.getOrDefault(name, "");
    }

    /** A controller may have created another object with the same name since. */
    private State deletion(List<Document> now) {
        List<String> uids = before.stream().map(Document::uid).toList();
        List<Document> left =
                now.stream().filter(object -> uids.contains(object.uid())).toList();
        if (!left.stream().allMatch(Members::isTerminating)) {
            return State.MISSING;
        }
        return left.isEmpty() || option("--wait").equals("false") ? State.PRESENT : State.UNDER_WAY;
    }

    private boolean shows(Document object) {
        MapNode root = object.root();
        return switch (verb) {
            case "create" -> true;
            case "scale" -> Nodes.text(root, "spec", "replicas").equals(option("--replicas"));
            case "label" -> Nodes.strings(root, "metadata", "labels").entrySet().containsAll(pairs.entrySet());
            case "annotate" ->
                Nodes.strings(root, "metadata", "annotations").entrySet().containsAll(pairs.entrySet());
            case "patch" -> isPatched(root);
            case "restart" ->
                before.stream()
                        .noneMatch(old -> Nodes.text(old.root(), RESTARTED_AT).equals(Nodes.text(root, RESTARTED_AT)));
            case "status" -> new WorkloadStatus(object).isComplete();
            case "wait" -> fulfills(object, option("--for"));
            default -> throw new IllegalArgumentException("the effect of kubectl " + verb + " is unknown");
        };
    }

    /** @param condition {@code condition=Ready} or <code>jsonpath={.status.replicas}=3</code> */
    private static boolean fulfills(Document object, String condition) {
        String[] parts = condition.split("=", -1);
        return parts[0].equals("condition")
                ? WorkloadStatus.hasCondition(object, parts[1])
                : Nodes.text(
                                object.root(),
                                parts[1].substring(2, parts[1].length() - 1).split("\\.", -1))
                        .equals(parts[2]);
    }

    private boolean isPatched(MapNode root) {
        MapNode wrapped = YamlReader.read("patch", "{\"patch\": " + option("--patch") + "}")
                .documents()
                .get(0)
                .root();
        if (!option("--type").equals("json")) {
            return has(root, Objects.requireNonNull(wrapped.get("patch")));
        }
        return Nodes.maps(wrapped, "patch").stream()
                .allMatch(replacement -> has(
                        at(root, Nodes.text(replacement, "path")), Objects.requireNonNull(replacement.get("value"))));
    }

    private static @Nullable Node at(MapNode root, String pointer) {
        Node node = root;
        for (String key : pointer.substring(1).split("/", -1)) {
            node = node instanceof ListNode list
                    ? list.items().stream()
                            .skip(Integer.parseInt(key))
                            .findFirst()
                            .orElse(null)
                    : Nodes.find(node, key);
        }
        return node;
    }

    /** The API server stores a quantity in its canonical form, such as 1Ti for 1024Gi. */
    private static boolean has(@Nullable Node live, Node patch) {
        if (patch instanceof MapNode map) {
            return map.entries().stream()
                    .allMatch(entry -> has(Nodes.find(live, entry.key().text()), entry.value()));
        }
        ScalarNode wanted = (ScalarNode) patch;
        if (wanted.kind() == ScalarNode.Kind.NULL) {
            return live == null;
        }
        return live instanceof ScalarNode value
                && (value.text().equals(wanted.text()) || Quantities.isEqual(value.text(), wanted.text()));
    }
}
