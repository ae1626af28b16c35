package dev.statefulstack.internal.lint.checks;

import dev.statefulstack.internal.manifest.Nodes;
import dev.statefulstack.internal.manifest.Workload;
import dev.statefulstack.internal.model.EnvReferences;
import dev.statefulstack.internal.text.tree.MapNode;
import java.util.HashMap;
import java.util.Map;

/**
 * Detects whether the pods of a StatefulSet have Erlang node names such as {@code rabbit@$(POD_NAME).rabbitmq-headless}.
 * Erlang nodes, including RabbitMQ's, connect to each other by these names, even without a peer list.
 */
final class ErlangNames {
    private ErlangNames() {}

    static boolean areUnder(String service, Workload set) {
        for (MapNode container : set.containers()) {
            Map<String, String> known = new HashMap<>();
            for (MapNode variable : Nodes.maps(container, "env")) {
                String value = Nodes.text(variable, "value");
                for (String reference : EnvReferences.in(value)) {
                    value = value.replace("$(" + reference + ")", known.getOrDefault(reference, "?"));
                }
                known.put(Nodes.text(variable, "name"), value);
                int at = value.indexOf('@');
                int dot = value.indexOf('.', at);
                if (at > 0 && dot > 0 && (value.substring(dot) + ".").startsWith("." + service + ".")) {
                    return true;
                }
            }
        }
        return false;
    }
}
