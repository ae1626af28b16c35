package dev.statefulstack.internal.plan.diff;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.text.redact.Redactor;
import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.ScalarNode;
import dev.statefulstack.internal.text.values.Quantities;
import dev.statefulstack.tree.Position;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Finds the fields in which two versions of an object differ. Maps have no order. Lists have one, since Kubernetes compares templates
 * byte by byte (pkg/controller/history EqualRevision); items that have names are compared by name, so that one more
 * variable is one difference.
 */
public final class Comparison {
    /** The field that identifies a list's items, by the list's key, as in the patch merge keys of k8s.io/api. */
    private static final Map<String, String> NAMES = new LinkedHashMap<>();

    static {
        for (String list : List.of(
                "containers",
                "initContainers",
                "env",
                "volumes",
                "volumeClaimTemplates",
                "imagePullSecrets",
                "metrics")) {
            NAMES.put(list, "name");
        }
        NAMES.put("volumeMounts", "mountPath");
        NAMES.put("hostAliases", "ip");
    }

    /** Every string below these keys is a resource quantity. */
    private static final List<String> QUANTITIES =
            List.of("limits", "requests", "capacity", "sizeLimit", "hard", "podFixed", "divisor", "target");

    private final List<Difference> found = new ArrayList<>();
    private final List<Difference> kept = new ArrayList<>();

    /** Whether templates are compared byte by byte, so that the notation of a quantity matters (EqualRevision). */
    private final boolean byBytes;

    private final Redactor redactor;

    private Comparison(boolean byBytes, Redactor redactor) {
        this.redactor = redactor;
        this.byBytes = byBytes;
    }

    public static Comparison of(Document before, Document after) {
        if (TreeEquality.isUnchanged(before, after)) {
            return new Comparison(false, Redactor.of(List.of()));
        }
        MapNode old = Defaults.of(before);
        MapNode now = Defaults.over(before, after);
        Comparison comparison = new Comparison(
                List.of("StatefulSet", "DaemonSet").contains(after.kind()), Redactor.of(List.of(old, now)));
        comparison.maps(List.of(), old, now);
        return comparison;
    }

    /** The fields that {@code kubectl apply} changes in what is stored. */
    public List<Difference> found() {
        return found;
    }

    /** The defaulted fields that keep their stored value, although a new object would get a different default. */
    public List<Difference> kept() {
        return kept;
    }

    private void maps(List<String> path, MapNode before, MapNode after) {
        for (MapNode.Entry entry : before.entries()) {
            values(
                    with(path, entry.key().text()),
                    entry.value(),
                    after.get(entry.key().text()),
                    before,
                    after);
        }
        for (MapNode.Entry entry : after.entries()) {
            if (before.get(entry.key().text()) == null) {
                values(with(path, entry.key().text()), null, entry.value(), before, after);
            }
        }
    }

    private void values(
            List<String> path, @Nullable Node before, @Nullable Node after, Node parentBefore, Node parentAfter) {
        if (isKept(path, before, after)) {
            if (before != null && after != null && !Values.show(before).equals(Values.show(after))) {
                kept.add(difference(path, before, after, parentBefore, parentAfter, false));
            }
        } else if (before instanceof MapNode old && after instanceof MapNode now) {
            maps(path, old, now);
        } else if (before instanceof ListNode old && after instanceof ListNode now) {
            lists(path, old, now);
        } else if (!sameScalar(path, before, after)) {
            found.add(difference(path, before, after, parentBefore, parentAfter, false));
        }
    }

    private void lists(List<String> path, ListNode before, ListNode after) {
        String key = path.getLast();
        Map<String, Node> old = byName(key, before);
        Map<String, Node> now = byName(key, after);
        if (old == null || now == null) {
            positions(path, before, after);
            return;
        }
        for (Map.Entry<String, Node> entry : old.entrySet()) {
            values(with(path, "[" + entry.getKey() + "]"), entry.getValue(), now.get(entry.getKey()), before, after);
        }
        for (Map.Entry<String, Node> entry : now.entrySet()) {
            if (!old.containsKey(entry.getKey())) {
                values(with(path, "[" + entry.getKey() + "]"), null, entry.getValue(), before, after);
            }
        }
        List<String> common = new ArrayList<>(old.keySet());
        common.retainAll(now.keySet());
        List<String> commonNow = new ArrayList<>(now.keySet());
        commonNow.retainAll(old.keySet());
        if (!common.equals(commonNow)) {
            found.add(difference(path, before, after, before, after, true));
        }
    }

