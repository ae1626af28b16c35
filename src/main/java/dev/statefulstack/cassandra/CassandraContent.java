package dev.statefulstack.cassandra;

import dev.statefulstack.change.StackContent;
import dev.statefulstack.internal.model.manifest.Nodes;
import dev.statefulstack.tree.MapNode;
import java.util.List;
import java.util.regex.Pattern;

/** Reads what a stack declares from its manifests, for the summary of {@code plan}. */
final class CassandraContent {
    private static final String SETTING = "-Dcassandra.settings.";
    private static final Pattern REPAIRS = Pattern.compile("min_repair_interval: (\\w+)");

    private CassandraContent() {}

    static void read(StackContent content) {
        content.namesSettings(flag -> flag.startsWith(SETTING) ? flag.substring(SETTING.length()) : "");
        content.sizes(
                "env (MAX_HEAP_SIZE|HEAP_NEWSIZE|MAX_DIRECT_MEMORY_SIZE)|native_transport_max_concurrent_connections");
        content.securityManages("keyspace replication\\..*");
        content.securitySets("env HOME", "/tmp");
        content.containers().stream()
                .flatMap(container -> Nodes.texts(container.get("command")).stream())
                .flatMap(script -> REPAIRS.matcher(script).results())
                .forEach(interval -> content.sets("", "repair interval", interval.group(1)));
        MapNode state = content.json("state.json");
        content.setsAll("keyspace", "replication", state.get("replication"));
        for (MapNode.Entry login : Nodes.entries(state, "logins")) {
            for (MapNode.Entry keyspace : Nodes.entries(login.value(), "permissions")) {
                if (!keyspace.key().text().equals(Nodes.text(login.value(), "keyspace"))) {
                    content.grantsData(
                            login.key().text(),
                            keyspace.key().text(),
                            !Nodes.texts(keyspace.value()).equals(List.of("SELECT")));
                }
            }
        }
    }
}
