package dev.statefulstack.internal.model.resources;

import dev.statefulstack.internal.text.tree.MapNode;
import java.util.Comparator;

/** Sorts user-defined keys by name, because the iteration order of {@code Map.of} differs between JVM runs. */
final class KeyOrder implements Comparator<MapNode.Entry> {
    static final KeyOrder INSTANCE = new KeyOrder();

    private KeyOrder() {}

    @Override
    public int compare(MapNode.Entry one, MapNode.Entry other) {
        return one.key().text().compareTo(other.key().text());
    }
}