    /** Compares items without a merge key by position if the lists have the same length, otherwise as a whole. */
    private void positions(List<String> path, ListNode before, ListNode after) {
        if (before.items().size() == after.items().size() && before.hasOnlyMaps() && after.hasOnlyMaps()) {
            for (int i = 0; i < before.items().size(); i++) {
                values(
                        with(path, "[" + i + "]"),
                        before.items().get(i),
                        after.items().get(i),
                        before,
                        after);
            }
            return;
        }
        Comparison items = new Comparison(byBytes, redactor);
        boolean same = before.items().size() == after.items().size();
        for (int i = 0; same && i < before.items().size(); i++) {
            items.values(path, before.items().get(i), after.items().get(i), before, after);
            same = items.found.isEmpty();
        }
        if (!same) {
            found.add(difference(path, before, after, before, after, false));
        }
    }

    /**
     * The items by name; null where the list has no names, or a name twice.
     *
     * @param key of the list
     */
    public static @Nullable Map<String, Node> byName(String key, ListNode list) {
        Map<String, Node> items = new LinkedHashMap<>();
        for (Node item : list.items()) {
            String name = item instanceof MapNode map ? name(key, map) : "";
            if (name.isEmpty() || items.put(name, item) != null) {
                return null;
            }
        }
        return items;
    }

    private static String name(String list, MapNode item) {
        if (list.equals("ports")) {
            return text(item.get(item.get("containerPort") == null ? "port" : "containerPort"))
                    + (item.get("protocol") instanceof ScalarNode protocol
                                    && !protocol.text().equals("TCP")
                            ? "/" + protocol.text()
                            : "");
        }
        String key = NAMES.get(list);
        if (key == null) {
            return "";
        }
        String own = text(item.get(key));
        return own.isEmpty() && item.get("metadata") instanceof MapNode metadata ? text(metadata.get(key)) : own;
    }

    private static String text(@Nullable Node node) {
        return node instanceof ScalarNode scalar ? scalar.text() : "";
    }

    /**
     * A defaulted value stays if neither version sets the field, even if the default would now be different. So does a
     * service account, which the API server also stores in the deprecated field.
     */
    private static boolean isKept(List<String> path, @Nullable Node before, @Nullable Node after) {
        return (KindDefaults.isDefaulted(before) && (after == null || KindDefaults.isDefaulted(after)))
                || (after == null && path.getLast().equals("serviceAccountName"));
    }

    private boolean sameScalar(List<String> path, @Nullable Node before, @Nullable Node after) {
        if (!(before instanceof ScalarNode old) || !(after instanceof ScalarNode now)) {
            return false;
        }
        if (old.kind() == now.kind() && old.text().equals(now.text())) {
            return true;
        }
        if (Collections.disjoint(path, QUANTITIES)) {
            return false;
        }
        boolean asText = byBytes && path.size() > 1 && path.get(1).equals("template");
        return asText
                ? Quantities.hasSameCanonicalForm(old.text(), now.text())
                : Quantities.isEqual(old.text(), now.text());
    }

    private Difference difference(
            List<String> path,
            @Nullable Node before,
            @Nullable Node after,
            Node parentBefore,
            Node parentAfter,
            boolean order) {
        return new Difference(
                path, before, after, place(before, parentBefore), place(after, parentAfter), order, redactor);
    }

    private static Position place(@Nullable Node node, Node parent) {
        return node == null || node.position().equals(Position.NONE) ? parent.position() : node.position();
    }

    private static List<String> with(List<String> path, String step) {
        List<String> longer = new ArrayList<>(path);
        longer.add(step);
        return longer;
    }
}
