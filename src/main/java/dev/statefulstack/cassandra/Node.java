package dev.statefulstack.cassandra;

import dev.statefulstack.internal.model.manifest.Document;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.internal.model.manifest.ServerContainer;
import dev.statefulstack.internal.model.manifest.Workload;
import dev.statefulstack.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A StatefulSet of Cassandra nodes, as read from manifests. */
final class Node extends ServerContainer {
    private Node(Workload set, MapNode container) {
        super(set, container);
    }

    static List<Node> in(List<Document> documents) {
        List<Node> nodes = new ArrayList<>();
        for (Workload set : Workload.statefulSetsIn(documents)) {
            for (MapNode container : set.serverCandidates()) {
                if (Nodes.text(container, "name").equals(CassandraModeler.CONTAINER)
                        || (set.document().isFromFile() && Cassandra.isNode(container))) {
                    nodes.add(new Node(set, container));
                }
            }
        }
        return nodes;
    }

    /** The variable's value, or the given default if it is not set. */
    String env(String variable, String otherwise) {
        return variable(variable) == null ? otherwise : env(variable);
    }

    /** The value of a {@code cassandra.yaml} key that a system property overrides; empty if none does. */
    String setting(String key) {
        String prefix = CassandraConfig.SETTING + key + "=";
        for (String option : env(CassandraConfig.EXTRA_OPTIONS).split("\\s+", -1)) {
            if (option.startsWith(prefix)) {
                return option.substring(prefix.length());
            }
        }
        return "";
    }

    Document document() {
        return set().document();
    }

    boolean isInSameNamespace(Node other) {
        return set().namespace().equals(other.set().namespace());
    }

    /** Whether the selector matches the pods. */
    boolean isSelectedBy(Map<String, String> selector) {
        return Workload.selects(selector, set().podLabels());
    }
}
