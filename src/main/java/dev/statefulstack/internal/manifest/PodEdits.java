package dev.statefulstack.internal.manifest;

import dev.statefulstack.internal.text.tree.ListNode;
import dev.statefulstack.internal.text.tree.MapNode;
import dev.statefulstack.internal.text.tree.Node;
import dev.statefulstack.internal.text.tree.Trees;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** Returns modified copies of a workload's pod template and containers. */
public final class PodEdits {
    private PodEdits() {}

    /** Sets a field of the pods' spec. */
    public static Workload withField(Workload pods, String field, Node value) {
        Document document = pods.document();
        return new Workload(document.withRoot(document.root().withAt(value, "spec", "template", "spec", field)));
    }

    public static Workload withMainContainer(Workload pods, UnaryOperator<MapNode> change) {
        List<Node> containers = new ArrayList<>();
        pods.containers().forEach(each -> containers.add(pods.isMain(each) ? change.apply(each) : each));
        return withField(pods, "containers", new ListNode(containers));
    }

    /** Replaces a container's variable in its place, or appends it. */
    public static MapNode withVariable(MapNode container, MapNode variable) {
        Map<String, Node> all = new LinkedHashMap<>();
        Nodes.maps(container, "env").forEach(each -> all.put(Nodes.text(each, "name"), each));
        all.put(Nodes.text(variable, "name"), variable);
        return container.withEntry("env", new ListNode(List.copyOf(all.values())));
    }

    public static MapNode withVariable(MapNode container, String name, String value) {
        return withVariable(container, Trees.map("name", name, "value", value));
    }
}
