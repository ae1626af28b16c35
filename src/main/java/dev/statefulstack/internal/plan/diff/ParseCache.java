package dev.statefulstack.internal.plan.diff;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** The trees of recently parsed objects. A procedure reads the same objects hundreds of times, and few change in between. */
public final class ParseCache {
    /** In characters. The trees take some times as many bytes. */
    public static final int CAPACITY = 4 << 20;

    private final Function<String, List<MapNode>> parser;

    /** The least recently used first. */
    private final Map<String, List<MapNode>> trees = new LinkedHashMap<>(256, 0.75f, true);

    private long size;

    public ParseCache(Function<String, List<MapNode>> parser) {
        this.parser = parser;
    }

    /** Returns what the parser returns. Secrets are not kept, because Maven's JVM outlives the command. */
    public synchronized List<MapNode> parse(String text) {
        List<MapNode> roots = trees.get(text);
        if (roots == null) {
            roots = parser.apply(text);
            if (roots.stream().noneMatch(root -> Nodes.text(root, "kind").equals("Secret"))) {
                keep(text, roots);
            }
        }
        return roots;
    }

    private void keep(String text, List<MapNode> roots) {
        trees.put(text, roots);
        size += text.length();
        for (Iterator<String> oldest = trees.keySet().iterator(); size > CAPACITY; oldest.remove()) {
            size -= oldest.next().length();
        }
    }
}
