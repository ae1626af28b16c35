package dev.statefulstack.internal.systems.postgresql.ops;

import dev.statefulstack.internal.manifest.Server;
import dev.statefulstack.internal.ops.health.Recovery;
import dev.statefulstack.internal.plan.action.KubectlText;
import dev.statefulstack.internal.systems.postgresql.Patroni;
import java.util.ArrayList;
import java.util.List;

/**
 * Promotes the survivor. Patroni does not promote it automatically if it lags by more than 1 MB, or if no other synchronous replica
 * confirms its position. Source: patroni/patroni patroni/ha.py is_healthiest_node.
 */
final class PatroniRecovery {
    private PatroniRecovery() {}

    static List<String> commands(Recovery.Loss loss) {
        List<Server> servers = Patroni.SPEC.servers(loss.set());
        if (servers.isEmpty() || loss.survivors().stream().anyMatch(loss.ready()::contains)) {
            return List.of();
        }
        String survivor = loss.survivor();
        String container = servers.getFirst().text("name");
        List<String> lines = new ArrayList<>();
        if (loss.survivors().size() + loss.empty().size() < loss.set().replicas()) {
            lines.add("# Some members did not respond. Wait for them if you can: they may have newer data.");
        }
        // Patroni rejects the failover until the lost primary's leader lock expires and the survivor's server has
        // started.
        lines.add("until " + KubectlText.exec(loss.set(), survivor, container, "patronictl", "list") + " | grep -q '"
                + survivor + " .*Leader'; do");
        lines.add("  "
                + KubectlText.exec(
                        loss.set(), survivor, container, "patronictl", "failover", "--candidate", survivor, "--force")
                + " || sleep 5");
        lines.add("done");
        return List.copyOf(lines);
    }
}
