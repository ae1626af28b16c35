package dev.statefulstack.internal.systems.cassandra;

import dev.statefulstack.internal.manifest.Document;
import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.ServerContainer;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A StatefulSet of Cassandra nodes, as read from manifests. */
public final class CassandraNode extends ServerContainer {
    private CassandraNode(Workload set, MapNode container) {
        super(set, container);
    }

    public static List<CassandraNode> in(List<Document> documents) {
        List<CassandraNode> nodes = new ArrayList<>();
        for (Workload set : Workload.statefulSetsIn(documents)) {
            for (MapNode container : set.serverCandidates()) {
                if (Nodes.text(container, "name").equals(CassandraModeler.CONTAINER)
                        || (set.document().isFromFile() && Cassandra.isNode(container))) {
                    nodes.add(new CassandraNode(set, container));
                }
            }
        }
        return nodes;
    }

    /** The variable's value, or the given default if it is not set. */
    public String env(String variable, String otherwise) {
        return variable(variable) == null ? otherwise : env(variable);
    }

    /** The value of a {@code cassandra.yaml} key that a system property overrides; empty if none does. */
    public String setting(String key) {
        String prefix = CassandraConfig.SETTING + key + "=";
        for (String option : env(CassandraConfig.EXTRA_OPTIONS).split("\\s+", -1)) {
            if (option.startsWith(prefix)) {
                return option.substring(prefix.length());
            }
        }
        return "";
    }

    public Document document() {
        return set().document();
    }

    public boolean isInSameNamespace(CassandraNode other) {
        return set().namespace().equals(other.set().namespace());
    }

    /** Whether the selector matches the pods. */
    public boolean isSelectedBy(Map<String, String> selector) {
        return Workload.selects(selector, set().podLabels());
    }
}
