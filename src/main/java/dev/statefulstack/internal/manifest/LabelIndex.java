package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.model.Labels;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Finds the objects that a selector matches, without reading those that it does not. */
public final class LabelIndex<T> {
    private record Labelled<T>(T object, Map<String, String> labels) {}

    private final Map<String, List<Labelled<T>>> byLabel = new HashMap<>();

    /** Adds an object with its labels, or with those of its pods. */
    public void add(String namespace, Map<String, String> labels, T object) {
        Labelled<T> labelled = new Labelled<>(object, labels);
        for (Map.Entry<String, String> label : labels.entrySet()) {
            Groups.add(byLabel, key(namespace, label), labelled);
        }
    }

    /** The first matches in the namespace, at most {@code limit}, in the order of {@link #add}; none for an empty selector. */
    public List<T> selectedBy(String namespace, Map<String, String> selector, int limit) {
        List<Labelled<T>> candidates = List.of();
        int fewest = Integer.MAX_VALUE;
        for (Map.Entry<String, String> label : Labels.withoutState(selector).entrySet()) {
            List<Labelled<T>> some = byLabel.getOrDefault(key(namespace, label), List.of());
            if (some.size() < fewest) {
                fewest = some.size();
                candidates = some;
            }
        }
        List<T> selected = new ArrayList<>();
        for (int i = 0; i < candidates.size() && selected.size() < limit; i++) {
            if (Workload.selects(selector, candidates.get(i).labels())) {
                selected.add(candidates.get(i).object());
            }
        }
        return selected;
    }

    private static String key(String namespace, Map.Entry<String, String> label) {
        return namespace + "/" + label.getKey() + "=" + label.getValue();
    }
}
